package desk

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// askedCities returns the rounds that wait for each of two cities. The secretariat has asked both
// for this year's report, and only jp-minato has answered.
func askedCities(t *testing.T) (rounds map[string][]*index.Round, now time.Time) {
	t.Helper()
	var cities []*alliancetest.City
	for _, id := range []string{"nl-kanaalstad", "jp-minato", "fr-quai", "pt-farol"} {
		cities = append(cities, alliancetest.NewCity(t, id))
	}
	a := alliancetest.Found(t, cities...)
	office := alliancetest.NewCity(t, "xx-office").Edit(func(m *registryv1.Member) { m.Kind = registryv1.MemberKind_MEMBER_KIND_SECRETARIAT.Enum() })
	a.Admit(office)
	a.Anchor()
	var logs []index.Log
	fill := strings.NewReplacer("YEAR", a.Now.Format("2006"), "DUE", a.Now.AddDate(0, 3, 0).Format(time.DateOnly))
	for city, notice := range map[*alliancetest.City]string{
		office:    `type: NOTICE_TYPE_REPORT_REQUEST requested_year: YEAR due_on: "DUE" text {texts {lang: "en" value: "Please tell us."}}`,
		cities[0]: `type: NOTICE_TYPE_CORRECTION`,
		cities[1]: `type: NOTICE_TYPE_REPORT report {year: YEAR}`,
	} {
		body, log := new(declarationv1.Body), alliancetest.NewLog(t, city)
		if err := prototext.Unmarshal([]byte(`language: "en" nonce: "sixteen bytes..." notice {`+fill.Replace(notice)+"}"), body); err != nil {
			t.Fatal(err)
		}
		log.State("not/1", declaration.Publish, body, "officer-1")
		size, root := log.Head()
		logs = append(logs, index.Log{City: city.ID, Roster: a.Roster, Source: log, Checkpoint: city.Note(t, size, root, a.Now)})
	}
	x := index.Open(t.TempDir(), index.Options{Now: func() time.Time { return a.Now }})
	rounds = map[string][]*index.Round{}
	err := errors.Join(x.Update(t.Context(), logs), x.Read(t.Context(), "", func(view *index.View) (err error) {
		for _, city := range cities[:2] {
			if rounds[city.ID], err = view.Requests(t.Context(), city.ID); err != nil {
				return err
			}
		}
		return nil
	}), x.Close())
	if err != nil {
		t.Fatal(err)
	}
	return rounds, a.Now
}

func TestMyDeskShowsARequestOnce(t *testing.T) {
	t.Parallel()
	rounds, now := askedCities(t)
	if len(rounds["jp-minato"]) != 0 {
		t.Error("a city that has answered is still asked")
	}
	v := &visit{Visit: frame.Visit{Language: words.English()}, desk: New(Options{Folder: t.TempDir()})}
	year := now.Format("2006")
	for name, c := range map[string]struct {
		marks []rulebook.Mark
		late  int
	}{
		"it is no duty":       {nil, 0},
		"the duty is to come": {[]rulebook.Mark{{Rule: rulebook.ReportRule, About: year, Verdict: rulebook.NotApplicable}}, 0},
		"the duty is overdue": {[]rulebook.Mark{{Rule: rulebook.ReportRule, About: year, Verdict: rulebook.Overdue}}, 1},
	} {
		var p homePage
		other := rulebook.Mark{Rule: rulebook.ReportRule, About: "1999"}
		left := v.addRequests(&p, &interview.City{Now: now}, rounds["nl-kanaalstad"], append(c.marks, other))
		all := slices.Concat(p.Late, p.Requests)
		if len(left) != 1 || len(p.Late) != c.late || len(all) != 1 {
			t.Fatalf("%s: late are %v, asked %v, and left %v", name, p.Late, p.Requests, left)
		}
		if got := all[0]; got.About.String() != "Please tell us." || !strings.HasSuffix(got.Action.Href, "/report/"+year) {
			t.Errorf("%s: the task is %v", name, got)
		}
	}
}
