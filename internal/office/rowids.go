package office

import (
	"crypto/hmac"
	"crypto/sha256"
	"fmt"
	"hash"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/pairing"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// An import gives a row without an id one that is a digest of its cells. In the log, anybody could test
// a guess at an erased name against that. So the row is signed with an id that only the officer's key
// can make. It is the same each time, so that a signing which stops halfway can go on.

const rowIDType = "application/vnd.cityproof.row-id"

// disguiseIDs replaces those digests in the new drafts of tables.
func (o *Office) disguiseIDs(drafts []*draft.Draft) error {
	if o.Key == nil { // A dry run signs nothing.
		return nil
	}

	var mac hash.Hash
	for _, d := range drafts {
		id := d.Body.GetSourceId()
		if _, hasOrigin := assumption.OriginOf(d); !hasOrigin || d.Operation != declaration.Publish || !pairing.MayBeDigest(id) {
			continue
		}
		if mac == nil {
			secret, err := declaration.Sign(rowIDType, []byte(o.Node.Known().City), o.Key.Signer()) // It is never stored or sent.
			if err != nil {
				return err
			}
			mac = hmac.New(sha256.New, secret.Format())
		}

		mac.Reset()
		mac.Write([]byte(id))
		d.Body.SourceId = new(fmt.Sprintf("%s#%s%.5x", id[:strings.LastIndex(id, "#")], pairing.Blank, mac.Sum(nil)))
	}
	return nil
}
