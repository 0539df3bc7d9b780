package spelling_test

import (
	"testing"

	"github.com/cityproof/cityproof/internal/register/spelling"
)

func TestFinderReadsPlainAndAccentedLettersAlike(t *testing.T) {
	for _, c := range []struct {
		phrase, text string
		want         bool
	}{
		{"ibm", "Made by I.B.M. for us", true},
		{"wifi", "Free Wi-Fi", true},
		{"wifi", "Free Wi・Fi", true},
		{"atone", "at one", false},
		{"mueller", "Herr MÜLLER", true},
		{"muller", "Herr Müller", true},
		{"Müller", "Herr Mueller", true},
		{"bok", "een boek", false},
		{"cam", "Camera", false},
		{"cam", "Cam2", true},
		{"camera", "Gate" + spelling.Break + "ＣＡＭＥＲＡ", true},
	} {
		f, err := spelling.NewFinder(c.phrase)
		if err != nil {
			t.Fatal(err)
		}
		if got := f.In(c.text); got != c.want {
			t.Errorf("%q is found in %q: %v, want %v", c.phrase, c.text, got, c.want)
		}
	}
}
