package backup

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/node/hosting"
	"github.com/cityproof/cityproof/internal/office/intact"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// addTown returns the folder of a new town.
func (s *site) addTown(id string) string {
	must(s.t, os.MkdirAll(s.config().Cities, 0o700))
	must(s.t, hosting.MakePilotCity(s.config(), client.InviteRequest{City: id, At: s.now}))
	s.stopWords(id, "Berta Quillfeather")
	return filepath.Join(s.config().Cities, id)
}

// stopWords adds to a town's stop list, and returns the name of its file in the pilot's folder.
func (s *site) stopWords(id, text string) string {
	entry, _ := stoplist.WordsEntry(id, "dep/1", text)
	tray := filepath.Join("cities", id, savedTray)
	stamped := stopfile.Stamp(stoplist.New(id), []stoplist.Entry{entry}, s.now)
	must(s.t, stopfile.InTray(filepath.Join(s.dir, tray), id).Merge(stamped))
	return stopfile.InTray(tray, id).Path
}

func TestOneTownsDamageKeepsItsLastCopyAndStopsNothingElse(t *testing.T) {
	testenv.Variant(t)
	s := newSite(t)
	dorp := s.addTown("nl-dorp")
	s.addTown("nl-haven")
	s.want(s.save())

	cut := func(file string) error { return os.WriteFile(file, []byte("{cut"), 0o600) }
	for i, c := range []struct {
		name string
		harm func(file string) error
	}{
		{"node.yaml", cut}, {"trust.json", cut}, {"keys/log-ed25519.key", cut}, {"keys/invitations", cut}, {"data-tray/stop-list-nl-dorp", cut},
		{"node.yaml", os.Remove}, {"keys/node.key", os.Remove},
		{"trust.json", func(file string) error { return os.WriteFile(file, []byte("{}"), 0o600) }},
	} {
		file := filepath.Join(dorp, c.name)
		whole := read(t, file)
		must(t, c.harm(file))
		var changed []string
		for round := range 2 {
			changed = []string{s.stopWords("nl-haven", fmt.Sprint("Number ", i, round))}
			if !strings.HasPrefix(c.name, savedTray) {
				changed = append(changed, s.stopWords("nl-dorp", fmt.Sprint("Number ", i, round)))
			}
			s.want(s.save(), "backup-failed keys", "nl-dorp", filepath.Base(c.name))
		}

		s.warnings = ""
		restored := s.unpacked()
		s.want(s.warnings, "nl-dorp", "restored as it was")
		if got := read(t, filepath.Join(restored, "cities", "nl-dorp", c.name)); got != whole {
			t.Errorf("the restored %s is %q", c.name, got)
		}
		for _, name := range changed {
			if read(t, filepath.Join(restored, name)) != read(t, filepath.Join(s.dir, name)) {
				t.Errorf("while %s is damaged, %s is not saved", c.name, name)
			}
		}

		write(t, file, whole)
		s.want(s.save())
		if len(s.copies(partKeys)) != 1 {
			t.Errorf("after %s is mended, the folder has %q", c.name, s.copies(partKeys))
		}
	}
}

func TestLastGoodDesksOutliveTheirTermOnlyWhileTheyAreNeeded(t *testing.T) {
	s := newSite(t)
	s.draft("")
	s.want(s.save(), "backup-failed desks", "the draft is empty")
	s.now = s.now.Add(keepDesks + time.Hour)
	s.want(s.save(), "backup-failed desks")
	if got := contents(t, s.unpacked())["desks/cities/draft"]; got != "first" || len(s.copies(partDesks)) != 2 {
		t.Errorf("the desks have %q, among %q", got, s.copies(partDesks))
	}

	write(t, s.copies(partDesks)[0], "altered")
	s.unpacked()
	s.want(s.warnings, "can't be used", "is not restored")

	s.draft("mended")
	s.want(s.save())
	if len(s.copies(partDesks)) != 1 {
		t.Errorf("the folder still has %q", s.copies(partDesks))
	}
}

// Each round has other damage, and drops every copy that it may.
func TestEachFileIsRestoredFromItsLastGoodCopy(t *testing.T) {
	leaves := []string{"a/keys/1", "a/keys/2", "a/node.yaml", "ab/node.yaml"}
	places := append([]string{"a", "a/keys", "ab"}, leaves...)
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 0))
		var l list
		want := map[string]string{}
		for round := range 12 {
			c := saved{Part: partKeys, File: fmt.Sprint(round)}
			c.Lacks = slices.DeleteFunc(slices.Clone(places), func(string) bool { return random.IntN(4) > 0 })
			l.Copies = append(l.Copies, c)
			l = l.without(func(saved) bool { return true })

			got := map[string]string{}
			for _, name := range leaves {
				if !intact.IsAmong(name, c.Lacks) {
					want[name], got[name] = c.File, c.File
				}
				for _, from := range l.standIns(c) {
					if got[name] == "" && intact.IsAmong(name, from.names) && !intact.IsAmong(name, from.Lacks) {
						got[name] = from.File
					}
				}
			}
			if !maps.Equal(got, want) || len(l.Copies) > len(places)+1 {
				t.Fatalf("seed %d, round %d: the files come from %v, among %d copies, want %v", seed, round, got, len(l.Copies), want)
			}
		}
	}
}
