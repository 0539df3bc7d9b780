package interview

import "testing"

// A table builds the pages of each of its rows, so their cost must not grow with the register.
func TestPagesThatOfferNoSystemsCostTheSameInALargeCity(t *testing.T) {
	small, large := cityWithCameras(t), cityWithCameras(t)
	cameras := *large.Find("dep/1")
	for n := range uint32(300) {
		statement := *cameras.Statement
		statement.Subject.Number = n + 2
		more := cameras
		more.Statement = &statement
		large.Records = append(large.Records, more)
	}

	for _, name := range []string{"camera", "sensor", "algorithm", "app"} {
		allocations := func(city *City) float64 {
			o := begin(t, city, name)
			return testing.AllocsPerRun(1, func() { o.Pages() })
		}
		if few, many := allocations(small), allocations(large); many > few+100 {
			t.Errorf("the pages of a new %s make %v allocations beside one system, and %v beside 301", name, few, many)
		}
	}
}
