package watch_test

import (
	"slices"
	"strings"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// The watcher relies on members never vanishing from its roster. It refuses a moved registry that lacks one.
func TestMovedRegistryWithoutAWatchedMemberIsRefused(t *testing.T) {
	testenv.Variant(t)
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

// A city can't slip a record past the watcher by publishing it as soon as its log has moved.
func TestWatchTellsWhatIsPublishedAroundAMove(t *testing.T) {
	for _, named := range []bool{false, true} {
		n := newWorld(t, city)
		old := n.Logs[city]
		size, hash := old.Head()
		if named { // The end drops an entry that the watcher has seen.
			old.Declare(1, "officer-1")
		}
		n.round()
		next := old.City.Renew(t, "kanaalstad.example/log-2", map[string]string{"log": "log 2"})
		n.Put(next.ActWith(t, n.Roster, act.Move, func(a *registryv1.Act) {
			if named {
				a.End = &registryv1.LogHead{Origin: &old.City.Origin, Size: &size, Root: hash[:]}
			}
		}, alliancetest.Named("root 1", "root 2", "root 3", "log 2")...).Format())
		if !named {
			n.End(old.City, size, hash)
		}
		n.Logs[city] = old.GoOn(next, size)
		n.Logs[city].State("use/9", declaration.Publish, video("P14D"), "officer-1")
		events := n.round()
		if e := n.want(events, city, watch.Member, "goes on as"); strings.Contains(e.Text, "the root holders ended kanaalstad.example/log at size 3") != named {
			t.Errorf("named end: %v, and it tells %q", named, e.Text)
		}
		n.wantOnly(slices.DeleteFunc(events, func(e watch.Event) bool { return e.Index == nil }), city, watch.Declared, "use/9", "entry 3")
	}
}
