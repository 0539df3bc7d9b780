package cli_test

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"path/filepath"
	"strings"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/verify"
)

// verdicts wants one exit code of the command, and the same verdict of the public package.
func (w *world) verdicts(t *testing.T, file string, code int, says ...string) {
	t.Helper()
	w.do("verify", "--json", file).exit(t, code, says...)
	keys, err := w.Root.Format()
	must(t, err)
	v, err := verify.ForAlliance(keys)
	must(t, err)
	if _, err := v.VerifyFile(read(t, file)); (err == nil) != (code == 0) || errors.Is(err, verify.ErrFalse) != (code == 1) {
		t.Errorf("VerifyFile(%s) = %v, where the command exits with %d", file, err, code)
	}
	if _, err := v.Verify(read(t, file)); err == nil || errors.Is(err, verify.ErrFalse) {
		t.Errorf("Verify(%s) = %v, want that it could not be told", file, err)
	}
}

func TestDossiersAreRenewedFromAnArchive(t *testing.T) {
	t.Parallel()
	w, log := askWorld(t)
	size, hash := log.Head()
	log.Append(w.Final(log.City, size, hash))
	dated := `"dated": "` + w.Now.UTC().Format(time.RFC3339)
	record, word, last, all := w.in("record.html"), w.in("word.html"), w.in("last.html"), w.in("all.html")
	w.do("dossier", owner+"/dep/1", "-o", record).exit(t, 0)
	w.do("dossier", owner, "--absent-word", "Acme", "-o", word).exit(t, 0)
	w.do("dossier", owner+"/dep/1", "--last-word", "-o", last).exit(t, 0)
	w.do("dossier", owner, "--commitments", "-o", all).exit(t, 0)
	w.verdicts(t, editedDossier(t, word, func(c *prooffile.Contents) { c.WordAbsence.Word = "parking" }), 1)

	w.replaceWitnesses()
	w.mu.Lock()
	log.State("com/1", declaration.Publish, &declarationv1.Body{Record: &declarationv1.Body_Commitment{Commitment: &declarationv1.Commitment{}}}, "officer-1")
	w.mu.Unlock()
	archive := w.in("archive")
	w.do("archive", archive, "--lang", "en").exit(t, 0)
	w.mu.Lock()
	for id := range w.Cities {
		w.away[id] = true
	}
	w.away["registry"], w.days = true, 5*365
	w.mu.Unlock()

	for _, file := range []string{record, word, last} {
		original := read(t, file)
		w.verdicts(t, file, 3, "true by version 2", "cityproof receipt renew")
		w.do("receipt", "renew", file, "--node", archive).exit(t, 3, "Renewed", "had expired", w.Root.ID.String())
		w.verdicts(t, file, 0, dated)
		if !bytes.Equal(read(t, strings.TrimSuffix(file, ".html")+".old-1.html"), original) {
			t.Errorf("the original of %s is not kept", file)
		}
	}
	w.do("receipt", "renew", all, "--node", filepath.Join(archive, "en")).exit(t, 3, "no whole archive", "has no root.json")
	w.do("receipt", "renew", all, "--node", archive).exit(t, 3, "is unchanged", "com/1 (entry 5)")
	w.verdicts(t, all, 3, "true by version 2")
	w.do("show", owner+"/use/1", "--node", archive).exit(t, 3, "revision 2", "kr-busan", "What this revision changed")
	w.do("history", owner+"/use/1", "--node", archive).exit(t, 3, "published", "amended")
	w.do("show", "use/1", "--node", archive).exit(t, 2, "which city?")
	w.do("findings", "--node", archive).exit(t, 3, "as of "+w.Now.UTC().Format(time.DateOnly), "The archive ends on")

	foreign := w.receipt(alliancetest.NewLog(t, log.City))
	w.do("receipt", "renew", foreign, "--node", archive).exit(t, 3, "does not have its entry 2")
	r, err := receipt.Read(read(t, foreign))
	must(t, err)
	r.Proof.Checkpoint = bytes.ReplaceAll(r.Proof.Checkpoint, []byte(origin), []byte("elsewhere.example/log"))
	b, err := r.Format()
	must(t, err)
	w.do("receipt", "renew", write(t, w.dir, "namesake.receipt", b), "--node", archive).exit(t, 3, "another log of "+owner)
}

func TestRenewedDossierTellsALaterErasure(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w, log := askWorld(t)
	asked := map[string][]string{"erased": {owner + "/svc/1"}, "searched": {owner, "--absent-word", "Acme"}, "other": {owner + "/dep/1"}}
	for name, about := range asked {
		w.do(append([]string{"dossier", "-o", w.in(name + ".html")}, about...)...).exit(t, 0)
	}
	w.mu.Lock()
	log.Erase(sha256.Sum256(log.FileOf(2)), proof.LeafHash(log.Entries[2]))
	w.mu.Unlock()
	for name := range asked {
		file := w.in(name + ".html")
		renewed := w.do("receipt", "renew", file)
		renewed.exit(t, 0)
		if says := strings.Contains(unwrapped(renewed.out+renewed.err), "has since erased"); says == (name == "other") {
			t.Errorf("%s tells of an erasure: %v", file, says)
		}
	}
}

// A frozen log gets no anchor by the next witnesses, so only the first renewal shows that they saw it in time.
func TestSecondRenewalOfAFrozenLogKeepsItsDate(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w, log := askWorld(t)
	size, hash := log.Head()
	log.Append(w.Final(log.City, size, hash))
	file, dated := w.in("record.html"), `"dated": "`+w.Now.UTC().Format(time.RFC3339)
	w.do("dossier", owner+"/dep/1", "-o", file).exit(t, 0)
	w.replaceWitnesses()
	for range 2 {
		w.do("receipt", "renew", file).exit(t, 0)
		w.verdicts(t, file, 0, dated)
		w.mu.Lock()
		w.Now = w.Root.Expires.Add(-time.Hour)
		w.Next(func(d *root.Draft) { d.Expires = w.Now.AddDate(1, 0, 0) })
		w.Now = w.Now.Add(2 * time.Hour)
		w.Anchor()
		w.mu.Unlock()
	}
}

func (w *world) replaceWitnesses() {
	w.mu.Lock()
	defer w.mu.Unlock()
	var next []*alliancetest.City
	for i, id := range []string{"kr-busan", "fr-lyon", "es-ribera", "ca-riviere"} {
		next = append(next, w.city(id))
		w.Admit(next[i])
	}
	w.Next(func(d *root.Draft) { alliancetest.SetWitnesses(d, next...) })
}

func TestRenewedReceiptKeepsItsTime(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	file, first := w.receipt(w.logs[origin]), w.Now.UTC().Format(time.RFC3339)
	for range 7 {
		w.do("receipt", "renew", file).exit(t, 0)
		w.do("verify", file).exit(t, 0, first)
		w.mu.Lock()
		w.Now = w.Now.Add(time.Hour)
		w.mu.Unlock()
	}
}
