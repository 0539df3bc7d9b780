package interview

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Problem is a publication rule that a record breaks.
type Problem struct {
	Record int // its place in Batch.Drafts
	Field  string
	Text   words.Phrase
	// Blocks says that the node would refuse the record. Any other problem is a remark.
	Blocks bool
	// Incomplete says that the record may only be published as an import.
	Incomplete bool
}

// Numbered returns copies of the drafts that are to be signed, with the numbers that they would get now. A change has
// the revision that it was made from as its Base.
func (b *Batch) Numbered() ([]*draft.Draft, error) { return b.number(b.Signed()) }

func (b *Batch) number(signed []*draft.Draft) ([]*draft.Draft, error) {
	out := make([]*draft.Draft, len(signed))
	for i, d := range signed {
		c := *d
		c.Body, c.Lines = proto.CloneOf(d.Body), maps.Clone(d.Lines)
		if current := b.city.Find(d.Target); current != nil {
			c.Base = current.Leaf
		}
		out[i] = &c
	}
	err := draft.Number(out, b.city)
	draft.PinLinks(out)
	return out, err
}

// Check runs the rules that the node will run.
func (b *Batch) Check() []Problem {
	out, _ := b.checkRules()
	return out
}

// checkRules is like Check. If the records can't be numbered or linked, it says so, and no rule runs.
func (b *Batch) checkRules() (out []Problem, ran bool) {
	signed, at := b.Signed(), b.positions()
	numbered, err := b.number(signed)
	if mistakes, ok := errors.AsType[draft.Problems](err); ok {
		for _, m := range mistakes {
			out = append(out, Problem{Record: b.recordOf(m), Field: m.Path, Text: words.Own(m.Value+": "+m.Problem, "en"), Blocks: true})
		}
		return out, false
	}
	if out = b.unpublishedLinks(); out != nil {
		return out, false
	}
	records, results, _ := draft.Check(numbered, publication.NewMemory(b.city.Records...), b.city.Workspace.City, b.city.Now) // Memory returns no errors.
	for i, d := range signed {
		for _, r := range results[i] {
			if r.Rule == "V-18" {
				r.Message = b.withOffices(r.Message, records)
			}
			out = append(out, Problem{at[d], r.Field, b.Explain(r), r.Level == publication.Reject, r.Incomplete})
		}
	}
	return out, true
}

// positions returns the place of each draft in Drafts.
func (b *Batch) positions() map[*draft.Draft]int {
	out := make(map[*draft.Draft]int, len(b.Drafts))
	for i, d := range b.Drafts {
		out[d] = i
	}
	return out
}

// recordOf returns the place of the draft in which numbering found a mistake.
func (b *Batch) recordOf(m *draft.SourceError) int {
	return max(0, slices.IndexFunc(b.Drafts, func(d *draft.Draft) bool {
		return draft.Line(d, m.Path) == m.Line && (d.Nickname() == m.Value || slices.Contains(d.References(), m.Value))
	}))
}

// unpublishedLinks finds links to numbers that no record has yet. A colleague could take such a number before the draft is signed.
func (b *Batch) unpublishedLinks() (out []Problem) {
	for i, d := range b.Drafts {
		for _, name := range d.References() {
			if s, err := declaration.ParseSubject(name); err == nil {
				if next, _ := b.city.Next(s.Kind); s.Number >= next {
					out = append(out, Problem{Record: i, Text: words.Own(name+": no such record is published; name a new one by its nickname", "en"), Blocks: true})
				}
			}
		}
	}
	return out
}

// Explain says what is wrong. A rule's own message is exact but English, so other languages first get the rule in their words.
func (b *Batch) Explain(r publication.Result) words.Phrase {
	if r.Field == changes.FieldDay && b.Changes() { // Other hints are about files.
		r.Message += " " + r.Hint
	}
	if code, rest, _ := strings.Cut(r.Message, " "); r.Rule == "V-21" { // It begins with the code of a legal basis.
		if t, ok := lookup("DPV_LEGAL_BASIS:" + code); ok {
			r.Message = "“" + words.Capital(t.Label("en")) + "” " + rest
		}
	}
	exact := words.Own(b.withNames(r.Message), "en")
	if b.l == words.English() {
		return exact
	}
	return b.l.Say("desk.wrong.rule", "rule", b.l.Say("desk.rule."+r.Rule), "english", exact)
}

var subjectInText = lazy.Regexp(`\b[a-z]{3}/[0-9]+\b`)

// withNames adds their names to the published records that a rule calls by their numbers.
func (b *Batch) withNames(text string) string {
	if !strings.Contains(text, "/") {
		return text
	}
	return subjectInText.ReplaceAllStringFunc(text, func(subject string) string {
		if r := b.city.Find(subject); r != nil {
			return "“" + b.Name(r.Body).String() + "” (" + subject + ")"
		}
		return subject
	})
}

// Review is a batch as package review takes it.
type Review struct {
	review.Batch
	// Place has the place in the interview's Drafts of each numbered draft.
	Place map[*draft.Draft]int
}

// ForReview returns the batch as it would be signed now.
func (b *Batch) ForReview() Review {
	signed := b.Signed()
	numbered, _ := b.number(signed) // Check reports that, and such a batch can't be signed.
	lists := draft.Explain(numbered, history{b}, b.city.Now)

	at := b.positions()
	place := make(map[*draft.Draft]int, len(signed))
	for i, d := range signed {
		place[numbered[i]] = at[d]
	}
	return Review{review.Batch{Drafts: numbered, Changes: slices.Concat(lists...), Records: b.city.Records, Now: b.city.Now}, place}
}

// Namesakes warns of a system that may be declared already, before the officer has answered all its questions.
func (b *Batch) Namesakes() (out []words.Phrase) {
	for _, note := range review.Namesakes(review.Batch{Drafts: b.Drafts, Records: b.city.Records}) {
		out = append(out, note.Say(b.l))
	}
	return out
}

// questionOf returns the question on a page that can mend a problem, or nil.
func (b *Batch) questionOf(page *Page, problem Problem) (found *Question) {
	within := func(inner, outer string) bool {
		return inner == outer || strings.HasPrefix(inner, outer+".") || strings.HasPrefix(inner, outer+"[")
	}
	var look func([]*Question)
	look = func(questions []*Question) {
		for _, q := range questions {
			if slices.Contains(q.mends, problem.Field) {
				found = q
			} else if q.path != "" && (found == nil || q.field && !found.field) {
				d, field, whole := b.ruleField(q.path)
				mine := d == b.Drafts[problem.Record] || q.id == "reason" && problem.Field == "reason"
				if mine && field != "" && (field == problem.Field || whole && within(problem.Field, field)) {
					found = q
				}
			}
			look(q.Beside)
			for _, o := range q.Options {
				if b.holds(o.sets) {
					look(o.Then)
				}
			}
		}
	}
	look(page.Questions)
	return found
}

// Where returns the page and the question that can mend a problem. The question may be nil.
func (b *Batch) Where(problem Problem) (*Page, *Question) {
	if problem.Field == effective || problem.Field == changes.FieldDay && b.Changes() {
		return b.whyPage(), nil
	}
	details := b.details(problem.Record)
	for _, p := range append(b.Pages(), details) {
		if q := b.questionOf(p, problem); q != nil {
			return p, q
		}
	}
	return details, nil
}

// explained returns the drafts as they would be signed, and what each of them changes.
func (b *Batch) explained() ([]*draft.Draft, [][]changes.Change) {
	numbered, _ := b.Numbered() // Check reports that, and such a batch can't be signed.
	return numbered, draft.Explain(numbered, history{b}, b.city.Now)
}

// Effects returns what the batch weakens, strengthens or otherwise changes, in the lines that the public will read.
func (b *Batch) Effects() []changes.Line {
	_, lists := b.explained()
	return changes.Group(slices.Concat(lists...))
}

// Telling returns the lines that the news will lead with, if the batch is an update of a table.
func (b *Batch) Telling(l *words.Language) []news.Told {
	numbered, lists := b.explained()
	var update news.Update
	for i, e := range draft.Entries(numbered, b.city.Now) {
		update.Add(e, lists[i])
	}
	_, lines := update.Tell(l, l.Say("change.the_city"))
	return lines
}

// Notices returns the notices of change that are published with the batch.
func (b *Batch) Notices() (out []*draft.Draft) {
	if !slices.ContainsFunc(b.Drafts, func(d *draft.Draft) bool { return d.Operation != declaration.Publish }) {
		return nil
	}
	numbered, lists := b.explained()
	for i, d := range numbered {
		if n := draft.Announce(d, lists[i]); n != nil {
			out = append(out, n)
		}
	}
	return out
}

func (b *Batch) current(d *draft.Draft) *declarationv1.Body {
	if r := b.city.Find(d.Target); r != nil {
		return r.Body
	}
	return nil
}
