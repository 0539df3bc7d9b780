package assumption

import (
	"crypto/sha256"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// The questions beside those of mapping.RowQuestions.
const (
	// Columns asks whether the columns about which nobody has decided may stay unpublished.
	Columns = "columns"
	// Uses asks whether a system uses a technology that its words name. Only here is a no assumed.
	Uses = "uses"
)

// Assumption is a question that an import has answered by itself.
type Assumption struct {
	Question string `json:"question"`
	// Row and Technology belong to Uses.
	Row        string `json:"row,omitempty"`
	Technology string `json:"technology,omitempty"`
	// Quote is the sentence that names the technology, or the heads of the columns.
	Quote string `json:"quote,omitempty"`

	system *draft.Draft
}

// Use returns under what a mapping keeps the answer to Uses.
func (a Assumption) Use() mapping.Use { return mapping.Use{Technology: a.Technology, Row: a.Row} }

// Key identifies the question among those of one file.
func (a Assumption) Key() string {
	if a.Question != Uses {
		return a.Question
	}
	return fmt.Sprintf("%s.%.6x", Uses, sha256.Sum256([]byte(a.Technology+"\n"+a.Row)))
}

// Ask returns the question.
func (a Assumption) Ask(l *words.Language) words.Phrase { return a.say(l, "rows."+a.Question) }

// Say returns what was assumed.
func (a Assumption) Say(l *words.Language) words.Phrase {
	return a.say(l, "rows."+a.Question+".assumed")
}

func (a Assumption) say(l *words.Language, id string) words.Phrase {
	switch a.Question {
	case Uses:
		return l.Say(id, "name", l.Quote(words.Own(a.Row, "")), "term", watched(a.Technology).Term.Label(l.Tag()))
	case Columns:
		return l.Say(id, "columns", words.Own(a.Quote, ""))
	}
	return l.Say(id)
}

// A note has this reason. Its field is Uses, Columns, or rowsField for the questions about rows.
const (
	why       = "assumed"
	rowsField = "rows"
)

// IsNote reports whether a draft's note is an open question, or lists what the desk has filled in.
func IsNote(u draft.Unknown) bool { return u.Why == why }

// About returns what an import assumes of a table as a whole.
func About(in *importer.Input) (all []Assumption) {
	for _, q := range in.OpenRowQuestions() {
		if q != mapping.Public || !in.Mapping.AsksPublic { // The review asks that of each row.
			all = append(all, Assumption{Question: string(q)})
		}
	}
	const named, longest = 8, 60
	var heads []string
	for i, c := range in.UndecidedColumns() {
		if i == named {
			heads = append(heads, "…")
			break
		}
		heads = append(heads, strconv.Quote(canonical.Clip(c.Column, longest)))
	}
	if heads != nil {
		all = append(all, Assumption{Question: Columns, Quote: strings.Join(heads, ", ")})
	}
	return all
}

// Note gives the new drafts of a table the codes that its mapping confirms, and a note of each
// question that is open. It returns all questions about technologies, also the answered ones.
func Note(in *importer.Input, drafts []*draft.Draft) []Assumption {
	var open []string
	for _, a := range About(in) {
		if a.Question == string(mapping.Ours) && slices.ContainsFunc(drafts, isOthers) {
			continue // A yes before the signature could no longer make them hers.
		}
		if a.Question != Columns {
			open = append(open, a.Question)
		} else if len(drafts) > 0 {
			drafts[0].Unknown = append(drafts[0].Unknown, draft.Unknown{Field: Columns, Value: a.Quote, Why: why})
		}
	}
	note := draft.Unknown{Field: rowsField, Value: strings.Join(open, " "), Why: why}
	for row := range rowsOf(drafts) {
		if open != nil {
			row[0].Unknown = append(row[0].Unknown, note)
		}
	}
	uses := UsesIn(drafts)
	for _, a := range uses {
		yes, isAnswered := in.Mapping.Uses[a.Use()]
		if yes {
			addCode(a.system, a.Technology)
		} else if !isAnswered {
			a.system.Unknown = append(a.system.Unknown, draft.Unknown{Field: Uses, Column: a.Technology, Value: a.Quote, Why: why})
		}
	}
	return uses
}

func isOthers(d *draft.Draft) bool { return d.Provenance == declaration.ImportedByOthers }

// Of returns the open questions of some drafts, each once.
func Of(drafts []*draft.Draft) (all []Assumption) {
	var uses []Assumption
	add := func(a Assumption) {
		isAsked := func(other Assumption) bool {
			return other == a || other.Question == a.Question && a.Question != Columns
		}
		if !slices.ContainsFunc(all, isAsked) {
			all = append(all, a)
		}
	}
	for _, d := range drafts {
		if lacksCard(d, drafts) {
			add(Assumption{Question: string(mapping.Public)})
		}
		for _, u := range d.Unknown {
			switch {
			case !IsNote(u) || d.Operation != declaration.Publish && u.Field != rowsField:
			case u.Field == Uses && lacksCode(d.Body, u.Column):
				uses = append(uses, Assumption{Question: Uses, Technology: u.Column, Quote: u.Value, system: d})
			case u.Field == Columns:
				add(Assumption{Question: Columns, Quote: u.Value})
			case u.Field == rowsField:
				for _, q := range mapping.RowQuestions(mapping.Places) {
					if strings.Contains(u.Value, string(q)) {
						add(Assumption{Question: string(q)})
					}
				}
			}
		}
	}
	return append(all, named(uses)...)
}

// rowsOf yields the drafts of each row. A system's data use and assessments follow it.
func rowsOf(drafts []*draft.Draft) iter.Seq[[]*draft.Draft] {
	return func(yield func([]*draft.Draft) bool) {
		for rest := drafts; len(rest) > 0; {
			n := 1
			for n < len(rest) && (rest[n].Kind() == declaration.Assessment || slices.Contains(declaration.DataUses(rest[0].Body), rest[n].Nickname())) {
				n++
			}
			if !yield(rest[:n]) {
				return
			}
			rest = rest[n:]
		}
	}
}
