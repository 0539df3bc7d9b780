package cli_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func TestDossier(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w, _ := askWorld(t)
	record, absent := w.in("record.html"), w.in("absent.html")
	w.do("dossier", owner+"/dep/1", "-o", record).exit(t, 0, "3 receipts")
	w.do("dossier", owner+"/dep/1", "-o", record).exit(t, 2, "already exists")
	w.do("dossier", owner+"/dep/1", "--on", "2020-01-01").exit(t, 2, "was not in the log")
	w.do("dossier", owner, "--absent", "telepathy").exit(t, 2, "cityproof codes")
	w.do("dossier", "jp-minato", "--absent", "face recognition").exit(t, 3, "no readable record")
	w.do("dossier", owner, "--absent", "face recognition", "-o", absent).exit(t, 0)
	w.do("dossier", owner, "--absent-word", "Pl\u0430za").exit(t, 3, "pl<U+0430>za")
	w.do("dossier", owner, "--absent", "cctv", "-o", w.in("doubted.html")).exit(t, 3, "may mean it: dep/1")
	if _, err := os.Stat(w.in("doubted.html")); err == nil {
		t.Error("a doubted absence was written")
	}
	w.do("verify", record, absent).exit(t, 0, "28 days", "7 days", "first 4 entries", "FaceRecognition")
	forged := bytes.Replace(read(t, absent), []byte(`"entries":["e`), []byte(`"entries":["f`), 1)
	w.do("verify", write(t, w.dir, "forged.html", forged)).exit(t, 1, "FALSE: the search")
}

func TestT36DossierHoldsNoErasedText(t *testing.T) {
	t.Parallel()
	w, log := askWorld(t)
	body := log.FileOf(1)
	log.Erase(sha256.Sum256(body), proof.LeafHash(log.Entries[1]))
	log.Files[sha256.Sum256(body)] = body // as a mirror does for 14 days
	record, absent := w.in("record.html"), w.in("absent.html")
	w.do("dossier", owner+"/dep/1", "-o", record).exit(t, 0, "erased 1 text")
	w.do("dossier", owner, "--absent", "face recognition", "-o", absent).exit(t, 3, "erased")
	w.do("verify", absent).exit(t, 3, "COULD NOT TELL: the search")
	for _, file := range []string{record, absent} {
		s := string(read(t, file))
		if strings.Contains(s, "Plaza cameras") || strings.Contains(s, base64.StdEncoding.EncodeToString(body)) || !strings.Contains(s, "NOTICE_TYPE_ERASURE") {
			t.Errorf("%s holds the erased text, or does not explain the gap", file)
		}
	}
}

const meters = `deployment: meters
name: Water meters
summary: They measure the level of the canal.
type: sensor_network
sector: environment
status: in_use
starts_on: 2019-01
space: public_space
senses_people: no
tech: [sound_level_meter]
impact: low
purpose: planning_decision_making
purpose_text: Prevent floods.
accountable: Water office
contact: water@kanaalstad.example
sites: [{label: Secret sluice, point: {latitude: 52.1, longitude: 4.6}}]
withheld: {field_path: deployment.sites, reason: security}
`

func TestT37WithholdAndReveal(t *testing.T) {
	c := startTown(t)
	desk(t)
	write(t, ".", "a.yaml", []byte(meters))
	write(t, ".", "b.yaml", []byte("amend: meters\nreason: Counted.\nset: {units: 987654}\nadd:\n  withheld: {field_path: deployment.units, reason: security}\n"))
	c.sign("publish", "a.yaml").exit(t, 0, "Keep that file private")
	c.sign("publish", "b.yaml").exit(t, 0)
	all := c.ask("query", "--json", "SELECT json FROM body")
	if all.exit(t, 0, "NOTICE_TYPE_CHANGE"); strings.Contains(all.out, "Secret sluice") || strings.Contains(strings.NewReplacer(",", "", ".", "").Replace(all.out), "987654") {
		t.Errorf("the log holds a withheld value:\n%s", all.out)
	}
	secrets, _ := filepath.Glob("*.secret")
	if len(secrets) != 2 {
		t.Fatalf("the secrets are %v, want two", secrets)
	}
	if info, err := os.Stat(secrets[0]); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("others may read the secret: %v, %v", info, err)
	}
	write(t, ".", "lie.yaml", []byte("amend: meters\nreason: Open.\nreveal: deployment.units\nset: {units: 2}\n"))
	if lie := c.sign("publish", "lie.yaml"); lie.code != 1 || !strings.Contains(lie.out, "does not match the hash") {
		t.Errorf("revealing another value gives %+v, want a refusal", lie)
	}
	c.sign("reveal", "meters", "deployment.sites", "--reason", "Open.").exit(t, 0, "STRENGTHENS")
	c.ask("show", "meters").exit(t, 0, "Secret sluice", "MATCHES   Version 3", "WITHHELD")
	c.sign("withdraw", "meters", "--reason", "Gone.").exit(t, 0)
	c.ask("show", "meters", "--json").exit(t, 0, `"state": "MATCHES"`)
}

func TestDossierOfALoneLog(t *testing.T) {
	testenv.Variant(t)
	c := startTown(t)
	desk(t)
	c.sign("publish", write(t, ".", "a.yaml", []byte(meters))).exit(t, 0)
	c.sign("withdraw", "meters", "--reason", "Gone.").exit(t, 0)
	c.ask("dossier", owner, "--absent", "sound_level_meter", "-o", "a.html").exit(t, 1, "had declared")
	c.ask("dossier", owner, "--absent", "face recognition", "-o", "a.html").exit(t, 0)
	run(t, "verify", "a.html", "--trust", c.trust).exit(t, 0, "TRUE: the search")
	c.ask("dossier", owner+"/dep/1", "--last-word", "-o", "b.html").exit(t, 0)
	run(t, "verify", "--json", "b.html", "--trust", c.trust).exit(t, 0, "as only the city signed it at", "no later entry about dep/1")
	tells(t, run(t, "verify", "a.html", "--trust", c.trust), "Nobody has witnessed this log")
}

func TestI10EditedPageGetsAnotherVerdict(t *testing.T) {
	t.Parallel()
	w, _ := askWorld(t)
	for _, question := range [][]string{{owner + "/dep/1", "--last-word"}, {owner, "--absent", "face recognition"}, {owner, "--absent-word", "<O'Neil> &amp;+"}, {owner, "--commitments"}} {
		file := filepath.Join(t.TempDir(), "d.html")
		w.do(append([]string{"dossier", "-o", file}, question...)...).exit(t, 0, "Whose word it is")
		honest := w.do("verify", file)
		honest.exit(t, 0, "The headline that is proved")
		lacks(t, honest.out, "not proved", "was not checked")
		lacks(t, string(read(t, file)), "needs_newer_cityproof", "headline")

		edited := write(t, t.TempDir(), "d.html", bytes.Replace(read(t, file), []byte("<h1>"), []byte("<h1>Scandal! "), 1))
		checked := w.do("verify", edited)
		checked.exit(t, 0)
		_, said, _ := strings.Cut(unwrapped(checked.out), "d.html: ")
		if !strings.HasPrefix(said, prooffile.UnprovedNotice) || !strings.HasSuffix(said, prooffile.UnprovedNotice) || strings.Contains(said, "Scandal") {
			t.Errorf("the verdict on an edited page does not begin and end with the notice:\n%s", checked.out)
		}
		w.do("verify", "--json", edited).exit(t, 0, `"unproved_page": true`)
		w.do("receipt", "renew", edited).exit(t, 0)
		lacks(t, w.do("verify", "--json", edited).out+string(read(t, edited)), "unproved_page", "Scandal")
	}
}
