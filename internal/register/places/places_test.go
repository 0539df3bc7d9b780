package places_test

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	pb "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// store holds attachments.
type store map[[sha256.Size]byte][]byte

func (s store) get(sum [sha256.Size]byte) ([]byte, error) {
	if data, ok := s[sum]; ok {
		return data, nil
	}
	return nil, errors.New("no such file")
}

func cameras(sites ...*pb.Site) *pb.Body {
	return &pb.Body{Nickname: new("cams"), Record: &pb.Body_Deployment{Deployment: &pb.Deployment{
		SensesPeople: pb.SensesPeople_SENSES_PEOPLE_YES.Enum(), Sites: sites,
	}}}
}

func (s store) put(t testing.TB, sites []*pb.Site) *pb.Body {
	t.Helper()
	d := &draft.Draft{Body: cameras()}
	files, err := places.Put(d, "cams", sites)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		s[sha256.Sum256(f.Content)] = f.Content
	}
	return d.Body
}

// unmarked attaches a file as programs before schema 4 did.
func (s store) unmarked(body *pb.Body, title, content string) *pb.Body {
	sum := sha256.Sum256([]byte(content))
	s[sum] = []byte(content)
	media := "application/geo+json"
	if strings.HasSuffix(title, ".csv") {
		media = "text/csv"
	}
	body.Attachments = append(body.Attachments, &pb.Attachment{Title: &title, Sha256: sum[:], MediaType: &media, Size: new(uint32(len(content)))})
	return body
}

func poles(from, to int) (sites []*pb.Site) {
	for i := from; i < to; i++ {
		sites = append(sites, &pb.Site{Label: new(fmt.Sprint("Pole ", i)), Point: &pb.Point{LatitudeE7: new(int32(520000000 + i)), LongitudeE7: new(int32(5e7))}})
	}
	return sites
}

// The files that hold poles(0, n).
func polesCSV(n int) string {
	var b strings.Builder
	b.WriteString("\ufeffCamera_ID;location;latitude;longitude\r\n")
	for i := range n {
		fmt.Fprintf(&b, "Pole;%d;52.%07d;5\r\n", i, i)
	}
	return b.String()
}

func polesGeoJSON(n int, properties string) string {
	var features []string
	for i := range n {
		features = append(features, fmt.Sprintf(`{"type":"Feature","geometry":{"type":"Point","coordinates":[5,52.%07d]},"properties":{`+properties+`}}`, i, i))
	}
	return `{"type":"FeatureCollection","features":[` + strings.Join(features, ",\n") + "]}"
}

func randomSite(r *rand.Rand) *pb.Site {
	point := func() *pb.Point {
		return &pb.Point{LatitudeE7: new(int32(r.Int64N(18e8+1) - 9e8)), LongitudeE7: new(int32(r.Int64N(36e8+1) - 18e8))}
	}
	s := &pb.Site{}
	for _, say := range []func(){
		func() { s.Point = point() },
		func() { s.Point, s.Area = nil, &pb.Area{Corners: []*pb.Point{point(), point(), point()}} },
		func() { s.Label = new(strings.Repeat(`흑"\<`, r.IntN(51))) },
		func() { s.Id = new(fmt.Sprint(r.IntN(99))) },
		func() { s.Units = new(r.Uint32N(3)) },
		func() { s.Direction = new(r.Uint32N(360)) },
		func() { s.Precision = pb.SitePrecision(1 + r.Int32N(4)).Enum() },
		func() { s.Mobile = new(r.IntN(2) == 0) },
	} {
		if r.IntN(3) > 0 {
			say()
		}
	}
	return s
}

func TestSitesComeBackAsTheyWerePut(t *testing.T) {
	testenv.Variant(t)
	r := rand.New(rand.NewPCG(1, 2))
	for n, files := range map[int]int{0: 0, 100: 0, 1500: 1, 2001: 1, 36_000: 2} {
		var sites []*pb.Site
		for range n {
			sites = append(sites, randomSite(r))
		}
		s := store{}
		body := s.put(t, sites)
		if len(s) != files || declaration.CountSites(body) != n {
			t.Errorf("%d sites: %d files that state %d, want %d files", n, len(s), declaration.CountSites(body), files)
		}
		for _, content := range s {
			if len(content) > declaration.MaxAttachment || !json.Valid(content) {
				t.Errorf("%d sites: a part of %d bytes is too large, or no JSON", n, len(content))
			}
		}
		got, err := places.All(body, s.get)
		if err != nil || !slices.EqualFunc(got, sites, func(a, b *pb.Site) bool { return proto.Equal(a, b) }) {
			t.Fatalf("%d sites: All gives %d other sites, %v", n, len(got), err)
		}
		r.Shuffle(n, func(i, j int) { got[i], got[j] = got[j], got[i] })
		if places.Fingerprint(got) != places.Fingerprint(sites) || places.Fingerprint(append(got, &pb.Site{})) == places.Fingerprint(sites) {
			t.Errorf("%d sites: the fingerprint depends on order, or misses a site", n)
		}
	}
}

func TestPutNamesTheLimit(t *testing.T) {
	with := func(s *pb.Site) []*pb.Site { return append(poles(0, 2000), s) }
	for _, tc := range []struct {
		attachments int
		sites       []*pb.Site
		want        string
	}{
		{0, slices.Repeat(poles(0, 1), places.Max+1), "at most 250,000"},
		{20, poles(0, 2001), "at most 20 attachments of 10 MiB"},
		{0, with(&pb.Site{Label: new(strings.Repeat("x", 201))}), "place 2001"},
		{0, with(&pb.Site{Label: new("a\nb")}), "control character"},
		{0, with(&pb.Site{Direction: new(uint32(360))}), "0 to 359"},
		{0, with(&pb.Site{Point: &pb.Point{LatitudeE7: new(int32(91e7)), LongitudeE7: new(int32(0))}}), "out of range"},
	} {
		d := &draft.Draft{Body: cameras()}
		d.Body.Attachments = slices.Repeat([]*pb.Attachment{{}}, tc.attachments)
		if _, err := places.Put(d, "cams", tc.sites); err == nil || !strings.Contains(err.Error(), tc.want) || len(d.Files) > 0 {
			t.Errorf("Put = %v with %d files, want %q and none", err, len(d.Files), tc.want)
		}
	}
}

func TestWhichUnmarkedFilesAreLists(t *testing.T) {
	testenv.Variant(t)
	s := store{}
	const labelled, named = `"label":"Pole %d"`, `"name":"Pole","label":%d,"height":[3]`
	withheld := cameras()
	withheld.Withheld = []*pb.Withheld{{FieldPath: new("deployment.sites")}}
	disowned := s.unmarked(cameras(), "a.csv", polesCSV(2001))
	disowned.Attachments[0].Places = new(uint32(0))
	for name, tc := range map[string]struct {
		body *pb.Body
		want int
	}{
		"an importer's list":             {s.unmarked(cameras(), "All 1900 sites", polesGeoJSON(1900, labelled)), 1900},
		"an officer's CSV":               {s.unmarked(cameras(), "a.csv", polesCSV(2001)), 2001},
		"an officer's GeoJSON":           {s.unmarked(cameras(), "a.geojson", polesGeoJSON(2001, named)), 2001},
		"the last of two lists":          {s.unmarked(s.unmarked(cameras(), "a.csv", polesCSV(2005)), "b.csv", polesCSV(2002)), 2002},
		"a list before another file":     {s.unmarked(s.unmarked(cameras(), "a.csv", polesCSV(2005)), "b.csv", "day\n"+strings.Repeat("Monday\n", 2001)), 2005},
		"a title with another number":    {s.unmarked(cameras(), "All 7 sites", polesGeoJSON(1900, labelled)), 0},
		"a list that would have fitted":  {s.unmarked(cameras(), "a.csv", polesCSV(2000)), 0},
		"a table with a further column":  {s.unmarked(cameras(), "a.csv", "location,victims\n"+strings.Repeat("Markt,1\n", 2001)), 0},
		"a table with a bad position":    {s.unmarked(cameras(), "a.csv", polesCSV(2001)+"Pole;x;north;5\n"), 0},
		"a file with a title of its own": {s.unmarked(cameras(), "Trees", polesGeoJSON(2001, labelled)), 0},
		"a list beside sites":            {s.unmarked(cameras(poles(0, 3)...), "a.csv", polesCSV(2001)), 3},
		"a list beside withheld sites":   {s.unmarked(withheld, "a.csv", polesCSV(2001)), 0},
		"a file that is marked as none":  {disowned, 0},
	} {
		got, err := places.All(tc.body, s.get)
		if err != nil || places.Fingerprint(got) != places.Fingerprint(poles(0, tc.want)) {
			t.Errorf("%s: %d sites, %v; want the first %d poles", name, len(got), err, tc.want)
		}
	}
}

func TestListThatContradictsItsRecord(t *testing.T) {
	s := store{}
	body := s.put(t, poles(0, 2001))
	body.Attachments[0].Places = new(uint32(2002))
	if _, err := places.All(body, s.get); !errors.Is(err, declaration.ErrNotAsDeclared) {
		t.Errorf("All = %v, want ErrNotAsDeclared", err)
	}
}

func TestChangesOfLists(t *testing.T) {
	s := store{}
	list := s.put(t, poles(0, 2100))
	reversed, edited := poles(0, 2100), poles(0, 2100)
	slices.Reverse(reversed)
	edited[5].Units = new(uint32(2))
	edited[6].Point = nil
	long := poles(0, 1500)
	moved := cameras()
	moved.Attachments = s.unmarked(cameras(), "All 1500 sites", polesGeoJSON(1500, `"label":"Pole %d"`)).Attachments
	marked := proto.CloneOf(moved)
	marked.Attachments[0].Places = new(uint32(1500))
	twoParts := func(second *pb.Body) *pb.Body {
		body := s.unmarked(proto.CloneOf(list), "other.csv", polesCSV(2050))
		body.Attachments = append(body.Attachments, second.GetAttachments()...)
		return body
	}
	for name, tc := range map[string]struct {
		old, new *pb.Body
		want     string
	}{
		"more":            {list, s.put(t, poles(0, 2112)), "WEAKENS X adds 12 places to “cams”: Pole 2100, Pole 2101, Pole 2102 and 9 more"},
		"others":          {list, s.put(t, poles(3, 2101)), "STRENGTHENS X removes 3 places from “cams”: Pole 0, Pole 1 and Pole 2; NEUTRAL X adds Pole 2100 to the sites of “cams”"},
		"a further part":  {twoParts(nil), twoParts(s.put(t, poles(3000, 5001))), "WEAKENS X adds 2,001 places to “cams”: Pole 3000, Pole 3001, Pole 3002 and 1,998 more"},
		"reordered":       {list, s.put(t, reversed), ""},
		"edited":          {list, s.put(t, edited), "NEUTRAL X changes the details of 2 places of “cams”: Pole 5 and Pole 6"},
		"outgrown":        {cameras(long...), list, "WEAKENS X adds 600 places to “cams”: Pole 1500, Pole 1501, Pole 1502 and 597 more"},
		"moved":           {cameras(long...), marked, ""},
		"marked":          {moved, marked, ""},
		"gone":            {list, cameras(), "WEAKENS X removes 2,100 places from “cams”: Pole 0, Pole 1, Pole 2 and 2,097 more"},
		"from a CSV":      {s.unmarked(cameras(), "a.csv", polesCSV(2100)), list, ""},
		"from CSV to CSV": {s.unmarked(cameras(), "a.csv", polesCSV(2100)), s.unmarked(cameras(), "b.csv", polesCSV(2112)), "NEUTRAL X adds 12 places to “cams”: Pole 2100, Pole 2101, Pole 2102 and 9 more"},
		"moved, unmarked": {cameras(long...), moved,
			"WEAKENS X names 0 places in the text of “cams” itself instead of 1,500 places; attachments may list others"},
	} {
		revision := &declaration.Statement{Subject: declaration.Subject{Kind: declaration.Deployment, Number: 1}, Operation: declaration.Amend}
		diff := changes.Explain(revision, tc.new, changes.Alone{Old: tc.old, ReadSites: places.Reader(s.get)})
		var told []string
		for _, line := range changes.Group(diff) {
			told = append(told, fmt.Sprint(line[0].Effect, " ", line.Sentence(words.English(), words.Plain("X"))))
		}
		if got := strings.Join(told, "; "); got != tc.want {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
		}
		// Rules count the revisions that weaken, so that must be the same for a reader without files.
		weakens := func(all []changes.Change) bool { return len(all) > 0 && all[0].Effect == changes.Weakens }
		for _, view := range []changes.Alone{{Old: tc.old}, {Old: tc.old, ReadSites: places.Reader(store{}.get)}} {
			if without := changes.AsRuled(revision, tc.new, view); weakens(without) != weakens(diff) || weakens(changes.Explain(revision, tc.new, view)) != weakens(diff) {
				t.Errorf("%s: without files the changes are %v", name, without)
			}
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add([]byte(polesGeoJSON(1, `"units":%d`)))
	f.Add([]byte(`{"type":"FeatureCollection","features":[{"geometry":{"type":"Polygon","coordinates":[[[1,1],[1,2],[2,2],[1,1]]]}}]}`))
	f.Fuzz(func(t *testing.T, data []byte) {
		for _, form := range []declaration.ListForm{declaration.RawList, declaration.MarkedList} {
			sites, err := places.Parse(declaration.SiteList{Form: form, Count: 1}, data)
			if form == declaration.MarkedList && (err == nil) != (len(sites) == 1) {
				t.Errorf("Parse = %d sites, %v; want one or an error", len(sites), err)
			}
		}
	})
}
