package look

import (
	"encoding/hex"
	"fmt"
	"math"
	"strings"
)

// textContrast is what WCAG 2.2 asks of text at level AA (criterion 1.4.3).
const textContrast = 4.5

// colour is red, green and blue in sRGB.
type colour [3]byte

// white is all that stands on the city's colour, in the light scheme and in the dark one.
var white = colour{0xff, 0xff, 0xff}

// stylesheet returns every use of the colour.
//
// It sets --brand, which only the masthead reads, and leaves --button alone: that also fills bars,
// areas on a map and the button of a proof, where red or green would read as a verdict.
//
// Buttons take the colour only in the light scheme. A colour that carries white text also stands
// out from that scheme's ground by more than the 3:1 of criterion 1.4.11, but may vanish on the
// dark one. The menu's yellow mark and translucent border become white for the same reason.
//
// The search button stands on the colour itself, so it is white with a lens in that colour.
func (c colour) stylesheet() []byte {
	return fmt.Appendf(nil, `:root { --brand: %s; }
.tabs [aria-current], .menu summary { border-color: #fff; }
.find .button:not(:hover) { border-inline-start: 1px solid; background: #fff; color: var(--brand); }
@media not (prefers-color-scheme: dark) {
  .button:not(.secondary, :hover) { background: var(--brand); }
}
@media print { .masthead { border-block-end: 2pt solid var(--brand); } }
`, c)
}

// parseColour reads "#rrggbb" or "#rgb", and refuses a colour on which white text is hard to read.
func parseColour(s string) (colour, error) {
	digits, marked := strings.CutPrefix(s, "#")
	if len(digits) == 3 {
		digits = string([]byte{digits[0], digits[0], digits[1], digits[1], digits[2], digits[2]})
	}
	b, err := hex.DecodeString(digits)
	if err != nil || !marked || len(b) != len(colour{}) {
		return colour{}, fmt.Errorf(`%q is no colour: want # and six hexadecimal digits in quotes, like "#0b4f57"`, s)
	}
	c := colour(b)
	if ratio := contrast(c, white); ratio < textContrast {
		// It rounds down, or 4.499 would be refused as 4.50.
		return colour{}, fmt.Errorf(`white text on %s has a contrast of %.2f:1, and WCAG AA asks for %.1f:1. `+
			`The same hue passes as "%s"`, c, math.Floor(ratio*100)/100, textContrast, c.darkened())
	}
	return c, nil
}

func (c colour) String() string { return "#" + hex.EncodeToString(c[:]) }

// darkened returns the lightest shade of the colour that carries white text.
func (c colour) darkened() colour {
	for share := 255; ; share-- {
		var shade colour
		for i, channel := range c {
			shade[i] = byte(int(channel) * share / 255) //nolint:gosec // It is at most channel.
		}
		if contrast(shade, white) >= textContrast {
			return shade
		}
	}
}

// contrast returns the contrast ratio of WCAG 2.2, from 1 to 21.
func contrast(a, b colour) float64 {
	x, y := a.luminance(), b.luminance()
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

func (c colour) luminance() float64 {
	linear := func(channel byte) float64 {
		v := float64(channel) / 255
		if v <= 0.04045 {
			return v / 12.92
		}
		return math.Pow((v+0.055)/1.055, 2.4)
	}
	return 0.2126*linear(c[0]) + 0.7152*linear(c[1]) + 0.0722*linear(c[2])
}
