package index

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// SharedKey returns what the spellings of one name have in common: its letters, marks and digits after
// NFKC and case folding. changes.NameKey keeps punctuation, and can't change because nodes store it.
func SharedKey(name string) string {
	return strings.Map(func(r rune) rune {
		if unicode.In(r, unicode.L, unicode.M, unicode.N) {
			return r
		}
		return -1
	}, cases.Fold().String(norm.NFKC.String(name)))
}

// SharedKeyOf returns the key under which a system joins its namesakes, or "" if it joins none.
func SharedKeyOf(b *declarationv1.Body) string {
	name := short(textOf(b, b.GetDeployment().GetName()))
	if isMadeUp(b, name) {
		return ""
	}
	return SharedKey(name)
}

// isMadeUp reports whether a name is one that the import gives to a list of places that has none: the
// words for its type, or its nickname. The owner or the status may follow. No record says where its
// name comes from, so a list that a person has named in the same way counts too.
func isMadeUp(b *declarationv1.Body, name string) bool {
	d := b.GetDeployment()
	hasPlaces := len(d.GetSites())+len(b.GetAttachments())+len(b.GetWithheld()) > 0 || d.GetUnits() > 0
	if !hasPlaces || b.GetSourceId() == "" {
		return false
	}
	name, _, _ = strings.Cut(name, ": ")
	name, _, _ = strings.Cut(name, " (")
	key := SharedKey(name)
	if strings.HasSuffix(b.GetSourceId(), ":"+b.GetNickname()) && strings.HasPrefix(SharedKey(b.GetNickname()), key) {
		return true
	}
	return slices.ContainsFunc(languageTags(), func(tag string) bool { return SharedKey(words.In(tag).Enum(d.GetType())) == key })
}

// Description returns all that a system says it is and does, in the body's default language, as one
// line. An import repeats the start of the purpose as the summary, and that is said once.
func Description(b *declarationv1.Body) string {
	line := func(t *declarationv1.LocalizedText) string { return strings.Join(strings.Fields(textOf(b, t)), " ") }
	summary, purpose := line(b.GetDeployment().GetSummary()), line(b.GetDeployment().GetPurposeText())
	if strings.HasPrefix(purpose, summary) {
		return purpose
	}
	return strings.TrimSpace(summary + " " + purpose)
}

// DescriptionKey is the same for systems with the same Description, and "" for one that has none.
func DescriptionKey(b *declarationv1.Body) string {
	description := Description(b)
	if description == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(description))
	return hex.EncodeToString(sum[:16])
}

func (o *ownRows) addLikeness(r *revision) {
	if r.body.GetDeployment() == nil || r.Provenance == declaration.ImportedByOthers {
		return
	}
	o.add("INSERT INTO likeness VALUES (?, ?, ?, ?)", r.id, null(SharedKeyOf(r.body)), short(r.body.GetLanguage()), null(DescriptionKey(r.body)))
}
