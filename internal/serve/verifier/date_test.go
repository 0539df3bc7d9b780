package verifier_test

import (
	"bytes"
	"errors"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// dateProof is a file, and the day that Go finds in it. Day is empty if Go refuses it.
type dateProof struct {
	File string `json:"file"`
	Day  string `json:"day"`
}

// anchor appends the log's head as a node does, and lets a month pass.
func (w *world) anchor() {
	w.log.Append(alliancetest.WithoutPQ(w.t, w.head(), w.log.City))
	w.Now = w.Now.AddDate(0, 1, 0)
}

func (w *world) findDate(index uint64) ([]byte, error) {
	size, hash := w.log.Head()
	return audit.FindDate(w.t.Context(), tile.NewTree(w.log, size, hash), index)
}

func (w *world) dateOf(r *receipt.Receipt, file []byte) time.Time {
	var dates receipt.Dates
	dates.Add(proof.LeafHash(r.Statement), string(file))
	return receipt.Dater{Versions: w.Roster.Roots(), Member: w.Roster.Member(city)}.Of(r, &dates).At
}

// dateProofs returns a receipt of entry 2 that is two months younger than the entry, with one true date proof and forged ones.
func dateProofs(w *world) (string, map[string]dateProof) {
	ctx := w.t.Context()
	size, hash := w.log.Head()
	under := func(note []byte) []byte {
		return must((&proof.TLogProof{Index: 2, Path: must(tile.InclusionProof(ctx, w.log, 2, size)), Checkpoint: note}).Format())
	}
	files := map[string][]byte{
		"too few witnesses": under(w.head(w.Witnesses()[2:]...)),
		"another log":       under(w.Cities["kr-busan"].Note(w.t, size, hash, w.Now, w.Witnesses()...)),
		"another root":      under(w.log.City.Note(w.t, size, proof.Hash{1}, w.Now, w.Witnesses()...)),
		"no proof":          []byte("yesterday"),
	}
	w.anchor()
	w.anchor()
	files["true"], files["another entry"] = must(w.findDate(2)), must(w.findDate(1))
	files["another entry, renumbered"] = bytes.Replace(files["another entry"], []byte("index 1"), []byte("index 2"), 1)
	text, out := w.final(), map[string]dateProof{}
	for name, file := range files {
		p := dateProof{File: string(file)}
		if when := w.dateOf(must(receipt.Parse([]byte(text))), file); !when.IsZero() {
			p.Day = when.Format("2 January 2006")
		}
		out[name] = p
	}
	return text, out
}

func TestOnlyTheTrueDateProofHolds(t *testing.T) {
	w := newWorld(t)
	written := w.Now.UTC().Format("2 January 2006")
	_, proofs := dateProofs(w)
	for name, p := range proofs {
		if want := map[string]string{"true": written}[name]; p.Day != want {
			t.Errorf("%s: the day is %q, want %q", name, p.Day, want)
		}
	}
}

func TestFindDateTakesTheFirstAnchorThatCoversAnEntry(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	first := w.Now
	late := alliancetest.WithoutPQ(t, w.head(), w.log.City)
	w.log.Declare(1, "officer-1") // Entry 3 stands before the anchor, which does not cover it.
	w.log.Append(late)
	w.Now = w.Now.Add(time.Hour)
	second := w.Now
	w.anchor()
	w.log.Declare(1, "officer-1")

	for _, c := range []struct {
		index uint64
		want  time.Time
	}{{0, first}, {2, first}, {3, second}, {6, time.Time{}}, {7, time.Time{}}} {
		file, err := w.findDate(c.index)
		if c.want.IsZero() {
			if !errors.Is(err, audit.ErrNoAnchor) {
				t.Errorf("FindDate(%d) = %v, want ErrNoAnchor", c.index, err)
			}
			continue
		}
		r := must(receipt.Parse([]byte(w.file(c.index, "", w.head(), w.authority()))))
		if got := w.dateOf(r, file); err != nil || !got.Equal(c.want) {
			t.Errorf("entry %d is dated %v, %v, want %v", c.index, got, err, c.want)
		}
	}
	for range 200 {
		w.log.Append(bytes.Repeat([]byte("x"), 60_000))
	}
	w.anchor()
	if _, err := w.findDate(6); !errors.Is(err, audit.ErrNoAnchor) {
		t.Errorf("a search through 12 MB = %v, want ErrNoAnchor", err)
	}
}
