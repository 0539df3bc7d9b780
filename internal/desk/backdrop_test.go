package desk

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// tangledTown has each way in which one record bears on another's page or marks.
const tangledTown = `mem/1 member {languages: ["en", "nl"]}
use/1 data_use {identifiability: IDENTIFIABILITY_IDENTIFIABLE}
use/2 data_use {identifiability: IDENTIFIABILITY_NONE}
dep/1 deployment {status: STATUS_IN_USE data_uses: "use/1" starts_on: "2020"}
dep/2 deployment {status: STATUS_IN_USE data_uses: ["use/1", "use/2"]}
dep/3 deployment {status: STATUS_IN_USE tech {code: "wifi_tracking"}}
dep/4 deployment {status: STATUS_RETIRED tech {code: "identifiable_wifi_sensor"}}
dep/5 deployment {status: STATUS_IN_USE tech {code: "identifiable_wifi_sensor"}}
dep/6 deployment {status: STATUS_IN_USE capabilities {code: "FaceRecognition"}}
dep/7 deployment {status: STATUS_IN_USE capabilities {code: "FaceRecognition"}}
dep/8 deployment {status: STATUS_IN_USE starts_on: "2026-11-01"} replaces: "dep/1"
asm/1 assessment {state: ASSESSMENT_STATE_COMPLETED kind: ASSESSMENT_KIND_DPIA covers: ["dep/1", "dep/3"] completed_on: "2025-01-01" valid_until: "2026-05-01"}
asm/2 assessment {state: ASSESSMENT_STATE_COMPLETED kind: ASSESSMENT_KIND_DPIA covers: "dep/3" completed_on: "2026-01-01"}
asm/3 assessment {state: ASSESSMENT_STATE_COMPLETED kind: ASSESSMENT_KIND_DPIA covers: "dep/1" completed_on: "2026-01-01"}
svc/1 service {name {texts {lang: "en" value: "Card"}}}
com/1 commitment {kind: COMMITMENT_KIND_NEGATIVE_STATEMENT negative {term {code: "ComputerVision"}}}
not/1 notice {type: NOTICE_TYPE_INCIDENT about: "dep/2" discovered_on: "2026-01-01"}
not/2 notice {type: NOTICE_TYPE_CHANGE about: ["dep/1", "dep/6", "dep/7"]}`

func inventedRecords(t *testing.T, lines string) (out []interview.Record) {
	t.Helper()
	for line := range strings.Lines(lines) {
		name, fields, _ := strings.Cut(line, " ")
		subject, err := declaration.ParseSubject(name)
		if err != nil {
			t.Fatal(err)
		}
		body := &declarationv1.Body{}
		if err := prototext.Unmarshal([]byte(`language: "en" `+fields), body); err != nil {
			t.Fatal(name, err)
		}

		day := time.Date(2026, 1, 10, 0, 0, 0, 0, time.UTC)
		statement := &declaration.Statement{Subject: subject, Operation: declaration.Publish, Provenance: declaration.CityOwn, DeclaredAt: day}
		statement.EffectiveOn, _ = declaration.ParseDate("2026-01-10")
		out = append(out, interview.Record{Statement: statement, Body: body})
	}
	return out
}

// foreseen returns the marks that are new after a draft among some records, and the draft's page.
func foreseen(t *testing.T, records []interview.Record, d *draft.Draft) (told []string) {
	t.Helper()
	const id, today = "nl-town", "2026-11-14"
	ctx, book := t.Context(), rulebook.Newest()
	city := &interview.City{Now: time.Date(2026, 11, 14, 0, 0, 0, 0, time.UTC)}
	city.Workspace.City = id
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	marks := func(s *index.Scratch) (lines []string) {
		all, err := book.Foresee(ctx, s, id)
		check(err)
		for _, m := range all {
			lines = append(lines, fmt.Sprintln(m.Key(), m.Verdict, m.DueOn))
		}
		return lines
	}

	check(withScratch(ctx, book, today, id, "2025-01-01", func(s *index.Scratch) error {
		s.Facets = true
		return s.Try(ctx, backdrop(city, records, []*draft.Draft{d}), false, func() error {
			before := marks(s)
			check(s.Append(ctx, []index.Invented{{City: id, Day: today, Subject: d.Subject, Withdraws: d.Operation == declaration.Withdraw, Body: d.Body}}))
			told = slices.DeleteFunc(marks(s), func(line string) bool {
				return slices.Contains(before, line) || strings.HasSuffix(line, " MET \n") // The page lists no such mark.
			})
			return s.Read(ctx, func(view *index.View) error {
				page, err := describe.PreviewOf(ctx, view, words.English(), id+"/"+d.Subject.String(), nil)
				check(err)
				told = append(told, page.Title.String(), page.Lede.String(), string(page.Body))
				return nil
			})
		})
	}))
	return told
}

func TestRecordsThatAreLeftOutChangeNoPreview(t *testing.T) {
	t.Parallel()
	all := inventedRecords(t, tangledTown)
	for i, r := range all {
		for operation, records := range map[declaration.Operation][]interview.Record{
			declaration.Publish:  slices.Delete(slices.Clone(all), i, i+1),
			declaration.Withdraw: all,
		} {
			d := &draft.Draft{Operation: operation, Subject: r.Statement.Subject, Body: r.Body}
			got, want := foreseen(t, bearingOn(records, []*draft.Draft{d}), d), foreseen(t, records, d)
			if !slices.Equal(got, want) {
				t.Errorf("%v of %s foresees\n%s\nbut among all records\n%s", operation, r.Key(), got, want)
			}
		}
	}
}

// Records stand in the order of their newest revisions, so a successor may come before what it replaces.
func TestAReplacedRecordThatWasChangedLaterBreaksNoPreview(t *testing.T) {
	t.Parallel()
	records := inventedRecords(t, `dep/2 deployment {status: STATUS_IN_USE} replaces: "dep/1"
dep/1 deployment {status: STATUS_RETIRED}`)
	foreseen(t, records, &draft.Draft{Operation: declaration.Amend, Subject: records[0].Statement.Subject, Body: records[0].Body})
}

func TestALargeTownAddsNothingToAPreview(t *testing.T) {
	t.Parallel()
	lines := "use/1 data_use {}\n"
	for n := 2; n < 50; n++ {
		lines += strings.ReplaceAll(`use/# data_use {}
dep/# deployment {status: STATUS_IN_USE data_uses: ["use/1", "use/#"] tech {code: "video_camera"}}
asm/# assessment {covers: "dep/#"}
not/# notice {type: NOTICE_TYPE_CHANGE about: ["dep/#", "dep/3"]}
`, "#", fmt.Sprint(n))
	}
	records := inventedRecords(t, lines)
	changed := (&interview.City{Records: records}).Find("dep/7")

	var got []string
	for _, r := range bearingOn(records, []*draft.Draft{{Operation: declaration.Amend, Subject: changed.Statement.Subject, Body: changed.Body}}) {
		got = append(got, r.Key())
	}
	if want := []string{"use/1", "dep/2", "use/7", "dep/7", "asm/7", "not/7"}; !slices.Equal(got, want) {
		t.Errorf("a change is tried among %v, want %v", got, want)
	}
}
