package office

import (
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// The node takes a statement only within minutes of its signing, so a long file is signed batch by
// batch. The desk finishes such a file without showing it again. It may sign only what the officer
// has agreed to, and others may be able to write to the folder. So the pending file has a mark for
// each draft, which only the officer's key can make.

const consentType = "application/vnd.cityproof.consent"

// consentTo returns the marks of prepared drafts. The file's hash stands for their links.
func (o *Office) consentTo(p *Part, drafts []*draft.Draft) ([]string, error) {
	// Ed25519 gives the same signature each time, and this one is never stored or sent.
	signed, err := declaration.Sign(consentType, []byte(o.Node.Known().Origin+"\n"+sourceHash(p.Data)), o.Key.Signer())
	if err != nil {
		return nil, err
	}
	mac, marks := hmac.New(sha256.New, signed.Format()), make([]string, len(drafts))
	for i, d := range drafts {
		body, err := proto.MarshalOptions{Deterministic: true}.Marshal(d.Unlinked())
		if err != nil {
			return nil, err
		}
		mac.Reset()
		fmt.Fprintln(mac, d.Operation, d.Base, d.Provenance, d.EffectiveOn)
		mac.Write(body)
		marks[i] = fmt.Sprintf("%.12x", mac.Sum(nil))
	}
	return marks, nil
}

// checkConsent refuses drafts that nobody is shown now, unless the officer has agreed to them before.
func (o *Office) checkConsent(p *Part, drafts []*draft.Draft) error {
	if !p.resend || len(drafts) == 0 {
		return nil
	}
	agreed := map[string]bool{}
	for _, mark := range p.signed.Consent {
		agreed[mark] = true
	}
	marks, err := o.consentTo(p, drafts)
	for _, mark := range marks {
		if !agreed[mark] {
			return refusal(errors.New("only a part of this draft is signed"), "finish it with cityproof publish "+p.File)
		}
	}
	return err
}
