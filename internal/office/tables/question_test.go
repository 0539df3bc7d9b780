package tables_test

import (
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/words"
)

// asking opens a table for a person at a terminal.
func asking(t *testing.T, name, content string) *tables.Sheet {
	t.Helper()
	s := newSheet(t.TempDir(), name, []byte(content))
	s.HasPerson, s.GuessesPlaces = true, true
	check(t, s.OpenWith(nil, false))
	return s
}

// questionsOf lists the questions, with a plan if the sheet gives one.
func questionsOf(t *testing.T, s *tables.Sheet) []*tables.Question {
	t.Helper()
	if s.Check() != nil {
		return s.Questions(words.English(), nil)
	}
	plan, _, err := s.Try()
	check(t, err)
	return s.Questions(words.English(), plan)
}

func openIDs(t *testing.T, s *tables.Sheet) (ids []string) {
	t.Helper()
	for _, q := range questionsOf(t, s) {
		if q.IsOpen {
			ids = append(ids, q.ID)
		}
	}
	return ids
}

func questionOf(t *testing.T, s *tables.Sheet, id string) *tables.Question {
	t.Helper()
	all := questionsOf(t, s)
	i := slices.IndexFunc(all, func(q *tables.Question) bool { return q.ID == id })
	if i < 0 {
		t.Fatalf("the table has no question %q", id)
	}
	return all[i]
}

// bodiesOf returns the new records and their attachments as text.
func bodiesOf(t *testing.T, s *tables.Sheet) string {
	t.Helper()
	s.Options.As = "list"
	text, _ := signedBy(t, s)
	return text
}

const namelessCameras = "Xq,Latitude,Longitude,Zq\nMill bridge,52.31,-1.81,\nOld quay,52.32,-1.82,\nNorth gate,52.33,-1.83,\n"

func TestAListsQuestionsComeInTheirOrder(t *testing.T) {
	s := asking(t, "list.csv", namelessCameras)
	want := []string{"rows", "names", "case", "name", "purpose", "rows.ours", "rows.public", "rows.have", "rows.devices", "column.0"}
	if diff := cmp.Diff(want, openIDs(t, s)); diff != "" {
		t.Errorf("the open questions differ (-want +got):\n%s", diff)
	}
	if err := s.Answer("colour", "blue"); err == nil {
		t.Error("an answer to no question is taken")
	}
	for _, answer := range [][2]string{{"case", "camera"}, {"name", " Bridge  cameras "}, {"purpose", "They watch the water."}, {"column.0", "text"},
		{"rows.ours", "yes"}, {"rows.public", "yes"}, {"rows.have", "yes"}, {"rows.devices", "yes"}} {
		check(t, s.Answer(answer[0], answer[1]))
	}
	if open := openIDs(t, s); !slices.Equal(open, []string{"rows"}) {
		t.Errorf("after the answers %v are open, want only the guess of places", open)
	}
	saved, err := mapping.Parse("list.mapping.yaml", s.MappingText())
	check(t, err)
	if saved.Purpose != "They watch the water." {
		t.Errorf("the mapping's file has the purpose %q", saved.Purpose)
	}
	for _, want := range []string{`"Bridge cameras"`, `"They watch the water."`, `"label":"Mill bridge"`, "CAMERA_SYSTEM"} {
		if got := bodiesOf(t, s); !strings.Contains(got, want) {
			t.Errorf("the record lacks %s: %s", want, got)
		}
	}
}

// A page that is sent back as it was shown must give the drafts that it has shown.
func TestThePresentAnswersChangeNoDraft(t *testing.T) {
	files, err := filepath.Glob("../../drafting/importer/testdata/tables/*")
	check(t, err)
	tried := 0
	for _, file := range files {
		content, err := os.ReadFile(file)
		check(t, err)
		s := newSheet(t.TempDir(), filepath.Base(file), content)
		s.HasPerson = true
		if s.Read(&mapping.Mapping{}) != nil || s.AwaitsAnswer() || s.Check() != nil {
			continue
		}
		tried++
		before, answers, last := bodiesOf(t, s), url.Values{}, tables.Reading
		for _, q := range questionsOf(t, s) {
			if q.Topic < last {
				t.Errorf("%s: the question %q comes after a later topic", file, q.ID)
			}
			last = q.Topic
			for _, part := range append([]*tables.Question{q}, q.Parts...) {
				if answers.Has(part.ID) {
					t.Errorf("%s: two questions have the id %q", file, part.ID)
				}
				answers[part.ID] = presentAnswer(part)
			}
		}
		check(t, s.AnswerAll(answers))
		if diff := cmp.Diff(before, bodiesOf(t, s)); diff != "" {
			t.Errorf("%s: the drafts differ (-shown +sent back):\n%s", file, diff)
		}
	}
	if tried < len(files)/3 {
		t.Errorf("only %d of %d files gave a plan", tried, len(files))
	}
}

func presentAnswer(q *tables.Question) (values []string) {
	if q.Kind == tables.Text || q.Kind == tables.Number {
		return []string{q.Value}
	}
	for _, c := range q.Choices {
		if c.Chosen {
			values = append(values, c.Value)
		}
	}
	return values
}

func TestSheIsAskedAboutMissingCounts(t *testing.T) {
	const list = "Location,Latitude,Longitude,Number of cameras\nMill,52.31,-1.81,4\nQuay,52.32,-1.82,-\nGate,52.33,-1.83,2\n"
	for answer, hasTotal := range map[string]bool{"yes": true, "no": false} {
		s := asking(t, "list.csv", list)
		if q := questionOf(t, s, "rows.devices"); !q.IsOpen || !q.Needed || !strings.Contains(q.Label.String(), "Number of cameras") {
			t.Fatalf("the question is %+v, want an open one about the column", q)
		}
		check(t, s.Answer("rows.devices", answer))
		if q := questionOf(t, s, "rows.devices"); q.IsOpen || !slices.Equal(presentAnswer(q), []string{answer}) {
			t.Errorf("after %s the question is %+v", answer, q)
		}
		if got := bodiesOf(t, s); strings.Contains(got, `"units":7`) != hasTotal || !strings.Contains(got, `"units":4`) {
			t.Errorf("after %s the record is %s, want the mill's four, and a total: %t", answer, got, hasTotal)
		}
	}
}

func TestAKMLsTitleIsOfferedAndNotTaken(t *testing.T) {
	const kml = `<kml><Document><Style><name>red</name></Style><name>River cameras</name><Folder><name>Layer 1</name>
		<Placemark><name>Mill</name><Point><coordinates>-1.81,52.31</coordinates></Point></Placemark></Folder></Document></kml>`
	s := asking(t, "list.kml", kml)
	if q := questionOf(t, s, "name"); len(q.Choices) != 1 || q.Choices[0].Value != "River cameras" || strings.Contains(bodiesOf(t, s), "River") {
		t.Errorf("the question offers %+v, and the record is %s", q.Choices, bodiesOf(t, s))
	}
	check(t, s.Answer("name", ""))
	if q := questionOf(t, s, "name"); q.Choices != nil {
		t.Error("a title that she has deleted is offered again")
	}
}

func TestOnlyAPersonGetsPlacesUnasked(t *testing.T) {
	const cameras = "Name,Latitude,Longitude\nMill,52.31,-1.81\nQuay,52.32,-1.82\n"
	script := openSheet(t, t.TempDir(), "", []byte(cameras), "")
	plan, err := script.Plan(tables.City{})
	check(t, err)
	if script.IsList() || !slices.Contains(plan.Warnings, tables.Warning{Kind: "maybe_places"}) {
		t.Errorf("a script gets a list: %t, and the warnings %v; want systems and the hint", script.IsList(), plan.Warnings)
	}
	person := asking(t, "list.csv", cameras)
	if !person.IsList() {
		t.Error("a person gets a system for each camera")
	}
	check(t, person.Answer("rows", "systems"))
	if got, want := bodiesOf(t, person), bodiesOf(t, script); got != want {
		t.Errorf("her answer gives\n%s\nwant the script's\n%s", got, want)
	}
}
