package cell

import (
	"errors"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// Kept is how long a cell says that data are kept.
type Kept struct {
	Mode declarationv1.RetentionMode
	// Value is the duration of FIXED or the date of UNTIL_DATE. The event of UNTIL_EVENT is the whole cell.
	Value string
	// IsBare says that the cell is a period and no more, so that Value says all of it.
	IsBare bool
}

// Retention reads a cell that plainly says how long data are kept. A minimum, a condition and a
// second period are not plain. The errors are those of [Duration].
func Retention(s string, unit Unit) (Kept, error) {
	const longest = 200 // bytes
	iso, err := Duration(s, unit)
	if err == nil {
		_, hasMore := period(fold(s), unit)
		return Kept{declarationv1.RetentionMode_RETENTION_MODE_FIXED, iso, hasMore == nil || s == iso}, nil
	}
	if !errors.Is(err, errPeriod) || len(s) > longest || strings.Contains(s, "\n") {
		return Kept{}, err
	}
	all := strings.Fields(strings.TrimRight(fold(s), ".。"))
	disposes := false // "Deleted permanently" is not for ever.
	for len(all) > 1 && (is("lead", all[0]) || is("disposal", all[0])) {
		all, disposes = all[1:], disposes || is("disposal", all[0])
	}
	s = strings.Join(all, " ")
	if mode, ok := words()["mode"][s]; ok && !disposes {
		return Kept{Mode: declarationv1.RetentionMode(declarationv1.RetentionMode_value["RETENTION_MODE_"+mode])}, nil
	}
	if iso, err := Duration(s, ""); err == nil {
		return Kept{Mode: declarationv1.RetentionMode_RETENTION_MODE_FIXED, Value: iso}, nil
	}
	end, isUntil := cutUntil(s)
	if day, err := Date(end, ""); isUntil && err == nil && (len(end) == len("2030") || strings.Trim(end, "0123456789") != "") {
		return Kept{Mode: declarationv1.RetentionMode_RETENTION_MODE_UNTIL_DATE, Value: day.String()}, nil
	}
	if isUntil && isEvent(end) || followsEvent(end) {
		return Kept{Mode: declarationv1.RetentionMode_RETENTION_MODE_UNTIL_EVENT}, nil
	}
	return Kept{}, err
}

// cutUntil removes a word for "until" from a folded text.
func cutUntil(s string) (string, bool) {
	if first, rest, _ := strings.Cut(s, " "); is("until", first) {
		return rest, true
	}
	rest := strings.TrimSuffix(strings.TrimSuffix(s, "まで"), "까지")
	return rest, rest != s
}

// followsEvent reports whether a folded text is "7 years after X", "X + 7 years" or "X後7年".
func followsEvent(s string) bool {
	for word, side := range words()["since"] {
		if word[0] >= 'a' && word[0] <= 'z' {
			word = " " + word + " "
		}
		length, event, ok := strings.Cut(s, word)
		if side == "behind" {
			length, event = event, length
		}
		if ok && isEvent(event) {
			if _, err := Duration(length, ""); err == nil {
				return true
			}
		}
	}
	return false
}

// isEvent reports whether a folded text names one event, with no period, choice or afterthought.
func isEvent(s string) bool {
	all := strings.Fields(s)
	for i := 1; i < len(all); i++ {
		if is("number", all[i-1]) && is("unit", all[i]) {
			return false
		}
	}
	return len(all) > 0 && !strings.ContainsAny(s, "0123456789,;:.(?、。،") && !hasPart("within", s) &&
		!slices.ContainsFunc(all, func(word string) bool { return is("hedge", word) })
}
