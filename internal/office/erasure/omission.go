package erasure

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protopath"
	"google.golang.org/protobuf/reflect/protorange"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

// Omission is the amendment that keeps a record without some words, when its newest revision is erased. Publish both in
// one batch: between two, pages and monitors would show the words as what has changed.
type Omission struct {
	Of    *Revision
	Draft *draft.Draft
	Texts []string // that had the words, as they will read
	// Longer are the words that stay, although the omitted ones are a part of them: January for Jan.
	Longer []string
	// TakenOff has the links, mail addresses and titles of files that the record loses, because they can't hold the mark.
	TakenOff []string

	columns []string // see Proposal.Columns
}

// ErrNoSuchWords means that none of a record's texts has the words to omit.
var ErrNoSuchWords = errors.New("none of its texts has these words")

func textsOf(body *declarationv1.Body) (texts []string) {
	for _, text := range declaration.Texts(body) {
		texts = append(texts, text)
	}
	return texts
}

// omit returns the omission of some words from a record's newest revision, and from its attached texts and
// tables, such as those that an import makes. Without words it replaces only the ids of a revision in Found.Reissued.
func omit(rec *Revision, words, contact string, now time.Time) (*Omission, error) {
	s := rec.Statement
	hasWords := strings.TrimSpace(words) != ""
	if rec.Body == nil || !hasWords && !rec.HasWords {
		return nil, ErrNoSuchWords
	}
	o := newOmission(rec, now)
	body := o.Draft.Body
	nickname := body.Nickname
	body.Nickname = nil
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
		if err := o.omitInFiles(phrase); err != nil {
			return nil, err
		}
		body = o.Draft.Body
		if err := o.takeOffAddresses(phrase, contact); err != nil {
			return nil, err
		}
		o.omitInCells(phrase)
		if err := o.omitInTexts(phrase); err != nil {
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
	isChanged := o.Texts != nil || o.TakenOff != nil
	if !isChanged && o.Longer != nil {
		return nil, fmt.Errorf("%w, except as a part of: %s", ErrNoSuchWords, strings.Join(o.Longer, ", "))
	}
	if !isChanged {
		return nil, ErrNoSuchWords
	}
	body.Nickname = nickname
	if hasDigest || rec.hasWordsInNickname || spells(body.GetNickname(), words) { // An import makes it of the name.
		body.Nickname = new(plainNickname(s))
	}
	return o, nil
}

// newOmission returns an amendment that says all that a revision does.
func newOmission(rec *Revision, now time.Time) *Omission {
	s, body := rec.Statement, proto.CloneOf(rec.Body)
	body.Nonce = nil
	body.Revealed = nil

	d := &draft.Draft{Operation: declaration.Amend, Provenance: s.Provenance, Target: s.Subject.String(), Base: rec.Hash, Body: body}
	if s.Postdated(now) {
		d.EffectiveOn = s.EffectiveOn
	}
	return &Omission{Of: rec, Draft: d}
}

func (o *Omission) giveReason(reason string) {
	body := o.Draft.Body
	body.Reason = &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: body.Language, Value: &reason}}}
}

// remaining returns the texts of the amended record, and those of its files that may have a part of the name.
func (o *Omission) remaining() []string {
	texts := textsOf(o.Draft.Body)
	for _, f := range o.Draft.Files {
		table.Texts(f.Content, func(text string) { texts = append(texts, text) })
	}
	for _, a := range declaration.Files(o.Draft.Body) {
		texts = append(texts, o.Of.files[string(a.GetSha256())].texts...)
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
		if (name{whole: phrase}).isWholeIn(c.Head) {
			o.columns = append(o.columns, c.Head)
		}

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
		text, isString := last.Value.Interface().(string)
		if !isString {
			return nil
		}
		field, above := last.Step.FieldDescriptor(), path.Index(-2)
		if field == nil {
			field = above.Step.FieldDescriptor()
		}
		if !declaration.IsText(field) {
			return nil
		}

		text, n, longer := withoutPhrase(text, phrase)
		o.Longer = append(o.Longer, longer...)
		if n == 0 {
			return nil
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
