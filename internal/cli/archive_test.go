package cli_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// filesWith lists the files below dir that contain text.
func filesWith(t *testing.T, dir, text string) (names []string) {
	t.Helper()
	must(t, filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() && bytes.Contains(read(t, path), []byte(text)) {
			names = append(names, path)
		}
		return err
	}))
	return names
}

// archivedWorld returns an alliance in use, after fill has appended to one city's log.
func archivedWorld(t *testing.T, fill func(*alliancetest.Log)) (*world, *alliancetest.Log) {
	t.Helper()
	w := newWorld(t)
	w.mu.Lock()
	w.kept = []byte(`{"evidence": []}`)
	log := w.logs[w.Cities[owner].Origin]
	fill(log)
	w.Anchor()
	w.mu.Unlock()
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	return w, log
}

func TestArchiveVerifiesWithoutAnyNode(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	n := testenv.Pick(3, tile.FullWidth+1)
	var sum [sha256.Size]byte
	w, log := archivedWorld(t, func(log *alliancetest.Log) { sum = log.Declare(n, "officer-1") })
	dir := w.in("site")
	w.away[owner] = true
	w.do("archive", dir, "--lang", "en", "--json").exit(t, 0, `"logs": 4`, fmt.Sprintf(`"receipts": %d,`, n), `"complete": true`)
	w.away["registry"] = true
	for id := range w.Cities {
		w.away[id] = true
	}
	w.do("audit", "--alliance", "--from", dir).exit(t, 0, fmt.Sprintf("%s: %d entries", owner, n))
	w.do("verify", fmt.Sprintf("%s/api/v1/receipts/%s/%d.receipt", dir, owner, n-1)).exit(t, 0, "TRUE")
	must(t, os.WriteFile(fmt.Sprintf("%s/bodies/%x", client.MirrorURL(dir, log.City.Origin), sum), []byte("{}"), 0o600))
	w.do("audit", "--alliance", "--from", dir).exit(t, 1, "damaged")
}

// An archive has only the tiles of its last head, and a date proof is made under an earlier one.
func TestArchiveProvesDates(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	w, _ := archivedWorld(t, func(log *alliancetest.Log) { log.Declare(2, "officer-1") })
	w.mu.Lock()
	log := w.logs[w.Cities[owner].Origin]
	size, hash := log.Head()
	log.Append(alliancetest.WithoutPQ(t, w.Final(log.City, size, hash, w.Witnesses()...), log.City))
	log.Declare(1, "officer-1")
	w.mu.Unlock()
	w.do("archive", w.in("site"), "--lang", "en").exit(t, 0)
	name := fmt.Sprintf("%s/api/v1/receipts/%s/1", w.in("site"), owner)
	r, err := receipt.Parse(read(t, name+".receipt"))
	must(t, err)
	var dates receipt.Dates
	dates.Add(proof.LeafHash(r.Statement), string(read(t, name+".tlog-proof")))
	if (receipt.Dater{Versions: w.Roster.Roots(), Member: w.Roster.Member(owner)}).Of(r, &dates).At.IsZero() {
		t.Error("the archive's date proof does not hold")
	}
}

func TestArchiveNamesItsGaps(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	const page = "<script/x>evil()</script>"
	w, log := archivedWorld(t, func(log *alliancetest.Log) {
		log.Declare(1, "officer-1")
		log.SayRaw([]byte(page), 1, "officer-1", func(*declaration.Statement) {})
	})
	// Until a stopped key has its end, no receipt of its entries verifies.
	w.Do(log.City.Edit(func(e *registryv1.Member) { e.Publishers = e.Publishers[1:] }), act.Change, owner+" officer-1", owner+" officer-2")
	r := w.do("archive", w.in("site"), "--lang", "en", "--json")
	r.exit(t, 3, `"complete": false`, "are missing: 1", "no receipt of "+owner+" verifies")
	if got := filesWith(t, w.in("site/mirror"), page); got != nil {
		t.Errorf("a file server may take %q for a web page", got)
	}
	w.lie = func(_, path string) *client.Final {
		if path != client.FinalPath(log.City.Origin) {
			return nil
		}
		return &client.Final{Checkpoint: w.final(log, w.Now).Checkpoint}
	}
	w.do("archive", w.in("other"), "--lang", "en", "--json").exit(t, 3, `"complete": false`, "no node shows a final head of "+owner)
}

func TestT36ArchiveLeavesOutWhatAMirrorStillHas(t *testing.T) {
	t.Parallel()
	c := startTown(t)
	gone := c.publish("com/1", pledge("gone", texts("nl", "Woorden die weg moeten.")), nil)
	kept := c.publish("com/2", pledge("kept", texts("nl", "Woorden die blijven.")), nil)
	notice := c.publish("not/1", erasure(gone), nil)
	mirror, dir := c.copyLog(kept, notice), filepath.Join(t.TempDir(), "site")
	write(t, filepath.Join(mirror, "bodies"), fmt.Sprintf("%x", gone.Statement.BodySHA256), gone.Raw)
	run(t, "archive", dir, "--lang", "nl", "--node", mirror, "--trust", c.trust).exit(t, 0, "cityproof audit")
	if got := filesWith(t, dir, "weg moeten"); got != nil {
		t.Errorf("the erased words are in %q", got)
	}
	if got := filesWith(t, dir, "die blijven"); len(got) < 4 {
		t.Errorf("the other words are in %q, want body, receipt, database and page", got)
	}
	r := run(t, "audit", dir, "--trust", dir+"/trust.json")
	if r.exit(t, 0, "erased"); strings.Contains(r.out, "not there") {
		t.Errorf("the erased body is called a problem:\n%s", r.out)
	}
}

func TestArchiveRefusesBadArguments(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	run(t, "archive", dir).exit(t, 2, "already exists")
	run(t, "archive", dir+"/a", "--lang", "xx").exit(t, 2, "they are en, ")
	for _, url := range []string{"example.org", "https://a.example/../x", "https://a.example//x", "https://a.example?x", "javascript:x"} {
		run(t, "archive", dir+"/a", "--url", url).exit(t, 2, "--url")
	}
}
