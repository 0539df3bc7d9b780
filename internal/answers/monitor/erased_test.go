package monitor

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// The text is still served, as by a mirror for 14 days.
func TestT36NoEventQuotesAnErasedText(t *testing.T) {
	for _, waits := range []bool{false, true} {
		n := newWorld(t, false)
		n.want(audit.True)
		log := n.Logs[city]
		sum := n.say(1, declaration.Amend, 77, "officer-1")
		body, leaf := log.Files[sum], proof.LeafHash(log.Entries[len(log.Entries)-1])
		n.say(1, declaration.Amend, 5, "officer-1")
		n.say(1, declaration.Amend, 88, "officer-1")
		n.Beat(time.Minute)
		if waits && n.run(t.Context(), Channel{Name: "test", Send: func(context.Context, watch.Event) error { return errors.New("down") }}) == nil {
			t.Fatal("a channel that is down has taken the events")
		}
		log.Erase(sum, leaf)
		log.Files[sum] = body
		n.Beat(time.Minute)
		told := n.want(audit.True, watch.Weakened, watch.Changed, watch.Weakened, watch.Declared)
		if strings.Contains(told, "77") || !strings.Contains(told, "88") || !strings.Contains(told, "revision 2 is erased") {
			t.Errorf("the events waited: %v; want all but the erased value in:\n%s", waits, told)
		}
	}
}
