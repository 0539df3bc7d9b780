package startingpoint

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/address"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Original is the record that a draft starts from.
type Original struct {
	Origin  string // of its log
	Subject declaration.Subject
	Body    *declarationv1.Body
	// CityNames holds what its publisher is called, in any language.
	CityNames []string
}

// Why a record is no starting point.
var (
	ErrKind     = errors.New("only an assessment, a commitment, a system or a template is a starting point")
	ErrNoMethod = errors.New("it only says what its city does not use, so there is nothing to take over")
)

// content returns the record to take over, and the list of what is kept of it.
func content(body *declarationv1.Body) (*declarationv1.Body, string) {
	out := &declarationv1.Body{}
	switch t := body.GetNotice().GetTemplate(); {
	case t.GetAssessment() != nil:
		out.Record = &declarationv1.Body_Assessment{Assessment: t.GetAssessment()}
	case t.GetCommitment() != nil:
		out.Record = &declarationv1.Body_Commitment{Commitment: t.GetCommitment()}
	case t.GetDeployment() != nil:
		out.Record = &declarationv1.Body_Deployment{Deployment: t.GetDeployment()}
	default:
		return body, ofAnybody
	}
	return out, ofTemplate
}

// Check returns ErrKind or ErrNoMethod unless a draft can start from a body.
func Check(body *declarationv1.Body) error {
	switch b, _ := content(body); {
	case b.GetCommitment().GetKind() == declarationv1.CommitmentKind_COMMITMENT_KIND_NEGATIVE_STATEMENT:
		return ErrNoMethod
	case b.GetAssessment() == nil && b.GetCommitment() == nil && b.GetDeployment() == nil:
		return ErrKind
	}
	return nil
}

// Drafts returns the new record, which is based on the original. A system that uses data gets an
// empty data use as a second draft, because no promise about data is made in advance.
//
// The texts keep all their languages, and the drafts have no language yet: see Translate. An empty
// nickname stands for the word for the kind. The errors are those of Check.
func (o *Original) Drafts(nickname string) ([]*draft.Draft, error) {
	if err := Check(o.Body); err != nil {
		return nil, err
	}
	whole, list := content(o.Body)
	body := keep(whole, list)
	basedOn := []*declarationv1.ForeignSubject{{Origin: new(o.Origin), Subject: new(o.Subject.String())}}
	out := []*draft.Draft{newDraft(body)}
	switch r := body.GetRecord().(type) {
	case *declarationv1.Body_Assessment:
		r.Assessment.BasedOn = basedOn
	case *declarationv1.Body_Commitment:
		r.Commitment.BasedOn = basedOn
	case *declarationv1.Body_Deployment:
		r.Deployment.BasedOn = basedOn
		r.Deployment.Tech = slices.DeleteFunc(r.Deployment.GetTech(), isPromise)
		isCamera := r.Deployment.GetType() == declarationv1.DeploymentType_DEPLOYMENT_TYPE_CAMERA_SYSTEM
		if isCamera || len(whole.GetDeployment().GetDataUses()) > 0 {
			use := &declarationv1.Body_DataUse{DataUse: &declarationv1.DataUse{}}
			out = append(out, newDraft(&declarationv1.Body{Record: use}))
		}
	}
	Rename(out, cmp.Or(nickname, Word(out[0])))
	return out, nil
}

// isPromise reports whether a technology says that people can't be recognised. Only the city that
// runs a system can promise that.
func isPromise(t *declarationv1.Term) bool {
	return strings.HasPrefix(t.GetCode(), "de_identified_") || strings.HasPrefix(t.GetCode(), "non_identifiable_")
}

func newDraft(body *declarationv1.Body) *draft.Draft {
	return &draft.Draft{Operation: declaration.Publish, Provenance: declaration.CityOwn, Body: body}
}

// Word returns the English word for a draft's kind, which serves as a nickname.
func Word(d *draft.Draft) string {
	if d.Kind() == declaration.Deployment {
		return "system"
	}
	return string(d.Kind())
}

// Rename gives the result of Drafts another nickname.
func Rename(drafts []*draft.Draft, nickname string) {
	drafts[0].Body.Nickname = &nickname
	if system := drafts[0].Body.GetDeployment(); system != nil && len(drafts) > 1 {
		system.DataUses = []string{nickname + "-data"}
		drafts[1].Body.Nickname = new(nickname + "-data")
	}
}

// BasedOn returns the records that a body says that it is based on.
func BasedOn(body *declarationv1.Body) []*declarationv1.ForeignSubject {
	return slices.Concat(
		body.GetAssessment().GetBasedOn(),
		body.GetCommitment().GetBasedOn(),
		body.GetDeployment().GetBasedOn(),
	)
}

// Names returns the names that belong to the original: those of its city, and of the organisations
// that it lists.
func (o *Original) Names() []string {
	whole, _ := content(o.Body)
	names := append(slices.Clone(o.CityNames), o.Body.GetNotice().GetTemplate().GetAuthor())
	for _, p := range whole.GetDeployment().GetParties() {
		names = append(names, p.GetName(), p.GetDepartment())
	}
	assessor := whole.GetAssessment().GetAssessor().GetParty()
	names = append(names, assessor.GetName(), assessor.GetDepartment())
	for _, c := range whole.GetCommitment().GetConsequences() {
		names = append(names, c.GetAuthority())
	}
	return slices.DeleteFunc(names, func(name string) bool { return strings.TrimSpace(name) == "" })
}

// ParseKey finds a record's key, such as "jp-tsukimi/asm/3", in the address of one of its pages or
// by itself. Nothing is read from that address.
func ParseKey(text string) (key string, ok bool) {
	if at := address.Read(text); at.City != "" && !at.Subject.IsZero() {
		return at.Key(), true
	}
	return "", false
}
