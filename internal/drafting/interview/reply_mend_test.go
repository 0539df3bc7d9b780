package interview

import "testing"

func TestNearestLabel(t *testing.T) {
	labels := []string{"Data altruism", "Income", "Health", "Health record", "収入"}
	for text, want := range map[string]string{
		"Helth data": "Health", "incme": "Income", "Data altrusm": "Data altruism", "Weather data": "", "magic": "", "健康": "",
	} {
		if got := nearestLabel(text, labels); got != want {
			t.Errorf("nearestLabel(%q) = %q, want %q", text, got, want)
		}
	}
}
