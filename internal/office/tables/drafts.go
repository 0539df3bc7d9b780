package tables

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Choices are the officer's answers to a plan.
type Choices struct {
	update.Choices
	// CompletesNewRows says that the new rows go into a draft which she completes before signing. The
	// rules then set none of them apart.
	CompletesNewRows bool
}

// Drafts are what a plan gives with some choices.
type Drafts struct {
	*update.Outcome
	// Uses are the questions about the technologies that the new rows name, also the answered ones.
	Uses []assumption.Assumption
	// Refused are the rows that the rules would refuse. They are in neither New nor Changed.
	Refused []update.Refusal
	// HasStops says that the table leaves something new out, which other folders will learn of through the stop
	// list. Read it after Commit.
	HasStops bool

	plan    *Plan
	choices update.Choices
	// memoryBefore is what Commit has found in update.MemoryFile.
	memoryBefore []byte
}

// Drafts returns what is to be signed. Call it once, unless the plan IsCompared.
func (p *Plan) Drafts(c Choices) (*Drafts, error) {
	out, err := p.outcome(c.Choices)
	if err != nil {
		return nil, err
	}
	p.uses = p.sheet.Assume(out.New)
	d := &Drafts{Outcome: out, Uses: p.uses, plan: p, choices: c.Choices, HasStops: out.Private != nil}
	if !p.IsCompared {
		return d, nil
	}
	d.Refused, err = p.SetApart(out, c.CompletesNewRows)
	if err != nil {
		return nil, err
	}
	return d, nil
}

func (p *Plan) outcome(c update.Choices) (*update.Outcome, error) {
	if p.isWhole {
		return &update.Outcome{New: p.whole, Files: p.Report.Files}, nil
	}
	if !p.IsCompared { // Nothing is signed yet, and no row may get lost.
		c = update.Choices{Confirm: []string{update.All}}
	}
	return p.Result.Drafts(c)
}

// Assume notes on some new drafts all that is still open. It returns the questions about the
// technologies that they name, also the answered ones.
func (s *Sheet) Assume(drafts []*draft.Draft) []assumption.Assumption {
	return assumption.Note(s.In, drafts)
}

// Unanswered returns those of some questions about technologies that the mapping leaves open.
func (s *Sheet) Unanswered(uses []assumption.Assumption) []assumption.Assumption {
	return slices.DeleteFunc(slices.Clone(uses), func(q assumption.Assumption) bool {
		_, isAnswered := s.In.Mapping.Uses[q.Use()]
		return isAnswered
	})
}
