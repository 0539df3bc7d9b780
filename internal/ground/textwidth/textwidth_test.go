package textwidth

import (
	"testing"

	"github.com/rivo/uniseg"
)

func TestOfAgreesWithUniseg(t *testing.T) {
	texts := []string{"", "防犯カメラ", "1\ufe0f\u20e3", "a\r\nb", "\xff"}
	for r := range rune(0x400) {
		texts = append(texts, string(r), string([]rune{'a', r, r, 'é'}))
	}
	for _, text := range texts {
		if got, want := Of(text), uniseg.StringWidth(text); got != want {
			t.Errorf("%q takes %d columns, want %d", text, got, want)
		}
	}
}
