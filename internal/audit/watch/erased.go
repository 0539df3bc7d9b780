package watch

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
)

// noteErased remembers that a text of the city is erased, though a mirror may still serve it.
func (c *city) noteErased(body [sha256.Size]byte) {
	w, key := c.w, digest(c.ID, fmt.Sprintf("%x", body))
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.saved.Erased[key] {
		return
	}
	if w.saved.Erased == nil {
		w.saved.Erased = map[string]bool{}
	}
	w.saved.Erased[key] = true
	w.erasedIn[c.ID] = true
}

// readLaterErasures notes what towns have erased since they left a pilot. Their logs have ended there, so no look finds it.
func (w *Watcher) readLaterErasures(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, w.opts.Patience)
	defer cancel()
	for _, m := range w.follower.Roster().Members() {
		c := w.cities[m.ID()]
		if c == nil || !m.LeftPilot {
			continue
		}
		own := m.Entry.GetHttp() // That node has the notices in its log, and may be off for good.
		nodes := slices.DeleteFunc(slices.Clone(w.nodes(own)), func(node string) bool { return node == own })
		copies := remote.CopiesAt(ctx, w.opts.Open, nodes, m.Origin())
		for _, e := range client.ValidLater(copies.LaterErasures(ctx), m, c.live.Size()) {
			c.noteErased(e.Body)
		}
	}
}

// SawErasure reports whether the last Round has learned of an erasure.
func (w *Watcher) SawErasure() bool { return len(w.erasedIn) > 0 }

// Redact takes the words of erased texts out of an event that was emitted before their erasure was seen.
// An event about a record that does not list its texts may quote any of its city's.
func (w *Watcher) Redact(e *Event) {
	if w.quotesErased(e) || e.Subject != "" && e.Texts == nil && w.erasedIn[e.City] {
		e.dropWords()
	}
}

func (w *Watcher) quotesErased(e *Event) bool {
	return slices.ContainsFunc(e.Texts, func(sum string) bool { return w.saved.Erased[digest(e.City, sum)] })
}

// dropWords leaves an event its kind, so that an erasure hides no weakening that was seen.
func (e *Event) dropWords() {
	e.Title, e.Changes = "", nil
	e.Text = fmt.Sprintf("%s revision %d", e.Subject, e.Revision)
	if e.Index != nil {
		e.Text += fmt.Sprintf(" (entry %d)", *e.Index)
	}
	e.Text += ": the words are left out, because they may quote a text that the city has erased"
	if e.Pilot != "" {
		e.Text += " (" + e.Pilot + ")"
	}
}
