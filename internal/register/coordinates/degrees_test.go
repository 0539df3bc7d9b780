package coordinates

import (
	"fmt"
	"math"
	"math/big"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func TestDegrees(t *testing.T) {
	for want, cells := range map[int32][]string{
		523700000: {
			"52.37", "52,37", " +52.37 ", "5.237E1", "5237e-2", "５２．３７", "٥٢٫٣٧", "52.37°", "52.37 N", "N52.37", "52.37n",
			`52°22'12"`, "52° 22′ 12″ N", "52º22’12''", "52 22 12", "52:22:12", "52-22-12N", "52-22-12.0", "52°22.2'", "N 52 22,2",
			"52d22m12s", "52d22m12sN", "北緯52度22分12秒", "52도 22분 12초", "52.37 NB", "52.369999950",
		},
		-523700000: {"-52.37", "−52.37", "52.37S", "52.37 Z", "-52.37° S", `-52°22'12"`, "52d22m12s S", "52 22 12 s", "-52.369999950"},
		-5000000:   {"-0.5", "-.5", "-0°30'"},
		2778:       {`0°0'1"`},
		900000000:  {"90", "90.00000004"},
	} {
		for _, s := range cells {
			if got, err := Degrees(s, Latitude); got != want || err != nil {
				t.Errorf("Degrees(%q) = %d, %v, want %d", s, got, err, want)
			}
		}
	}
	for _, s := range []string{
		"", "-", "N", "52.", "461.993.001", "46.231.003", "90.00000005", "52.37E", "52.37 W", "-52.37 N", "N 52.37 S", "--5",
		"52 4.9", "52.3, 4.9", "12-05-20", "52°60'", "52°22'60\"", "52.5°22'", "22'", "52°12\"", "33d52m10S", "NaN", "Inf",
		"0x10", "1_0", "5e", "1e99", "5²", "0052.1", "52 m", "52 km",
	} {
		if got, err := Degrees(s, Latitude); err == nil {
			t.Errorf("Degrees(%q) = %d, want an error", s, got)
		}
	}
	for s, want := range map[string]int32{"4.9E": 49000000, "W 76.6": -766000000, "-180": -1800000000, "4.9 O": 0, "4.9N": 0, "181": 0} {
		if got, err := Degrees(s, Longitude); got != want || (err != nil) != (want == 0) {
			t.Errorf("Degrees(%q, Longitude) = %d, %v, want %d", s, got, err, want)
		}
	}
}

// math/big rounds halves away from zero too, and shares no code with ours.
func TestDegreesRoundAsExactFractionsDo(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		d, m, s := r.Int64N(180), r.Int64N(60), r.Int64N(600_000)
		plain := fmt.Sprintf("-%d.%012d", d, r.Int64N(1e12))
		plain = plain[:len(plain)-r.IntN(12)]
		exact, _ := new(big.Rat).SetString(plain)
		for cell, exact := range map[string]*big.Rat{
			plain: exact,
			fmt.Sprintf(`%d°%d'%d.%04d"W`, d, m, s/10_000, s%10_000): big.NewRat(-((d*60+m)*600_000 + s), 36_000_000),
		} {
			want, _ := new(big.Int).SetString(strings.Replace(exact.FloatString(7), ".", "", 1), 10)
			if got, err := Degrees(cell, Longitude); int64(got) != want.Int64() || err != nil {
				t.Fatalf("Degrees(%q) = %d, %v, want %d", cell, got, err, want)
			}
		}
	}
}

func TestNumber(t *testing.T) {
	for want, cells := range map[float64][]string{
		155000.5:  {"155000.5", "155000,5", "155,000.5", "155.000,5", "155 000,5", "155\u00a0000.50", "1.550005E5", "155000.500"},
		2600000:   {"2600000", "2'600'000", "2’600’000", "2.600.000", "2,600,000", "２６０００００"},
		-35123.25: {"-35123.25", "−35,123.25"},
		0.125:     {"0.125"},
	} {
		for _, s := range cells {
			if got, err := Number(s); got != want || err != nil {
				t.Errorf("Number(%q) = %v, %v, want %v", s, got, err, want)
			}
		}
	}
	for _, s := range []string{"", "155.000", "155,000", "1.55.000", "1,234,56", "1.234.567.8", "12 34", "NaN", "Inf", "0x1p3", "1e400", "5 m"} {
		if got, err := Number(s); err == nil {
			t.Errorf("Number(%q) = %v, want an error", s, got)
		}
	}
}

func TestDirection(t *testing.T) {
	for want, cells := range map[uint32][]string{
		0:   {"0", "360", "-360", "359.5", "N", "north", "Norden", "norte", "北", "북쪽", "شمال"},
		23:  {"NNE", "22.5", "22,5°", "north-northeast", "北北東"},
		45:  {"ne", "north-east", "North East", "noordoost", "Nordosten", "nord-est", "noreste", "nordeste", "北東", "东北", "북동", "شمال شرق"},
		90:  {"90", "90 deg", "９０度", "E", "este", "Ost", "leste", "東向き"},
		135: {"ZO", "zuidoost", "Südost", "sureste", "sudeste", "동남"},
		270: {"-90", "W", "oeste", "ouest", "Westen"},
		315: {"NW", "noroeste", "nord-ouest"},
	} {
		for _, s := range cells {
			if got, err := Direction(s); got != want || err != nil {
				t.Errorf("Direction(%q) = %d, %v, want %d", s, got, err, want)
			}
		}
	}
	for _, s := range []string{"", "O", "NO", "SO", "ONO", "-1", "361", "90-180", "90;180", "90,180", "N-E", "N;S", "north-south", "east-west", "东西", "Westminster"} {
		if got, err := Direction(s); err == nil {
			t.Errorf("Direction(%q) = %d, want an error", s, got)
		}
	}
}

func FuzzAngles(f *testing.F) {
	for _, s := range []string{"52.37", `52°22'12"N`, "5e1", "1.234,5", "north-east", "33d52m10sS"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		if n, err := Degrees(s, Latitude); err == nil {
			again, err := Degrees(fmt.Sprintf("%.7f", float64(n)/e7), Latitude)
			if again != n || err != nil {
				t.Errorf("Degrees(%q) = %d, which reads back as %d, %v", s, n, again, err)
			}
		}
		if n, err := Direction(s); err == nil && n > 359 {
			t.Errorf("Direction(%q) = %d", s, n)
		}
		if n, err := Number(s); err == nil && (math.IsNaN(n) || math.IsInf(n, 0)) {
			t.Errorf("Number(%q) = %v", s, n)
		}
	})
}

func TestDirections(t *testing.T) {
	for _, c := range []struct {
		lang, country, in string
		want              []uint32
	}{
		{"es", "ES", "O;NO;SSO", []uint32{270, 315, 203}},
		{"de-CH", "CH", "O;NO;SSO", []uint32{90, 45, 158}},
		{"en", "MX", "O", []uint32{270}},
		{"en", "BE", "O", nil},
		{"en", "", "O", nil},
		{"es", "ES", "No", nil},
		{"en", "US", "200-240; 340-40;-90", []uint32{220, 10, 270}},
		{"en", "US", "0-360", nil},
		{"en", "US", "N-S", nil},
		{"en", "US", "90;up", nil},
		{"en", "US", ";", nil},
	} {
		if got, err := LetterOIn(c.lang, c.country).Directions(c.in); !slices.Equal(got, c.want) || (err != nil) != (c.want == nil) {
			t.Errorf("Directions(%q) in %s, %s = %v, %v, want %v", c.in, c.lang, c.country, got, err, c.want)
		}
	}
}
