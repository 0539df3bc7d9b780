package cli_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestThereIsOneAdviceOnConfirmingAFingerprint(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	use := func(w *world) string { return w.do("use", w.url+"/jp-minato", "--yes").out }
	text := words.English().Text
	for whom, advice := range map[string][]string{
		"two other members": {run(t, "use", "--help").out, use(newWorld(t)), text("pages.about.keys.text"), text("proof.if.text")},
		"secretariat":       {use(witnessedWorld(t, 1)), text("pages.about.keys.text"), text("invite.compare")},
		"operator":          {text("pages.about.keys.lone")},
	} {
		for _, said := range advice {
			const how = "by telephone, in person or on signed paper"
			if said = strings.Join(strings.Fields(said), " "); !strings.Contains(said, whom) || !strings.Contains(said, how) {
				t.Errorf("the advice is %q, want %q and %q", said, whom, how)
			}
		}
	}
}
