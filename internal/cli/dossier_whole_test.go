package cli_test

import (
	"slices"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// editedDossier returns the name of a copy with other contents.
func editedDossier(t *testing.T, file string, edit func(*prooffile.Contents)) string {
	c, err := prooffile.Parse(file, read(t, file))
	must(t, err)
	edit(c)
	page, err := c.Format()
	must(t, err)
	return write(t, t.TempDir(), "edited.html", page)
}

func withoutLastReceipt(c *prooffile.Contents) { c.Receipts = c.Receipts[:len(c.Receipts)-1] }

func TestDossierOfAWord(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w, log := askWorld(t)
	log.State("svc/2", declaration.Publish, &declarationv1.Body{
		Attachments: []*declarationv1.Attachment{{Title: new("Contract")}}, Record: &declarationv1.Body_Service{Service: &declarationv1.Service{}},
	}, "officer-1")
	file := w.in("word.html")
	w.do("dossier", owner, "--absent", "face recogniton").exit(t, 2, "--absent-word")
	w.do("dossier", owner, "--absent-word", "*").exit(t, 2, "too few letters")
	w.do("dossier", owner, "--absent-word", "Acme", "--commitments").exit(t, 2, "one question")
	w.do("dossier", owner, "--absent-word", "POLICE", "-o", file).exit(t, 1, "use/1 (entry 3)")
	w.do("dossier", owner, "--absent-word", "Acme", "-o", file).exit(t, 0, "Acme", "svc/2")
	w.do("verify", "--json", file).exit(t, 0, `had the word \"Acme\"`, "were not searched: svc/2")
	w.do("verify", editedDossier(t, file, func(c *prooffile.Contents) { c.WordAbsence.Word = "parking" })).exit(t, 1, "svc/1")
	phrase := w.in("phrase.html")
	w.do("dossier", owner, "--absent-word", "Acme, police", "-o", phrase).exit(t, 0, "only the exact phrase")
	w.do("verify", "--json", phrase).exit(t, 0, `\"Acme\" is in 0 texts; \"police\" is in 1 text`)
	tells(t, w.do("verify", editedDossier(t, file, func(c *prooffile.Contents) { c.WordAbsence = nil })), "holds no proof that a technology or a word is absent")
}

func TestI10DossierThatLeavesSomethingOut(t *testing.T) {
	t.Parallel()
	w, log := askWorld(t)
	last, all, void := w.in("last.html"), w.in("all.html"), w.in("void.html")
	w.do("dossier", owner, "--commitments", "-o", w.in("none.html")).exit(t, 0)
	w.do("verify", "--json", w.in("none.html")).exit(t, 0, "no entry about a commitment")
	promise := &declarationv1.Body{Record: &declarationv1.Body_Commitment{Commitment: &declarationv1.Commitment{}}}
	log.State("com/1", declaration.Publish, promise, "officer-1")
	log.State("com/2", declaration.Publish, promise, "officer-1")
	log.State("com/1", declaration.Withdraw, promise, "officer-1")
	w.do("dossier", owner+"/dep/1", "--last-word", "-o", last).exit(t, 0)
	w.do("dossier", owner, "--commitments", "-o", all).exit(t, 0)
	w.do("verify", "--json", last, all).exit(t, 0, "as witnessed at", "no later entry about dep/1 (entry 1), use/1 (entry 3)", "exactly 2 commitments")
	w.do("verify", "--json", editedDossier(t, all, withoutLastReceipt)).exit(t, 1, "leaves out: com/2 (entry 5)")
	w.do("verify", "--json", editedDossier(t, last, func(c *prooffile.Contents) {
		c.Receipts = slices.DeleteFunc(c.Receipts, func(r prooffile.Enclosed) bool { return strings.Contains(r.Text, `"P28D"`) })
	})).exit(t, 1, "leaves out: use/1 (entry 3)")
	w.do("verify", editedDossier(t, last, func(c *prooffile.Contents) { c.Whole = nil })).exit(t, 0, "may have been changed")

	log.State("com/2", declaration.Amend, promise, "officer-1", func(s *declaration.Statement) { s.City = "jp-minato" })
	w.do("dossier", owner, "--commitments", "-o", void).exit(t, 3, "com/2")
	w.do("verify", "--json", void).exit(t, 3, "no text of them: com/2 (entry 7)")
}

func TestDossierCountsAnErasedCommitment(t *testing.T) {
	t.Parallel()
	w, log := askWorld(t)
	log.State("com/1", declaration.Publish, &declarationv1.Body{Record: &declarationv1.Body_Commitment{Commitment: &declarationv1.Commitment{DueOn: new("2099-12")}}}, "officer-1")
	sum := log.State("com/2", declaration.Publish, pledge("no-faces", nil), "officer-1")
	log.Erase(sum, proof.LeafHash(log.Entries[len(log.Entries)-1]))
	file := w.in("all.html")
	w.do("dossier", owner, "--commitments", "-o", file).exit(t, 0)
	w.do("verify", "--json", file).exit(t, 0, "exactly 2 commitments", "erased the text of com/2")
	w.do("verify", "--json", editedDossier(t, file, withoutLastReceipt)).exit(t, 1, "leaves out: com/2")
}

func TestDossierFetchesItsLogOnce(t *testing.T) {
	t.Parallel()
	w, _ := askWorld(t)
	asked := 0
	w.lie = func(node, path string) *client.Final {
		if node == owner && strings.HasPrefix(path, "log/tile/entries/") {
			asked++
		}
		return nil
	}
	w.do("dossier", owner, "--absent-word", "Acme", "--node", w.url+"/"+owner, "-o", w.in("a.html")).exit(t, 0)
	w.mu.Lock()
	defer w.mu.Unlock()
	if asked != 1 {
		t.Errorf("the entries were fetched %d times, want once", asked)
	}
}

// Release 4945b231 wrote the file. Only its last line is kept, which is all that verify reads.
func TestReleasedDossierStillVerifies(t *testing.T) {
	const dir = "testdata/released-dossier/"
	run(t, "verify", dir+"absent.html", "--trust", dir+"trust.json").exit(t, 0, "TRUE: the search", "FaceRecognition", "unsearched")
}
