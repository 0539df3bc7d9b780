package desk_test

import (
	"os"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// The script holds the upper bounds on the words and pages of a first camera network, and of a typo.
func TestDeskGivesLittleToRead(t *testing.T) {
	t.Parallel()
	run := testenv.Browser(t)
	run(t, "reading.js", map[string]string{
		"pictures":   os.Getenv("CITYPROOF_PICTURES"),
		"desk":       startDesk(t, true).home,
		"passphrase": passphrase,
	})
}
