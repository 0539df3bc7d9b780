package verify_test

import (
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/testkit/vectors"
	"github.com/cityproof/cityproof/verify"
)

func TestVectors(t *testing.T) {
	vectors.OfSpec(t, false, func(t *testing.T, want vectors.Vector) {
		open, keys := verify.ForAlliance, read(want.Root+want.Trust)
		if want.Trust != "" {
			open = verify.ForLog
		}
		v, err := open(keys)
		if errors.Is(err, verify.ErrPilot) {
			v, err = verify.ForPilot(keys)
		}
		got, date := "refused", ""
		if err == nil {
			var proved []verify.Proved
			proved, err = v.At(want.Now).VerifyFile(read(want.File))
			if got = verdictOf(err); err == nil && !proved[0].Dated.IsZero() {
				date = proved[0].Dated.Format(time.RFC3339)
			}
			if err == nil {
				summary, _ := json.Marshal(proved[0].Summary) // CheckSummary fails without it.
				want.CheckSummary(t, summary)
			}
			if _, alone := v.Verify(read(want.File)); want.Kind == "receipt" && verdictOf(alone) != got {
				t.Errorf("Verify() = %v, but VerifyFile() = %v", alone, err)
			}
		}
		if t.Log(err); got != want.Verdict || date != want.Date {
			t.Errorf("got %s %s, want %s %s", got, date, want.Verdict, want.Date)
		}
	})
}

func verdictOf(err error) string {
	switch {
	case err == nil:
		return "true"
	case errors.Is(err, verify.ErrFalse):
		return "false"
	case errors.Is(err, prooffile.ErrNoProof):
		return "refused"
	}
	return "could not tell"
}
