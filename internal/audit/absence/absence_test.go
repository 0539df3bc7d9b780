package absence_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

const (
	city  = "nl-kanaalstad"
	faces = `{scheme: SCHEME_DPV_AI code: "FaceRecognition"}`
	day   = 24 * time.Hour
)

type world struct {
	*alliancetest.Internet
	t   testing.TB
	log *alliancetest.Log
}

// newWorld returns a city that denies face recognition on its first day.
func newWorld(t testing.TB) *world {
	w := &world{Internet: alliancetest.NewInternet(t), t: t}
	w.log = w.Logs[city]
	w.say("dep/1", `deployment {units: 1}`, w.Now)
	w.say("com/1", `commitment {negative {term `+faces+`}}`, w.Now)
	w.Beat(time.Minute)
	return w
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) say(subject, text string, declared time.Time) {
	body := &declarationv1.Body{}
	w.must(prototext.Unmarshal([]byte(text), body))
	w.log.State(subject, declaration.Publish, body, "officer-1", func(s *declaration.Statement) { s.DeclaredAt = declared })
}

func (w *world) collect(on time.Time) (*absence.Head, *absence.Proof) {
	size, root := w.log.Head()
	path, err := tile.InclusionProof(w.t.Context(), w.log, 0, size)
	w.must(err)
	r := receipt.New(w.log.Entries[0], w.log.FileOf(0), 0, path, w.log.City.Note(w.t, size, root, w.Now, w.Witnesses()...))
	r.Authority, err = authority.New(w.Roster, city, w.RegistryHead())
	w.must(err)
	h, err := absence.HeadOf(r, w.Roster.Root(), nil)
	w.must(err)
	p, err := h.Collect(w.t.Context(), w.log, func(sum [sha256.Size]byte) []byte { return w.log.Files[sum] }, "face recognition", on.Format(time.DateOnly))
	w.must(err)
	return h, p
}

func TestEitherClockCountsForTheCity(t *testing.T) {
	testenv.Variant(t)
	for _, c := range []struct {
		declared, anchored time.Duration
		want, later        int
	}{{0, time.Minute, 1, 0}, {0, day, 1, 0}, {day, time.Minute, 1, 0}, {day, day, 0, 1}} {
		w := newWorld(t)
		first := w.Now
		complaints := ticket.List{Day: first, Items: []ticket.Item{{About: declaration.Subject{Kind: declaration.Deployment, Number: 1}}}}
		w.log.Append(complaints.Format()) // It is no gap.
		w.say("dep/2", `deployment {capabilities `+faces+`}`, first.Add(c.declared))
		w.Beat(c.anchored)
		w.Beat(day)
		w.say("dep/3", `deployment {units: 3 capabilities `+faces+`}`, first) // Backdating is too late now.
		h, p := w.collect(first)
		r, err := h.Verify(p)
		if w.must(err); len(r.Declared) != c.want || len(r.Mentions) != 1 || len(r.Later) != c.later || r.Hidden() != (c.later > 0) {
			t.Errorf("declared after %v, anchored after %v: %+v, want %d systems and the denial", c.declared, c.anchored, r, c.want)
		}
	}
}

// Only an anchor proves that a system came after a day: the city's own date does not.
func TestPostdatedSystemProvesNoAbsence(t *testing.T) {
	for _, anchorFirst := range []bool{false, true} {
		w := newWorld(t)
		first := w.Now
		if anchorFirst {
			w.Beat(day)
		}
		w.say("dep/2", `deployment {capabilities `+faces+`}`, first.Add(2*day))
		h, p := w.collect(first)
		r, err := h.Verify(p)
		if w.must(err); len(r.Declared) > 0 || r.Hidden() == anchorFirst {
			t.Errorf("with an anchor of the next day first (%v): %+v", anchorFirst, r)
		}
	}
}

func TestI10ForgedAbsence(t *testing.T) {
	w := newWorld(t)
	w.log.Append(w.log.City.Note(t, 0, sha256.Sum256(nil), w.Now.Add(day), w.log.City)) // A late anchor without a quorum ends nothing.
	w.say("dep/2", `deployment {capabilities `+faces+`}`, w.Now)
	first := w.Now
	w.Beat(day)
	for name, forge := range map[string]func(*absence.Head, *absence.Proof){
		"entry left out": func(_ *absence.Head, p *absence.Proof) { p.Entries = slices.Delete(p.Entries, 4, 5) },
		"entry replaced": func(_ *absence.Head, p *absence.Proof) { p.Entries[4] = p.Entries[0] },
		"no entries":     func(_ *absence.Head, p *absence.Proof) { p.Entries, p.Consistency = nil, nil },
		"body left out":  func(_ *absence.Head, p *absence.Proof) { p.Bodies = p.Bodies[:2] },
		"body replaced":  func(_ *absence.Head, p *absence.Proof) { p.Bodies[2] = p.Bodies[0] },
		"term misspelt":  func(_ *absence.Head, p *absence.Proof) { p.Term = "face recogniti0n" },
		"log cut short": func(h *absence.Head, p *absence.Proof) {
			path, err := tile.ConsistencyProof(t.Context(), w.log, 4, h.Size)
			w.must(err)
			p.Entries, p.Consistency = p.Entries[:4], path
		},
	} {
		h, p := w.collect(first)
		forge(h, p)
		if r, err := h.Verify(p); err == nil && !r.Hidden() {
			t.Errorf("%s: Verify() = %+v, want an error or a gap", name, r)
		}
	}
}

// A liar and a witness that missed the newer head sign an old one again. That must not make it new.
func TestOldHeadSignedAgainProvesNoLaterAbsence(t *testing.T) {
	w := newWorld(t)
	size, root := w.log.Head()
	path, err := tile.InclusionProof(t.Context(), w.log, 0, size)
	w.must(err)
	then := w.Now
	note, err := checkpoint.ParseNote(w.log.City.Note(t, size, root, then, w.Witnesses()[:2]...))
	w.must(err)
	w.Now = then.Add(day)
	again, err := checkpoint.ParseNote(w.log.City.Note(t, size, root, w.Now, w.Witnesses()[2:]...))
	w.must(err)
	note.Sigs = append(note.Sigs, again.Sigs[2:]...) // without the log's own lines
	mixed, err := checkpoint.FormatNote(note)
	w.must(err)
	r := receipt.New(w.log.Entries[0], w.log.FileOf(0), 0, path, mixed)
	r.Authority, err = authority.New(w.Roster, city, w.RegistryHead())
	w.must(err)
	h, err := absence.HeadOf(r, w.Roster.Root(), nil)
	if w.must(err); !h.Time.Equal(then) {
		t.Errorf("the head counts as the newest at %v, want %v", h.Time, then)
	}
}

// BenchmarkYear verifies a log with hourly anchors and 500 declarations.
func BenchmarkYear(b *testing.B) {
	w := newWorld(b)
	for hour := range testenv.Size(2, 365) * 24 {
		if hour < 500 {
			w.say(fmt.Sprint("dep/", hour+2), fmt.Sprintf("deployment {units: %d}", hour), w.Now)
		}
		w.Now = w.Now.Add(time.Hour)
		w.BeatOf(city)
	}
	h, p := w.collect(w.Now)
	for b.Loop() {
		_, err := h.Verify(p)
		w.must(err)
	}
	b.ReportMetric(float64(len(slices.Concat(p.Entries...)))/1e6, "MB-of-entries")
}

// Whichever witnesses were a year ahead, and whether or not that year has passed, their anchor hides
// no later record. Only a whole quorum could, once its date has come.
func TestT22NoWrongClockCutsAProofShort(t *testing.T) {
	for signers := 3; signers <= 4; signers++ {
		for ahead := 1; ahead <= signers; ahead++ {
			w := newWorld(t)
			first := w.Now
			size, root := w.log.Head()
			anchor := w.log.City.Note(t, size, root, first, w.Witnesses()[ahead:signers]...)
			n, err := checkpoint.ParseNote(w.log.City.Note(t, size, root, first.Add(365*day), w.Witnesses()[:ahead]...))
			w.must(err)
			lines, err := checkpoint.FormatSignatures(n.Sigs[2:])
			w.must(err)
			w.log.Append(append(anchor, lines...))
			w.say("dep/2", `deployment {capabilities `+faces+`}`, first)
			for _, w.Now = range []time.Time{first, first.Add(800 * day)} {
				if ahead >= w.Root.Terms.Quorum && w.Now != first {
					continue
				}
				h, p := w.collect(first)
				r, err := h.Verify(p)
				if w.must(err); len(r.Declared) != 1 {
					t.Errorf("with %d of %d ahead, the system is not found on %v", ahead, signers, w.Now)
				}
				p.Entries = p.Entries[:size+1]
				p.Consistency, err = tile.ConsistencyProof(t.Context(), w.log, size+1, h.Size)
				w.must(err)
				if _, err := h.Verify(p); !errors.Is(err, absence.ErrUnclosed) {
					t.Errorf("with %d of %d ahead, a proof up to that anchor gives %v on %v, want ErrUnclosed", ahead, signers, err, w.Now)
				}
			}
		}
	}
}

func TestLabelsAreSearchedInEveryLanguageOfThePages(t *testing.T) {
	if got, want := vocabulary.Languages(), words.Tags(); !slices.Equal(got, want) {
		t.Errorf("Languages() = %q, want %q", got, want)
	}
}
