package publication_test

import (
	"testing"

	"github.com/cityproof/cityproof/internal/register/coordinates"
	"github.com/cityproof/cityproof/internal/register/publication"
)

func TestEveryCountryHasABox(t *testing.T) {
	for i := range 26 * 26 {
		code := string([]rune{'A' + rune(i/26), 'A' + rune(i%26)})
		if _, known := coordinates.InCountry(code, 0, 0); publication.IsCountry(code) && !known {
			t.Errorf("%s has no box", code)
		}
	}
}
