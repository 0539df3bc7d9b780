package coordinates

import (
	"math"
	"math/rand/v2"
	"testing"
)

func TestArcAgreesWithTheHaversineFormula(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 10_000 {
		lat, lon := r.Float64()*180-90, r.Float64()*360-180
		span := math.Pow(10, r.Float64()*9-7)
		north, east := r.Float64()*span, r.Float64()*span
		h := math.Pow(math.Sin(north*radian/2), 2) + math.Cos(lat*radian)*math.Cos((lat+north)*radian)*math.Pow(math.Sin(east*radian/2), 2)
		want := 2 * 6371e3 * math.Asin(math.Sqrt(h))
		if got := VectorAt(lat, lon).Arc(VectorAt(lat+north, lon+east)); math.IsNaN(got) || math.Abs(got-want) > 1e-6 {
			t.Fatalf("from %v %v by %v %v: %v m, want %v", lat, lon, north, east, got, want)
		}
	}
}
