package coordinates

import (
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/language"
)

var errDirection = errors.New("it is not one direction, such as 90 or NE")

// compass is the sixteen points, clockwise from north.
var compass = strings.Fields("N NNE NE ENE E ESE SE SSE S SSW SW WSW W WNW NW NNW")

// compassWords are the parts that names of directions are made of, the longer before their
// beginnings.
var compassWords = []struct {
	letters string
	words   []string
}{
	{"NE", strings.Fields("noreste")},
	{"NW", strings.Fields("noroeste")},
	{"N", strings.Fields("north noorden noord norden nord norte الشمال شمال 北 북")},
	{"S", strings.Fields("south zuiden zuid süden süd sud sur sul الجنوب جنوب 南 남")},
	{"E", strings.Fields("east oosten oost osten ost este est leste الشرق شرق 東 东 동")},
	{"W", strings.Fields("westen west ouest oeste الغرب غرب 西 서")},
}

// Direction reads a direction as whole degrees clockwise from north, 0 to 359. It takes a number
// from -360 to 360, or a point of the compass in letters or words; halves round up, so NNE is 23.
// It refuses -1, which registers write for "not known", and letters such as NO and SO, which are
// eastward in German and westward in French.
func Direction(s string) (degrees uint32, err error) {
	if len(s) > maxCell {
		return 0, errDirection
	}
	s = strings.ToLower(fold(s))
	if i := slices.Index(compass, compassLetters(s)); i >= 0 {
		return uint32(i*45+1) / 2, nil //nolint:gosec // i is below 16
	}
	s, negative := cutSign(s)
	d, rest := cutDecimal(s)
	rest, _ = cutAny(strings.TrimSpace(rest), partMarks[0])
	n, ok := d.angle(0, 1)
	// "90,180" is a list.
	list := strings.Contains(s, ",") && len(d.fraction) > 1
	if !ok || rest != "" || list || n > 360*e7 || (negative && n == e7) {
		return 0, errDirection
	}
	if negative {
		n = 360*e7 - n
	}
	return uint32((n + e7/2) / e7 % 360), nil
}

// LetterO is the English letter for a table's O: "E", "W", or "" if that is not known.
type LetterO string

// LetterOIn returns what O means in a language. English has no O, so there a country that speaks
// Spanish or Portuguese decides.
func LetterOIn(lang, country string) LetterO {
	switch lang, _, _ = strings.Cut(lang, "-"); lang {
	case "es", "pt", "fr", "it", "ca", "gl":
		return "W"
	case "nl", "de", "sv":
		return "E"
	}
	if base, _ := language.Make("und-" + country).Base(); base.String() == "es" || base.String() == "pt" {
		return "W"
	}
	return ""
}

// Longitude returns a longitude with its hemisphere in English.
func (o LetterO) Longitude(s string) string {
	if o != "" && strings.Contains(s, "O") {
		if rest, hemisphere := cutHemisphere(fold(s)); hemisphere == 'O' {
			return rest + " " + string(o)
		}
	}
	return s
}

// Directions is like Direction, and also reads what OpenStreetMap's mappers write: a list such as
// "80;260", and a clockwise field of view such as "200-240", which gives its middle.
func (o LetterO) Directions(s string) (all []uint32, err error) {
	if len(s) > maxCell {
		return nil, errDirection
	}
	for item := range strings.SplitSeq(strings.TrimRight(s, "; "), ";") {
		if item = strings.TrimSpace(item); o != "" && len(item) <= 3 && strings.Trim(item, "NSO") == "" {
			item = strings.ReplaceAll(item, "O", string(o))
		}
		degrees, err := Direction(item)
		if err != nil {
			left, right, _ := strings.Cut(item, "-")
			from, errFrom := Direction(left)
			to, errTo := Direction(right)
			// "0-360" looks all round, and "N-S" is a road.
			if errFrom != nil || errTo != nil || from == to || !strings.ContainsAny(item, "0123456789") {
				return nil, err
			}
			degrees = (from + (to+360-from)%360/2) % 360
		}
		all = append(all, degrees)
	}
	return all, nil
}

// compassLetters spells a direction in English letters, if s is one.
func compassLetters(s string) string {
	if len(s) <= 3 && strings.Trim(s, "neswzo") == "" {
		if strings.Contains(s, "z") { // Only Dutch has a Z, so its O is east.
			s = strings.NewReplacer("z", "s", "o", "e").Replace(s)
		}
		return strings.ToUpper(s)
	}
	for _, facing := range []string{"向き", "向", "側", "쪽", "향"} {
		s = strings.TrimSuffix(s, facing)
	}
	// Chinese and Korean put east and west first: 东北 is north-east.
	joined := utf8.RuneCountInString(s) == 2
	var letters string
	for s != "" {
		before := s
		for _, part := range compassWords {
			if rest, ok := cutAny(s, part.words); ok {
				letters += part.letters
				s = strings.TrimLeft(rest, " -")
				break
			}
		}
		if s == before {
			return ""
		}
	}
	if joined && len(letters) == 2 && (letters[0] == 'E' || letters[0] == 'W') {
		return letters[1:] + letters[:1]
	}
	return letters
}
