package receipt_test

import (
	"bytes"
	"testing"

	"google.golang.org/protobuf/encoding/protojson"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/audit/receipt"
)

func answerOf(t testing.TB, r *receipt.Receipt, style protojson.MarshalOptions) []byte {
	t.Helper()
	m := &ledgerv1.Receipt{Envelope: r.Statement, Body: r.Body, Index: r.Proof.Index, Checkpoint: r.Proof.Checkpoint}
	for _, h := range r.Proof.Path {
		m.InclusionPath = append(m.InclusionPath, h[:])
	}
	if r.Authority != nil {
		m.Authority, _ = r.Authority.Format() // The comparison shows if it is missing.
	}
	b, err := style.Marshal(&ledgerv1.GetReceiptResponse{Receipt: m})
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestReadTakesTheAPIsAnswer(t *testing.T) {
	_, lone := sample(t)
	for name, r := range map[string]*receipt.Receipt{
		"lone": lone, "final": newAlliance(t).final(1),
		"erased, and the only entry": receipt.New(lone.Statement, nil, 0, nil, lone.Proof.Checkpoint),
	} {
		for _, style := range []protojson.MarshalOptions{{UseProtoNames: true}, {Multiline: true}} {
			answer := answerOf(t, r, style)
			if got, err := receipt.Read(answer); err != nil || !bytes.Equal(format(t, got), format(t, r)) {
				t.Errorf("%s: Read(%s) = %v, %v", name, answer, got, err)
			}
			for _, bad := range [][]byte{answer[:len(answer)-1], bytes.Replace(answer, []byte(`"envelope"`), []byte(`"Envelope"`), 1)} {
				if _, err := receipt.Read(bad); err == nil {
					t.Errorf("%s: Read(%s) succeeds", name, bad)
				}
			}
		}
	}
}

func FuzzRead(f *testing.F) {
	w, signed := sample(f)
	trust := w.trust()
	f.Add(answerOf(f, signed, protojson.MarshalOptions{}))
	f.Fuzz(func(t *testing.T, b []byte) {
		r, err := receipt.Read(b)
		if err != nil {
			return
		}
		format(t, r)
		if _, err := receipt.Verify(r, trust); err == nil && !bytes.Equal(r.Body, signed.Body) {
			t.Fatalf("another body verifies: %q", b)
		}
	})
}
