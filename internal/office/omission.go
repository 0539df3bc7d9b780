package office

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
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Omission is the amendment that keeps a record without some words, when its newest revision is erased. Publish both in
// one batch: between two, pages and monitors would show the words as what has changed.
type Omission struct {
	Draft *draft.Draft
	Texts []string // that had the words, as they will read
}

// omitted stands in their place, in every language.
const omitted = "[…]"

// ErrNoSuchWords means that none of a record's texts has the words to omit.
var ErrNoSuchWords = errors.New("none of its texts has these words")

// Phrase matches some words in their order, whatever their case and spacing. They must not be empty.
func Phrase(words string) *regexp.Regexp {
	parts := strings.Fields(strings.ToValidUTF8(words, "?"))
	for i := range parts {
		parts[i] = regexp.QuoteMeta(parts[i])
	}
	return regexp.MustCompile("(?i)" + strings.Join(parts, `[\s\pZ]+`))
}

// Omit returns the omission of some words from a record's newest revision. It does not look into attached files.
func Omit(rec *client.Record, words, reason string, now time.Time) (*Omission, error) {
	s := rec.Statement
	if rec.Body == nil || strings.TrimSpace(words) == "" {
		return nil, ErrNoSuchWords
	}
	body := proto.CloneOf(rec.Body)
	o := &Omission{Draft: &draft.Draft{Operation: declaration.Amend, Provenance: s.Provenance, Target: s.Subject.String(), Base: rec.Hash, Body: body}}
	if s.Postdated(now) {
		o.Draft.EffectiveOn = s.EffectiveOn
	}
	nickname := body.Nickname
	body.Nickname, body.Nonce, body.Revealed = nil, nil, nil
	if err := o.omit(Phrase(words)); err != nil {
		return nil, err
	}
	if o.Texts == nil {
		return nil, ErrNoSuchWords
	}
	body.Nickname = nickname
	if spells(body.GetNickname(), words) { // An import makes it of the name.
		body.Nickname = new(strings.ReplaceAll(s.Subject.String(), "/", "-"))
	}
	body.Reason = &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: body.Language, Value: &reason}}}
	return o, nil
}

func spells(nickname, words string) bool {
	return slices.ContainsFunc(strings.Fields(words), func(word string) bool {
		return len(letters(word)) > 2 && strings.Contains(letters(nickname), letters(word))
	})
}

func (o *Omission) omit(phrase *regexp.Regexp) error {
	return protorange.Options{Stable: true}.Range(o.Draft.Body.ProtoReflect(), func(path protopath.Values) error {
		last := path.Index(-1)
		text, ok := last.Value.Interface().(string)
		if !ok || !phrase.MatchString(text) {
			return nil
		}
		field, above := last.Step.FieldDescriptor(), path.Index(-2)
		if field == nil {
			field = above.Step.FieldDescriptor()
		}
		if declaration.RulesOf(field).GetFormat() != declarationv1.Format_FORMAT_UNSPECIFIED {
			return fmt.Errorf("the words also stand in the field %s, which takes no free text, so amend that first", field.Name())
		}
		text = phrase.ReplaceAllLiteralString(text, omitted)
		o.Texts = append(o.Texts, text)
		if field.IsList() {
			above.Value.List().Set(last.Step.ListIndex(), protoreflect.ValueOfString(text))
		} else {
			above.Value.Message().Set(field, protoreflect.ValueOfString(text))
		}
		return nil
	}, nil)
}

// erasedLeaves returns the revisions that a batch erases.
func erasedLeaves(drafts []*draft.Draft) map[string]bool {
	leaves := map[string]bool{}
	for _, d := range drafts {
		if e := d.Body.GetNotice().GetErasure(); e != nil {
			leaves[string(e.GetLeaf())] = true
		}
	}
	return leaves
}
