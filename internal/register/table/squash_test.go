package table

import (
	"strings"
	"testing"
)

func TestSquashAgreesWithFields(t *testing.T) {
	pieces := []string{"", " ", "a", "\t", "\u3000", "\u00a0", "흑", "\xff", "\x00", "a b"}
	for _, a := range pieces {
		for _, b := range pieces {
			for _, c := range pieces {
				text := a + b + c
				if got, want := Squash(text), strings.Join(strings.Fields(text), " "); got != want {
					t.Errorf("Squash(%q) = %q, want %q", text, got, want)
				}
			}
		}
	}
}
