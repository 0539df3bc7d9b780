package receipt_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/audit/receipt"
)

func TestVerifierJudgesEachReceiptAsIfItWereAlone(t *testing.T) {
	a := newAlliance(t)
	head, by := a.head(), a.authority()
	under := func(index int, change func(*receipt.Receipt)) *receipt.Receipt {
		r := a.receipt(index, head, by)
		r.Authority = by // Reading a file makes a new one.
		change(r)
		return r
	}
	all := []*receipt.Receipt{
		under(1, func(*receipt.Receipt) {}),
		under(2, func(*receipt.Receipt) {}),
		under(1, func(r *receipt.Receipt) { r.Proof.Path[0][0] ^= 1 }),
		under(1, func(r *receipt.Receipt) { r.Body = a.log.FileOf(2) }),
		under(1, func(r *receipt.Receipt) { r.Proof.Checkpoint = a.head(a.Witnesses()[0]) }),
		under(1, func(r *receipt.Receipt) { r.Authority = a.authority(a.Witnesses()[0]) }),
	}

	for i, first := range all {
		for j, second := range all {
			var verifier receipt.Verifier
			_, _ = verifier.VerifyIn(first, a.Root) // It is only to be remembered.
			got, err := verifier.VerifyIn(second, a.Root)
			want, alone := receipt.VerifyIn(second, a.Root)
			if fmt.Sprint(err) != fmt.Sprint(alone) || !cmp.Equal(got.Claims, want.Claims) || (err == nil) != (j < 2) {
				t.Errorf("receipt %d after receipt %d: %v, and alone: %v", j, i, err, alone)
			}
		}
	}
}
