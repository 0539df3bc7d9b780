package declaration

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"sync"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/canonical"
)

// bodyCodec is compiled on first use. The tests check that the protos allow it.
var bodyCodec = sync.OnceValue(func() *canonical.Codec { return canonical.MustCodec(&declarationv1.Body{}) })

// ParseBody reads a canonical body of at most MaxBody bytes. It accepts exactly
// what FormatBody writes; what the values mean is not checked here.
func ParseBody(b []byte) (*declarationv1.Body, error) {
	body, _, err := parseBody(b, false)
	return body, err
}

// PeekBody reads the fields that this program knows from a body of any schema. It
// is for looking into stored bodies; to verify one, use Statement.ReadBody.
func PeekBody(b []byte) (*declarationv1.Body, error) {
	body, _, err := parseBody(b, true)
	return body, err
}

func parseBody(b []byte, skipUnknown bool) (body *declarationv1.Body, skipped Unexplained, err error) {
	body = &declarationv1.Body{}
	switch {
	case len(b) > MaxBody:
		err = fmt.Errorf("%d bytes, more than %d", len(b), MaxBody)
	case skipUnknown:
		skipped, err = bodyCodec().UnmarshalKnown(b, body)
	default:
		err = bodyCodec().Unmarshal(b, body)
	}
	if err == nil && body.GetRecord() == nil {
		err = errNoRecord
	}
	if err != nil {
		return nil, nil, fmt.Errorf("parsing body: %w", err)
	}
	return body, skipped, nil
}

var errNoRecord = errors.New("it holds no record")

// FormatBody returns the canonical bytes of a body, which are hashed and stored. ParseBody
// accepts everything that it writes.
func FormatBody(body *declarationv1.Body) ([]byte, error) {
	if _, ok := KindOf(body); !ok {
		return nil, fmt.Errorf("formatting body: %w", errNoRecord)
	}
	b, err := bodyCodec().Marshal(body)
	if err != nil {
		return nil, fmt.Errorf("formatting body: %w", err)
	}
	if len(b) > MaxBody {
		return nil, fmt.Errorf("formatting body: %d bytes, more than %d: put long lists into an attachment", len(b), MaxBody)
	}
	return b, nil
}

// KindOf returns the kind of the record that the body holds.
func KindOf(body *declarationv1.Body) (Kind, bool) {
	switch body.GetRecord().(type) {
	case *declarationv1.Body_Member:
		return Member, true
	case *declarationv1.Body_Deployment:
		return Deployment, true
	case *declarationv1.Body_DataUse:
		return DataUse, true
	case *declarationv1.Body_Assessment:
		return Assessment, true
	case *declarationv1.Body_Commitment:
		return Commitment, true
	case *declarationv1.Body_Service:
		return Service, true
	case *declarationv1.Body_Notice:
		return Notice, true
	case *declarationv1.Body_Finding:
		return Finding, true
	}
	return "", false
}

// ReadBody parses raw and checks that it is the body that the statement commits
// to, with a record of the statement's kind and no field of a later schema than
// the statement's.
//
// An unknown field or enum value is an error unless the statement's schema is later
// than Schema. Then it is skipped and returned, after those of the statement itself.
func (s *Statement) ReadBody(raw []byte) (*declarationv1.Body, Unexplained, error) {
	body, skipped, err := parseBody(raw, s.Schema > Schema)
	if err != nil {
		return nil, nil, err
	}
	if sum := sha256.Sum256(raw); sum != s.BodySHA256 || len(raw) != int(s.BodySize) {
		return nil, nil, fmt.Errorf("the body is not the one that the statement commits to (SHA-256 %x, %d bytes; want %x, %d bytes)",
			sum, len(raw), s.BodySHA256, s.BodySize)
	}
	if kind, _ := KindOf(body); kind != s.Subject.Kind {
		return nil, nil, fmt.Errorf("the body holds a %s, the statement says %s", kind, s.Subject.Kind)
	}
	if need := SchemaOf(body); need > max(s.Schema, 1) {
		return nil, nil, fmt.Errorf("the body needs schema %d, the statement says %d", need, s.Schema)
	}
	return body, slices.Concat(s.Unexplained, skipped), nil
}

// DataUses returns the data uses that a deployment or a service names.
func DataUses(body *declarationv1.Body) []string {
	return slices.Concat(body.GetDeployment().GetDataUses(), body.GetService().GetDataUses())
}
