package observatory

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// HeldNickname is the nickname of the notice that tells readers of the source's holds.
func (s Source) HeldNickname() string {
	return fmt.Sprintf("%s%.4x", changes.HeldPrefix, sha256.Sum256([]byte(s.Register())))
}

// HeldNotice returns the draft that publishes that notice while something waits, or withdraws it afterwards, or nil.
// logged is the notice in the log, or zero. The notice names no row, because what is held may be false.
func (s Source) HeldNotice(waiting []*Hold, logged Record) *draft.Draft {
	d := &draft.Draft{Operation: declaration.Publish, Provenance: declaration.CityOwn}
	switch {
	case len(waiting) > 0 && (logged.Body == nil || logged.Withdrawn):
		text := inAllLanguages(func(l *words.Language) string {
			name := s.Register()
			if l.Has("observed.register." + name) {
				name = l.Text("observed.register." + name)
			}
			return l.Text("observed.held", "register", name, "date", l.Day(waiting[0].Reading.At))
		})
		notice := &declarationv1.Notice{Type: declarationv1.NoticeType_NOTICE_TYPE_DECISION.Enum(), Text: text}
		d.Body = &declarationv1.Body{Language: new("en"), Nickname: new(s.HeldNickname()), Record: &declarationv1.Body_Notice{Notice: notice}}
		if logged.Withdrawn {
			d.Operation, d.Target, d.Body.Reason = declaration.Reinstate, logged.Subject, text
		}
	case len(waiting) == 0 && logged.Body != nil && !logged.Withdrawn:
		d.Operation, d.Target, d.Body = declaration.Withdraw, logged.Subject, proto.CloneOf(logged.Body)
		d.Body.Nonce, d.Body.Reason = nil, inAllLanguages(func(l *words.Language) string { return l.Text("observed.held.over") })
	default:
		return nil
	}
	return d
}

func inAllLanguages(say func(*words.Language) string) *declarationv1.LocalizedText {
	out := &declarationv1.LocalizedText{}
	for _, tag := range slices.Sorted(slices.Values(words.Tags())) {
		out.Texts = append(out.Texts, &declarationv1.Text{Lang: &tag, Value: new(say(words.In(tag)))})
	}
	return out
}
