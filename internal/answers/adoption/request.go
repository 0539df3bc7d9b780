package adoption

import (
	"cmp"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Request is what the secretariat asks of all members.
type Request struct {
	Policy, DueOn string
	// Text may be empty.
	Text, Language string
}

// Binds reports whether a book makes a request a duty. An alliance's own rule may have the same id.
func Binds(b *rulebook.Book) bool {
	r := b.Rule(rulebook.PolicyRule)
	return r != nil && strings.Contains(r.Query, "policy_asked")
}

// Name is fit for a file and for a nickname.
func (r Request) Name() string { return strings.ReplaceAll(r.Policy, "_", "-") + "-" + r.DueOn }

// Bodies returns the template from which an officer starts, and the decision about it.
func (r Request) Bodies() []*declarationv1.Body {
	l := words.In(r.Language)
	text := func(value string) *declarationv1.LocalizedText {
		return &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: &r.Language, Value: &value}}}
	}
	name := Name(l, r.Policy).String()
	usual := l.Text("policy.ask.usual", "policy", name)
	template := &declarationv1.Notice{
		Type: declarationv1.NoticeType_NOTICE_TYPE_TEMPLATE.Enum(),
		Text: text(usual),
		Template: &declarationv1.Template{Name: text(name), Commitment: &declarationv1.Commitment{
			Kind:   declarationv1.CommitmentKind_COMMITMENT_KIND_ADOPT_POLICY.Enum(),
			Target: &declarationv1.Term{Scheme: declarationv1.Scheme_SCHEME_GSCA_POLICY.Enum(), Code: &r.Policy},
		}},
	}
	decision := &declarationv1.Notice{
		Type:  declarationv1.NoticeType_NOTICE_TYPE_DECISION.Enum(),
		Text:  text(cmp.Or(r.Text, usual)),
		About: []string{r.Name()},
		DueOn: &r.DueOn,
	}
	return []*declarationv1.Body{
		{Language: &r.Language, Nickname: new(r.Name()), Record: &declarationv1.Body_Notice{Notice: template}},
		{Language: &r.Language, Record: &declarationv1.Body_Notice{Notice: decision}},
	}
}
