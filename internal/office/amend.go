package office

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// applyAmendments completes the drafts that refer to an existing record. It fetches and verifies the
// current revision, applies the changes, and makes that revision the draft's Base.
// It returns the amendments and reinstatements of imported records that don't say whether they complete them.
func (o *Office) applyAmendments(ctx context.Context, drafts []*draft.Draft, in Folder, log *History) (imported []*draft.Draft, _ error) {
	for _, d := range drafts {
		if d.Operation == declaration.Publish || d.Kind() != "" && len(d.Set) == 0 && !hasBase(d) {
			continue // a new record, or a long form that holds the whole record
		}
		current, err := log.records().Newest(ctx, d.Target, "")
		if err != nil {
			return nil, err
		}
		subject := current.Statement.Subject
		if current.Body == nil {
			return nil, refusal(fmt.Errorf("the body of %s was erased, so it cannot be changed", subject),
				"publish a new record that says replaces: "+subject.String())
		}
		if len(current.Unexplained) > 0 {
			return nil, refusal(fmt.Errorf("a new revision of %s would lose fields of a later schema", subject), current.Unexplained.String())
		}
		// The draft must be compared with the revision that it is made from.
		log.newest[subject], log.last[subject] = current, current
		shown := hasBase(d) // The desk has shown it, so it must stay as it is.
		d.Target, d.Base = subject.String(), cmp.Or(d.Base, current.Hash)
		isCopy := current.Statement.Provenance == declaration.ImportedByOthers && current.Body.GetSource() != nil
		if !shown && isCopy && d.Operation == declaration.Amend && !log.WasOwn(subject) {
			d.Provenance = declaration.ImportedByOthers // an observer's correction leaves it a copy
		}
		_, stated := d.Lines["provenance"]
		if !shown && !stated && !d.Provenance.Imported() && d.Operation != declaration.Withdraw && log.isImported(current) {
			imported = append(imported, d)
		}
		if err := settleDay(d, current.Statement, o.Now()); err != nil {
			return nil, err
		}
		if err := shorthand.Amend(d, current.Body, o.Workspace, in); err != nil {
			return nil, err
		}
	}
	return imported, log.Err()
}

func hasBase(d *draft.Draft) bool { return d.Base != (proof.Hash{}) }

// settleDay refuses an amendment without a day while the record has a change that does not hold yet. The amendment repeats that
// change, so today's date would claim that it holds already. Revealing a value keeps the announced day.
func settleDay(d *draft.Draft, current *declaration.Statement, now time.Time) error {
	if d.Operation != declaration.Amend || d.EffectiveOn != (declaration.Date{}) || !current.Postdated(now) {
		return nil
	}
	if onlyReveals(d) {
		d.EffectiveOn = current.EffectiveOn
		return nil
	}
	return refusal(fmt.Errorf("%s has a change that holds only from %s, and this amendment includes it", current.Subject, current.EffectiveOn),
		fmt.Sprintf("write \"effective: %s\" to keep that day, or today's date if all that the record then says holds now", current.EffectiveOn))
}

func onlyReveals(d *draft.Draft) bool {
	return len(d.Set) > 0 && !slices.ContainsFunc(d.Set, func(c draft.Change) bool { return c.Action != draft.Reveal })
}

// filesOf returns the files that drafts name, from their folder.
func filesOf(drafts []*draft.Draft, in Folder) declaration.Getter {
	return func(sum [sha256.Size]byte) ([]byte, error) {
		for _, d := range drafts {
			if i := slices.IndexFunc(d.Files, func(f draft.File) bool { return f.SHA256 == sum }); i >= 0 {
				return in.Content(d.Files[i])
			}
		}
		return nil, os.ErrNotExist
	}
}

// erasedLeaves returns the revisions that a batch erases.
func erasedLeaves(drafts []*draft.Draft) map[string]bool {
	leaves := map[string]bool{}
	for _, d := range drafts {
		if e := d.Body.GetNotice().GetErasure(); e != nil {
			leaves[string(e.GetLeaf())] = true
		}
	}
	return leaves
}
