package places_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	pb "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// ward is a place with what the file of details says of it.
type ward struct {
	site *pb.Site
	name string
}

func drawnPlace(n int) ward {
	point := &pb.Point{LatitudeE7: new(int32(52e7 + 1000*n)), LongitudeE7: new(int32(-2e7))}
	return ward{&pb.Site{Id: new(fmt.Sprint(n)), Label: new(fmt.Sprint("=Street ", n)), Point: point, Precision: pb.SitePrecision_SITE_PRECISION_EXACT.Enum()}, "North"}
}

// drawEdits returns the next year's list, and what was done to it. Each place keeps its id or its point.
func drawEdits(r *rand.Rand, old []ward) (next []ward, did changes.Places, isBlurred bool) {
	rare := 2 + r.IntN(2*len(old))
	happens := func(counter *int) bool {
		if r.IntN(rare) > 0 {
			return false
		}
		*counter++
		return true
	}
	for i, was := range old {
		if happens(&did.Added) {
			next = append(next, drawnPlace(10_000+i))
		}
		if i > 0 && happens(&did.Gone) {
			continue
		}
		is, other := ward{proto.CloneOf(was.site), was.name}, drawnPlace(20_000+i).site
		if happens(&did.Moved) {
			is.site.Point = other.Point
		} else if happens(&did.Renumbered) {
			is.site.Id = other.Id
		}
		if happens(&did.Renamed) {
			is.site.Label = other.Label
		}
		if happens(&did.Changed) {
			switch r.IntN(3) {
			case 0:
				is.site.Direction = new(uint32(90))
			case 1:
				is.name = "South"
			default:
				is.site.Precision, isBlurred = pb.SitePrecision_SITE_PRECISION_STREET.Enum(), true
			}
		}
		next = append(next, is)
	}
	r.Shuffle(len(next), func(i, j int) { next[i], next[j] = next[j], next[i] })
	return next, did, isBlurred
}

// withDetails returns a deployment with a file of details. Its list is short, or follows one that is attached.
func (s store) withDetails(t *testing.T, list []ward, attached []*pb.Site) *pb.Body {
	t.Helper()
	var file bytes.Buffer
	w, sites := csv.NewWriter(&file), slices.Clone(attached)
	rows := [][]string{{"place", "place_id", "place_latitude", "place_longitude", "Ward"}}
	for _, p := range list {
		key := places.DetailsKey(p.site)
		sites, rows = append(sites, p.site), append(rows, []string{words.Cell(key[0]), key[1], key[2], key[3], p.name})
	}
	if err := w.WriteAll(rows); err != nil {
		t.Fatal(err)
	}

	body, sum := cameras(sites...), sha256.Sum256(file.Bytes())
	if attached != nil {
		body = s.put(t, sites)
	}
	s[sum] = file.Bytes()
	body.Attachments = append(body.Attachments, &pb.Attachment{Title: new(declaration.DetailsTitle), Sha256: sum[:], Size: new(uint32(file.Len()))})
	return body
}

func TestEveryListCountsItsEditsInOneWay(t *testing.T) {
	for seed := range testenv.Pick[uint64](60, 600) {
		r, s := rand.New(rand.NewPCG(seed, 7)), store{}
		var old []ward
		for n := range 1 + r.IntN(80) {
			old = append(old, drawnPlace(n))
		}
		next, want, isBlurred := drawEdits(r, old)
		var attached []*pb.Site
		if seed%30 == 0 {
			attached = poles(0, 2100)
		}

		h := changes.Alone{Old: s.withDetails(t, old, attached), ReadSites: places.Reader(s.get)}
		all := changes.Explain(&declaration.Statement{Operation: declaration.Amend}, s.withDetails(t, next, attached), h)
		if got := changes.CountPlaces(all); got != want {
			t.Fatalf("seed %d: CountPlaces() = %+v, want %+v", seed, got, want)
		}
		blurs := func(c changes.Change) bool {
			return strings.HasSuffix(c.Field, ".precision") && c.Effect == changes.Weakens
		}
		if slices.ContainsFunc(all, blurs) != isBlurred {
			t.Errorf("seed %d: a place is blurred: %t, but the changes are %+v", seed, isBlurred, all)
		}
		for _, line := range changes.Group(all) {
			if c := line[0]; len(line) > 1 || c.More > 0 || !c.IsAboutPlaces() || c.Field == changes.FieldSitesUnread && want != (changes.Places{}) {
				t.Errorf("seed %d: %q is no count of places", seed, line.Sentence(words.English(), words.Plain("X")))
			}
		}
	}
}

func TestDetailsThatCannotBeReadAreNoChecksum(t *testing.T) {
	s, place := store{}, drawnPlace(1)
	old, next := s.withDetails(t, []ward{place}, nil), s.withDetails(t, []ward{{place.site, "South"}}, nil)
	for _, h := range []changes.Alone{{Old: old}, {Old: old, ReadSites: places.Reader(store{}.get)}} {
		if all := changes.Explain(&declaration.Statement{Operation: declaration.Amend}, next, h); len(all) != 1 || all[0].Field != changes.FieldSitesUnread {
			t.Errorf("Explain() = %+v, want only that the files were not compared", all)
		}
	}
}
