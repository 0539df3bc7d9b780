package erasure

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// This file keeps an order from repeating what it erases, because its notices can never be erased.

// RepeatError says that a text of the order has the words that are to go, or a part of them.
type RepeatError struct {
	Field string // "reason", "authority" or "citation"
	Words string // as that text has them
	// IsGuess says that the order has no words, and that only the erased texts have these. Order.Allows lets them through.
	IsGuess bool
}

func (e *RepeatError) Error() string {
	if e.IsGuess {
		return fmt.Sprintf("the %s has %q, which only the erased text has, and a notice of erasure stays public for ever", e.Field, e.Words)
	}
	return fmt.Sprintf("the %s repeats %q, and a notice of erasure stays public for ever", e.Field, e.Words)
}

type orderText struct{ field, text string }

func (o Order) texts() []orderText {
	return []orderText{{"reason", o.Reason}, {"authority", o.Authority}, {"citation", o.Citation}}
}

// checkTexts returns a *RepeatError if the notice would publish a name or a part of it.
func (o Order) checkTexts(sought name) error {
	for _, t := range o.texts() {
		if at := sought.placesIn(t.text); at != nil {
			return &RepeatError{Field: t.field, Words: t.text[at[0][0]:at[0][1]]}
		}
	}
	return nil
}

// checkGuessedNames returns a *RepeatError if the notice of an order without words has what may be a name, and
// only the erased texts have that.
func (o Order) checkGuessedNames(found *Found, kept []*Omission) error {
	names := o.namesInTexts(found)
	if len(names) > 0 {
		found.eachRemaining(o, kept, func(text string) {
			maps.DeleteFunc(names, func(_ string, n name) bool { return n.placesIn(text) != nil })
		})
	}

	for _, t := range o.texts() {
		var repeated []string
		for _, n := range names {
			for _, at := range n.placesIn(t.text) {
				repeated = append(repeated, t.text[at[0]:at[1]])
			}
		}
		slices.Sort(repeated)
		repeated = slices.Compact(repeated)
		if o.Allows != nil {
			repeated = slices.DeleteFunc(repeated, o.Allows)
		}
		if len(repeated) > 0 {
			return &RepeatError{Field: t.field, Words: strings.Join(repeated, ", "), IsGuess: true}
		}
	}
	return nil
}

// namesInTexts returns the words of the erased revisions that may be names, and that one of the order's texts has.
func (o Order) namesInTexts(found *Found) map[string]name {
	said := strings.Join([]string{o.Reason, o.Authority, o.Citation}, "\n")
	plain := plainLetters(said)
	names, isSeen := map[string]name{}, map[string]bool{}
	look := func(text string) {
		for _, word := range possibleNames(text) {
			mayBeSaid := !isSeen[word] && strings.Contains(plain, plainLetters(word)) // A pattern for each word would take minutes.
			isSeen[word] = true
			if !mayBeSaid {
				continue
			}
			if n := guessedName(word); n.placesIn(said) != nil {
				names[word] = n
			}
		}
	}

	isRead := map[string]bool{}
	for _, r := range o.Erase {
		found.eachText(r.Body, isRead, look)
	}
	return names
}

// guessedName returns the finder of one of possibleNames. It finds nothing for an initial, a title or a short number.
func guessedName(word string) name {
	if first, _ := utf8.DecodeRuneInString(word); isUnspaced(first) {
		return name{whole: phraseOf(word)}
	}
	n := nameOf(word)
	if n.parts == nil {
		return name{}
	}
	return n
}

// possibleNames returns the words of a text that begin with no small letter. Of a script without spaces it returns
// each run of three characters, and shorter words that stand alone.
func possibleNames(text string) (names []string) {
	const run = 3
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.Nd) }) {
		for spaced := range strings.FieldsFuncSeq(word, isUnspaced) {
			if first, _ := utf8.DecodeRuneInString(spaced); !unicode.IsLower(first) {
				names = append(names, spaced)
			}
		}
		for unspaced := range strings.FieldsFuncSeq(word, func(r rune) bool { return !isUnspaced(r) }) {
			letters := []rune(unspaced)
			for i := 0; len(letters) > 1 && i <= max(0, len(letters)-run); i++ {
				names = append(names, string(letters[i:min(i+run, len(letters))]))
			}
		}
	}
	return names
}

func isUnspaced(r rune) bool {
	return r >= utf8.RuneSelf && (r == 'ー' || unicode.In(r, unicode.Han, unicode.Hangul, unicode.Hiragana, unicode.Katakana, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar))
}

// plainLetters returns a text without capitals and accents.
func plainLetters(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r < utf8.RuneSelf:
			return unicode.ToLower(r)
		case unicode.Is(unicode.Mn, r):
			return -1
		}
		return baseLetter(r)
	}, text)
}

// eachRemaining calls f with the texts that the city's log will have after an order.
func (found *Found) eachRemaining(o Order, kept []*Omission, f func(string)) {
	if found.column != nil {
		f(found.column.Head) // Her reason may name it.
	}
	isGoing := map[proof.Hash]bool{}
	for _, r := range o.Erase {
		isGoing[r.Hash] = true
	}

	isRead := map[string]bool{}
	for _, r := range found.city {
		if !isGoing[r.Leaf] {
			found.eachText(r.Body, isRead, f)
		}
	}
	for _, k := range kept {
		found.eachText(k.Draft.Body, isRead, f)
		for _, file := range k.Draft.Files {
			table.Texts(file.Content, f)
		}
	}
}

// eachText calls f with the texts of a body, and of those of its files that the search has fetched and isRead lacks.
func (found *Found) eachText(body *declarationv1.Body, isRead map[string]bool, f func(string)) {
	for _, text := range declaration.Texts(body) {
		f(text)
	}
	for _, file := range declaration.Files(body) {
		if sum := string(file.GetSha256()); !isRead[sum] {
			isRead[sum] = true
			table.Texts(found.contents[sum], f)
		}
	}
}
