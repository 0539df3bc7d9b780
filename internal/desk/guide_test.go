package desk_test

import (
	"os"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// TestOfficersGuideInABrowser tries and publishes a table as docs/officer.md says. At the top of the
// repository, this command makes that guide's screenshots anew:
//
//	CITYPROOF_LONG=1 CITYPROOF_PICTURES="$PWD/docs/images" go test ./internal/desk -count=1 -run TestOfficersGuideInABrowser
func TestOfficersGuideInABrowser(t *testing.T) {
	t.Parallel()
	run := testenv.Browser(t)
	run(t, "deskguide.js", map[string]string{
		"pictures":   os.Getenv("CITYPROOF_PICTURES"),
		"newcomer":   openDesk(t, t.TempDir(), "--last"),
		"desk":       startDesk(t, true).home,
		"passphrase": passphrase,
	})
}
