package sighting

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	street   = declarationv1.SitePrecision_SITE_PRECISION_STREET
	district = declarationv1.SitePrecision_SITE_PRECISION_DISTRICT
	city     = declarationv1.SitePrecision_SITE_PRECISION_CITY
)

// moved returns the point that lies some metres north and east of p.
func moved(p Point, north, east float64) Point {
	const degree = 6_371_000 * radian
	return Point{p.Latitude + north/degree, math.Remainder(p.Longitude+east/degree/math.Cos(p.Latitude*radian), 360)}
}

// square returns an area whose edges are some metres from its middle.
func square(p Point, half float64) Site {
	return Site{Point: p, Area: []Point{moved(p, half, half), moved(p, half, -half), moved(p, -half, -half), moved(p, -half, half)}}
}

func TestVerdicts(t *testing.T) {
	here := Point{52, 4}
	at := func(metres float64) Site { return Site{Point: moved(here, metres, 0)} }
	rough := func(metres float64, p declarationv1.SitePrecision) Site {
		return Site{Point: at(metres).Point, Precision: p}
	}
	driving := square(here, 900)
	driving.Mobile = true
	const (
		cameras  = `deployment {type: DEPLOYMENT_TYPE_CAMERA_SYSTEM}`
		withheld = `withheld {field_path: "deployment.sites"} `
	)
	for _, c := range []struct {
		name, body string
		sites      []Site
		tie        Tie
		want       Verdict
	}{
		{"29 m is near", cameras, []Site{at(29)}, Itself, Declared},
		{"31 m is not", cameras, []Site{at(31)}, Itself, Undeclared},
		{"a stranger beside a declared camera", cameras, []Site{at(0)}, Stranger, Others},
		{"a stranger where sites are withheld", withheld + cameras, nil, Stranger, Others},
		{"a vendor in town", cameras, []Site{at(1900)}, Named, Undeclared},
		{"a vendor elsewhere", cameras, []Site{at(2100)}, Named, Others},
		{"an operator elsewhere", cameras, []Site{at(90_000)}, Runs, Undeclared},
		{"within a street", cameras, []Site{rough(240, street)}, Itself, Declared},
		{"beyond a street", cameras, []Site{rough(260, street)}, Itself, Undeclared},
		{"within a district", cameras, []Site{at(100), rough(1400, district)}, Itself, Declared},
		{"somewhere in the city", cameras, []Site{rough(0, city)}, Itself, CannotTell},
		{"inside an area", cameras, []Site{square(at(400).Point, 500)}, Itself, Declared},
		{"beside an area", cameras, []Site{square(at(540).Point, 500)}, Itself, Undeclared},
		{"where a car drives", cameras, []Site{driving}, Itself, Undeclared},
		{"withheld", withheld + cameras, nil, Itself, CannotTell},
		{"no places", cameras, nil, Itself, CannotTell},
		{"only names", cameras, []Site{{Unlocated: true}}, Itself, CannotTell},
		{"one name among points", cameras, []Site{{Unlocated: true}, at(99)}, Itself, Undeclared},
		{"body cameras", `deployment {type: DEPLOYMENT_TYPE_CAMERA_SYSTEM tech {code: "body_worn_camera"}}`, nil, Itself, Undeclared},
		{"software", `deployment {type: DEPLOYMENT_TYPE_ALGORITHM_OR_AI capabilities {code: "licence_plate_recognition"}}`, nil, Itself, Undeclared},
		{"a microphone", `deployment {type: DEPLOYMENT_TYPE_SENSOR_NETWORK tech {code: "microphone"}}`, []Site{at(0)}, Itself, Undeclared},
		{"withheld microphones", withheld + `deployment {type: DEPLOYMENT_TYPE_SENSOR_NETWORK tech {code: "microphone"}}`, nil, Itself, Undeclared},
		{"a sensor that films", `deployment {type: DEPLOYMENT_TYPE_SENSOR_NETWORK tech {code: "video_camera"}}`, []Site{at(0)}, Itself, Declared},
		{"retired", `deployment {type: DEPLOYMENT_TYPE_CAMERA_SYSTEM status: STATUS_RETIRED}`, []Site{at(0)}, Itself, Undeclared},
		{"planned without places", `deployment {type: DEPLOYMENT_TYPE_CAMERA_SYSTEM status: STATUS_PLANNED}`, nil, Itself, Undeclared},
	} {
		body := &declarationv1.Body{}
		if err := prototext.Unmarshal([]byte(c.body), body); err != nil {
			t.Fatal(err)
		}
		d := Declare([]System{{Traits: TraitsOf(body), Sites: c.sites}}, camera)
		if got := Judge(at(0), Candidate{d, c.tie}); got.Verdict != c.want {
			t.Errorf("%s: Judge = %+v, want verdict %d", c.name, got, c.want)
		}
	}
}

func cameras(sites ...Site) *Declarations {
	return Declare([]System{{Traits: Traits{Type: camera}, Sites: sites}}, camera)
}

func TestOneOperatorOfSeveralOrganisations(t *testing.T) {
	here := Site{Point: Point{52, 4}}
	at := func(metres float64, tie Tie) Candidate {
		return Candidate{cameras(Site{Point: moved(here.Point, metres, 0)}), tie}
	}
	for name, c := range map[string]struct {
		candidates []Candidate
		want       Verdict
	}{
		"whoever declares it":       {[]Candidate{at(500, Itself), at(10, Named)}, Declared},
		"the operator itself":       {[]Candidate{at(100, Runs), at(9000, Itself)}, Undeclared},
		"the nearest of the others": {[]Candidate{at(9000, Runs), at(100, Runs), at(500, Runs)}, Undeclared},
	} {
		if got := Judge(here, c.candidates...); got.Verdict != c.want || got.Asked != 1 {
			t.Errorf("%s: Judge = %+v, want verdict %d of candidate 1", name, got, c.want)
		}
	}
}

// The tree must agree with measuring every site, also on the date line and near a pole. The test
// knows each distance from how it laid the sites out on a plane.
func TestJudgeAgreesWithMeasuringEverySite(t *testing.T) {
	for seed := range uint64(60) {
		r := rand.New(rand.NewPCG(seed, 1))
		middle := []Point{{52, 4}, {-17, 180}, {0, 0}, {78, 15}}[seed%4]
		type laidOut struct{ north, east, half, reach float64 }
		var all []laidOut
		systems := make([]System, 1+r.IntN(200))
		for i := range systems {
			l := laidOut{north: r.Float64()*3000 - 1500, east: r.Float64()*3000 - 1500, reach: Near}
			s := Site{Point: moved(middle, l.north, l.east)}
			switch r.IntN(20) {
			case 0:
				s.Precision, l.reach = street, StreetReach
			case 1:
				l.half = 10 + r.Float64()*200
				s = square(s.Point, l.half)
			}
			all, systems[i] = append(all, l), System{Traits: Traits{Type: camera}, Sites: []Site{s}}
		}
		d := Declare(systems, camera)
		for range 200 {
			north, east := r.Float64()*3200-1600, r.Float64()*3200-1600
			gap := func(l laidOut) float64 {
				return math.Hypot(max(0, math.Abs(l.north-north)-l.half), max(0, math.Abs(l.east-east)-l.half))
			}
			beyond, nearest := math.Inf(1), math.Inf(1)
			for _, l := range all {
				beyond, nearest = min(beyond, gap(l)-l.reach), min(nearest, gap(l))
			}
			const slack = 4 // metres by which the plane differs from the earth
			place := Site{Point: moved(middle, north, east)}
			got := Judge(place, Candidate{d, Itself})
			isWrong := math.Abs(got.Metres-gap(all[got.System])) > slack ||
				beyond < -slack && got.Verdict != Declared ||
				beyond > slack && (got.Verdict != Undeclared || math.Abs(got.Metres-nearest) > slack)
			if isWrong {
				t.Fatalf("seed %d: Judge(%v) = %+v; it is %.1f m beyond reach and %.1f m from a site", seed, place, got, beyond, nearest)
			}
			if got := Judge(place, Candidate{d, Stranger}); got.Verdict != Others {
				t.Fatalf("seed %d: a stranger's place %v is attributed: %+v", seed, place, got)
			}
		}
	}
}

func TestI8SitesInARingGiveNoWrongVerdict(t *testing.T) {
	middle := Point{52, 4}
	ring := make([]Site, 20_000)
	for i := range ring {
		north, east := math.Sincos(float64(i))
		ring[i].Point = moved(middle, 100*north, 100*east)
	}
	d := cameras(ring...)
	d.tree.steps = 100_000
	var last Result
	for range 20 {
		last = Judge(Site{Point: middle}, Candidate{d, Itself})
	}
	if last.Verdict != CannotTell {
		t.Errorf("after the steps are spent, Judge = %+v, want CannotTell", last)
	}
}

func BenchmarkJudge(b *testing.B) {
	for _, n := range testenv.Size([]int{250, 2_500}, []int{25_000, 250_000}) {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			r := rand.New(rand.NewPCG(1, 1))
			anywhere := func() Site { return Site{Point: moved(Point{35, 129}, r.Float64()*40_000, r.Float64()*40_000)} }
			sites := make([]Site, n)
			for i := range sites {
				sites[i] = anywhere()
			}
			d := cameras(sites...)
			for b.Loop() {
				Judge(anywhere(), Candidate{d, Itself})
			}
		})
	}
}
