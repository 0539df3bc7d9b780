package audit

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// erasure is what a notice says.
type erasure struct {
	leaf   proof.Hash
	notice uint64 // its index
	where  string // empty for a notice within the audited head
}

// settle decides for each absent body whether a notice erased it.
func (f *follower) settle(ctx context.Context) {
	f.addLaterErasures(ctx)
	for _, ab := range f.absent {
		if e, ok := f.noticeFor(ab); ok {
			f.report.Bodies.Erased++
			list(&f.report.Erased, e.of(ab))
		} else {
			f.report.missing(ab)
		}
	}
	for _, ab := range f.absent {
		delete(f.erasures, ab.body)
	}
	if len(f.erasures) == 0 {
		return
	}
	for _, source := range f.a.opts.Sources {
		if served, err := f.stillServed(ctx, source); err == nil {
			f.report.StillServed = served
			return
		}
	}
}

func (e erasure) of(a absent) Absent {
	return Absent{a.index, a.subject.String(), fmt.Sprintf("%x", a.body), &e.notice, e.where}
}

// noticeFor returns a later notice that names both the leaf and its body.
func (f *follower) noticeFor(ab absent) (erasure, bool) {
	for _, e := range f.erasures[ab.body] {
		if e.leaf == ab.leaf && e.notice > ab.index {
			return e, true
		}
	}
	return erasure{}, false
}

// addLaterErasures takes the notices that a town has published after it left a pilot.
func (f *follower) addLaterErasures(ctx context.Context) {
	m := f.a.member
	if m == nil || !m.LeftPilot || f.a.opts.WithoutBodies {
		return
	}
	where := "which the town published after it left the pilot, at " + m.Entry.GetHttp()
	for _, source := range f.a.opts.Sources {
		receipts, _ := source.LaterErasures(ctx) // Their texts then count as missing.
		for _, e := range client.ValidLater(receipts, m, f.total) {
			f.erasures[e.Body] = append(f.erasures[e.Body], erasure{e.Leaf, e.Notice.Index, where})
		}
	}
}

// stillServed finds the entries of the erasures that are left. That is rare, so it reads the entries
// again, and the replay need not remember each.
func (f *follower) stillServed(ctx context.Context, source *client.LogReader) (served []Absent, _ error) {
	for e, err := range tile.NewTree(source, f.total, f.root).Entries(ctx, 0) {
		if err != nil {
			return nil, err
		}
		signed, void := declaration.ParseSigned(e.Bytes)
		if void != nil || f.reasons[signed.Statement.BodySHA256] {
			continue
		}
		text := absent{index: e.Index, leaf: e.Leaf, subject: signed.Statement.Subject, body: signed.Statement.BodySHA256}
		if by, ok := f.noticeFor(text); ok && f.isServed(ctx, text.body) { // The replay has not asked for that of a void entry.
			list(&served, by.of(text))
		}
	}
	return served, nil
}

func (f *follower) isServed(ctx context.Context, body [sha256.Size]byte) bool {
	return slices.ContainsFunc(f.a.opts.Sources, func(source *client.LogReader) bool {
		_, err := source.File(ctx, body)
		return err == nil
	})
}
