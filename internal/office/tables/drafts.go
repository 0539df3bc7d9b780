package tables

import (
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/update"
)

// Choices are the officer's answers to a plan.
type Choices struct {
	update.Choices
	// CompletesNewRows says that the new rows go into a draft which she completes before signing. The
	// rules then set none of them apart, and they are reviewed when that draft is signed.
	CompletesNewRows bool
}

// Drafts are what a plan gives with some choices.
type Drafts struct {
	*update.Outcome
	// Uses are the questions about the technologies that the new rows name, also the answered ones.
	Uses []assumption.Assumption
	// Refused are the rows that the rules would refuse. They are in neither New nor Changed.
	Refused []update.Refusal

	plan *Plan
}

// Drafts returns what is to be signed. Those of a trial, and of a sheet that IsSites, have no Run.
func (p *Plan) Drafts(c Choices) (*Drafts, error) {
	s := p.sheet
	out := &update.Outcome{New: p.whole, Files: p.Report.Files}
	var err error
	c.ReviewsLater = c.CompletesNewRows || !p.IsCompared
	if !p.isWhole {
		if out, err = p.Result.Drafts(c.Choices); err != nil {
			return nil, err
		}
	}
	p.uses = assumption.Note(s.In, out.New)
	d := &Drafts{Outcome: out, Uses: p.uses, plan: p}

	if p.IsCompared {
		if d.Refused, err = p.SetApart(out, c.CompletesNewRows); err != nil {
			return nil, err
		}
	}
	if p.isWhole || s.IsTrial {
		return d, nil
	}

	if !p.IsCompared && s.given != nil {
		out.Run.Base = s.given.Version
	}
	out.Conclude(p.table, s.givenName() != "", s.decisions(p.options.As))
	return d, nil
}

// Unanswered returns those of some questions about technologies that the mapping leaves open.
func (s *Sheet) Unanswered(uses []assumption.Assumption) []assumption.Assumption {
	return slices.DeleteFunc(slices.Clone(uses), func(q assumption.Assumption) bool {
		_, isAnswered := s.In.Mapping.Uses[q.Use()]
		return isAnswered
	})
}

// DiffersFromRecords reports whether the file would change a published record, or lacks its row.
func (p *Plan) DiffersFromRecords() bool {
	return slices.Contains(slices.Collect(maps.Values(p.KeepAll().Keep)), true)
}

// DraftsOf returns the drafts of one organisation's rows, for a town of its own, and their account.
func (s *Sheet) DraftsOf(o importer.Organisation) (*Drafts, *importer.Report, error) {
	own := *s
	own.Options = o.Choose(s.Options)
	plan, err := own.plan(City{})
	if err != nil {
		return nil, nil, err
	}
	out, err := plan.Drafts(Choices{})
	return out, plan.Report, err
}
