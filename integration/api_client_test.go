package integration_test

import (
	"fmt"
	"os"
	"testing"

	"github.com/cityproof/cityproof/api/client"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestGoClientInAnAlliance(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a := newAlliance(t, 3)
	m := a.all[1]
	noError(t, os.WriteFile(m.file("cityproof.yaml"), []byte(m.workspace), 0o600))
	putAndFollow(t, client.Options{Node: m.url, City: m.id, Root: read(t, a.root)}, m.dir)
	_, examples := apiExamples(t)
	a.env = []string{"NODE=" + m.url}
	contains(t, m.must(0, "sh", "-ec", examples), `"xx-town-03"`, `"signatures"`, `"evidence"`)
}

func TestGoClientInAPilot(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPilot(t)
	p.start()
	c := p.addCity("nl-dorp")
	putAndFollow(t, client.Options{Node: c.url, City: c.id, Pilot: read(t, p.root)}, c.dir)
}

// putAndFollow publishes two revisions of a record twice each, and reads each once it is final.
func putAndFollow(t *testing.T, opts client.Options, dir string) {
	t.Helper()
	if _, err := client.New(client.Options{Node: opts.Node, City: opts.City, Root: opts.Pilot, Pilot: opts.Root}); err == nil {
		t.Error("a pilot and an alliance pass for each other")
	}
	log, err := client.New(opts)
	noError(t, err)
	defer log.Close()
	publisher, err := log.Publisher(t.Context(), dir, read(t, dir+"/officer.key"), "")
	noError(t, err)
	defer publisher.Close()
	var position []byte
	for revision := uint32(1); revision <= 2; revision++ {
		text := fmt.Appendf(nil, "commitment: hives\nkind: pledge\ntext: We keep %d hives.\ndue_on: 2099-06-01\nconsequence: none\n", revision)
		for _, changed := range []bool{true, false} {
			got, err := publisher.Put(t.Context(), client.Record{ID: "7", Text: text, Reason: "A swarm came."})
			if err != nil || got[0].Changed != changed || got[0].Revision != revision {
				t.Fatalf("Put() = %+v, %v, want revision %d, changed: %t", got, err, revision, changed)
			}
		}
		var seen []client.Entry
		until(t, "the revision is final", func() bool {
			position, err = log.Follow(t.Context(), position, func(e client.Entry) error {
				if e.Subject == "com/1" {
					seen = append(seen, e)
				}
				return nil
			})
			return seen != nil
		})
		if err != nil || len(seen) != 1 || seen[0].Revision != revision || seen[0].Witnessed != (opts.Pilot == nil) {
			t.Fatalf("Follow gave %+v, %v for revision %d", seen, err, revision)
		}
	}
}
