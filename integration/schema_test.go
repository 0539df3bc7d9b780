package integration_test

import (
	"bytes"
	"crypto/ed25519"
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Programs that know only schema 1 wrote the frozen receipts. As long as today's program writes the same bytes for the
// same records, those programs can verify its receipts.
func TestOldShapeIsWrittenAsFrozen(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range []string{"format-2/air", "alliance-1/first", "alliance-1/last"} {
		file, err := os.ReadFile(filepath.Join("testdata/frozen", name+".receipt"))
		check(err)
		r, err := receipt.Parse(file)
		check(err)
		old, err := declaration.ParseSigned(r.Statement)
		check(err)
		s := old.Statement
		body, _, err := s.ReadBody(r.Body)
		check(err)
		sub, err := draft.Seal(&draft.Draft{Operation: s.Operation, Subject: s.Subject, EffectiveOn: s.EffectiveOn, Provenance: s.Provenance, Body: body},
			draft.Place{Log: s.Log, City: s.City, Revision: s.Revision, Previous: s.Previous},
			[16]byte(body.GetNonce()), s.DeclaredAt, ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)))
		check(err)
		e, err := declaration.ParseEnvelope(sub.Envelope)
		check(err)
		if !bytes.Equal(sub.Body, r.Body) || !bytes.Equal(e.PAE(), old.Envelope.PAE()) {
			t.Errorf("%s is now written as\n%s\n%s", name, e.Payload, sub.Body)
		}
	}
}
