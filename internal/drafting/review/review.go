package review

import (
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// Batch is what an officer is about to sign.
type Batch struct {
	// Drafts are numbered, and a change holds its whole record. A draft without a number is known by its Target.
	Drafts []*draft.Draft
	// Changes has all that the drafts change, as draft.Explain tells it.
	Changes []changes.Change
	// Records has the newest revision of each published record, the oldest first.
	Records []publication.Published
	Now     time.Time
}

// Notes returns all notes about a batch, the gravest first.
func Notes(b Batch) []Note {
	r := newReviewer(b)
	r.notes = FindSensitive(b.Drafts)
	r.findDoubts()

	r.findLookAlikes(false)
	r.findFarDay()
	r.findUnshownPolicies()
	r.findOwnSummaries()
	if typed := r.withoutTables(); len(typed) > 0 {
		r.findTwoSpellings(typed)
		r.findOldWords(typed)
	}

	r.findPromises()
	return r.notes
}

// Doubts returns only the notes of the kind Doubt. It needs no Changes.
func Doubts(b Batch) []Note {
	r := newReviewer(b)
	r.findDoubts()
	return r.notes
}

// Namesakes warns of a new system that may be declared already, before the officer has answered all its
// questions. Unlike Notes, it also tells equal names. It needs only Drafts and Records.
func Namesakes(b Batch) []Note {
	r := &reviewer{Batch: b}
	r.findLookAlikes(true)
	return r.notes
}

// reviewer collects the notes about one batch. Its maps have subjects as their keys.
type reviewer struct {
	Batch
	published map[string]*publication.Published // without the erased records
	drafted   map[string]*draft.Draft
	users     map[string][]string // the systems and services that name a data use after the batch
	rows      int                 // how many rows of a table the batch publishes or completes
	notes     []Note
}

func newReviewer(b Batch) *reviewer {
	r := &reviewer{
		Batch:     b,
		published: make(map[string]*publication.Published, len(b.Records)),
		drafted:   make(map[string]*draft.Draft, len(b.Drafts)),
		users:     map[string][]string{},
	}
	noteUses := func(subject string, body *declarationv1.Body) {
		for _, use := range declaration.DataUses(body) {
			r.users[use] = append(r.users[use], subject)
		}
	}

	for _, d := range b.Drafts {
		r.drafted[subjectOf(d)] = d
		if d.Operation != declaration.Withdraw {
			noteUses(subjectOf(d), d.Body)
		}
	}
	for i, record := range b.Records {
		subject := record.Statement.Subject.String()
		if record.Body != nil {
			r.published[subject] = &b.Records[i]
		}
		if record.Stands() && r.drafted[subject] == nil {
			noteUses(subject, record.Body)
		}
	}

	for _, d := range b.Drafts {
		isPart := d.Body.GetAssessment() != nil || r.users[subjectOf(d)] != nil
		if !isPart && r.isFromTable(d) && (d.Operation == declaration.Publish || r.completes(d)) {
			r.rows++
		}
	}
	return r
}

// withoutTables returns the drafts but those of several rows of a table, whose cells would give a remark for each row.
func (r *reviewer) withoutTables() []*draft.Draft {
	if r.rows <= 1 {
		return r.Drafts
	}
	isRow := func(subject string) bool { return r.drafted[subject] != nil && r.isFromTable(r.drafted[subject]) }
	return slices.DeleteFunc(slices.Clone(r.Drafts), func(d *draft.Draft) bool {
		return r.isFromTable(d) || slices.ContainsFunc(r.users[subjectOf(d)], isRow)
	})
}

func subjectOf(d *draft.Draft) string {
	if d.Subject.IsZero() {
		return d.Target
	}
	return d.Subject.String()
}

func (r *reviewer) add(kind Kind, d *draft.Draft, field, message string, args ...any) {
	r.notes = append(r.notes, Note{Kind: kind, Draft: d, Field: field, Message: message, Args: args})
}

// before returns a record's published body, or nil.
func (r *reviewer) before(subject string) *declarationv1.Body {
	if record := r.published[subject]; record != nil {
		return record.Body
	}
	return nil
}

// after returns a record's body as the batch leaves it, or nil if it does not stand then.
func (r *reviewer) after(subject string) *declarationv1.Body {
	d := r.drafted[subject]
	record := r.published[subject]
	switch {
	case d != nil && d.Operation != declaration.Withdraw:
		return d.Body
	case d == nil && record != nil && record.Stands():
		return record.Body
	}
	return nil
}

// completes reports whether a draft makes an imported record the city's own.
func (r *reviewer) completes(d *draft.Draft) bool {
	record := r.published[subjectOf(d)]
	return d.Operation == declaration.Amend && !d.Provenance.Imported() && record != nil && record.Statement.Provenance == declaration.ImportedByCity
}

func (r *reviewer) isFromTable(d *draft.Draft) bool {
	return d.Provenance.Imported() || r.completes(d) || d.Operation == declaration.Publish && d.Body.GetSourceId() != ""
}
