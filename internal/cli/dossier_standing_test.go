package cli_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// standingChanges are what a registry can come to hold against a city, by the words of a refusal.
var standingChanges = map[string]func(*world){
	"signed two histories": recordFork,
	"has left":             func(w *world) { w.Do(w.Cities[owner], act.Leave, owner+" officer-1", owner+" recovery") },
	"was stopped": func(w *world) {
		w.Do(w.Cities[owner].WithOfficer("officer-2", "officer-3"), act.Change, owner+" officer-1", owner+" recovery", owner+" officer-3")
	},
}

func recordFork(w *world) { w.Put(w.Cities[owner].TwoRoots(w.t, 9)) }

// outdate changes a city's standing, while all nodes but fresh go on serving its earlier final head.
// With otherQuorum, too few witnesses have signed both that head and the registry's newest.
func (w *world) outdate(log *alliancetest.Log, change func(*world), otherQuorum bool, fresh string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	old := w.final(log, w.Now)
	size, hash := log.Head()
	old.Checkpoint = w.head(log.City, size, hash, w.Now, w.Witnesses()[:3])
	w.Now = w.Now.Add(time.Minute)
	change(w)
	w.lie = func(node, path string) *client.Final {
		switch {
		case path == client.FinalPath(log.City.Origin) && node != fresh:
			return old
		case path == client.FinalPath(w.Registry.City.Origin) && otherQuorum:
			return &client.Final{Checkpoint: w.head(w.Registry.City, w.Roster.Size(), w.Roster.TreeRoot(), w.Now, w.Witnesses()[1:])}
		}
		return nil
	}
}

// wantNewestStanding wants a true receipt or dossier, with an authority from the whole registry.
func (w *world) wantNewestStanding(t *testing.T, file string) {
	t.Helper()
	w.do("verify", file).exit(t, 0)
	text := read(t, file)
	if prooffile.IsPage(text) {
		c, err := prooffile.Parse(file, text)
		must(t, err)
		text = []byte(c.Receipts[0].Text)
	}
	r, err := receipt.Read(text)
	must(t, err)
	proven, err := r.Authority.Verify(w.Root)
	must(t, err)
	if got := proven.Registry.Head.Size; got != w.Roster.Size() {
		t.Errorf("%s has the standing at size %d of the registry, want %d", filepath.Base(file), got, w.Roster.Size())
	}
}

func TestDossierTakesTheNewestStanding(t *testing.T) {
	t.Parallel()
	for name, change := range standingChanges {
		t.Run(name, func(t *testing.T) {
			w, log := askWorld(t)
			w.outdate(log, change, false, "")
			w.do("dossier", owner+"/dep/1", "-o", w.in("d.html")).exit(t, 0)
			w.wantNewestStanding(t, w.in("d.html"))
		})
	}
}

func TestNoDossierLeavesOutWhatTheRegistryRecords(t *testing.T) {
	t.Parallel()
	for says, change := range standingChanges {
		t.Run(says, func(t *testing.T) {
			w, log := askWorld(t)
			w.outdate(log, change, true, owner)
			file := w.in("d.html")
			w.do("dossier", owner, "--absent-word", "Acme", "-o", file, "--node", w.url+"/jp-minato").exit(t, 3, "no proof is written", says)
			if _, err := os.Stat(file); err == nil {
				t.Fatal("the dossier was written")
			}
			w.do("dossier", owner, "--absent-word", "Acme", "-o", file).exit(t, 0)
			w.wantNewestStanding(t, file)
		})
	}
}

func TestEveryProofTakesTheNewestStanding(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w, log := askWorld(t)
	saved, single := w.in("saved.html"), w.receipt(log)
	w.do("dossier", owner+"/dep/1", "-o", saved).exit(t, 0)
	w.do("archive", w.in("before"), "--lang", "en").exit(t, 0)
	w.outdate(log, recordFork, false, "")
	w.do("archive", w.in("after"), "--lang", "en").exit(t, 0)
	w.cache = t.TempDir()
	// Only the reader's memory of the first source tells that the last one is outdated.
	for _, source := range []string{w.in("after"), w.url + "/" + owner, w.in("before")} {
		for _, question := range []string{"/dep/1", "/dep/1 --last-word", " --commitments", " --absent-word Acme"} {
			file := filepath.Join(t.TempDir(), "d.html")
			w.do(append(strings.Fields("dossier "+owner+question), "-o", file, "--node", source)...).exit(t, 0)
			w.wantNewestStanding(t, file)
		}
	}
	for _, file := range []string{saved, single} {
		w.do("receipt", "renew", file).exit(t, 0)
		w.wantNewestStanding(t, file)
	}
}
