package web

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/observatory"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/sighting"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const watcher = "xx-secretariat"

// copyBody appends a revision that is copied from others, as read today.
func (w *world) copyBody(key string, op declaration.Operation, body *declarationv1.Body) int {
	w.t.Helper()
	city, subject, _ := strings.Cut(key, "/")
	log := w.Logs[city]
	body.Nonce = fmt.Appendf(nil, "%16d", len(log.Entries))
	log.State(subject, op, body, "officer-1", func(s *declaration.Statement) {
		s.Provenance, s.EffectiveOn, s.DeclaredAt = declaration.ImportedByOthers, declaration.DateOf(w.Now), w.Now
	})
	return len(log.Entries) - 1
}

func (w *world) copyText(key string, op declaration.Operation, text string) int {
	w.t.Helper()
	body := &declarationv1.Body{}
	if err := prototext.Unmarshal([]byte(`language: "en" `+text), body); err != nil {
		w.t.Fatal(err)
	}
	return w.copyBody(key, op, body)
}

// poleAt is a site that lies some metres north of the square's south gate.
func poleAt(label string, metres int) string {
	return fmt.Sprintf(` sites {label: %q id: %[1]q %s}`, label, pointNorth(metres))
}

func pointNorth(metres int) string {
	return fmt.Sprintf("point {latitude_e7: %d longitude_e7: 44000000}", 520000000+90*metres)
}

func camerasOf(operator string, sites ...string) string {
	party := ""
	if operator != "" {
		party = fmt.Sprintf(`parties {name: %q role: PARTY_ROLE_ACCOUNTABLE}`, operator)
	}
	return `deployment {name ` + english("Cameras") + ` type: DEPLOYMENT_TYPE_CAMERA_SYSTEM ` + party + strings.Join(sites, "") + `}`
}

// seen gives the square an observer, who lists a camera that is not declared.
func (w *world) seen() {
	w.copyText(watcher+"/dep/1", declaration.Publish, camerasOf("Kanaalstad", poleAt("Bakery", 300)))
}

type sightingsFile struct {
	Counts map[string]int
	Rows   []struct {
		Label, Answer, Organisation, URL string
		SiteID                           string `json:"site_id"`
		SeenOn                           string `json:"seen_on"`
		AnsweredOn                       string `json:"answered_on"`
	}
}

func (w *world) sightings(query string) (f sightingsFile) {
	w.t.Helper()
	if err := json.Unmarshal(w.get("/en/undeclared.json"+query, http.StatusOK).Body.Bytes(), &f); err != nil {
		w.t.Fatal(err)
	}
	return f
}

// wantSightings checks each row's label and answer, and the counts of the four verdicts.
func (w *world) wantSightings(query string, counts [4]int, rows ...string) sightingsFile {
	w.t.Helper()
	f := w.sightings(query)
	var got []string
	for _, r := range f.Rows {
		got = append(got, strings.TrimSpace(r.Label+" "+r.Answer))
	}
	slices.Sort(got)
	if diff := cmp.Diff(rows, got); diff != "" {
		w.t.Errorf("the rows of /undeclared.json%s (-want +got):\n%s", query, diff)
	}
	if got := [4]int{f.Counts["undeclared"], f.Counts["declared"], f.Counts["cannot_tell"], f.Counts["others"]}; got != counts {
		w.t.Errorf("/undeclared.json%s counts %v, want %v", query, got, counts)
	}
	return f
}

func TestSeenAndAnswered(t *testing.T) {
	w := newWorld(t)
	_, before, _ := w.square()
	w.get("/en/cities/"+town, ok).lacks("Seen, not declared")
	w.get("/en/undeclared", ok).says("There is nothing to compare")

	const attack = "<b>Quay</b>"
	listed := []string{poleAt("Gate", 20), poleAt("Bakery", 300), poleAt("Mill", 500), poleAt(attack, 700)}
	w.copyText(watcher+"/dep/1", declaration.Publish, camerasOf("kanaalstad", listed...))
	w.copyText(watcher+"/dep/2", declaration.Publish, camerasOf("Public Space Office.", poleAt("Pole A", 900), poleAt("Pole B", 900)))
	w.copyText(watcher+"/dep/3", declaration.Publish, camerasOf("Shop", poleAt("Till", 1), poleAt("Door", 400)))
	w.copyText(watcher+"/dep/4", declaration.Publish, camerasOf("", poleAt("Nobody's", 600)))
	seenOn := w.endDay()
	open := []string{attack, "Bakery", "Mill", "Pole A", "Pole B"}
	w.wantSightings("?city="+town, [4]int{5, 1, 0, 3}, open...)
	w.wantSightings("?city=jp-minato", [4]int{})
	page := w.get("/en/cities/"+town, ok).click("Compare the lists").says("Is this yours, Kanaalstad?", attack, "Nearest declared system of this type, 300 m away")
	page.lacks(attack)
	page.click("The signed list")
	page.click("Seen and declared").says("Gate", "Declared in: Square cameras")

	answer := func(subject, list, id string, metres int, ground string) string {
		return fmt.Sprintf(`notice {type: NOTICE_TYPE_SIGHTING text %s sighting {city: %q subject: %q %s %s ground: SIGHTING_GROUND_%s}}`,
			english("Words of "+subject), watcher, list, id, pointNorth(metres), ground)
	}
	w.say(town+"/not/1", declaration.Publish, answer("not/1", "dep/1", "", 302, "NOT_OURS"))
	entry := w.say(town+"/not/2", declaration.Publish, answer("not/2", "dep/2", `id: "Pole B"`, 900, "REMOVED"))
	w.say("jp-minato/not/1", declaration.Publish, answer("another city", "dep/1", "", 700, "REMOVED"))
	w.say(town+"/dep/2", declaration.Publish, camerasOf("", poleAt("Mill", 510)))
	w.say(town+"/dep/1", declaration.Amend, camerasOf("Public space office", poleAt("South gate", 2)))
	answeredOn := w.endDay()
	w.copyText(watcher+"/dep/1", declaration.Amend, camerasOf("kanaalstad", append(listed, poleAt("New", 2000))...))
	w.say(town+"/dep/2", declaration.Amend, camerasOf("", poleAt("The mill", 505)))
	last := w.endDay()
	f := w.wantSightings("", [4]int{5, 2, 0, 3}, attack, "Bakery not_ours", "Mill declared", "New", "Pole A", "Pole B removed")
	for _, r := range f.Rows {
		if want := map[bool]string{true: last, false: seenOn}[r.Label == "New"]; r.SeenOn != want || r.Answer != "" && r.AnsweredOn != answeredOn {
			t.Errorf("%+v: want it seen on %s, and any answer on %s", r, want, answeredOn)
		}
		w.get(strings.TrimPrefix(r.URL, "https://site.example"+base), ok).says(r.Label)
	}
	w.wantSightings("?answer=open", [4]int{5, 2, 0, 3}, attack, "New", "Pole A")
	w.wantSightings("?as_of="+seenOn, [4]int{5, 1, 0, 3}, open...)
	w.wantSightings("?as_of="+before, [4]int{})
	w.get("/en/undeclared?answer=not_ours", ok).says("Kanaalstad answered on", "Words of not/1").click("The signed answer").says("Words of not/1")
	for _, format := range []string{".csv", ".atom", ".xlsx", ".geojson"} {
		if body := w.get("/en/undeclared"+format, ok).unzipped().Body.String(); !strings.Contains(body, "Pole B") {
			t.Errorf("/undeclared%s lacks a place: %.500s", format, body)
		}
	}
	for _, tag := range words.Tags() {
		w.get("/"+tag+"/undeclared", ok).lacks("⟦", "{", attack)
	}
	for _, query := range []string{"answer=maybe", "verdict=guilty", "bbox=1", "city=jp-minato&city=" + town} {
		w.get("/en/undeclared?"+query, http.StatusBadRequest)
	}

	log := w.Logs[town]
	log.Erase(sha256.Sum256(log.FileOf(entry)), proof.LeafHash(log.Entries[entry]))
	w.say(town+"/not/1", declaration.Withdraw, answer("not/1", "dep/1", "", 302, "NOT_OURS"))
	w.endDay()
	w.wantSightings("", [4]int{5, 2, 0, 3}, attack, "Bakery", "Mill declared", "New", "Pole A", "Pole B")

	w.say(town+"/dep/3", declaration.Publish, `withheld {field_path: "deployment.sites"} `+camerasOf(""))
	w.endDay()
	w.wantSightings("", [4]int{0, 2, 5, 3}, "Mill declared")
	w.get("/en/undeclared", ok).click("Can’t tell").says("Bakery", "Its places are not known").lacks("Is this yours")
}

func TestAComparisonOutlastsOtherWrites(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	w.seen()
	w.endDay()
	compare := func() (s *index.Sightings) {
		if err := w.index.Read(t.Context(), "", func(v *index.View) (err error) {
			s, err = v.Sightings(t.Context(), town)
			return err
		}); err != nil {
			t.Fatal(err)
		}
		return s
	}
	kept := compare()
	w.say(town+"/use/2", declaration.Publish, video("P1D"))
	w.endDay()
	if len(kept.Questions) != 1 || compare() != kept {
		t.Errorf("a data use and a new day had %d questions compared again", len(kept.Questions))
	}
}

// observe publishes a list of places in a log, as the command observe reads it.
func (w *world) observe(city string, s observatory.Source, file []byte) {
	w.t.Helper()
	s.Format, s.Country, s.Mapping = "table", "CH", &mapping.Mapping{Rows: mapping.Places, Name: "Cameras"}
	s.As = "cameras"
	reading, err := s.Read(file, w.Now, w.Now)
	if err != nil {
		w.t.Fatal(err)
	}
	events, err := new(observatory.State).Compare(observatory.Published{}, reading, observatory.Alarm{})
	if err != nil {
		w.t.Fatal(err)
	}
	log := w.Logs[city]
	for _, f := range reading.Files {
		log.Files[sha256.Sum256(f.Content)] = f.Content
	}
	for _, e := range events {
		if e.Draft == nil {
			w.t.Fatalf("%s is not published: %s", e.Title, e.Problem)
		}
		w.copyBody(fmt.Sprintf("%s/dep/%d", city, len(log.Entries)+1), declaration.Publish, e.Draft.Body)
	}
}

func TestTwoCamerasLeftOutOfTheSwissList(t *testing.T) {
	testenv.Variant(t)
	file, err := os.ReadFile(testenv.Shared(t, "osm-cameras-ch/surveillance.json"))
	if err != nil {
		t.Fatal(err)
	}
	type node struct {
		ID       int64
		Lat, Lon float64
		Tags     map[string]string
	}
	var nodes []node
	if err := json.Unmarshal(file, &nodes); err != nil {
		t.Fatal(err)
	}
	const operator, cameras = "MeteoSchweiz", 2144 - 2 // Two are guards.
	theirs := slices.DeleteFunc(slices.Clone(nodes), func(n node) bool { return !strings.EqualFold(n.Tags["operator"], operator) })
	r := rand.New(rand.NewPCG(1, 2))
	r.Shuffle(len(theirs), func(i, j int) { theirs[i], theirs[j] = theirs[j], theirs[i] })
	var leftOut, sites []string
	table := "camera,latitude,longitude\n"
	for _, n := range theirs {
		isAlone := !slices.ContainsFunc(nodes, func(o node) bool {
			return o.ID != n.ID && sighting.Metres(sighting.Point{Latitude: n.Lat, Longitude: n.Lon}, sighting.Point{Latitude: o.Lat, Longitude: o.Lon}) <= 45
		})
		if isAlone && len(leftOut) < 2 {
			leftOut = append(leftOut, fmt.Sprint(n.ID))
			continue
		}
		north, east := math.Sincos(r.Float64() * 2 * math.Pi)
		degrees := r.Float64() * 15 / 111_195
		lat, lon := n.Lat+north*degrees, n.Lon+east*degrees/math.Cos(n.Lat*math.Pi/180)
		sites = append(sites, fmt.Sprintf(" sites {point {latitude_e7: %.0f longitude_e7: %.0f}}", lat*1e7, lon*1e7))
		table += fmt.Sprintf("Mast %d,%.7f,%.7f\n", len(sites), lat, lon)
	}
	slices.Sort(leftOut)

	for _, c := range []struct{ name, observer, asked string }{
		{"an observer in the alliance", watcher, town},
		{"the city itself", town, town},
		{"an observer of both lists", watcher, "meteoschweiz"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorld(t)
			w.observe(c.observer, observatory.Source{Name: "openstreetmap"}, file)
			if c.asked == town {
				w.say(town+"/dep/999", declaration.Publish, camerasOf(operator, sites...))
			} else {
				w.observe(c.observer, observatory.Source{Name: "masts", Organisation: operator, OwnList: true}, []byte(table))
			}
			w.endDay()
			f := w.sightings("?answer=open")
			var got []string
			for _, row := range f.Rows {
				if got = append(got, row.SiteID); row.Organisation != c.asked {
					t.Errorf("%+v asks the wrong organisation", row)
				}
			}
			slices.Sort(got)
			want := map[string]int{"undeclared": 2, "declared": len(sites), "cannot_tell": 0, "others": cameras - len(theirs)}
			if !slices.Equal(got, leftOut) || !cmp.Equal(f.Counts, want) {
				t.Errorf("reported %v with the counts %v, want %v and %v", got, f.Counts, leftOut, want)
			}
			w.get("/en/organisations/"+operator, ok)
			w.get("/en/undeclared?organisation="+c.asked, ok).says("Is this yours", "Copied from OpenStreetMap.")
			w.get("/en/undeclared.csv", ok).says("© OpenStreetMap contributors")
		})
	}
}
