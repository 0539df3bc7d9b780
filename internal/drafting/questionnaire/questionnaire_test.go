package questionnaire

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	camera    = "deployment: square\ntype: camera_system\nname: Square\ndata_uses: [square-data]\n---\nuse: square-data\n"
	algorithm = "deployment: fraud\ntype: algorithm_or_ai\nname: \"=Fraud\"\n"
	sensor    = "deployment: air\ntype: sensor_network\nname: Air\nsummary: It measures.\n"
	three     = camera + "---\n" + algorithm + "---\n" + sensor
	report    = "%PDF-1.4 the report"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// open returns the batches of a draft, and a function that writes them out again.
func open(t *testing.T, l *words.Language, text string) ([]*interview.Batch, func() string) {
	t.Helper()
	city := &interview.City{Workspace: shorthand.Workspace{City: "nl-town", Language: l.Tag(), Country: "NL"}, Now: time.Date(2027, 1, 4, 9, 0, 0, 0, time.UTC)}
	b, err := interview.Open(city, l, "draft.yaml", []byte(text), fstest.MapFS{"report.pdf": {Data: []byte(report)}}, "")
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	if rows := b.Table(); rows != nil {
		rows.Settle()
		return rows, func() string { return string(rows.Batch().Format()) }
	}
	return []*interview.Batch{b}, func() string { return string(b.Format()) }
}

// form is a workbook in a colleague's hands. excelize stands for their spreadsheet.
type form struct {
	*testing.T
	*Questionnaire
	file []byte
	rows [][]string // of the sheet of questions
}

func ask(t *testing.T, l *words.Language, draft string) *form {
	t.Helper()
	batches, _ := open(t, l, draft)
	q, err := New(l, batches)
	must(t, err)
	var b bytes.Buffer
	must(t, q.Write(&b, Letter{Draft: "my draft", From: "=Privacy office", Message: "By Friday,\nplease."}))
	x, err := excelize.OpenReader(bytes.NewReader(b.Bytes()))
	must(t, err)
	defer x.Close()
	rows, err := x.GetRows(x.GetSheetName(1))
	must(t, err)
	return &form{t, q, b.Bytes(), rows}
}

func (f *form) copy() *form {
	c := *f
	c.rows = nil
	for _, row := range f.rows {
		c.rows = append(c.rows, slices.Clone(row))
	}
	return &c
}

// save writes the rows into a new workbook, with some of them hidden.
func (f *form) save(hidden ...int) []byte {
	x := excelize.NewFile()
	defer x.Close()
	for i := range f.rows {
		must(f.T, x.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &f.rows[i]))
	}
	for _, i := range hidden {
		must(f.T, x.SetRowVisible("Sheet1", i+1, false))
	}
	b, err := x.WriteToBuffer()
	must(f.T, err)
	return b.Bytes()
}

// say answers in the first empty cell of a column whose row asks a question.
func (f *form) say(column int, question, answer string) *form {
	f.Helper()
	i := slices.IndexFunc(f.rows, func(row []string) bool {
		return strings.HasSuffix(row[0], question) && row[1] != "" && row[column] == ""
	})
	if i < 0 {
		f.Fatalf("no row asks %q", question)
	}
	f.rows[i][column] = answer
	return f
}

// fill answers every question in the first column for answers, and some again for single systems.
func (f *form) fill(random *rand.Rand) {
	seen := map[string]bool{}
	for _, row := range f.rows[1:] {
		key := rowCode.FindStringSubmatch(row[len(row)-1])[1]
		i := slices.IndexFunc(f.asked, func(a *interview.Asked) bool { return a.Key == key })
		for column := 2; i >= 0 && !seen[key] && column < len(row)-2; column++ {
			if row[column] == "" && (column == 2 || random.IntN(3) == 0) {
				row[column] = f.invent(f.asked[i], random)
			}
		}
		seen[key] = true
	}
}

func (f *form) invent(a *interview.Asked, random *rand.Rand) string {
	switch {
	case a.Widget == interview.File:
		return "report.pdf"
	case strings.HasSuffix(a.Name, "start.unknown"), strings.Contains(a.Name, "[new]"): // A typed risk brings its questions later.
		return ""
	case a.Choices != nil:
		return a.Choices[random.IntN(min(len(a.Choices), max(len(a.Options), 3)))].Label.String()
	case a.Widget == interview.Duration:
		return f.l.Duration([]string{"P28D", "P2W", "P6M", "P1Y", "PT72H"}[random.IntN(5)])
	case a.Widget == interview.Date:
		return "2027-01-04"
	case a.Widget == interview.Number:
		return "3"
	case strings.HasSuffix(a.Name, "country"):
		return "NL"
	case strings.HasSuffix(a.Name, "url"):
		return "https://town.example/"
	}
	return fmt.Sprint("=text ", random.IntN(1000))
}

// bring gives a draft the answers of a workbook. The colleague wins every conflict.
func bring(t *testing.T, draft string, file []byte) (after string, r *Returned, outcomes map[interview.Verdict][]interview.Outcome) {
	t.Helper()
	if !Is(file) {
		t.Fatal("the workbook is not recognised")
	}
	r, err := Read(file)
	must(t, err)
	batches, format := open(t, r.Language, draft)
	how := interview.Taking{Prefers: func(string) bool { return true }, Document: func(name string) (string, []byte) {
		return name, map[string][]byte{"report.pdf": []byte(report)}[name]
	}}
	outcomes = map[interview.Verdict][]interview.Outcome{}
	for _, s := range r.Systems {
		judged := 0
		for _, o := range batches[slices.IndexFunc(batches, func(b *interview.Batch) bool { return IDOf(b) == s.ID })].TakeReplies(s.Replies, how) {
			outcomes[o.Verdict] = append(outcomes[o.Verdict], o)
			judged += min(len(o.Reply.Texts), 1)
		}
		if judged != len(s.Replies) {
			t.Errorf("%d replies got %d outcomes", len(s.Replies), judged)
		}
	}
	return format(), r, outcomes
}

// maul does to a workbook what people do, and returns the notes that it has written into it.
func (f *form) maul(random *rand.Rand) (file []byte, notes []string) {
	note := func() string {
		notes = append(notes, fmt.Sprint("note ", len(notes)))
		return notes[len(notes)-1]
	}
	at, order := random.IntN(len(f.rows[0])), random.Perm(len(f.rows[0])+1)
	for i, row := range f.rows {
		row = slices.Insert(row, at, "")
		if i > 0 && random.IntN(9) == 0 {
			row[at] = note()
		}
		f.rows[i] = make([]string, len(row))
		for from, to := range order {
			f.rows[i][to] = row[from]
		}
	}
	f.rows = append(f.rows, nil, []string{note(), "", note()}, slices.Clone(f.rows[2]))
	f.rows[len(f.rows)-1][order[at]] = ""
	random.Shuffle(len(f.rows), func(i, j int) { f.rows[i], f.rows[j] = f.rows[j], f.rows[i] })
	return f.save(random.Perm(len(f.rows))[:5]...), notes
}

func TestNoHandlingOfAWorkbookLosesAnAnswer(t *testing.T) {
	testenv.Variant(t)
	drafts := []string{camera, algorithm, sensor, three, "service: permits\n", "assessment: square\ncovers: [dep/1]\n", "commitment: word\nkind: pledge\n", "notice: correction\n"}
	for n, draft := range drafts {
		l := words.In(words.Tags()[n%len(words.Tags())])
		blank := ask(t, l, draft)
		if after, r, _ := bring(t, draft, blank.file); r.Notes != nil || r.Draft != "my draft" || slices.ContainsFunc(r.Systems, func(s *System) bool { return s.Replies != nil }) {
			t.Errorf("a blank workbook says %+v, and gives\n%s", r, after)
		}
		for seed := range testenv.Pick[uint64](1, 12) {
			t.Run(fmt.Sprint(n, "/", l.Tag(), "/", seed), func(t *testing.T) {
				f, random := blank.copy(), rand.New(rand.NewPCG(seed, uint64(n)))
				f.T = t
				f.fill(random)
				want, _, outcomes := bring(t, draft, f.save())
				for _, o := range slices.Concat(outcomes[interview.StillOpen], outcomes[interview.Unread], outcomes[interview.Conflict]) {
					if len(f.Questionnaire.rows) == 1 || o.Problem != "colleague.wrong.option" && o.Verdict != interview.StillOpen {
						t.Errorf("a full workbook leaves %+v", o)
					}
				}
				if again, _, second := bring(t, want, f.save()); again != want || second[interview.Taken] != nil || second[interview.Conflict] != nil {
					t.Errorf("brought twice, it gives %+v and %+v:\n%s\nwant\n%s", second[interview.Taken], second[interview.Conflict], again, want)
				}
				half := f.copy()
				for _, row := range half.rows[1:] {
					if random.IntN(2) == 0 {
						row[2] = ""
					}
				}
				begun, _, _ := bring(t, draft, half.save())
				if _, _, rest := bring(t, begun, f.save()); len(rest[interview.StillOpen]) > len(outcomes[interview.StillOpen]) {
					t.Errorf("after half a workbook, the whole one leaves %+v", rest[interview.StillOpen])
				}
				junk := []string{strings.Repeat("long ", 999), "a\u202eb: [", "- x\n---\n#", "99999999999", "@desk.q.name", "withheld:"}
				for _, row := range half.rows[1:] {
					if row[2] == "" {
						row[2] = junk[random.IntN(len(junk))]
					}
				}
				spoilt, _, _ := bring(t, draft, half.save())
				open(t, l, spoilt) // One odd cell must not keep the other answers from being saved.
				file, notes := f.maul(random)
				got, r, _ := bring(t, draft, file)
				if got != want {
					t.Errorf("mauled, it gives\n%s\nwant\n%s", got, want)
				}
				for _, note := range notes {
					if !slices.ContainsFunc(r.Notes, func(n Note) bool { return n.Text == note }) {
						t.Errorf("%q is not among %+v", note, r.Notes)
					}
				}
			})
		}
	}
}

func TestWhatBecomesOfAnAnswer(t *testing.T) {
	l := words.English()
	text, blank := l.Text, ask(t, l, camera)
	kept, fixed, period, can := text("desk.q.kept"), text("desk.q.kept.fixed"), text("desk.q.kept.duration"), text("desk.q.can")
	for _, c := range []struct {
		name    string
		pairs   []string
		verdict interview.Verdict
		problem string
		draft   string // is in the draft afterwards
	}{
		{"a follow-up", []string{kept, strings.ToUpper(fixed), period, "４ weeks"}, interview.Taken, "", "4 weeks"},
		{"a follow-up alone", []string{period, "4 weeks"}, interview.Unplaced, "", ""},
		{"a period without a unit", []string{kept, fixed, period, "28"}, interview.Unread, "colleague.wrong.duration", ""},
		{"several in rows and in a cell", []string{can, "Face recognition", can, "crowd counting; Traffic counting"}, interview.Taken, "", "traffic_counting"},
		{"some and none", []string{can, "Face recognition", can, text("desk.q.can.nothing")}, interview.Unread, "desk.wrong.none", ""},
		{"one unknown among several", []string{can, "Face recognition; magic"}, interview.Unread, "colleague.wrong.option", ""},
		{"two where one fits", []string{kept, fixed + "; " + text("desk.q.kept.never")}, interview.Unread, "colleague.wrong.several", ""},
		{"a day that does not exist", []string{text("desk.q.start"), "2027-02-30"}, interview.Unread, "desk.wrong.date", ""},
		{"a placeholder", []string{text("desk.q.summary"), "n/a"}, interview.Unread, "colleague.wrong.unsaid", ""},
		{"nothing else, which a draft can't hold alone", []string{can, text("desk.q.can.nothing")}, interview.Unplaced, "", ""},
		{"nothing else, which nobody said", []string{kept, text("desk.q.kept.never")}, interview.Assumed, "", ""},
		{"a document that did not come", []string{text("desk.q.assessed"), text("desk.q.assessed.written"), text("desk.q.report.file"), "../key.txt"}, interview.Unsent, "", ""},
	} {
		f := blank.copy()
		for pair := range slices.Chunk(c.pairs, 2) {
			f.say(2, pair[0], pair[1])
		}
		after, _, outcomes := bring(t, camera, f.save())
		isIt := func(o interview.Outcome) bool {
			return o.Problem == c.problem && (c.verdict != interview.Assumed || o.Reply.Label == can)
		}
		if !slices.ContainsFunc(outcomes[c.verdict], isIt) || !strings.Contains(after, c.draft) {
			t.Errorf("%s: want %s %s, got %+v\n%s", c.name, c.verdict, c.problem, outcomes, after)
		}
	}
}

func TestASystemsOwnAnswerComesBeforeThatForAll(t *testing.T) {
	testenv.Variant(t)
	summary := words.English().Text("desk.q.summary")
	f := ask(t, words.English(), three).say(2, summary, "For all.").say(4, summary, "Its own.")
	after, _, outcomes := bring(t, three, f.save())
	batches, _ := open(t, words.English(), after)
	for i, want := range []string{"For all.", "Its own.", "It measures."} {
		if got := batches[i].System().Body.GetDeployment().GetSummary().GetTexts()[0].GetValue(); got != want || outcomes[interview.Conflict] != nil {
			t.Errorf("system %d says %q, want %q", i, got, want)
		}
	}
}

func TestAnswersThatWereSortedAwayFromTheirCodesAreOnlyNotes(t *testing.T) {
	testenv.Variant(t)
	f := ask(t, words.English(), camera).say(2, words.English().Text("desk.q.summary"), "It films.")
	for i := 1; i+1 < len(f.rows); i++ {
		f.rows[i][4], f.rows[i+1][4] = f.rows[i+1][4], f.rows[i][4]
	}
	after, r, _ := bring(t, camera, f.save())
	if strings.Contains(after, "It films.") || !slices.ContainsFunc(r.Notes, func(n Note) bool { return n.Text == "It films." }) {
		t.Errorf("the notes are %+v, and the draft is\n%s", r.Notes, after)
	}
}

func TestAWorkbookThatCannotBeReadSaysWhy(t *testing.T) {
	f := ask(t, words.English(), camera)
	if _, err := Read([]byte(strings.Join(f.rows[0], ","))); !errors.Is(err, ErrNoWorkbook) {
		t.Errorf("as CSV: %v", err)
	}
	mixed := f.copy()
	mixed.rows = append(mixed.rows, []string{mark + " en another"})
	if _, err := Read(mixed.save()); !errors.Is(err, ErrMixed) {
		t.Errorf("with two heads: %v", err)
	}
	f.rows = f.rows[1:]
	if _, err := Read(f.save()); !errors.Is(err, ErrNoCodes) || Is(f.save()) {
		t.Errorf("without its head: %v", err)
	}
}
