package interview

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Page is a few questions that are answered together.
type Page struct {
	ID        string
	Title     words.Phrase
	Questions []*Question
}

// page names the questions so that no two share a name, and leaves out those that are nil.
func (b *Batch) page(id string, questions ...*Question) *Page {
	p := &Page{ID: id, Title: b.say("desk.page." + id), Questions: slices.DeleteFunc(questions, func(q *Question) bool { return q == nil })}
	var name func(prefix string, questions []*Question)
	name = func(prefix string, questions []*Question) {
		for _, q := range questions {
			q.Name = prefix + q.Name
			name(prefix, q.Beside)
			for _, o := range q.Options {
				name(q.Name+"/"+o.Value+"/", o.Then)
			}
		}
	}
	name("", p.Questions)
	return p
}

// Each calls f with every question of the page, also those under options.
func (p *Page) Each(f func(*Question)) {
	var each func([]*Question)
	each = func(questions []*Question) {
		for _, q := range questions {
			f(q)
			each(q.Beside)
			for _, o := range q.Options {
				each(o.Then)
			}
		}
	}
	each(p.Questions)
}

// Form is what a browser sent, by the questions' names. Under a name with the prefix Shown stands the question's Digest
// at the time when the page was shown.
type Form map[string][]string

// Shown is a prefix of names in a Form.
const Shown = "was:"

// unseen is the prefix under which Fill marks an answer that a colleague has changed, and of which it has not told the officer.
const unseen = "unseen:"

// Hides reports whether Fill has marked a question so. If the page is shown again as it was sent, that question must
// keep its Digest. Otherwise its old answer would count as her change.
func (f Form) Hides(q *Question) bool { return f[unseen+q.Name] != nil }

// Has reports whether the page showed a question.
func (f Form) Has(q *Question) bool {
	return f[Shown+q.Name] != nil || slices.ContainsFunc(q.Beside, f.Has)
}

// Digest identifies a question's present answer.
func (b *Batch) Digest(q *Question) string { return digest(q, b.Answer(q)) }

func digest(q *Question, values []string) string {
	if q.Options != nil {
		values = slices.Sorted(slices.Values(values))
	}
	return fmt.Sprintf("%.6x", sha256.Sum256(fmt.Appendf(nil, "%q", values)))
}

// Mistakes says what is wrong with answers, by the questions' names.
type Mistakes map[string]words.Phrase

// filling is one page while its answers are taken.
type filling struct {
	*Batch
	form     Form
	finish   bool
	before   map[string]string // digests
	mistakes Mistakes
}

// Fill takes a page's answers. It changes only what the officer changed since the page was shown, so a colleague's other
// answers stay; where both changed one answer, that is a mistake. Every answer without a mistake is taken. With finish, a
// missing answer and a broken publication rule are mistakes too.
func (b *Batch) Fill(p *Page, form Form, finish bool) Mistakes {
	f := &filling{b, form, finish, map[string]string{}, Mistakes{}}
	p.Each(func(q *Question) {
		if f.before[q.Name] = b.Digest(q); form[Shown+q.Name] != nil && firstOf(form[Shown+q.Name]) != f.before[q.Name] {
			form[unseen+q.Name] = []string{}
		}
	})
	derived, summary := b.derive(), b.summary()
	for _, q := range p.Questions {
		if p.ID != Texts || q.id != "reason" {
			f.take(q, false)
		}
	}
	if b.settle(derived); b.hasSummary(summary) && b.summary() != summary {
		b.set(publicSummary, b.summary())
	}
	if p.ID == Texts {
		f.takeReason()
	}
	if finish && len(f.mistakes) == 0 {
		for _, problem := range b.Check() {
			if b.Completes(b.Drafts[problem.Record]) {
				continue // The last page lists an import's gaps, and offers to publish the change without them.
			}
			if q := b.questionOf(p, problem); q != nil && form.Has(q) && problem.Blocks && f.mistakes[q.Name] == nil {
				if f.mistakes[q.Name] = problem.Text; len(b.Answer(q)) == 0 { // The rule's own words name fields.
					f.mistakes[q.Name] = b.l.Say("desk.wrong.needed")
				}
			}
		}
	}
	return f.mistakes
}

// take takes one question's answer. fresh says that the option that asks it was just chosen.
func (f *filling) take(q *Question, fresh bool) {
	if !f.form.Has(q) {
		return
	}
	var values, old []string
	if q.Widget != Group {
		var problem string
		values, problem = f.read(q)
		shown, now := firstOf(f.form[Shown+q.Name]), digest(q, values)
		switch old = f.Answer(q); {
		case problem != "":
			f.mistakes[q.Name] = f.sayProblem(problem, f.form[q.Name])
		case now == shown && !fresh:
		case f.before[q.Name] != shown && f.before[q.Name] != now && !fresh:
			f.mistakes[q.Name] = f.l.Say("desk.wrong.colleague", "answer", f.l.List(f.Told(q)...))
			delete(f.form, unseen+q.Name)
			return
		default:
			delete(f.form, unseen+q.Name)
			f.apply(q, values)
		}
		if problem == "" && f.finish && len(values) == 0 && f.isMissing(q) {
			f.mistakes[q.Name] = f.l.Say(map[bool]string{true: "desk.wrong.choose", false: "desk.wrong.missing"}[q.Options != nil || q.Searchable])
		}
	}
	for _, o := range q.Options {
		isNew := !slices.Contains(old, o.Value) && digest(q, values) != firstOf(f.form[Shown+q.Name])
		if slices.Contains(values, o.Value) && (isNew || slices.Contains(old, o.Value)) {
			for _, then := range o.Then {
				f.take(then, fresh || isNew)
			}
		}
	}
	for _, beside := range q.Beside {
		f.take(beside, fresh)
	}
}

// isMissing reports whether a question must be answered, and is not. In a published record only the rules decide that.
func (b *Batch) isMissing(q *Question) bool {
	if q.Optional || q.Widget == Group || q.unless != "" && b.has(q.unless) || b.Changes() && !b.isCompletion() && q.get == nil && !b.isNew(q.path) {
		return false
	}
	answer := b.Answer(q)
	return (len(answer) == 0 || answer[0] == none && q.seen != "") && (q.path == "" || q.Name == effective || !b.has(q.path))
}

// farStart is how many months ahead a system's start is taken for a typing error.
const farStart = 60

// read returns the answer that the form holds, or the id of a message that says what is wrong with it.
func (f *filling) read(q *Question) (values []string, problem string) {
	sent := f.form[q.Name]
	switch q.Widget {
	case Options, Menu, File:
		for _, value := range sent {
			if t, ok := lookup(value); ok && q.Searchable && clean(value) == value && (t.String() == value || t.Code == "other") {
				f.offer(q, []string{value}) // The publication rules check that the field takes it.
			}
			if q.option(value) != nil && !slices.Contains(values, value) && (q.Many || values == nil) {
				values = append(values, value)
			}
		}
		if q.seen != "" && len(values) > 1 && slices.Contains(values, none) {
			return values, "desk.wrong.none"
		}
		return values, ""
	case Duration:
		if clean(firstOf(sent)) != "" {
			sent = []string{strings.Join(strings.Fields(strings.Join(sent, " ")), " ")}
		}
	case Lines, Places:
		sent = strings.Split(firstOf(sent), "\n")
	default:
	}
	for i, text := range sent {
		if text = clean(text); text == "" || i > 0 && !q.Many {
			continue
		}
		if q.Widget != Prose {
			text = strings.ReplaceAll(text, "\n", " ")
		}
		if text, problem = f.understand(f.describe(q.path), text); problem != "" {
			return nil, problem
		}
		if q.id == "start" && text > later(f.today(), farStart) && text != f.first(q.path) {
			return nil, "desk.wrong.far"
		}
		// The officer's today may be tomorrow in UTC.
		if q.id == "completed" && text > f.city.Now.UTC().AddDate(0, 0, 1).Format(time.DateOnly) && text != f.first(q.path) {
			return nil, "desk.wrong.future"
		}
		if q.id == "adopted.day" && text > f.city.Now.UTC().AddDate(0, 0, 1).Format(time.DateOnly) {
			return nil, "desk.wrong.adopted"
		}
		if day, err := declaration.ParseDate(text); err == nil && deadline.MatchString(q.path) && text != f.first(q.path) {
			text = day.Last().Format(time.DateOnly)
			if q.id == "assessed.when" && text < f.city.Now.UTC().AddDate(0, 0, -1).Format(time.DateOnly) {
				return nil, "desk.wrong.past"
			}
		}
		values = append(values, text)
	}
	return values, ""
}

// deadline matches the fields that name a last day. An officer who types "2027" there means its end, but the rule book
// would count from 1 January, so the desk writes the day.
var deadline = lazy.Regexp(`[._](due_on|review_on|ends_on|expires_on|closes_on|until)$`)

// apply writes an answer into the records.
func (b *Batch) apply(q *Question, values []string) {
	touched := b.Drafts
	record, _, _ := strings.Cut(q.path, ".")
	if place, err := strconv.Atoi(record); err == nil { // A filing's answer may go into thousands of drafts.
		touched = touched[place : place+1]
	}
	for _, d := range touched { // The table's words must not contradict the new answer.
		if before := declaration.ReadingsOf(d.Body, d.Operation != declaration.Publish && !b.Completes(d)); before != nil {
			defer before.DropCorrected(d.Body)
		}
	}
	switch {
	case q.set != nil:
		q.set(b, values)
	case q.field:
		b.set(q.path, slices.DeleteFunc(slices.Clone(values), func(v string) bool { return v == none && q.seen != "" })...)
	default:
		b.applyOptions(q, values)
	}
	for _, set := range q.also {
		b.put(set, len(values) > 0)
	}
}

func (b *Batch) applyOptions(q *Question, values []string) {
	var chosen []string
	for _, o := range q.Options {
		if slices.Contains(values, o.Value) {
			chosen = append(chosen, o.sets...)
		}
	}
	old := b.Answer(q)
	for _, o := range q.Options {
		if slices.Contains(values, o.Value) || q.Many && !slices.Contains(old, o.Value) {
			continue
		}
		for _, then := range o.Then {
			b.set(then.path)
		}
		for _, set := range o.sets {
			if !slices.Contains(chosen, set) {
				b.put(set, false)
			}
		}
	}
	for _, set := range chosen {
		b.put(set, true)
	}
}

// put makes one of an option's fields true, or takes it out.
func (b *Batch) put(set string, on bool) {
	path, value := cut(set)
	value = b.said(value)
	switch isItem := strings.HasSuffix(path, "]"); {
	case value == "" && !on:
		b.set(path)
	case value == "":
		if isItem || path == string(declaration.DataUse) { // Any other field gets its value from a question under the option.
			b.set(path, yes)
		}
	case b.describe(path).IsList():
		if values := b.get(path); !on {
			b.set(path, slices.DeleteFunc(values, func(v string) bool { return v == value })...)
		} else if !slices.Contains(values, value) {
			b.set(path, append(values, value)...)
		}
	case on:
		b.set(path, value)
	default:
		b.set(path)
	}
}

// Open returns the questions of a page that must still be answered.
func (b *Batch) Open(p *Page) (out []*Question) {
	b.eachAsked(p.Questions, func(q *Question) {
		if len(b.Answer(q)) == 0 && b.isMissing(q) {
			out = append(out, q)
		}
	})
	return out
}

// eachAsked is like Page.Each, but leaves out the questions under options that are not chosen.
func (b *Batch) eachAsked(questions []*Question, f func(*Question)) {
	for _, q := range questions {
		f(q)
		b.eachAsked(q.Beside, f)
		for _, o := range q.Options {
			if o.Then != nil && slices.Contains(b.Answer(q), o.Value) {
				b.eachAsked(o.Then, f)
			}
		}
	}
}
