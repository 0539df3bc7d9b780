package desk

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// foresee puts the draft and the records around it into an index in memory. The public site's own code then shows the pages, and
// the rule book says what the city will owe.
func (p *checkPage) foresee(ctx context.Context) error {
	if p.Problems != nil || p.CityID() == "" {
		return nil
	}
	examples := p.examples()
	drafts, err := examples.batch.Numbered()
	if err != nil {
		return nil //nolint:nilerr // Problems has it
	}
	city, book := p.city(whileWriting), p.desk.book
	id, today := city.Workspace.City, city.Now.UTC().Format(time.DateOnly)
	since := today // A new member has time to declare what it had before. Its first record tells about when it joined.
	for _, r := range city.Records {
		since = min(since, r.Statement.DeclaredAt.UTC().Format(time.DateOnly))
	}
	entries := backdrop(city, p.recordsAround(city, drafts), drafts)
	var before, after []rulebook.Mark
	err = withScratch(ctx, book, today, id, since, func(s *index.Scratch) error {
		s.Facets = true
		return s.Try(ctx, entries, false, func() (err error) {
			if before, err = book.Foresee(ctx, s, id); err != nil {
				return err
			}

			if err := s.Append(ctx, p.entries(city, drafts)); err != nil {
				return err
			}
			if after, err = book.Foresee(ctx, s, id); err != nil {
				return err
			}
			return s.Read(ctx, func(view *index.View) error { return p.addPreviews(ctx, view, drafts[:examples.shown]) })
		})
	})
	weights := map[string]int{}
	for i, d := range drafts {
		if d.Operation == declaration.Publish {
			after = p.addPromised(after, d.Subject, d.Body)
		}
		weights[id+"/"+d.Subject.String()] = examples.weights[i]
	}
	p.addOwed(city, before, after, weights)
	return err
}

// addOwed lists the duties that are new. weights says for how many rows a record stands, by its key.
func (p *checkPage) addOwed(city *interview.City, before, after []rulebook.Mark, weights map[string]int) {
	book, today := p.desk.book, city.Now.UTC().Format(time.DateOnly)
	isOld := map[string]bool{}
	for _, m := range before {
		isOld[fmt.Sprint(m.Key(), m.Verdict, " ", m.DueOn)] = true
	}
	slices.SortFunc(after, rulebook.ByUrgency)
	times := map[[3]string]int{} // Each row of a table owes the same.
	keyOf := func(m rulebook.Mark) [3]string { return [3]string{m.Rule, string(m.Verdict), m.DueOn} }
	var firsts []rulebook.Mark
	for _, m := range after {
		if isOld[fmt.Sprint(m.Key(), m.Verdict, " ", m.DueOn)] || !m.Verdict.Failed() && !m.Owed(today) {
			continue
		}
		if times[keyOf(m)] == 0 {
			firsts = append(firsts, m)
		}
		record, _ := m.Record()
		times[keyOf(m)] += max(1, weights[record])
	}
	for _, m := range firsts {
		t := p.task(city, book, m)
		if t.Late = m.Verdict.Failed(); t.Late {
			t.About = p.Say("desk.duty", "rule", p.ruleText(book, m.Rule, true))
		}
		if t.Late && m.DueOn != "" && m.DueOn < today {
			t.About = words.Join(" ", p.Say("desk.check.passed"), t.About)
		}
		if n := times[keyOf(m)]; n > 1 {
			t.Title = p.Say("desk.check.times", "duty", t.Title, "count", strconv.Itoa(n))
		}
		p.Owed = append(p.Owed, t)
	}
}

// Bounds on the rows of a table that foresee works with. A page takes as long as checking ten rows,
// and nobody reads hundreds of them.
const (
	maxPreviews = 20 // rows whose pages are shown
	maxJudged   = 60 // rows whose duties are worked out
)

// examples are the drafts that stand for all.
type examples struct {
	batch   *interview.Batch
	weights []int // for how many rows each of its signed drafts stands
	shown   int   // how many of the first drafts get a page
}

// examples returns all drafts, unless they are a large table. Then one row of each kind gets a page,
// and one of the rows that are alike is judged for all of them.
func (p *checkPage) examples() examples {
	if !p.IsTable() || len(p.rows) <= maxPreviews {
		return examples{p.Batch, slices.Repeat([]int{1}, p.Count), p.Count}
	}
	var rows []int
	for _, kind := range p.rows.Kinds() {
		if len(rows) < maxPreviews {
			rows = append(rows, kind[0])
		} else {
			p.Unshown = append(p.Unshown, p.rowCheck(kind[0]))
		}
	}
	shown, weight, covered := len(rows), map[int]int{}, 0
	for _, alike := range p.rows.Alike() {
		chosen := slices.DeleteFunc(slices.Clone(rows[:shown]), func(row int) bool {
			_, found := slices.BinarySearch(alike, row)
			return !found
		})
		if len(chosen) == 0 && len(rows) == maxJudged {
			continue
		}
		if len(chosen) == 0 {
			chosen, rows = alike[:1], append(rows, alike[0])
		}
		weight[chosen[0]] = len(alike) - len(chosen) // beside itself
		covered += len(alike)
	}
	p.Sampled = true
	if covered < len(p.rows) {
		p.OwedBy = covered
	}
	var out examples
	var table interview.Table
	for n, row := range rows {
		table = append(table, p.rows[row])
		out.weights = append(out.weights, slices.Repeat([]int{1 + weight[row]}, len(p.rows[row].Drafts))...)
		if n < shown {
			out.shown = len(out.weights)
		}
	}
	out.batch = table.Batch()
	return out
}

// rowCheck leads to the public page of one row.
func (f *file) rowCheck(row int) link {
	return link{f.rows[row].Name(f.rows[row].Drafts[0].Body), f.visit.Link("/drafts/"+f.name+"/check", "row", strconv.Itoa(row))}
}

// entries returns numbered drafts as the log will hold them, with their notices of change.
func (p *checkPage) entries(city *interview.City, drafts []*draft.Draft) []index.Invented {
	var linked, rest []index.Invented
	next, _ := city.Next(declaration.Notice)
	for _, d := range slices.Concat(drafts, p.Batch.Notices()) {
		e := index.Invented{City: city.Workspace.City, Day: city.Now.UTC().Format(time.DateOnly), Subject: d.Subject,
			Withdraws: d.Operation == declaration.Withdraw, Provenance: d.Provenance, Body: withholding.Preview(d.Body)}
		if d.EffectiveOn != (declaration.Date{}) {
			e.EffectiveOn = d.EffectiveOn.First().Format(time.DateOnly)
		}
		if d.Subject.Kind == declaration.Notice {
			next = max(next, d.Subject.Number+1)
		} else if d.Subject.IsZero() {
			e.Subject = declaration.Subject{Kind: declaration.Notice, Number: next}
			next++
		}
		// The index compares a record again when one that it links to arrives, so those come first.
		if d.Operation == declaration.Publish && (d.Kind() == declaration.DataUse || d.Kind() == declaration.Assessment) {
			linked = append(linked, e)
		} else {
			rest = append(rest, e)
		}
	}
	return append(linked, rest...)
}

// content is one line in the list of all that a signature covers.
type content struct {
	Kind string
	link
	Withdrawn bool
	// More holds what its preview does not show: the reason, the provenance, the date, texts that have several languages, and the real names of
	// attached files.
	More []words.Phrase
}

// contents lists every record of the draft, and the notices of its changes. Somebody else may have written the file, and hidden something behind its first record.
// With hasReview, it leaves the words of rows to that.
func (f *file) contents(hasReview bool) (out []content) {
	rowOf, lastReason := f.rows.RowOf(), ""
	for i, d := range slices.Concat(f.Batch.Signed(), f.Batch.Notices()) {
		c := content{Kind: words.Capital(f.Kind(string(d.Kind()))), Withdrawn: d.Operation == declaration.Withdraw}
		switch {
		case !f.IsTable() || i >= len(rowOf): // A notice is of no row.
			c.Text = f.Batch.Name(d.Body)
		case i == 0 || rowOf[i] != rowOf[i-1]:
			c.link = f.rowCheck(rowOf[i])
		default:
			c.Text = f.rows[rowOf[i]].Name(d.Body)
		}
		add := func(name string, value words.Phrase) {
			c.More = append(c.More, f.Say("pages.pair", "name", name, "value", value))
		}
		if reason := d.Body.GetReason().GetTexts(); len(reason) == 1 && reason[0].GetValue() != lastReason {
			lastReason = reason[0].GetValue()
			c.More = append(c.More, f.Say("pages.reason", "text", words.Own(reason[0].GetValue(), reason[0].GetLang())))
		}
		if d.Provenance == declaration.ImportedByOthers {
			c.More = append(c.More, f.Say("gaps.copied.elsewhere", "name", f.Say("pages.copied.owner"), "observer", f.CityName()))
		} else if d.Provenance.Imported() && !f.IsTable() {
			c.More = append(c.More, f.Say("pages.record.imported", "city", f.CityName()))
		}
		if f.Batch.Completes(d) {
			c.More = append(c.More, f.Say("desk.check.completes"))
		}
		if d.EffectiveOn != (declaration.Date{}) {
			c.More = append(c.More, f.Say("pages.since.stated", "date", f.Date(d.EffectiveOn.String())))
		}
		eachTranslation(d.Body.ProtoReflect(), func(t *declarationv1.Text) {
			add(t.GetLang(), words.Own(t.GetValue(), t.GetLang()))
		})
		if f.IsTable() && len(f.rows) > maxPreviews && !hasReview { // Not every row gets a page.
			for _, cell := range declaration.Words(d.Body) {
				add(cell.Head, words.Own(cell.Value, d.Body.GetLanguage()))
			}
		}
		for _, line := range d.Account { // of a table that the file names under sites
			c.More = append(c.More, words.Own(line, "en"))
		}
		for _, file := range d.Files {
			add(f.Text("desk.check.file"), words.Own(file.Name, ""))
		}
		out = append(out, c)
	}
	return out
}

// eachTranslation calls f with each language of the texts in m that have several.
func eachTranslation(m protoreflect.Message, f func(*declarationv1.Text)) {
	if text, ok := m.Interface().(*declarationv1.LocalizedText); ok {
		if len(text.GetTexts()) > 1 {
			for _, t := range text.GetTexts() {
				f(t)
			}
		}
		return
	}
	m.Range(func(fd protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		switch {
		case fd.Message() == nil:
		case fd.IsList():
			for i := range v.List().Len() {
				eachTranslation(v.List().Get(i).Message(), f)
			}
		default:
			eachTranslation(v.Message(), f)
		}
		return true
	})
}

// addPreviews shows the page of each record that will stand. That of a data use is folded where its system's page sums it up.
func (p *checkPage) addPreviews(ctx context.Context, view *index.View, drafts []*draft.Draft) error {
	if p.Corrections != nil { // All else stays as the public knows it.
		return nil
	}
	var told []string
	if main := p.Batch.Drafts[0]; p.Batch.Changes() && !slices.Contains(p.Batch.Signed(), main) && !p.Batch.Withdraws() {
		preview, err := describe.PreviewOf(ctx, view, p.Language, p.CityID()+"/"+main.Target, p.attachmentsOf(main))
		if err != nil {
			return err
		}
		p.Previews, told = append(p.Previews, preview), declaration.DataUses(main.Body)
	}
	for _, d := range drafts {
		if d.Operation == declaration.Withdraw {
			continue
		}
		preview, err := describe.PreviewOf(ctx, view, p.Language, p.CityID()+"/"+d.Subject.String(), p.attachmentsOf(d))
		if err != nil {
			return err
		}
		if slices.Contains(told, d.Subject.String()) {
			p.Folded = append(p.Folded, preview)
		} else {
			p.Previews = append(p.Previews, preview)
		}
		told = append(told, declaration.DataUses(d.Body)...)
	}
	return nil
}
