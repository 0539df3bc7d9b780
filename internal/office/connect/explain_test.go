package connect

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

func TestOnlyAMissingSignatureIsExplainedByOtherKeys(t *testing.T) {
	for cause, want := range map[error]bool{&checkpoint.MissingSignatureError{}: true, checkpoint.ErrSignature: false} {
		fault, hint := Explain(&receipt.FalseError{Claim: receipt.ClaimCheckpoint, Err: cause})
		if fault != office.Refusal || strings.Contains(hint, "other keys") != want {
			t.Errorf("%T: fault %d with the hint %q", cause, fault, hint)
		}
	}
}
