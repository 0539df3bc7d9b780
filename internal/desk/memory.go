package desk

import (
	"bytes"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// keptTable is the table that the last request worked on. Completing a table takes some twenty
// requests, and reading its file for each would take most of the time. The file stays the only
// state: it is read again unless it still has the very bytes that are kept here.
type keptTable struct {
	name     string
	content  []byte
	language *words.Language
	rows     interview.Table
	survey   *survey
	// parsed says that the rows are what reading content gave, and that nothing has touched them.
	// Only such rows are shown for signing.
	parsed bool
}

// survey is what a table still lacks.
type survey struct {
	open   []interview.Column
	states []interview.State
}

// surveyed returns what the table lacks. Set f.survey to nil after changing an answer.
func (f *file) surveyed() *survey {
	if f.survey == nil {
		f.rows.Settle()
		open := f.rows.Columns()
		f.survey = &survey{open, f.rows.States(open)}
	}
	return f.survey
}

// keep remembers the table for the next request. Its rows must say what f.content says.
func (f *file) keep(parsed bool) {
	// An attached file can change while the draft's file stays as it is.
	parsed = parsed && !slices.ContainsFunc(f.whole.Drafts, func(d *draft.Draft) bool { return len(d.Files) > 0 })
	f.desk.kept = &keptTable{f.name, f.content, f.Language, f.rows, f.survey, parsed}
}

// recall gives f the kept table, if that is still what its file and the city say. The desk forgets
// the table, so that a request that fails halfway leaves nothing behind.
func (f *file) recall(city *interview.City, mustBeParsed bool) bool {
	k := f.desk.kept
	if k == nil || k.name != f.name {
		return false
	}
	f.desk.kept = nil
	whole := k.rows.Batch()
	if !bytes.Equal(k.content, f.content) || k.language != f.Language || mustBeParsed && !k.parsed || !isSameCity(whole.City(), city) {
		return false
	}

	kept := whole.City() // Its functions belong to a request that has ended.
	kept.Now = city.Now
	kept.Attachment = city.Attachment
	kept.WasOwn = city.WasOwn
	kept.SayFinding = city.SayFinding

	f.whole, f.rows, f.survey = whole, k.rows, k.survey
	return true
}

func isSameCity(a, b *interview.City) bool {
	sameLeaf := func(x, y interview.Record) bool { return x.Leaf == y.Leaf && (x.Body == nil) == (y.Body == nil) }
	return a.Workspace.City == b.Workspace.City && slices.EqualFunc(a.Records, b.Records, sameLeaf) &&
		a.Now.UTC().Format(time.DateOnly) == b.Now.UTC().Format(time.DateOnly)
}
