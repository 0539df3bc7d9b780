package watch

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// changes reports how the registry differs from what was last reported, if anything was.
func (w *Watcher) changes(now *roster.Roster) {
	s := w.saved
	loss := root.Span(root.Losses(now.Roots()[max(len(s.Roots)-1, 0):]))
	if loss != nil && s.Size > 0 {
		text := fmt.Sprintf("the pilot was %s. Its logs go on under new keys, by version %d of root.json, with the fingerprint %s", loss, now.Root().Version, now.Root().ID)
		for _, id := range slices.Sorted(maps.Keys(s.Members)) {
			if now.Member(id) == nil {
				text += ". The admission of " + id + " is lost, with all its records"
			}
		}
		w.once(Event{Kind: Root, Text: text, Loss: loss})
	}
	for _, v := range now.Roots()[len(s.Roots):] {
		if s.Roots = append(s.Roots, v.ID.String()); s.Size > 0 && loss == nil {
			w.once(Event{Kind: Root, Text: fmt.Sprintf("version %d of root.json, with the fingerprint %s: %d witnesses, %d of which must sign", v.Version, v.ID, len(v.Witnesses), v.Terms.Quorum)})
		}
	}
	before := s.Members
	s.Members = map[string][]byte{}
	for _, m := range now.Members() {
		id := m.ID()
		s.Members[id], _ = m.Format() // The roster has hashed these bytes.
		if s.Size == 0 || bytes.Equal(before[id], s.Members[id]) || w.keeps() && !w.watches(id) {
			continue
		}
		if log := s.Logs[id]; log != nil {
			log.Left = false // It may have come back, published and left again.
		}
		was, _ := roster.ParseMember(before[id])                          // nil for a new member
		if was != nil && was.Origin() != m.Origin() && m.Earlier == nil { // It was admitted anew after a loss.
			was = nil
		}
		if was == nil {
			w.city(id).News = 0 // All that its log holds is news.
		} else if w.keeps() && len(m.Doubts) > len(was.Doubts) {
			was.Doubts = m.Doubts // A proof is told once, as Evidence.
		}
		if what := difference(was, m, loss != nil); len(what) > 0 {
			w.report(Event{City: id, Kind: Member, Text: "the registry: " + strings.Join(what, "; ")})
		}
	}
	s.Size = now.Size()
}

// difference describes how a member changed. was is nil for a new member. After a loss it leaves
// out what every restore changes.
func difference(was, now *roster.Member, afterLoss bool) (out []string) {
	if was == nil {
		return []string{"it is admitted"}
	}
	if was.Left != now.Left {
		out = append(out, map[bool]string{true: "it has left the alliance, or was removed", false: "it is a member again"}[now.Left])
	}
	if reason := now.Act.GetReason(); now.Left && reason != "" && reason != was.Act.GetReason() {
		out = append(out, fmt.Sprintf("the reason for its leaving: %q", reason))
	}
	isNews := func(k act.Key) bool {
		return k.Ed25519() && (!afterLoss || k.Role == act.RolePublisher || k.Role == act.RoleRecovery)
	}
	if was.Origin() != now.Origin() && !afterLoss {
		out = append(out, fmt.Sprintf("its log goes on as %s", now.Origin()))
	}
	for _, e := range now.Earlier {
		if !afterLoss && e.Named && e.End != nil && !slices.ContainsFunc(was.Earlier, func(o roster.Earlier) bool { return o.End != nil && *o.End == *e.End && o.Origin == e.Origin }) {
			out = append(out, fmt.Sprintf("the root holders ended %s at size %d, which can drop or replace final entries", e.Origin, e.End.Size))
		}
	}
	for _, k := range now.NewKeys(was.Member) {
		if isNews(k) { // a log's other key comes with it
			out = append(out, fmt.Sprintf("a new %s key, %s", k.Role, declaration.KeyIDOf(k.Raw)))
		}
	}
	for _, k := range was.NewKeys(now.Member) {
		if isNews(k) {
			out = append(out, fmt.Sprintf("the %s key %s was stopped", k.Role, declaration.KeyIDOf(k.Raw)))
		}
	}
	switch {
	case len(now.Doubts) > len(was.Doubts):
		key := now.Doubts[len(now.Doubts)-1].Key
		out = append(out, fmt.Sprintf("there is a proof against its key %v%s", key, now.Operators(key).Remark()))
	case len(now.Doubts) < len(was.Doubts):
		out = append(out, "proofs against it are settled")
	}
	if len(out) == 0 && !afterLoss && !was.Equal(now.Member) {
		out = append(out, "its entry has changed")
	}
	return out
}

// otherMembers returns the addresses of the last known members that are no witnesses.
func (w *Watcher) otherMembers() []string {
	urls := w.follower.Cached().Addresses()
	for _, standing := range w.saved.Members {
		if m, err := roster.ParseMember(standing); err == nil && !m.Left {
			urls = append(urls, m.Entry.GetHttp())
		}
	}
	return slices.DeleteFunc(urls, w.follower.Root().IsWitnessAt)
}

// sayExpiry tells of each version's end three times: early, two weeks ahead, and when it has come.
func (w *Watcher) sayExpiry() {
	v, now := w.follower.Root(), w.opts.Now()
	for _, ahead := range []time.Duration{0, 14 * 24 * time.Hour, root.RenewBefore} {
		if v.ExpiredAt(now.Add(ahead)) {
			w.once(Event{Kind: Root, name: fmt.Sprintln("expiry", v.ID, ahead), Text: v.Expiry(now)})
			return
		}
	}
}
