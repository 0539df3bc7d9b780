package geo

import (
	"image"
	"testing"

	"github.com/cityproof/cityproof/internal/register/words"
)

func memberAt(name string, latitude, longitude float64) Member {
	return Member{words.Link{Text: words.Plain(name)}, words.Plain("20,526 cameras"), &Point{latitude, longitude}}
}

func TestEachMemberIsMarkedAndNamed(t *testing.T) {
	for name, c := range map[string]struct {
		members []Member
		hasLand bool
	}{
		"one town":      {[]Member{memberAt("Delft", 52, 4.4)}, false},
		"one country":   {[]Member{memberAt("Delft", 52, 4.4), memberAt("Groningen", 53.2, 6.6)}, false},
		"the date line": {[]Member{memberAt("Suva", -18.1, 178.4), memberAt("Apia", -13.8, -171.8)}, false},
		"the world": {[]Member{
			memberAt("Amsterdam", 52.4, 4.9), memberAt("Busan", 35.2, 129.1), memberAt("New York", 40.7, -74), memberAt("Paris", 48.9, 2.4),
			memberAt("Perth", -32, 115.9), memberAt("Trafford", 53.4, -2.4), memberAt("Yaizu", 34.9, 138.3),
		}, true},
	} {
		m := DrawMembers(words.English(), append(c.members, Member{}))
		if n := len(c.members); len(m.Marks) != n || len(m.Labels) != n || len(m.PhoneLabels) != n || len(m.Unplaced) != 1 {
			t.Errorf("%s: %d marks, %d and %d labels and %d unplaced, want %d of each and 1", name, len(m.Marks), len(m.Labels), len(m.PhoneLabels), len(m.Unplaced), n)
		}
		if (m.Land != "") != c.hasLand || (m.Grid != "") == c.hasLand {
			t.Errorf("%s: %d bytes of land and %d of grid, want land: %v", name, len(m.Land), len(m.Grid), c.hasLand)
		}
		for _, mark := range m.Marks {
			if !image.Pt(mark.X, mark.Y).In(image.Rect(0, 0, mapWidth, mapHeight)) {
				t.Errorf("%s: %s lies outside the map, at %d, %d", name, mark.Text, mark.X, mark.Y)
			}
		}
	}
}
