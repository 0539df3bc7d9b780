package client_test

import (
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/draft"
)

func TestI10OwnSignatureStillNeedsATrustedKey(t *testing.T) {
	c := startTown(t)
	trust := *c.trust
	trust.Publishers = nil
	_, err := dial(t, client.Options{Node: c.http, Trust: &trust}).Publish(t.Context(), []draft.Submission{seal(t, 1, nil)})
	if !unverified(err) {
		t.Errorf("Publish() = %v, want an UnverifiedError", err)
	}
}
