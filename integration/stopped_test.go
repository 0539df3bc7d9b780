package integration_test

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestAStoppedCitysRecordsAndDocumentsComeFromTheMirrors(t *testing.T) {
	inMemory(t, testAStoppedCitysRecordsAndDocumentsComeFromTheMirrors)
}

func testAStoppedCitysRecordsAndDocumentsComeFromTheMirrors(t *testing.T) {
	a := newAlliance(t, 4)
	m, other := a.all[4], a.all[1]
	ws, _ := pledgeToErase(t, m)
	const minutes = "Minutes of the council\n"
	files := map[string]string{"p.yaml": "pledge: adopt_policy\ntarget: dig_once\nstate: done\nattachments: [minutes.txt]\nconsequence: none\n", "minutes.txt": minutes}
	if _, code, out := m.publish(m.file("officer.key"), patience, files, "p.yaml"); code != 0 {
		t.Fatal(out)
	}
	reads := func(want int, args ...string) string { return a.must(want, append(args, "--root", a.root)...) }
	reads(0, "search", "court") // The reader's index has the text that is then erased.
	m.must(0, cityproof, "erase", "com/1", "--workspace", ws, "--ground", "legal_duty", "--authority", "The city", "--reason", "It had to go.",
		"--node", m.url, "--key", m.file("officer.key"), "--yes", "--final", "--root", a.root, "--dir", a.dir)
	m.awaitFinal()
	page := func(subject string) string {
		body, _, _ := other.get(other, "/en/records/"+m.id+"/"+subject)
		return string(body)
	}
	until(t, "another site shows the erasure", func() bool { return strings.Contains(page("com/1"), "It had to go.") })
	link := regexp.MustCompile(`href="(/mirror/\w+/attachments/\w+\?body=\w+)"`)
	until(t, "it links its own copy", func() bool { return link.MatchString(page("com/2")) })
	m.stop()

	if body, _, _ := other.get(other, link.FindStringSubmatch(page("com/2"))[1]); string(body) != minutes {
		t.Errorf("the link gives %q, want the document", body)
	}
	if strings.Contains(page("com/1"), fmt.Sprintf("%x", sha256.Sum256([]byte("a report\n")))) {
		t.Error("the erased record links its document")
	}
	out := a.file("saved")
	contains(t, reads(0, "show", m.id+"/com/2"), "comes from the mirrors", "minutes.txt", "saw this very log")
	contains(t, reads(0, "history", m.id+"/com/2"), "published", "may have a later one")
	reads(0, "show", m.id+"/com/2", "--attachments", out)
	erased := reads(0, "show", m.id+"/com/1", "--attachments", out)
	if contains(t, erased, "The body is erased", "It had to go."); strings.Contains(erased, "a court wants gone") {
		t.Errorf("show prints the erased text:\n%s", erased)
	}
	if saved, err := os.ReadDir(out); err != nil || len(saved) != 1 || string(read(t, filepath.Join(out, saved[0].Name()))) != minutes {
		t.Errorf("show has saved %v (%v), want only the minutes", saved, err)
	}
	reads(0, "receipt", m.id+"/com/2", "--out", out)
	a.verify(0, filepath.Join(out, "com-2.receipt"))
	reads(3, "show", m.id+"/com/9")
	reads(3, "show", "com/2", "--node", m.url)
}
