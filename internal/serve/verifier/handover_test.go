package verifier_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// replaceWitnesses admits four cities and makes them the only witnesses, for a year.
func (w *world) replaceWitnesses() {
	var next []*alliancetest.City
	for i := range 4 {
		next = append(next, alliancetest.NewCity(w.t, fmt.Sprintf("xx-town-%d-%d", w.Root.Version, i)))
		w.Admit(next[i])
	}
	w.Next(func(d *root.Draft) {
		alliancetest.SetWitnesses(d, next...)
		d.Expires = w.Now.AddDate(1, 0, 0)
	})
}

// saveProof returns a proof of entry 2, as a dossier has it.
func (w *world) saveProof() (c prooffile.Contents) {
	h := audit.NewHandovers(w.log, w.head(), w.Roster.Member(city), w.Roster.Roots())
	h.Enclose(&c.Dates)
	date := must(h.Date(w.t.Context(), 2, &c.Dates))
	c.Keys, c.Receipts = w.rootFile(), []prooffile.Enclosed{{Text: w.final(), Date: date}}
	return c
}

// handover is a page with what it must prove by a root.json. Day is empty for no date.
type handover struct {
	Page     string `json:"page"`
	Root     string `json:"root"`
	Day      string `json:"day"`
	Replaced bool   `json:"replaced"`
}

func handovers(t *testing.T) map[string]handover {
	all, w := map[string]handover{}, newWorld(t)
	today := func() string { return w.Now.Format("2 January 2006") }
	add := func(name, day string, c prooffile.Contents) {
		all[name] = handover{Page: string(must(c.Format())), Root: w.rootFile(), Day: day, Replaced: c.Keys != w.rootFile()}
	}
	first := today()
	for range 20 {
		w.anchor()
	}
	saved := w.saveProof()
	w.replaceWitnesses()
	add("saved under former witnesses", "", saved)
	add("the new witnesses have not anchored yet", first, w.saveProof())
	for range 30 { // Only the first twelve are in time.
		w.anchor()
		w.log.Declare(9, "officer-1")
	}
	w.replaceWitnesses()
	w.anchor()
	add("two handovers", first, w.saveProof())
	for leaf := range w.saveProof().Dates.Proofs {
		c := w.saveProof()
		c.Dates.Proofs[leaf] = []string{c.Receipts[0].Date}
		add("a link of another leaf "+leaf, "", c)
		delete(c.Dates.Proofs, leaf)
		add("a missing link "+leaf, "", c)
	}
	c := w.saveProof()
	c.Dates.Roots = slices.Delete(c.Dates.Roots, 1, 2)
	add("a missing version", "", c)

	size, _ := w.log.Head()
	w.move()
	w.end(size)
	w.log = w.log.GoOn(w.Cities[city], size)
	add("a move", first, w.saveProof())

	w = newWorld(t)
	backdated := alliancetest.WithoutPQ(t, w.head(), w.log.City)
	w.replaceWitnesses()
	w.Now = w.Now.AddDate(2, 0, 0)
	w.log.Append(backdated)
	add("discarded keys backdate an entry", today(), w.saveProof())
	return all
}

func TestI10DatesOutliveTheirWitnesses(t *testing.T) {
	for name, h := range handovers(t) {
		r := prooffile.Keys{Root: must(root.Parse([]byte(h.Root)))}.Check(must(prooffile.Read(name, []byte(h.Page), nil))[0])
		day := ""
		if !r.Dated.IsZero() {
			day = r.Dated.Format("2 January 2006")
		}
		if day != h.Day || (r.Verdict == prooffile.True) == h.Replaced || strings.Contains(r.Why, "true by version 1") != h.Replaced {
			t.Errorf("%s, dated %q, want %q", r.Sentence(), day, h.Day)
		}
	}
}

func TestI10AFileBringsNoKeysOfItsOwn(t *testing.T) {
	w := newWorld(t)
	keys := prooffile.Keys{Root: w.Root}
	w.replaceWitnesses()
	c := w.saveProof()
	if r := keys.Check(c.Proofs("signed")[0]); r.Err != nil || !r.By.Same(w.Root) {
		t.Errorf("%s, want it true by the version that follows", r.Sentence())
	}
	d := root.Draft{Version: 2, Expires: w.Root.Expires, Threshold: 2, Terms: w.Root.Terms}
	d.Keys = append(d.Keys, alliancetest.Public("forger 1"), alliancetest.Public("forger 2"))
	c.Keys, c.Dates.Roots = string(must(alliancetest.SignRoot(t, nil, d, "forger 1", "forger 2").Format())), nil
	if r := keys.Check(c.Proofs("forged")[0]); r.Verdict != prooffile.CouldNotTell {
		t.Error(r.Sentence())
	}
}
