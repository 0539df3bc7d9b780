package operate

import (
	"crypto/tls"
	"crypto/x509"
	"strings"
	"syscall"
	"testing"

	"github.com/cityproof/cityproof/internal/cli/app"
)

func TestInviteNamesWhatIsInItsWay(t *testing.T) {
	for want, err := range map[string]error{
		"SSL_CERT_FILE":   &tls.CertificateVerificationError{Err: x509.UnknownAuthorityError{}},
		"must be running": syscall.ECONNREFUSED,
	} {
		code, hint := explain(explainInvite(err, "nl-dorp", "https://pilot.example"))
		if code != app.ExitUnknown || !strings.Contains(hint, want) {
			t.Errorf("%v: exit code %d and hint %q, want %q", err, code, hint, want)
		}
	}
}
