package changes

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func pointAt(n int) *declarationv1.Point {
	return &declarationv1.Point{LatitudeE7: new(int32(52e7 + n)), LongitudeE7: new(int32(4e7))}
}

// sitesFrom reads sites such as "7,Market,1": an id, a label and a point, each of which may be empty.
// All get the same day.
func sitesFrom(rows, asOf string) (sites []*declarationv1.Site) {
	for row := range strings.FieldsSeq(rows) {
		cells := strings.Split(row, ",")
		s := &declarationv1.Site{AsOf: &asOf}
		if cells[0] != "" {
			s.Id = &cells[0]
		}
		if cells[1] != "" {
			s.Label = &cells[1]
		}
		if n, err := strconv.Atoi(cells[2]); err == nil {
			s.Point = pointAt(n)
		}
		sites = append(sites, s)
	}
	return sites
}

func TestRoundsOfThePairing(t *testing.T) {
	const none = -1
	for name, tc := range map[string]struct {
		old, new string
		want     []int // the index of each new site's partner
	}{
		"numbers shift on one pole":                {"1,A,1 2,B,1", "1,N,1 2,A,1 3,B,1", []int{none, 0, 1}},
		"numbers shift in one street":              {"1,A,1 2,A,2", "1,A,9 2,A,1 3,A,2", []int{none, 0, 1}},
		"one of two twins goes":                    {"1,A,1 2,A,1", "2,A,1", []int{1}},
		"id and point go before the id":            {"1,A,1 1,B,2", "1,C,2", []int{1}},
		"id and label go before the id":            {"1,A,1 1,B,2", "1,B,3", []int{1}},
		"the id goes before the point":             {"1,A,1 2,B,2", "2,C,1", []int{1}},
		"an id that was there twice does not pair": {"2,A,1 2,B,2", "2,A,1 3,C,3 2,D,4", []int{0, none, none}},
		"nor one that is there once again":         {"2,A,1 2,B,2", "3,A,1 2,C,3", []int{0, none}},
		"nor one that is there twice now":          {"1,A,1 2,B,2", "2,A,1 2,C,3", []int{0, none}},
		"a shared id leaves it to the point":       {"2,A,1 2,B,2 3,C,3", "2,A,1 2,D,3", []int{0, 2}},
		"the point goes before the label":          {"1,A,1 2,B,2", "3,A,2", []int{1}},
		"a label that each list has once pairs":    {"1,A,1", "2,A,2", []int{0}},
		"a label that was there twice does not":    {"1,A,1 2,A,2", "1,A,1 3,A,3", []int{0, none}},
		"a label that is there twice does not":     {"1,A,1", "2,A,2 3,A,3", []int{none, none}},
		"namesakes that have nothing else stay":    {",A, ,A,", ",A, ,A,", []int{0, 1}},
		"lacking the same thing is no agreement":   {",A, ,,1 1,,", ",B, ,,2 2,,", []int{none, none, none}},
		"two values are not read as one":           {"1,23,1 12,9,2", "12,3,3", []int{1}},
	} {
		old := sitesFrom(tc.old, "2025")
		new := sitesFrom(tc.new, "2026")
		partners := PairSites(old, new)

		var got []int
		for _, s := range new {
			got = append(got, slices.Index(old, partners[s]))
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: PairSites(%s; %s) = %v, want %v", name, tc.old, tc.new, got, tc.want)
		}
	}
}

func TestRulesStillPairByASharedID(t *testing.T) {
	added, removed, altered := compareSites(sitesFrom("2,A,1 2,B,2", "2026"), sitesFrom("2,A,1 2,C,3", "2026"))
	if len(added) != 0 || len(removed) != 0 || len(altered) != 1 {
		t.Errorf("rules see %v added, %v removed and %v altered, want one altered as in earlier releases", added, removed, altered)
	}
}

// drawnLists are a town's cameras in two years, with the true partner of each camera that stays.
type drawnLists struct {
	old, new []*declarationv1.Site
	partners map[*declarationv1.Site]*declarationv1.Site
}

// drawLists draws n cameras, of which some share a pole and others a label, and edits them. A camera
// that stays keeps two of id, point and label, or else the only one that tells it from all others.
func drawLists(r *rand.Rand, n int) drawnLists {
	l := drawnLists{partners: map[*declarationv1.Site]*declarationv1.Site{}}
	labels := map[string]int{}
	points := map[int32]int{}
	for i := range n {
		s := &declarationv1.Site{Id: new(fmt.Sprintf("%07d", i+1)), Label: new(fmt.Sprint("Street ", i)), Point: pointAt(i)}
		switch kind := r.IntN(5); {
		case i > 0 && kind == 0:
			s.Point = l.old[i-1].GetPoint()
		case i > 0 && kind == 1:
			s.Label = l.old[i-1].Label
		}
		labels[s.GetLabel()]++
		points[s.GetPoint().GetLatitudeE7()]++
		l.old = append(l.old, s)
	}

	const idsStay, idsShift, zerosGo = 0, 1, 2
	ids := r.IntN(3)
	isRedated := r.IntN(2) == 0
	for i, was := range l.old {
		if r.IntN(10) == 0 {
			l.new = append(l.new, &declarationv1.Site{Id: new(fmt.Sprint("N", i)), Label: new(fmt.Sprint("New ", i)), Point: pointAt(n + i)})
		}

		is := proto.CloneOf(was)
		if isRedated {
			is.AsOf = new("2026-01-01")
		}
		if ids == zerosGo {
			is.Id = new(strings.TrimLeft(was.GetId(), "0"))
		}

		// Where numbers shift, the number of a camera that goes or changes is another's, and nothing tells them apart.
		edit := r.IntN(10)
		if edit == 0 && ids != idsShift {
			continue
		}
		if (edit == 1 || edit == 3) && ids == idsStay || edit == 1 && ids == zerosGo && points[was.GetPoint().GetLatitudeE7()] == 1 {
			is.Label = new(fmt.Sprint("Renamed ", i))
		}
		if (edit == 2 || edit == 3) && ids == idsStay || edit == 2 && ids == zerosGo && labels[was.GetLabel()] == 1 {
			is.Point = pointAt(2*n + i)
		}
		l.new = append(l.new, is)
		l.partners[is] = was
	}

	if ids == idsShift {
		for i, s := range l.new {
			s.Id = new(fmt.Sprintf("%07d", i+1))
		}
	}
	return l
}

func shuffled(r *rand.Rand, sites []*declarationv1.Site) []*declarationv1.Site {
	sites = slices.Clone(sites)
	r.Shuffle(len(sites), func(i, j int) { sites[i], sites[j] = sites[j], sites[i] })
	return sites
}

// blindSites replaces ids, labels and points by fingerprints, as an update of a table does.
func blindSites(sites []*declarationv1.Site) {
	for _, s := range sites {
		point := sha256.Sum256(positionKey(s))
		s.Point = pointAt(int(binary.BigEndian.Uint32(point[:]) >> 2))
		s.Id = new(fmt.Sprintf("%x", sha256.Sum256(idKey(s))))
		s.Label = new(fmt.Sprintf("%x", sha256.Sum256(labelKey(s))))
	}
}

func TestEditedCamerasFindTheirPartners(t *testing.T) {
	for seed := range uint64(testenv.Pick(200, 5000)) {
		r := rand.New(rand.NewPCG(seed, 0))
		l := drawLists(r, 1+r.IntN(40))
		if r.IntN(2) == 0 {
			blindSites(slices.Concat(l.old, l.new))
		}

		got := PairSites(shuffled(r, l.old), shuffled(r, l.new))
		for _, s := range l.new {
			if got[s] != l.partners[s] {
				t.Fatalf("seed %d: the partner of {%v} is {%v}, want {%v}", seed, s, got[s], l.partners[s])
			}
		}

		added, removed, _ := compareSites(l.old, l.new)
		if len(added) != len(l.new)-len(l.partners) || len(removed) != len(l.old)-len(l.partners) {
			t.Fatalf("seed %d: of %d and %d places %d stay, but %d are added and %d removed",
				seed, len(l.old), len(l.new), len(l.partners), len(added), len(removed))
		}
	}
}

// drawCrowd draws sites from so few values that most have several possible partners.
func drawCrowd(r *rand.Rand) []*declarationv1.Site {
	var sites []*declarationv1.Site
	cell := func() string { return []string{"", "1", "2", "3"}[r.IntN(4)] }
	for range 1 + r.IntN(10) {
		sites = append(sites, sitesFrom(cell()+","+cell()+","+cell(), strconv.Itoa(2025+r.IntN(2)))...)
	}
	return sites
}

func TestOrderOfRowsDecidesNoPair(t *testing.T) {
	for seed := range uint64(testenv.Pick(200, 5000)) {
		r := rand.New(rand.NewPCG(seed, 1))
		old := drawCrowd(r)
		new := drawCrowd(r)

		pairs := func() (out []string) {
			taken := map[*declarationv1.Site]bool{}
			for is, was := range PairSites(shuffled(r, old), shuffled(r, new)) {
				if taken[was] {
					t.Fatalf("seed %d: {%v} has two partners", seed, was)
				}
				taken[was] = true
				out = append(out, fmt.Sprintf("{%v} to {%v}", was, is))
			}
			slices.Sort(out)
			return out
		}
		if first, second := pairs(), pairs(); !slices.Equal(first, second) {
			t.Fatalf("seed %d: the pairs are\n%q, and in another order\n%q", seed, first, second)
		}
	}
}

// Scorecards count the revisions that weaken. They reproduce only if a reader that pairs the places
// finds the same as one that has no files.
func TestNoWeakeningRestsOnThePairing(t *testing.T) {
	weakened := 0
	for seed := range uint64(testenv.Pick(200, 5000)) {
		r := rand.New(rand.NewPCG(seed, 2))
		files := map[string][]*declarationv1.Site{}
		listing := func(sites []*declarationv1.Site) *declarationv1.Body {
			sum := sha256.Sum256(fmt.Append(nil, sites))
			files[string(sum[:])] = sites
			b := body(t, dep("senses_people:SENSES_PEOPLE_YES"))
			b.Attachments = []*declarationv1.Attachment{{Sha256: sum[:], Places: new(uint32(len(sites)))}}
			return b
		}
		readSites := func(b *declarationv1.Body) (Sites, error) {
			return Sites{Sites: files[string(b.GetAttachments()[0].GetSha256())], From: b.GetAttachments()}, nil
		}
		old := listing(drawCrowd(r))
		new := listing(drawCrowd(r))

		weakens := func(h History) bool {
			all := AsRuled(&declaration.Statement{Operation: declaration.Amend}, new, h)
			return slices.ContainsFunc(all, func(c Change) bool { return c.Effect == Weakens })
		}
		want := weakens(Alone{Old: old})
		if got := weakens(Alone{Old: old, ReadSites: readSites}); got != want {
			t.Fatalf("seed %d: with the files the revision weakens: %v, and without them: %v", seed, got, want)
		}
		if want {
			weakened++
		}
	}
	if weakened == 0 {
		t.Error("no drawn revision weakens")
	}
}

// BenchmarkPairSites pairs lists in which no place is left as it was, and most need a late round.
func BenchmarkPairSites(b *testing.B) {
	n := testenv.Size(1000, declaration.MaxSites)
	var old, next []*declarationv1.Site
	for i := range n {
		label := fmt.Sprint("Street ", i)
		old = append(old, &declarationv1.Site{Id: new(fmt.Sprintf("%07d", i)), Label: &label, Point: pointAt(i)})
		next = append(next, &declarationv1.Site{Id: new(strconv.Itoa(i)), Label: &label, Point: pointAt(i + i%4*n)})
	}

	for b.Loop() {
		if got := len(PairSites(old, next)); got != n {
			b.Fatalf("%d of %d places have a partner", got, n)
		}
	}
}
