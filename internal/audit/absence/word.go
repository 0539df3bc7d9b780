package absence

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"google.golang.org/protobuf/reflect/protopath"
	"google.golang.org/protobuf/reflect/protorange"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// MaxWord is the most characters of a word or a name.
const MaxWord = 200

// Rules is the version of the rules by which a word is sought. A proof that names none was made by
// those of vocabulary.Finder.
const Rules = 2

// ErrNewerRules is for a proof that claims more than this program can check.
var ErrNewerRules = errors.New("the word was sought by rules that this program does not know")

// WordFinder returns the finder of a word or a name, or says why its absence would mean nothing.
func WordFinder(word string) (*spelling.Finder, error) {
	// A reader would not see that these were searched for too.
	unseen := func(r rune) bool {
		return unicode.In(r, unicode.Cc, unicode.Bidi_Control) || strings.ContainsRune("\"“”\ufffd", r)
	}
	if utf8.RuneCountInString(word) > MaxWord || strings.ContainsFunc(word, unseen) {
		return nil, fmt.Errorf("%.60q has quotation marks, control characters or more than %d characters", word, MaxWord)
	}
	return spelling.NewFinder(word)
}

// Single is one word of a phrase, and the number of searched texts that have it.
type Single struct {
	Word   string
	Texts  int
	finder *spelling.Finder
}

// singlesOf returns nothing for one word. It skips what is too short to be sought.
func singlesOf(phrase string) (out []Single) {
	for word := range strings.FieldsFuncSeq(phrase, func(r rune) bool { return r != '*' && !unicode.In(r, unicode.L, unicode.M, unicode.N) }) {
		if finder, err := spelling.NewFinder(word); err == nil && word != strings.TrimSpace(phrase) {
			out = append(out, Single{Word: word, finder: finder})
		}
	}
	return out
}

// askWord sets the word that a search looks for.
func (r *Result) askWord(p *Proof) error {
	if p.Rules > Rules {
		return ErrNewerRules
	}
	word, err := WordFinder(p.Word)
	if err != nil {
		return err
	}
	r.Word, r.Singles = p.Word, singlesOf(p.Word)
	trimmed := strings.TrimSpace(p.Word)
	inCompound := finderOf([]string{trimmed + "*", "*" + trimmed})
	// A reader takes the comma of "Acme," for the sentence's own.
	short := strings.TrimRight(p.Word, " ,.;:!?")
	unpunctuated, err := spelling.NewFinder(short)
	isPunctuated := err == nil && short != p.Word
	anywhere := []string{"*" + trimmed + "*"}
	if isPunctuated {
		anywhere = append(anywhere, "*"+strings.TrimSpace(short)+"*")
	}
	inLonger := finderOf(anywhere)
	// What can't be searched for without its punctuation has no similar spellings.
	similar, _ := vocabulary.NewFinder(bare(p.Word)+"*", "*"+bare(p.Word))
	resembles := func(text string) bool { return hasOtherSpaces(text, p.Word) || similar.In(bare(text)) }
	meant := AllTechnologies().meantBy(p.Word)
	otherWords := meant.nameSearch()
	r.find = func(body *declarationv1.Body) finding {
		texts, labels := textsOf(body)
		prepared := spelling.Prepare(texts)
		f := finding{inside: inLonger.Finds(prepared...), resembles: word.In(labels...) || slices.ContainsFunc(texts, resembles)}
		f.related = f.inside && inCompound.Finds(prepared...)
		f.has = word.Finds(prepared...)
		f.otherWord = len(meant) > 0 && (meant.hasAny(codesOf(body)...) || slices.ContainsFunc(prepared, otherWords.isNamedIn))
		f.doubts = isPunctuated && unpunctuated.Finds(prepared...)
		f.overlooked = f.has && p.Rules < Rules && !word.Listed.In(texts...)
		for i, single := range r.Singles {
			if single.finder.Finds(prepared...) {
				r.Singles[i].Texts++
				f.related = true
			}
		}
		return f
	}
	return nil
}

// bare drops what differs between spellings of one name, such as "Groß, B.V." and "GROSS BV".
func bare(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '.':
			return -1
		case unicode.IsPunct(r) || unicode.IsSymbol(r):
			return ' '
		}
		return unicode.ToUpper(r)
	}, strings.ReplaceAll(text, "ß", "ss"))
}

// hasOtherSpaces reports whether a text has the word with other punctuation or spaces.
func hasOtherSpaces(text, word string) bool {
	text = bare(text)
	joined, all := strings.Join(strings.Fields(bare(word)), ""), strings.Fields(text)
	for first := range all {
		for i, rest, fits := first, joined, true; fits && i < len(all); i++ {
			if rest, fits = strings.CutPrefix(rest, all[i]); fits && rest == "" {
				return true
			}
		}
	}
	return false
}

// textsOf returns the texts of a body, and the labels by which pages show its terms.
func textsOf(body *declarationv1.Body) (texts, labels []string) {
	for _, text := range declaration.Texts(body) {
		texts = append(texts, text)
	}

	_ = protorange.Range(body.ProtoReflect(), func(path protopath.Values) error { // It has no error of its own.
		message, isMessage := path.Index(-1).Value.Interface().(protoreflect.Message)
		if !isMessage {
			return nil
		}
		code, _ := message.Interface().(*declarationv1.Term)
		if term, ok := vocabulary.Lookup(schemeOf(code), code.GetCode()); ok {
			for _, lang := range vocabulary.Languages() {
				labels = append(labels, term.Label(lang))
			}
		}
		return nil
	})
	return texts, labels
}
