package connect

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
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

func TestFileThatIsNoKeyGetsAWayOn(t *testing.T) {
	fault, hint := Explain(fmt.Errorf("reading key root.json: %w", signingkey.ErrNotKey))
	if fault != office.Outage || !strings.Contains(hint, "private key") {
		t.Errorf("fault %d with the hint %q, want exit code 3 and the file to give", fault, hint)
	}
}
