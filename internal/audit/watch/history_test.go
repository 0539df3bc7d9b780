package watch_test

import (
	"crypto/sha256"
	"slices"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/histories"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func emptyWorld(t *testing.T) *world {
	t.Helper()
	n := &world{Internet: alliancetest.NewInternet(t), t: t}
	n.Beat(time.Hour)
	return n
}

// One watcher has seen the whole history. The other begins just before its last batch.
func TestWatchAgreesOnEveryHistory(t *testing.T) {
	testenv.Variant(t)
	for _, c := range histories.All() {
		t.Run(c.Name, func(t *testing.T) {
			n := emptyWorld(t)
			opts := watch.Options{Open: n.Open, Members: []string{city}}
			watchers := map[string]*watch.Watcher{"early": n.watcher(opts), "late": n.watcher(opts)}
			n.w = watchers["early"]
			n.round()
			before, last := c.Drafts(t)
			histories.Append(n.Logs[city], slices.Concat(before...)...)
			for _, n.w = range watchers {
				n.round()
			}
			histories.Append(n.Logs[city], last...)
			for name, w := range watchers {
				n.w = w
				var all []changes.Change
				for _, e := range n.round() {
					all = append(all, e.Changes...)
				}
				if got := histories.Weakenings(all); !slices.Equal(got, c.Weakens) || len(n.events) != len(last) {
					t.Errorf("the %s watcher says that it weakens %q, want %q:\n%s", name, got, c.Weakens, text(n.events))
				}
			}
		})
	}
}

func TestWatchSaysThatAWithdrawnRecordIsUnreadAndTriesAgain(t *testing.T) {
	n := emptyWorld(t)
	log := n.Logs[city]
	log.State("use/1", declaration.Publish, video("P6D"), "officer-1")
	log.State("use/1", declaration.Withdraw, video("P7D"), "officer-1")
	hidden := log.FileOf(len(log.Entries) - 1)
	delete(log.Files, sha256.Sum256(hidden))
	n.w = n.watcher(watch.Options{Open: n.Open, Members: []string{city}})
	n.round()

	log.State("use/2", declaration.Publish, video("P1Y"), "officer-1")
	n.wantOnly(n.round(), city, watch.Declared, "a withdrawn record that was not read")
	log.Files[sha256.Sum256(hidden)] = hidden
	log.State("use/3", declaration.Publish, video("P2Y"), "officer-1")
	n.wantOnly(n.round(), city, watch.Weakened, "2 years instead of 7 days")
}
