package mapping

import (
	_ "embed" // the lists of words
	"maps"
	"strings"
	"sync"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

//go:embed terms.tsv
var termsFile string

// NotAssessed is the term of an Assessment column for "none was made".
const NotAssessed = "none"

// Terms lists the values that a field takes one of, or nil if it takes a text.
func (f Field) Terms() (out []string) {
	if f == Filter || f == Publish {
		return []string{Keep, LeaveOut}
	}
	enum := f.Enum()
	for i := 1; enum != nil && i < enum.Values().Len(); i++ {
		out = append(out, termOf(enum.Values().Get(i)))
	}
	if f == Assessment {
		out = append(out, NotAssessed)
	}
	return out
}

// termOf returns in_use for STATUS_IN_USE.
func termOf(v protoreflect.EnumValueDescriptor) string {
	zero := v.Parent().(protoreflect.EnumDescriptor).Values().Get(0)
	prefix := strings.TrimSuffix(string(zero.Name()), "UNSPECIFIED")
	return strings.ToLower(strings.TrimPrefix(string(v.Name()), prefix))
}

// EnumValue returns the value of Enum that a term stands for, or nil.
func (f Field) EnumValue(term string) protoreflect.EnumValueDescriptor {
	enum := f.Enum()
	for i := 1; enum != nil && i < enum.Values().Len(); i++ {
		if v := enum.Values().Get(i); termOf(v) == term {
			return v
		}
	}
	return nil
}

// wordList maps words to terms. A word that stands for two terms maps to "".
type wordList map[string]string

func (l wordList) add(word, term string) {
	word = squash(word)
	if other, taken := l[word]; taken && other != term {
		term = ""
	}
	l[word] = term
}

// knownTerms has the words of terms.tsv, and the names of each field's terms in all our languages.
var knownTerms = sync.OnceValue(func() map[Field]wordList {
	all := map[Field]wordList{}
	for _, f := range Fields() {
		all[f] = wordList{}
		for _, term := range f.Terms() {
			all[f].add(term, term)
			v := f.EnumValue(term)
			for _, tag := range words.Tags() {
				if v != nil {
					all[f].add(words.In(tag).EnumName(string(v.Name())), term)
				}
			}
		}
	}
	for _, line := range lines(termsFile) {
		for word := range strings.SplitSeq(line[2], ",") {
			all[Field(line[0])][squash(word)] = line[1]
		}
	}
	return all
})

var (
	// numbered matches the mark of a choice in a form: "c) Deployed".
	numbered = lazy.Regexp(`^[a-z0-9][.)] +`)
	// remarked matches a remark behind a status.
	remarked = lazy.Regexp(`(: | \(| [-–—] ).*$`)
)

// Term returns the term that a cell stands for, or "" if that is not known. The language tells
// whether an X means yes or no.
func (c *Column) Term(text, language string) string {
	if term, listed := c.Values[text]; listed {
		return term
	}
	text = numbered.ReplaceAllString(text, "")
	if term := knownTerms()[c.To][squash(text)]; term != "" {
		return term
	}
	if c.To == Status { // "In production: more than 1 year", "Planned (not in production)"
		term, remark := knownTerms()[Status][squash(remarked.ReplaceAllString(text, ""))], remarked.FindString(text)
		if other := knownTerms()[Status][squash(remark)]; other != "" && other != term { // "Active (removed)"
			return ""
		}
		return term
	}
	if c.To != Assessment && c.To != "senses_people" && c.To != Publish {
		return ""
	}
	switch yes, err := cell.YesNoIn(text, language); {
	case err != nil:
		return ""
	case c.To == Publish && yes == c.Forbids():
		return LeaveOut
	case c.To == Publish && cell.IsQualifiedYes(text): // "Yes - internal only"
		return ""
	case c.To == Publish:
		return Keep
	case yes:
		return knownTerms()[c.To]["yes"]
	default:
		return knownTerms()[c.To]["no"]
	}
}

// codes has, for each kind of vocabulary, its codes by their spellings, aliases and labels in all
// our languages.
var codes = sync.OnceValue(func() map[string]wordList {
	all := map[string]wordList{}
	for _, kind := range vocabulary.Kinds() {
		labels, spellings := wordList{}, wordList{}
		for _, scheme := range kind.Schemes {
			for _, t := range vocabulary.Terms(scheme) {
				if !kind.Accepts(t) || t.Code == vocabulary.Other {
					continue
				}
				for _, tag := range words.Tags() {
					labels.add(t.Label(tag), t.Code)
				}
				for _, spelling := range append(t.Aliases(), t.Code) {
					spellings.add(spelling, t.Code)
				}
			}
		}
		maps.Copy(labels, spellings)
		all[kind.Name] = labels
	}
	maps.Copy(all[LegalBases], knownTerms()[LegalBasis])
	return all
})

// Code returns the term of a kind of vocabulary that a word is the code, an alias or the label of.
func Code(kind, word string) (vocabulary.Term, bool) {
	const longest = 300 // bytes; a longer text is no label
	if len(word) > longest || codes()[kind][squash(word)] == "" {
		return vocabulary.Term{}, false
	}
	t, err := vocabulary.ResolveKind(kind, codes()[kind][squash(word)])
	return t, err == nil
}

// LegalBases is the kind of vocabulary of the field LegalBasis.
const LegalBases = "legal_basis"

var regions = sync.OnceValue(func() map[string][]string {
	byName := map[string][]string{}
	for a := 'A'; a <= 'Z'; a++ {
		for b := 'A'; b <= 'Z'; b++ {
			code := string(a) + string(b)
			for _, tag := range words.Tags() {
				if name := words.In(tag).Country(code); name != code {
					byName[squash(name)] = append(byName[squash(name)], code)
				}
			}
		}
	}
	return byName
})

// Regions returns the codes of two letters that have a name in one of our languages, retired codes
// too. A code is no name, because the Dutch "VS" is none and "NO" is an answer. The caller must not
// change the result.
func Regions(name string) []string { return regions()[squash(name)] }
