package erasure

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protopath"
	"google.golang.org/protobuf/reflect/protorange"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Omission is the amendment that keeps a record without some words, when its newest revision is erased. Publish both in
// one batch: between two, pages and monitors would show the words as what has changed.
type Omission struct {
	Of    *Revision
	Draft *draft.Draft
	Texts []string // that had the words, as they will read
	// Longer are the words that stay, although the omitted ones are a part of them: January for Jan.
	Longer []string
}

// ErrNoSuchWords means that none of a record's texts has the words to omit.
var ErrNoSuchWords = errors.New("none of its texts has these words")

// textsOf returns every string in a body.
func textsOf(body *declarationv1.Body) (texts []string) {
	_ = protorange.Range(body.ProtoReflect(), func(path protopath.Values) error { // It has no error of its own.
		if text, ok := path.Index(-1).Value.Interface().(string); ok {
			texts = append(texts, text)
		}
		return nil
	})
	for _, c := range declaration.Words(body) { // A long cell has several pieces, and a name may stand in two.
		if len(c.Pieces()) > 1 {
			texts = append(texts, c.Value)
		}
	}
	return texts
}

// omit returns the omission of some words from a record's newest revision, and from its attached texts and
// tables, such as those that an import makes. Without words it replaces only the ids of a revision in Found.Reissued.
func omit(rec *Revision, words, reason string, now time.Time) (*Omission, error) {
	s := rec.Statement
	hasWords := strings.TrimSpace(words) != ""
	if rec.Body == nil || !hasWords && !rec.HasWords {
		return nil, ErrNoSuchWords
	}
	body := proto.CloneOf(rec.Body)
	o := &Omission{Of: rec, Draft: &draft.Draft{Operation: declaration.Amend, Provenance: s.Provenance, Target: s.Subject.String(), Base: rec.Hash, Body: body}}
	if s.Postdated(now) {
		o.Draft.EffectiveOn = s.EffectiveOn
	}
	nickname := body.Nickname
	body.Nickname, body.Nonce, body.Revealed = nil, nil, nil
	if format, made, _ := strings.Cut(body.GetSourceId(), ":"); nickname != nil && made == *nickname && spells(made, words) {
		body.SourceId = new(format + ":" + plainNickname(s)) // A list of places has no other id.
	}
	hasDigest := false
	if rec.newSource != "" {
		hasDigest = importer.HasDigest(rec.Body.GetNickname(), body.GetSourceId())
		body.SourceId = &rec.newSource
	}
	for _, digest := range rec.quotedDigests {
		if err := o.omitInTexts(phraseOf(digest)); err != nil {
			return nil, err
		}
	}
	if hasWords {
		phrase := phraseOf(words)
		o.omitInCells(phrase)
		if err := o.omitInTexts(phrase); err != nil {
			return nil, err
		}
		if err := o.omitInFiles(phrase); err != nil {
			return nil, err
		}
	}
	if o.Texts == nil && rec.newSource != "" {
		o.Texts = []string{"source_id: " + rec.newSource}
	}
	if o.Texts == nil && rec.hasWordsInNickname {
		o.Texts = []string{"nickname: " + plainNickname(s)}
	}
	if hasWords && rec.quotedDigests != nil { // A text that had both is listed once more, with the words.
		o.Texts = slices.DeleteFunc(o.Texts, func(text string) bool { return name{whole: phraseOf(words)}.isWholeIn(text) })
	}
	o.Texts = slices.Compact(slices.Sorted(slices.Values(o.Texts)))
	o.Longer = slices.Compact(slices.Sorted(slices.Values(o.Longer)))
	if o.Texts == nil && o.Longer != nil {
		return nil, fmt.Errorf("%w, except as a part of: %s", ErrNoSuchWords, strings.Join(o.Longer, ", "))
	}
	if o.Texts == nil {
		return nil, ErrNoSuchWords
	}
	body.Nickname = nickname
	if hasDigest || rec.hasWordsInNickname || spells(body.GetNickname(), words) { // An import makes it of the name.
		body.Nickname = new(plainNickname(s))
	}
	body.Reason = &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: body.Language, Value: &reason}}}
	return o, nil
}

// remaining returns the texts of the amended record, and those of its files that may have a part of the name.
func (o *Omission) remaining() []string {
	texts := textsOf(o.Draft.Body)
	for _, f := range o.Draft.Files {
		texts = append(texts, string(f.Content))
	}
	for _, a := range declaration.Attachments(o.Draft.Body) {
		texts = append(texts, o.Of.files[string(a.GetSha256())])
	}
	return texts
}

func plainNickname(s *declaration.Statement) string {
	return strings.ReplaceAll(s.Subject.String(), "/", "-")
}

func spells(nickname, words string) bool {
	return slices.ContainsFunc(strings.Fields(words), func(word string) bool {
		return len(letters(word)) > 2 && strings.Contains(letters(nickname), letters(word))
	})
}

// omitInCells takes the phrase out of the table's own words.
func (o *Omission) omitInCells(phrase *regexp.Regexp) {
	var pieces []*declarationv1.Cell
	isChanged := false
	for _, c := range declaration.Words(o.Draft.Body) {
		var n int
		c.Value, n, _ = withoutPhrase(c.Value, phrase) // omitInTexts notes the longer words.
		if n > 0 {
			o.Texts, isChanged = append(o.Texts, c.Value), true
		}
		pieces = append(pieces, c.Pieces()...)
	}
	if isChanged {
		o.Draft.Body.Words = pieces
	}
}

func (o *Omission) omitInTexts(phrase *regexp.Regexp) error {
	return protorange.Options{Stable: true}.Range(o.Draft.Body.ProtoReflect(), func(path protopath.Values) error {
		last := path.Index(-1)
		text, _ := last.Value.Interface().(string)
		text, n, longer := withoutPhrase(text, phrase)
		o.Longer = append(o.Longer, longer...)
		if n == 0 {
			return nil
		}
		field, above := last.Step.FieldDescriptor(), path.Index(-2)
		if field == nil {
			field = above.Step.FieldDescriptor()
		}
		format := declaration.RulesOf(field).GetFormat()
		if format != declarationv1.Format_FORMAT_UNSPECIFIED && format != declarationv1.Format_FORMAT_PROSE {
			return fmt.Errorf("the words also stand in the field %s, which takes no free text, so amend that first", field.Name())
		}
		o.Texts = append(o.Texts, text)
		if field.IsList() {
			above.Value.List().Set(last.Step.ListIndex(), protoreflect.ValueOfString(text))
		} else {
			above.Value.Message().Set(field, protoreflect.ValueOfString(text))
		}
		return nil
	}, nil)
}

func (o *Omission) omitInFiles(phrase *regexp.Regexp) error {
	if o.Of.filesErr != nil {
		return o.Of.filesErr
	}
	for _, f := range declaration.Attachments(o.Draft.Body) {
		text := cmp.Or(o.Of.files[string(f.GetSha256())], o.Of.files[string(f.GetPart().GetSha256())])
		rest, n, longer := withoutPhrase(text, phrase)
		o.Longer = append(o.Longer, longer...)
		if n == 0 {
			continue
		}
		content := []byte(rest)
		isText := strings.HasPrefix(f.GetMediaType(), "text/") && utf8.Valid(content) || json.Valid(content)
		if !isText || f.Part != nil || len(content) > declaration.MaxAttachment {
			return fmt.Errorf("the words also stand in its file %q, which can't be rewritten, so replace that first", f.GetTitle())
		}
		file := draft.File{Name: f.GetTitle(), SHA256: sha256.Sum256(content), Size: uint32(len(content)), Content: content} //nolint:gosec // checked above
		f.Sha256, f.Size = file.SHA256[:], &file.Size
		o.Draft.Files = append(o.Draft.Files, file)
		o.Texts = append(o.Texts, fmt.Sprintf("%s: %d × %s", f.GetTitle(), n, declaration.Omitted))
	}
	return nil
}
