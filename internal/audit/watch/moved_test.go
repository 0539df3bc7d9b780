package watch_test

import (
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// The watcher relies on members never vanishing from its roster. It refuses a moved registry that lacks one.
func TestMovedRegistryWithoutAWatchedMemberIsRefused(t *testing.T) {
	n := newWorld(t)
	without := n.Copy(t)
	n.Admit(alliancetest.NewCity(t, "fr-lyon"))
	n.w = n.watcher(watch.Options{Open: n.Open, Members: []string{"fr-lyon"}})
	n.round()

	n.Alliance = without
	next := alliancetest.NewRegistry(t, "busan.example/registry/log")
	n.Next(func(d *root.Draft) {
		d.Terms.Registry.Origin, d.Terms.Registry.VKeys = next.Origin, next.Entry.GetLogVkeys()
	})
	n.Registry = n.Registry.GoOn(next, n.Roster.Size())
	n.want(n.round(), "", watch.Alarm, "the registry at size 7")
	n.Logs["fr-lyon"].Declare(1, "officer-1")
	if events := n.round(); len(events) > 0 {
		t.Errorf("no registry proves the keys of this head, but the watcher reports %v", events)
	}
}
