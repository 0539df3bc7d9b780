package app

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

func TestOnlyAMissingSignatureIsExplainedByOtherKeys(t *testing.T) {
	for cause, want := range map[error]bool{&checkpoint.MissingSignatureError{}: true, checkpoint.ErrSignature: false} {
		code, hint := Explain(&receipt.FalseError{Claim: receipt.ClaimCheckpoint, Err: cause})
		if code != ExitFalse || strings.Contains(hint, "other keys") != want {
			t.Errorf("%T: exit %d with the hint %q", cause, code, hint)
		}
	}
}
