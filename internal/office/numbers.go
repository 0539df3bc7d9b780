package office

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// numbers asks the node for free numbers and for nicknames. It also counts the records that earlier files of this
// run will publish.
type numbers struct {
	ctx     context.Context //nolint:containedctx // draft.Registry's methods take none; it lives for one run
	client  *client.Client
	earlier run
	// taken has the nicknames in the log, for the kinds of which a source has many new records.
	taken map[declaration.Kind]map[string]bool
}

// expect lists the nicknames in the log once, where more than so many drafts would each ask for one.
// If the log is in memory, a list costs one request, so it is worth it for two.
func (r *numbers) expect(drafts []*draft.Draft, many int) (err error) {
	if r.client.IsRead() {
		many = 1
	}

	count := map[declaration.Kind]int{}
	r.taken = map[declaration.Kind]map[string]bool{}
	for _, d := range drafts {
		if kind := d.Kind(); d.Operation == declaration.Publish && d.Nickname() != "" && err == nil {
			count[kind]++
			if count[kind] == many+1 {
				r.taken[kind], err = r.client.Records(r.ctx).Nicknames(r.ctx, kind)
			}
		}
	}
	return err
}

// Next implements draft.Registry.
func (r *numbers) Next(kind declaration.Kind) (uint32, error) {
	n, err := r.client.NextNumber(r.ctx, kind)
	return n + r.earlier.count[kind], err
}

// Lookup implements draft.Registry.
func (r *numbers) Lookup(kind declaration.Kind, nickname string) (declaration.Subject, bool, error) {
	if s, ok := r.earlier.named[name{kind, nickname}]; ok {
		return s, true, nil
	}
	if taken := r.taken[kind]; taken != nil && !taken[nickname] {
		return declaration.Subject{}, false, nil
	}
	rec, err := r.client.Newest(r.ctx, nickname, kind)
	if client.IsMissing(err) {
		return declaration.Subject{}, false, nil
	}
	if err != nil {
		return declaration.Subject{}, false, err
	}
	return rec.Statement.Subject, true, nil
}

// adviseReinstating corrects the advice of draft.Number where a new record has the nickname of a
// withdrawn one, which can't be amended.
func (r *numbers) adviseReinstating(err error, drafts []*draft.Draft) error {
	problems, _ := errors.AsType[draft.Problems](err)
	for _, p := range problems {
		i := slices.IndexFunc(drafts, func(d *draft.Draft) bool {
			return d.Operation == declaration.Publish && d.Nickname() == p.Value && draft.Line(d, "nickname") == p.Line
		})
		if p.Path != "nickname" || i < 0 {
			continue
		}
		rec, unread := r.client.Newest(r.ctx, p.Value, drafts[i].Kind())
		if unread == nil && rec.Statement.Operation == declaration.Withdraw {
			p.Problem = fmt.Sprintf("this name already belongs to %s, which is withdrawn", rec.Statement.Subject)
			p.Do = fmt.Sprintf("bring that one back (reinstate: %s), or choose another name", p.Value)
		}
	}
	return err
}

// run tracks the records that earlier files of this run will publish.
type run struct {
	named map[name]declaration.Subject
	count map[declaration.Kind]uint32 // new subjects
}

type name struct {
	kind     declaration.Kind
	nickname string
}

// add takes in drafts that are numbered.
func (r *run) add(drafts []*draft.Draft) {
	if r.named == nil {
		r.named, r.count = map[name]declaration.Subject{}, map[declaration.Kind]uint32{}
	}
	for _, d := range drafts {
		if d.Operation != declaration.Publish {
			continue
		}
		r.count[d.Subject.Kind]++
		if n := d.Nickname(); n != "" {
			r.named[name{d.Subject.Kind, n}] = d.Subject
		}
	}
}

// assumed replaces the node for a Validator. It numbers records from 1 and assumes that every nickname that a file
// refers to exists.
type assumed struct {
	earlier run
	names   []string // nicknames assumed to exist
}

// Next implements draft.Registry.
func (r *assumed) Next(kind declaration.Kind) (uint32, error) { return 1 + r.earlier.count[kind], nil }

// Lookup implements draft.Registry: no new nickname is taken.
func (*assumed) Lookup(declaration.Kind, string) (declaration.Subject, bool, error) {
	return declaration.Subject{}, false, nil
}

// Assume implements draft.Assumer, with numbers that no draft gets.
func (r *assumed) Assume(kinds []declaration.Kind, nickname string) declaration.Subject {
	for _, kind := range kinds {
		if s, ok := r.earlier.named[name{kind, nickname}]; ok {
			return s
		}
	}
	if !slices.Contains(r.names, nickname) {
		r.names = append(r.names, nickname)
	}
	return declaration.Subject{Kind: kinds[0], Number: 900_000_000 + uint32(slices.Index(r.names, nickname))} //nolint:gosec // a file names few
}
