package office

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/news"
)

// This file makes the notices of change: one for an update of a table, and one for each other amendment.

// listUpdate is a run against a table that the town has published before.
type listUpdate struct {
	news.Update
	stem    string
	notices int // the number of the last
	records int // that this run signs
}

// announce notes in p what its numbered drafts change, and returns for each batch the notices of
// those changes. A long form that holds the whole record gets none, because it is signed as it is written.
func (o *Office) announce(p *Part, ahead *outlook) ([][]*draft.Draft, error) {
	notices := make([][]*draft.Draft, len(p.batches))
	if p.Copies {
		return notices, nil
	}

	var updates []*listUpdate
	of, position := map[*draft.Draft]*listUpdate{}, map[*draft.Draft]int{}
	for n, batch := range p.batches {
		ahead.log.own = append(ahead.log.own, filesOf(batch, p.Folder))
		entries := draft.Entries(batch, o.Now())
		lists := ahead.overlay.Append(entries)
		if err := ahead.log.Err(); err != nil {
			return nil, err
		}
		erased := erasedLeaves(batch) // A notice of change would quote them.
		for i, d := range batch {
			if len(lists[i]) > 0 && d.Kind() != declaration.Finding { // The sentences are about a city's own promises.
				p.Changes = append(p.Changes, Changed{d, lists[i]})
			}
			if u := o.updateOf(p, d, ahead); u != nil {
				u.records++
				if of[d], position[d] = u, u.Add(entries[i], lists[i]); !slices.Contains(updates, u) {
					updates = append(updates, u)
				}
				if !slices.ContainsFunc(lists[i], func(c changes.Change) bool { return c.Effect == changes.Weakens }) {
					continue
				}
			}
			if notice := draft.Announce(d, lists[i]); notice != nil && hasBase(d) && !erased[string(d.Base[:])] {
				notices[n] = append(notices[n], notice)
			}
		}
	}

	for _, u := range updates {
		item := u.Item()
		for n, batch := range p.batches {
			own := slices.DeleteFunc(slices.Clone(batch), func(d *draft.Draft) bool { return of[d] != u })
			for named := range slices.Chunk(own, news.MaxAbout) {
				first, last := position[named[0]], position[named[len(named)-1]]
				rows := slices.DeleteFunc(slices.Clone(item), func(r news.Row) bool { return r.Head < first || r.Head > last })
				u.notices++
				isPart := u.notices > 1 || len(named) < u.records
				notices[n] = append(notices[n], draft.AnnounceUpdate(named, rows.Counts(), news.Nickname(u.stem, u.notices), u.Dated, isPart))
			}
		}
	}
	return notices, nil
}

// updateOf returns the update that a draft belongs to, or nil.
func (o *Office) updateOf(p *Part, d *draft.Draft, ahead *outlook) *listUpdate {
	origin, _ := assumption.OriginOf(d)
	key := any(origin.Run)
	if p.Run != nil {
		key = p.Run
	} else if origin.Run == "" {
		return nil
	}

	u, isKnown := ahead.updates[key]
	if !isKnown {
		run := p.Run
		if run == nil {
			run, _ = o.readRun(p.Folder, origin.Run) // The gate reports one that can't be read.
		}
		if u = o.beginUpdate(run, p.signed); u != nil {
			ahead.told = append(ahead.told, &u.Update)
		}
		ahead.updates[key] = u
	}
	return u
}

// beginUpdate returns nil unless run is an update. It goes on from the notices that an earlier run
// has signed. run and signed may be nil.
func (o *Office) beginUpdate(run *update.Run, signed *pending) *listUpdate {
	if run == nil || !run.IsUpdate {
		return nil
	}

	var random [6]byte
	_, _ = rand.Read(random[:]) // It never fails.
	u := &listUpdate{stem: fmt.Sprintf("%x", random)}
	if run.Dated <= declaration.DateOf(o.Now()).String() {
		u.Dated = run.Dated
	}
	if signed != nil {
		for _, r := range signed.Records {
			if stem := news.StemOf(r.Name); stem != "" {
				u.stem, u.notices = stem, u.notices+1
			}
		}
	}
	return u
}

// readRun reads the run that lies beside some drafts, or else in the officer's home.
func (o *Office) readRun(in Folder, id string) (*update.Run, error) {
	run, err := in.ReadRun(id)
	if errors.Is(err, fs.ErrNotExist) && o.Home != "" {
		return o.Home.ReadRun(id)
	}
	return run, err
}
