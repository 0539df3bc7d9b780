package index_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"strings"
	"testing"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const faces = `{"scheme":"SCHEME_DPV_AI","code":"FaceRecognition"}`

// plaza keeps video for 7 days on day 1, for 28 on day 2, and for 90 in an entry of day 3 that is pending.
func plaza(t testing.TB) *world {
	w := newWorld(t)
	w.publish("dep/1", camera("Plaza cameras", "use/1", `"status":"STATUS_PLANNED","starts_on":"`+day2+`","summary":`+text("Twelve"),
		`"parties":[{"name":"Zicht | Co","role":"PARTY_ROLE_VENDOR"}]`, `"sites":[{"point":{"latitude_e7":520000000,"longitude_e7":45000000}}]`))
	w.publish("use/1", video("video", "P7D"))
	w.endDay()
	w.amend("use/1", video("video", "P28D"))
	w.endDay()
	w.amend("use/1", video("video", "P90D"))
	w.update()
	return w
}

func TestAsOf(t *testing.T) {
	testenv.Variant(t)
	w := plaza(t)
	w.wantRecords("2026-11-23", where(), "[]")
	w.wantRecords(day1, where("kept", "WEEK", "identifiable", "YES"), "[use/1@1 dep/1@1]")
	w.wantRecords(day2, where("kept", "WEEK"), "[]")
	w.wantRecords(day2, where("kept", "WEEK", "kept", "MONTH", "city", kanaalstad), "[use/1@2 dep/1@1]")
	w.wantRecords("", where("kept", "LONGER", "kind", "data_use"), "[use/1@3]")
	w.wantRecords("", where("city", minato), "[]")
	w.wantRecords(day1, where("status", "IN_USE"), "[]")
	w.wantRecords(day2, where("status", "IN_USE", "vendor", "Zicht | Co", "party", "Zicht | Co"), "[dep/1@1]")
	w.wantSQL(day2, "SELECT status, summary, days FROM deployment, uses JOIN retention r ON r.id = data_use", "[[IN_USE Twelve 28]]")
	w.wantSQL(day2, "SELECT value FROM facet WHERE facet IN ('kept', 'status') ORDER BY 1", "[[IN_USE] [MONTH] [MONTH]]")
	w.wantSQL("", "SELECT effect, old, new, affects FROM change ORDER BY id", "[[WEAKENS P7D P28D dep/1] [WEAKENS P28D P90D dep/1]]")
	w.read(day2, func(ctx context.Context, v *index.View) error {
		dep, err := v.Record(ctx, kanaalstad+"/dep/1")
		must(t, err)
		w.want("Linked", keys(v.Linked(ctx, dep, "data_uses")), "[use/1@2]")
		w.want("LinkedThen", keys(v.LinkedThen(ctx, dep, "data_uses")), "[use/1@1]")
		w.want("Revisions", keys(v.Revisions(ctx, kanaalstad+"/use/1")), "[use/1@1 use/1@2]")
		w.want("Facets", fmt.Sprint(v.Facets(ctx, where(), "kept", "access")), "map[access:[{NOT_SAID 2}] kept:[{MONTH 2}]] <nil>")
		set, err := v.Sites(ctx, where())
		must(t, err)
		sites := set.Slice(0, set.Len())
		w.want("Sites", []any{len(sites), sites[0].Key, sites[0].Identifiable, fmt.Sprint(sites[0].Position())}, "[1 dep/1 YES 52 4.5]")
		w.want("Parties", fmt.Sprint(v.Parties(ctx, "Zicht | Co")), "[{nl-kanaalstad dep/1 VENDOR Zicht | Co  }] <nil>")
		w.want("FirstDay", fmt.Sprint(v.FirstDay(ctx)), day1+"<nil>")
		found, total, err := v.Changes(ctx, index.ChangeQuery{Subject: dep.Key(), Effect: "weakens", Field: "retention", Since: day2})
		must(t, err)
		w.want("Changes", []any{total, found[0].New, found[0].Affects}, "[1 P28D [dep/1]]")
		w.want("LinkedFrom", keys(v.LinkedFrom(ctx, found[0].Record, "")), "[dep/1@1]")
		cities, err := v.Cities(ctx)
		must(t, err)
		totals, err := v.Totals(ctx)
		must(t, err)
		w.want("Cities", []any{len(cities), cities[2].ID, cities[2].Size, totals[cities[2].ID]}, "[4 nl-kanaalstad 6 {2 1}]")
		return nil
	})
	w.Now = w.Now.AddDate(0, 0, 1) // An entry that is still pending belongs to no past day.
	w.wantRecords(day3, where("kind", "data_use"), "[use/1@2]")
	w.wantRebuilt()
}

func TestRelinkingLaundersNothing(t *testing.T) {
	w := newWorld(t)
	w.publish("use/1", video("video", "P7D"))
	w.publish("dep/1", camera("Plaza", "use/1"))
	w.amend("dep/1", camera("Plaza", "use/2")) // before the data use that it names
	w.publish("use/2", video("video", "P28D"))
	w.log.State("dep/1", declaration.Withdraw, w.body(camera("Plaza", "use/2")), "officer-1")
	w.publish("use/3", video("video", "P90D"))
	w.publish("dep/2", camera("Plaza", "use/3"))
	w.update()
	w.wantSQL("", "SELECT subject, old, new FROM change WHERE topic = 'retention' ORDER BY id", "[[dep/1 P7D P28D] [dep/2 P28D P90D]]")
}

func TestWhoUsesWhat(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.publish("com/1", `"commitment":{"kind":"COMMITMENT_KIND_NEGATIVE_STATEMENT","negative":{"until":"`+day1+`","term":`+faces+`}}`)
	gate := camera("Gate", "use/1", `"capabilities":[`+faces+`]`)
	w.log.Say(w.body(gate), "officer-1", func(s *declaration.Statement) { s.Provenance = declaration.ImportedByOthers })
	w.endDay()
	w.endDay()
	w.publish("dep/1", gate)
	w.update()
	for day, want := range map[string]string{day1: "DECLARES NONE [com/1]", day2: "SILENT [com/1]", day3: "USES [dep/1]"} {
		w.read(day, func(ctx context.Context, v *index.View) error {
			all, err := v.Watch(ctx)
			must(t, err)
			w.want(day, all[2*len(vocabulary.WatchTerms())], "{nl-kanaalstad face recognition "+want+"}")
			return nil
		})
	}
	w.wantSQL("", "SELECT city FROM watch WHERE answer = 'USES'", "[[nl-kanaalstad]]")
	w.amend("dep/1", `"deployment":{"status":"STATUS_SUSPENDED","capabilities":[`+faces+`]}`)
	w.update()
	w.wantSQL("", "SELECT answer FROM watch WHERE records <> ''", "[[PLANNED OR PAUSED]]")
}

func TestSearch(t *testing.T) {
	w := newWorld(t)
	for i, name := range []string{"Caméras Wi-Fi", "駅前のAI防犯カメラ", "얼굴인식 장치", "الكامِيرات الأمنية", "Κάμερες Камеры", "กล้องวงจรปิด", "निगरानी कैमरा"} {
		w.publish(fmt.Sprint("dep/", i+1), camera(name, "use/1"))
	}
	w.update()
	for query, n := range map[string]int{
		"CAMER": 1, "wi-fi camera": 1, "防犯": 2, "防犯カメ": 2, "ｶﾒ": 2, "駅": 2, "ラ": 2, "のAI防犯": 2, "ai": 2, "얼굴": 3, "인식": 3, "كامير": 4, "امنية": 4,
		"ΚΑΜΕΡΕΣ": 5, "камер": 5, "วงจร": 6, "कैमरा": 7, "कमरा": 0, "防カメ": 0, "camera OR 防犯": 0, `"`: 0, "*": 0, "text:(\x00\xff": 0,
	} {
		w.wantRecords("", index.Query{Text: query, Order: index.Best}, strings.Replace(fmt.Sprintf("[dep/%d@1]", n), "dep/0@1", "", 1))
	}
	for query, want := range map[string]string{ // The whole word is an everyday one.
		"CAMERA": "[dep/1@1 dep/4@1 dep/2@1]", "ｶﾒﾗ": "[dep/2@1 dep/4@1 dep/1@1]", "كاميرا": "[dep/4@1 dep/2@1 dep/1@1]",
	} {
		w.wantRecords("", index.Query{Text: query, Order: index.Best}, want)
	}
}

func TestBadQueries(t *testing.T) {
	testenv.Variant(t)
	w, ctx := plaza(t), t.Context()
	w.wantRecords("", index.Query{Offset: math.MaxInt}, "[]")
	w.wantRecords("", where("' OR 1", "x"), `[invalid query: there is no facet "' OR 1"]`)
	if err := w.x.Read(ctx, "2026-02-30", nil); !errors.Is(err, index.ErrBadQuery) {
		t.Errorf("Read of 30 February = %v", err)
	}
	dir := t.TempDir()
	for _, query := range []string{
		"DELETE FROM body", "UPDATE as_of SET day = ''", "CREATE TEMP TABLE x (a)", "SELECT 1; ATTACH '" + dir + "/a' AS a", "VACUUM INTO '" + dir + "/b'",
		"PRAGMA query_only = 0", "SELECT * FROM pragma_database_list", "SELECT load_extension('x')", "SELECT hex(zeroblob(400000000))", "",
		"SELECT 1) UNION SELECT * FROM (SELECT 2", // It would be valid inside the brackets of table.
		"WITH RECURSIVE s(t) AS (SELECT 'x' UNION ALL SELECT t || t FROM s) SELECT max(length(t)) FROM s",
	} {
		if _, err := w.x.Query(ctx, "", query, 10); !errors.Is(err, index.ErrBadQuery) {
			t.Errorf("Query(%q) = %v, want ErrBadQuery", query, err)
		}
	}
	if left, _ := os.ReadDir(dir); len(left) > 0 {
		t.Errorf("queries created %v", left)
	}
	const endless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n"
	if table, err := w.x.Query(ctx, "", endless, 3); err != nil || len(table.Rows) != 3 || !table.More {
		t.Errorf("endless rows give %v, %v", table, err)
	}
	short, cancel := context.WithTimeout(ctx, 100*time.Millisecond)
	defer cancel()
	if _, err := w.x.Query(short, "", endless+" WHERE i = 1", 3); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("an endless query gives %v", err)
	}
	w.wantSQL("", "SELECT name FROM pragma_table_info('uses') ORDER BY name DESC;", "[[identifiability] [deployment] [data_use]]")
	w.wantSQL("", "SELECT count(*) FROM search('plaza')", "[[1]]")
	for _, kind := range declaration.Kinds() {
		w.wantSQL("", fmt.Sprintf("SELECT * FROM %s, %[1]s_history, assessed", kind), "[]")
	}
}

func TestI8HugeBodiesHideNoOthers(t *testing.T) {
	w := newWorld(t)
	w.publish("dep/1", camera("Small", "use/1"))
	for _, subject := range []string{"dep/2", "dep/3"} {
		w.publish(subject, camera("Huge", "use/1", `"affected":[{}`+strings.Repeat(",{}", 50_000)+"]"))
	}
	w.update()
	w.read("", func(ctx context.Context, v *index.View) error {
		r, _, err := v.Records(ctx, where())
		must(t, err)
		w.want("the bodies", []any{r[0].BodyState, r[1].BodyState, r[2].BodyState}, "[HELD TOO_LARGE HELD]")
		return nil
	})
}

// Many hits are read in order, and few are sorted.
func TestLongListHasTheOrderOfAShortOne(t *testing.T) {
	testenv.Variant(t)
	testenv.SkipInRace(t)
	w := newWorld(t)
	w.publish("dep/1", camera("First", "use/1"))
	w.publish("dep/2", camera("Second", "use/1"))
	for n := 1; n <= 2001; n++ {
		if w.publish(fmt.Sprintf("use/%d", n), video("Video", "P7D")); n == 2 || n == 2001 {
			w.update()
			w.wantRecords("", index.Query{Order: index.Best, Limit: 3}, fmt.Sprintf("[dep/2@1 dep/1@1 use/%d@1]", n))
			w.wantRecords("", index.Query{Order: index.ByName, Offset: 1, Limit: 2}, fmt.Sprintf("[dep/2@1 use/%d@1]", n))
		}
	}
}

func TestSecretariatIsNotCountedAsSilent(t *testing.T) {
	w := newWorld(t)
	office := alliancetest.NewCity(t, "xx-office").Edit(func(m *registryv1.Member) { m.Kind = registryv1.MemberKind_MEMBER_KIND_SECRETARIAT.Enum() })
	w.Admit(office)
	w.logs[office.ID] = alliancetest.NewLog(t, office)
	w.endDay()
	w.update()
	w.wantSQL("", "SELECT (SELECT count(*) FROM member_state), count(DISTINCT city) FROM watch", "[[5 4]]")
}
