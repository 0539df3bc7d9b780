package spelling

import (
	"slices"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// Readings are the runs of tokens for which a term may stand. A text that has any of them has the
// term. The tokens of a run are separated by spaces, and hold only letters, digits and marks.
type Readings struct {
	// Whole are the term itself, in all its spellings.
	Whole []string
	// Starts are runs whose last token may go on.
	Starts []string
	// Compounds are the other words of which the term is a part.
	Compounds []string
	// Parts is false if the list has no word that Starts or Compounds add to Whole.
	Parts bool
}

// maxRuns limits the combinations of spellings in a phrase. The typed one comes first.
const maxRuns = 32

// clitic matches a word with an apostrophe before its ending or after its article: camera's, l'école.
var clitic = lazy.Regexp(`^\PL*(?:(\pL.+)['’‘ʼ´` + "`" + `]s|(?:\pL{1,2}|dell|all|nell|sull)['’‘ʼ´` + "`" + `](\pL{3}.*?))[^\pL\pN]*$`)

// Readings returns what a term may stand for. A phrase stands for its whole words in their order.
// Another term also stands for its singular, for itself joined or split, and for the words of which
// it is a part: from three letters at their start, from four after three others, from five anywhere.
func (l *List) Readings(t Term) Readings {
	var r Readings
	text := strings.ToLower(t.Text)
	switch {
	case strings.ContainsFunc(normal(text), unspaced):
		r.addUnspaced(normal(text), t.Quoted)
	case t.Quoted:
		var units [][]string
		for unit := range strings.FieldsSeq(text) {
			if parts := tokens(unit); len(parts) > 0 {
				units = append(units, l.whole(parts))
			}
		}
		r.Whole = combine(units)
	default:
		r.add(l, tokens(text))
		if m := clitic().FindStringSubmatch(text); m != nil {
			r.add(l, tokens(m[1]+m[2]))
		}
	}
	return r.tidy()
}

// Joined returns what two terms stand for if the writer made one word of them.
func (l *List) Joined(a, b Term) Readings {
	var r Readings
	if word := strings.Join(tokens(strings.ToLower(a.Text+" "+b.Text)), ""); !a.Quoted && !b.Quoted && !strings.ContainsFunc(word, unspaced) {
		r.addWord(l, word)
	}
	return r.tidy()
}

func (r *Readings) tidy() Readings {
	for _, runs := range []*[]string{&r.Whole, &r.Starts, &r.Compounds} {
		slices.Sort(*runs)
		*runs = slices.Compact(*runs)
	}
	return *r
}

// whole returns the spellings of a word that has one or more parts.
func (l *List) whole(parts []string) []string {
	var each [][]string
	for _, part := range parts {
		others := slices.DeleteFunc(l.spellings(part), func(word string) bool { return word == part })
		each = append(each, append([]string{part}, others...))
	}
	if len(parts) == 1 {
		return each[0]
	}
	return append(combine(each), l.whole([]string{strings.Join(parts, "")})...)
}

// combine returns the runs that have one of the choices at each place.
func combine(choices [][]string) (runs []string) {
	for i, words := range choices {
		if i == 0 {
			runs = words
			continue
		}
		var longer []string
		for _, run := range runs {
			for _, word := range words {
				longer = append(longer, run+" "+word)
			}
		}
		runs = longer[:min(len(longer), maxRuns)]
	}
	return runs
}

// add adds the readings of a typed word that has one or more parts.
func (r *Readings) add(l *List, parts []string) {
	if len(parts) == 0 {
		return
	}
	word := strings.Join(parts, "")
	if n := len(parts) - 1; n > 0 {
		r.Whole = append(r.Whole, l.whole(parts)...)
		if last := singular(parts[n]); letters(last) >= shortestStart {
			r.Starts = append(r.Starts, strings.Join(parts[:n], " ")+" "+last)
			r.Parts = true
		}
		if !strings.ContainsFunc(word, unicode.IsLetter) { // 1.5 is not 15.
			r.Whole = slices.DeleteFunc(r.Whole, func(run string) bool { return run == word })
			return
		}
	}
	r.addWord(l, word)
	r.addSplit(l, word)
	r.addSplit(l, singular(word))
}

func (r *Readings) addWord(l *List, word string) {
	stem := singular(word)
	r.Whole = slices.Concat(r.Whole, l.whole([]string{word}), l.whole([]string{stem}))
	if letters(stem) >= shortestStart {
		r.Starts = append(r.Starts, stem)
	}
	r.addCompounds(l, stem)
	if stem != word && letters(stem) < shortestInside { // The s may be no plural: "toets" is in "getoetst".
		r.addCompounds(l, word)
	}
}

func (r *Readings) addCompounds(l *List, part string) {
	compounds, goesOn := l.compounds(part)
	r.Compounds = append(r.Compounds, compounds...)
	// A part with a digit may begin a code, which is not listed.
	r.Parts = r.Parts || goesOn || strings.ContainsFunc(part, unicode.IsDigit) ||
		slices.ContainsFunc(compounds, func(word string) bool { return !slices.Contains(r.Whole, word) })
}

// addSplit adds the two words that another writer may have made of one: "scan auto", "ISO 27001".
func (r *Readings) addSplit(l *List, word string) {
	runes := []rune(word)
	for i := 1; i < len(runes); i++ {
		front, back := string(runes[:i]), string(runes[i:])
		if unicode.IsDigit(runes[i-1]) != unicode.IsDigit(runes[i]) {
			r.Whole = append(r.Whole, front+" "+back)
		} else if min(i, len(runes)-i) >= shortestStart {
			r.Whole = append(r.Whole, combine([][]string{l.spellings(front), l.spellings(back)})...)
		}
	}
}

// addUnspaced adds the readings of a text in a script whose tokens are pairs of letters. Those find
// every part of a word without a List.
func (r *Readings) addUnspaced(text string, quoted bool) {
	const longest = 10 // letters; the variants of a longer text would cost too many searches
	variants := []string{text, strings.Map(katakana, text), strings.Map(hiragana, text)}
	if runes := []rune(text); len(runes) <= longest {
		for i := range runes {
			// Loan words are in katakana, amid endings and particles in hiragana.
			for j := i + 2; j <= len(runes); j++ {
				variants = append(variants,
					strings.Map(hiragana, string(runes[:i]))+strings.Map(katakana, string(runes[i:j]))+strings.Map(hiragana, string(runes[j:])))
			}
			if !quoted && min(i, len(runes)-i) >= 2 { // Writers of Korean differ about spaces.
				variants = append(variants, string(runes[:i])+" "+string(runes[i:]))
			}
		}
	}
	for _, variant := range variants {
		run := tokens(variant)
		if len(run) == 0 {
			continue
		}
		r.Whole = append(r.Whole, strings.Join(run, " "))
		if last := run[len(run)-1]; letters(last) == 1 && strings.ContainsFunc(last, unspaced) || letters(last) >= shortestStart && !quoted {
			r.Starts = append(r.Starts, strings.Join(run, " "))
			r.Parts = true
		}
	}
}
