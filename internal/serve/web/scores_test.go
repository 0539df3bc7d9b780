package web

import (
	"encoding/csv"
	"fmt"
	"image/png"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// ranked gives a city what it needs for a rank, and a data use without a name. facts go into its
// record about itself.
func (w *world) ranked(city, facts string) {
	w.say(city+"/mem/1", declaration.Publish, `member {id: "`+city+`" names `+english(describe.NameFromID(city).String())+` membership: MEMBERSHIP_FULL languages: "en" `+facts+`}`)
	w.say(city+"/use/6", declaration.Publish, `data_use {identifiability: IDENTIFIABILITY_IDENTIFIABLE}`)
	w.say(city+"/dep/1", declaration.Publish, `deployment {name `+english("Gate cameras")+` status: STATUS_IN_USE data_uses: "use/6"
		senses_people: SENSES_PEOPLE_YES exemption {ground: EXEMPTION_GROUND_NOT_YET_ASSESSED review_on: "2026-11-30"}}`)
}

// regions founds an alliance with a secretariat and three ranked cities. Minato has not said its size.
func regions(t testing.TB) *world {
	w := newWorld(t)
	w.Admit(alliancetest.NewCity(t, office).Edit(func(m *registryv1.Member) { m.Kind = registryv1.MemberKind_MEMBER_KIND_SECRETARIAT.Enum() }))
	w.ranked(town, `region: "Europe" population {count: 99999 year: 2026}`)
	w.ranked("kr-busan", `region: "Asia" population {count: 1000000 year: 2026} responsible_roles {scope: ROLE_SCOPE_CYBERSECURITY}`)
	w.ranked("jp-minato", `region: "Asia"`)
	w.say("xx-secretariat/mem/1", declaration.Publish, `member {id: "xx-secretariat" kind: MEMBER_KIND_SECRETARIAT}`)
	w.endDay()
	return w
}

// until lets the logs be silent until a day, and ends that day.
func (w *world) until(day string) {
	w.Now = w.Now.AddDate(0, 0, rulebook.DaysBetween(w.Now.Format(time.DateOnly), day))
	w.endDay()
}

// twoBooks plays five months. Book 2 starts in March, and the logs are silent at the end of January.
// A city joins in April.
func twoBooks(t testing.TB) *world {
	w := regions(t)
	rules, err := rulebook.Second().Terms("2027-03-15")
	if err != nil {
		t.Fatal(err)
	}
	w.Next(func(d *root.Draft) { d.Terms.Rules = rules })
	for _, day := range []string{"2026-11-30", "2026-12-31", "2027-02-28", "2027-03-31"} {
		w.until(day)
	}
	w.Admit(alliancetest.NewCity(t, "be-nieuw"))
	w.ranked("be-nieuw", `region: "Europe"`)
	w.endDay()
	w.until("2027-04-30")
	return w
}

// csvColumn returns one column of a CSV file.
func (r reply) csvColumn(name string) (cells []string) {
	r.w.t.Helper()
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(r.Body.String(), "\ufeff"))).ReadAll()
	if err != nil || !slices.Contains(rows[0], name) {
		r.w.t.Fatalf("%s has no column %s: %v", r.path, name, err)
	}
	for _, row := range rows[1:] {
		cells = append(cells, row[slices.Index(rows[0], name)])
	}
	return cells
}

func TestListsFilterByRegionAndSize(t *testing.T) {
	testenv.Variant(t)
	w := regions(t)
	for _, path := range []string{"/cities", "/scores", "/who-uses-what"} {
		for query, want := range map[string]string{
			"region=asia": "jp-minato kr-busan", "size=small": town, "size=LARGE&region=Asia": "kr-busan", "size=MEDIUM": "",
			"size=NOT_SAID&region=Asia": "jp-minato", "size=SMALL&size=LARGE": "kr-busan " + town,
		} {
			cities := slices.Compact(slices.Sorted(slices.Values(w.get(path+".csv?"+query, ok).csvColumn("city"))))
			if got := strings.Join(cities, " "); got != want {
				t.Errorf("%s.csv?%s has %q, want %q", path, query, got, want)
			}
		}
		w.get(path+"?size=MEDIUM", ok)
		w.get(path, ok).click("Asia").click("1,000,000 or more").says("their region or size is not known: Minato.")
		w.get(path+".json?size=SMALL", ok).says(`"region_or_size_unknown":["jp-minato"]`)
		w.get(path+"?size=huge", http.StatusBadRequest).says("SMALL")
		w.get(path+"?region=Atlantis", http.StatusBadRequest).says("Europe")
	}
	w.get("/scores?region=Europe", ok).says("Kanaalstad", "(Region: Europe)").lacks("Busan")
}

// The parts share one alliance, because judging its months takes most of the time. The last forks a city.
func TestScoresUnderTwoBooks(t *testing.T) {
	testenv.Variant(t)
	w := twoBooks(t)
	checkTrendHasGapsAndBreaks(t, w)
	checkCaveatsOnceAndThingsInWords(t, w)
	checkSecondBookWordsScoresAlike(t, w)
}

func checkTrendHasGapsAndBreaks(t *testing.T, w *world) {
	file := w.get("/scores/trend.csv?city="+town, ok)
	scores := file.csvColumn("score")
	for i, day := range file.csvColumn("day") {
		then := w.get("/scores.csv?region=Europe&size=SMALL&as_of="+day, ok)
		want := then.csvColumn("all")[0]
		if then.csvColumn("rank")[0] == "" {
			want = ""
		}
		if scores[i] != want || (want == "") != (day == "2027-01-31") {
			t.Errorf("the trend has %q on %s, and the scores of that day have %q", scores[i], day, want)
		}
	}
	if got := strings.ToLower(fmt.Sprint(file.csvColumn("new_rule_book"))); got != "[false false false false true false false]" {
		t.Errorf("the new books are %s, want one in March", got)
	}
	page := w.get("/scores?city="+town, ok).click("Kanaalstad: Score over time").says("31 January 2027 Not ranked", "31 March 2027New rules", "not a score of zero")
	if n := strings.Count(page.Body.String(), "<line x1="); n != 3 { // November to December, and March to May
		t.Errorf("the line has %d parts, want 3", n)
	}
	w.get("/scores?region=Asia", ok).says("Average score over time").click("SVG").says("Region: Asia", "can’t be compared")
	if got := w.get("/scores/trend.csv?region=Asia", ok).csvColumn("ranked")[0]; got != "2" {
		t.Errorf("Asia has %s ranked cities, want 2", got)
	}
	if _, err := png.Decode(w.get("/ja/scores/trend.png", ok).Body); err != nil {
		t.Error(err)
	}
	w.get("/scores/trend?as_of=2027-01-15", ok).lacks("February")
	w.get("/scores/trend?city=xx-atlantis", http.StatusNotFound)
	w.get("/scores/trend?region=Asia&city="+town, http.StatusBadRequest)
}

func TestPagesDoNotWaitForTheTrend(t *testing.T) {
	testenv.Variant(t)
	w := regions(t)
	w.until("2026-11-30")
	w.get("/overdue", ok) // Today's accounts are at hand, however slow the machine is.
	w.site.opts.Patient = false
	w.get("/scores", ok).says("still being counted").lacks(`class="plot"`, "counted again")
	w.site.opts.Patient = true
	w.get("/scores/trend", ok)
	w.site.opts.Patient = false
	w.get("/scores", ok).says("Cities ranked").lacks("still being counted")
}

func checkSecondBookWordsScoresAlike(t *testing.T, w *world) {
	for _, path := range []string{"/scores.json", "/rules"} {
		r := w.get(path, ok)
		for principle := 1; principle <= rulebook.Principles; principle++ {
			_, name := rulebook.Second().Column(principle)
			r.says(name)
		}
		r.lacks(">Fairness<", "node was not checked")
	}
	w.get("/scores.json?as_of=2027-02-28", ok).says("Promises", "Fairness").lacks("Data security")
	w.get("/scores.atom", ok).says("Data security: 1 of 1")
	w.get("/scores?city=kr-busan&principle=2", ok).says("Busan: Data security", "Name who answers for security")

	for path, want := range map[string]string{
		"/scores?region=Europe&size=NOT_SAID": "The first scores come after", "/scores?city=be-nieuw": "New members",
		"/cities/be-nieuw/badge.svg": "New member",
		"/scores":                    "Checks met so far: ",
		"/compare.csv?city=be-nieuw&city=" + town: "New member, scored after",
	} {
		w.get(path, ok).says(want).lacks("Not ranked: it joined", "Why Nieuw", "It is silent on")
	}

	w.doubted = town
	w.endDay()
	for _, query := range []string{"", "&principle=1", "&as_of=2027-03-31"} {
		r := w.get("/scores.csv?region=Europe"+query, ok)
		if got := strings.Join(slices.Concat(r.csvColumn("rank"), r.csvColumn("all"), r.csvColumn("privacy")), ""); got != "" {
			t.Errorf("%s gives a forked or a new city %q", r.path, got)
		}
	}
	w.get("/cities/"+town+"/badge.svg?as_of=2027-03-31", ok).lacks("%")
	if got := w.get("/scores/trend.csv?city="+town, ok).csvColumn("ranked"); fmt.Sprint(got) != "[1 1 0 1 0 0 0]" {
		t.Errorf("the forked city is ranked on %v, want only on days of book 1", got)
	}
}

var (
	bareID   = regexp.MustCompile(`\b((dep|use|asm|com|fin|not|mem|svc)/\d+|[OS]-\d\d)\b`)
	sentence = regexp.MustCompile(`[A-Z“][^.]{35,}\.`)
)

// blocksOf returns the texts of a page's blocks, without its commands.
func blocksOf(n *html.Node) (texts []string) {
	for c := range n.ChildNodes() {
		switch {
		case c.Type == html.TextNode:
			texts = append(texts, c.Data)
		case !slices.Contains([]string{"head", "pre", "code", "textarea"}, c.Data):
			texts = append(texts, blocksOf(c)...)
		}
	}
	return texts
}

func checkCaveatsOnceAndThingsInWords(t *testing.T, w *world) {
	for i := range 3 {
		w.say(fmt.Sprint(office, "/fin/", i+1), declaration.Publish, strings.Replace(finding("2027-01-01"), "dep/2", "dep/1", 1))
	}
	w.endDay()
	for _, day := range []string{"", "as_of=2027-02-28"} {
		queue := []string{"/scores", "/scores/trend", "/promises", "/cities", "/who-uses-what", "/overdue", "/findings", "/rules", "/compare?city=kr-busan&city=" + town}
		for i, path := range queue {
			queue[i] = strings.Replace("/en"+path+"?"+day, town+"?", town+"&", 1)
		}
		// These links lead to each city's tabs, and to the marks behind its score.
		follows := regexp.MustCompile(`^/en/(cities/[a-z-]+(/asked)?(\?as_of=[\d-]+)?|scores\?city=[a-z-]+(&as_of=[\d-]+)?)$`)
		starts := len(queue)
		for i := 0; i < len(queue); i++ {
			doc, said := w.get(queue[i], ok).document(), map[string]bool{}
			for _, text := range blocksOf(doc) {
				if id := bareID.FindString(text); id != "" {
					t.Errorf("%s shows %s in %q", queue[i], id, text)
				}
				for _, s := range sentence.FindAllString(text, -1) {
					if said[s] {
						t.Errorf("%s repeats %q", queue[i], s)
					}
					said[s] = true
				}
			}
			for n := range doc.Descendants() {
				path, _, _ := strings.Cut(strings.TrimPrefix(attribute(n, "href"), base), "#")
				if i < starts && follows.MatchString(path) && strings.Contains(path, day) && !slices.Contains(queue, path) {
					queue = append(queue, path)
				}
			}
		}
		if len(queue) < starts+8 {
			t.Errorf("only %v were read", queue)
		}
	}
	w.get("/rules/O-17?city="+town, ok).says("Data of Gate cameras")
}
