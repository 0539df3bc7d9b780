package index_test

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// wantAudited checks that the index holds the statements that an audit accepts, with the audit's log time.
func (w *world) wantAudited() {
	w.t.Helper()
	live := audit.NewLive()
	var accepted []uint64
	var void [][]uint64
	size, root := w.log.Head()
	must(w.t, live.Update(w.t.Context(), w.Roster, w.Roster.Member(kanaalstad), client.NewLogReader(smallLog{w.log}), w.Signed(w.log.City, size, root),
		func(e audit.Entry) {
			if e.Void != "" {
				void = append(void, []uint64{e.Index})
			}
			if e.Statement != nil {
				accepted = append(accepted, e.Index)
			}
		}))
	w.wantSQL("", "SELECT id % 1000000000 FROM ignored WHERE why = 'VOID' ORDER BY id", fmt.Sprint(void))
	var want [][]any
	for _, i := range accepted {
		anchor, _ := live.Clock().Of(i)
		want = append(want, []any{i, anchor.Time})
	}
	w.wantSQL("", "SELECT id % 1000000000, iif(logged_on > '9999', 0, logged_at) FROM record ORDER BY id", fmt.Sprint(want))
}

// smallLog serves the only entry bundle of a log.
type smallLog struct{ *alliancetest.Log }

func (l smallLog) Get(context.Context, string, int) (b []byte, _ error) {
	for _, e := range l.Entries {
		b = append(binary.BigEndian.AppendUint16(b, uint16(len(e))), e...)
	}
	return b, nil
}

func TestI10OnlyWhatAnAuditAccepts(t *testing.T) {
	w := newWorld(t)
	body := w.body(camera("Gate", "use/1"))
	other := alliancetest.NewLog(t, w.log.City)
	other.State("dep/90", declaration.Publish, body, "officer-1")
	other.State("dep/90", declaration.Amend, body, "officer-1")
	for _, i := range []int{1, 0, 1, 0} { // Revision 2 comes too early, and its repeat does not count either.
		w.log.Append(other.Entries[i], other.FileOf(i))
	}
	w.log.Append([]byte("{junk"))
	w.log.Say(body, "stranger", func(*declaration.Statement) {})
	w.log.Say(body, "officer-1", func(s *declaration.Statement) { s.City = minato })
	w.log.Say(body, "officer-1", func(s *declaration.Statement) { s.Log = "other.example/log" })
	w.log.Files[w.publish("dep/1", camera("Swapped", "use/1"))] = other.FileOf(0)
	w.publish("dep/2", video("of another kind", "P1D"))
	size, root := w.log.Head()
	w.log.Append(w.Final(w.log.City, size, root, w.log.City)) // too few witnesses
	w.log.Append(w.Final(w.log.City, size, proof.Hash{1}))
	w.log.Append(w.Final(w.log.City, size+100, root))
	w.update()
	w.wantAudited()
	w.endDay()
	w.wantAudited()
	w.wantSQL(day1, "SELECT subject, body_state FROM record ORDER BY id", "[[dep/90 HELD] [dep/1 MISSING] [dep/2 INVALID]]")
}

func TestT13KeysChange(t *testing.T) {
	w := newWorld(t)
	w.publish("dep/1", camera("Before", "use/1"))
	size, root := w.log.Head()
	w.amend("dep/1", camera("Stolen", "use/1"))
	w.log.State("dep/1", declaration.Amend, w.body(camera("Mended", "use/1")), "officer-3")
	w.update()
	w.wantSQL("", "SELECT name FROM record", "[[Before] [Stolen]]")
	w.Do(w.log.City.WithOfficer("officer-1", "officer-3"), act.Change, kanaalstad+" officer-2", kanaalstad+" recovery", kanaalstad+" officer-3")
	w.update()
	w.wantSQL("", "SELECT name FROM record", "[[Before] [Stolen] [Mended]]")
	w.End(w.log.City, size, root)
	w.update()
	w.wantSQL("", "SELECT name FROM record", "[[Before] [Mended]]")
	w.wantSQL("", "SELECT count(*) FROM search('stolen')", "[[0]]")
	w.wantAudited()
	w.wantRebuilt()
}

func TestAdoptedKeyIsDatedByTheRegistry(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.publish("dep/1", camera("Seen", "use/1"))
	w.log.State("dep/2", declaration.Publish, w.body(camera("Hidden", "use/1")), "officer-3")
	w.endDay()
	w.Anchor()
	w.endDay()
	w.Do(w.log.City.WithOfficer("officer-2", "officer-3"), act.Change, kanaalstad+" officer-1", kanaalstad+" recovery", kanaalstad+" officer-3")
	w.Anchor()
	w.update()
	w.wantSQL("", "SELECT name, logged_on, added_on FROM officer JOIN record_revision ON id = first_id ORDER BY id",
		"[[Seen "+day1+" <nil>] [Hidden "+day1+" "+day2+"]]")
	w.read("", func(ctx context.Context, v *index.View) error {
		unsettled, err := v.Unsettled(ctx, day1, w.Now)
		w.want("whether the first day is unsettled", slices.Contains(unsettled, kanaalstad), "true")
		return err
	})
	w.wantRebuilt()
}

func TestOwnRecordStaysOwnThroughCopies(t *testing.T) {
	w := newWorld(t)
	w.publish("dep/1", camera("Own", "use/1"))
	for _, name := range []string{"Copy", "Renamed"} {
		w.log.State("dep/1", declaration.Amend, w.body(`"source":{"register":"r"},`+camera(name, "use/1")), "officer-1",
			func(s *declaration.Statement) { s.Provenance = declaration.ImportedByOthers })
	}
	w.update()
	w.wantSQL("", "SELECT effect, field FROM difference ORDER BY id, n",
		"[[WEAKENS disowned] [NEUTRAL deployment.name] [WEAKENS disowned] [NEUTRAL deployment.name]]")
}

func TestOtherHeads(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.publish("dep/1", camera("Common", "use/1"))
	w.publish("dep/2", camera("First", "use/1"))
	w.update()
	w.log = w.log.GoOn(w.log.City, 1)
	w.logs[kanaalstad] = w.log
	w.update() // An older head changes nothing.
	w.publish("dep/2", camera("Second", "use/1"))
	w.logs[minato].Declare(1, "officer-1")
	if err := w.x.Update(t.Context(), w.all()); !errors.Is(err, proof.ErrMismatch) {
		t.Errorf("Update to a second history = %v", err)
	}
	w.wantSQL("", "SELECT name FROM record ORDER BY id", "[[Common] [First] [<nil>]]")
	w.opts.Replace = true
	w.reopen()
	logs := w.all()
	logs[0].Checkpoint = w.logOf(minato).Checkpoint
	if err := w.x.Update(t.Context(), logs); !errors.Is(err, roster.ErrUnknownKey) {
		t.Errorf("Update to another city's head = %v", err)
	}
	w.update()
	w.wantSQL("", "SELECT name FROM record ORDER BY id", "[[Common] [Second] [<nil>]]")
	w.wantRebuilt()
}

func TestMovedLog(t *testing.T) {
	w := newWorld(t)
	w.publish("dep/1", camera("Final", "use/1"))
	size, root := w.log.Head()
	w.publish("dep/2", camera("Never final", "use/1"))
	w.update()
	moved := w.log.City.Renew(t, "kanaalstad.example/log2", map[string]string{"log": kanaalstad + " log 2"})
	w.Do(moved, act.Move, "root 1", "root 2", "root 3", kanaalstad+" log 2")
	w.End(w.log.City, size, root)
	w.log = w.log.GoOn(moved, size)
	w.logs[kanaalstad] = w.log
	w.publish("dep/2", camera("Moved", "use/1"))
	w.update()
	w.wantSQL("", "SELECT name FROM record", "[[Final] [Moved]]")
	w.wantAudited()
}

func TestLoneLogHasItsOwnClock(t *testing.T) {
	w := newWorld(t)
	for _, days := range []int{0, 1, -30, 3000} {
		w.log.Say(w.body(camera("Gate", "use/1")), "officer-1", func(s *declaration.Statement) { s.DeclaredAt = s.DeclaredAt.AddDate(0, 0, days) })
	}
	w.Now = w.Now.AddDate(0, 0, 2)
	w.update() // The index of the alliance gives way.
	l := w.logOf(kanaalstad)
	trust, err := receipt.TrustIn(w.Roster.Member(kanaalstad))
	must(t, err)
	l.Roster, l.Trust = nil, trust
	must(t, w.x.Update(t.Context(), []index.Log{l}))
	w.wantSQL("", "SELECT logged_on FROM record", fmt.Sprint([][]string{{day1}, {day2}, {day2}, {day3}}))
	w.wantSQL("", "SELECT city, witnessed FROM city", "[[nl-kanaalstad 0]]")
}

// TestFollowingEqualsRebuilding plays random histories in which bodies come late and are erased.
func TestFollowingEqualsRebuilding(t *testing.T) {
	testenv.Variant(t)
	for seed := range testenv.Size(2, testenv.Pick[uint64](2, 20)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			w, random := newWorld(t), rand.New(rand.NewPCG(seed, 0))
			late, last := map[[32]byte][]byte{}, map[string]declaration.Operation{}
			var stated []int
			for i := range 50 {
				subject, members := fmt.Sprint("use/", 1+random.IntN(3)), video("video", fmt.Sprintf("P%dD", 1+random.IntN(40)))
				if random.IntN(2) == 0 {
					subject, members = fmt.Sprint("dep/", 1+random.IntN(6)), camera("Gate", subject)
				}
				op := map[declaration.Operation]declaration.Operation{"": declaration.Publish, declaration.Withdraw: declaration.Reinstate}[last[subject]]
				last[subject] = cmp.Or(op, []declaration.Operation{declaration.Amend, declaration.Amend, declaration.Withdraw}[random.IntN(3)])
				stated = append(stated, len(w.log.Entries))
				sum := w.log.State(subject, last[subject], w.body(members), "officer-1")
				switch at := stated[random.IntN(len(stated))]; random.IntN(8) {
				case 0:
					late[sum] = w.log.Files[sum]
					delete(w.log.Files, sum)
				case 1:
					w.log.Erase(sha256.Sum256(w.log.FileOf(at)), proof.LeafHash(w.log.Entries[at]))
				}
				if i%15 == 14 {
					w.endDay()
				}
			}
			w.update()
			maps.Copy(w.log.Files, late)
			w.update()
			w.wantRebuilt()
		})
	}
}

func TestI6IndexIsRebuilt(t *testing.T) {
	w, ctx := plaza(t), t.Context()
	file := filepath.Join(w.dir, "index.sqlite")
	unavailable := func(err error) {
		t.Helper()
		if !errors.Is(err, index.ErrUnavailable) {
			t.Errorf("got %v, want ErrUnavailable", err)
		}
	}
	list := func(v *index.View) error {
		_, _, err := v.Records(ctx, where())
		return err
	}
	for _, harm := range []func(){
		func() { must(t, os.RemoveAll(w.dir)) },
		func() {
			must(t, errors.Join(w.x.Close(), os.WriteFile(file, bytes.Repeat([]byte("junk"), 9000), 0o600)))
		},
		func() { must(t, errors.Join(w.x.Close(), os.Truncate(file, 100_000))) },
		func() { index.Exec(t, w.x, "DELETE FROM answer; PRAGMA user_version = 7"); w.reopen() },
		func() {
			index.Exec(t, w.x, "UPDATE body SET json = replace(json, 'P90D', 'P10D')")
			unavailable(w.x.Read(ctx, "", list))
		},
		func() { // The disk is full.
			index.Exec(t, w.x, "PRAGMA max_page_count = 1")
			w.publish("dep/2", camera(strings.Repeat("long ", 9000), "use/1"))
			unavailable(w.x.Update(ctx, w.all()))
			unavailable(w.x.Read(ctx, "", list))
		},
		func() {
			room := int64(-1)
			w.opts.Room = func() int64 { return room }
			w.reopen()
			unavailable(w.x.Update(ctx, w.all()))
			w.want("the files on a nearly full disk", fmt.Sprint(os.ReadDir(w.dir)), "[] <nil>")
			room = 1 << 30
		},
	} {
		harm()
		w.update()
		w.wantRecords("", where("kind", "data_use"), "[use/1@3]")
		_, err := os.Stat(file)
		must(t, err)
	}
}

func TestIdleStepWritesNothing(t *testing.T) {
	w := plaza(t)
	before := w.x.Version()
	if more, err := w.x.Step(t.Context(), w.all()); more || err != nil || w.x.Version() != before {
		t.Errorf("Step = %v, %v, and the version went from %d to %d", more, err, before, w.x.Version())
	}
}

func TestI8CostlyLogIsCutShort(t *testing.T) {
	testenv.Long(t)
	w := newWorld(t)
	w.publish("use/1", video("video", "P1D"))
	for i := range 300 {
		w.publish(fmt.Sprint("dep/", i+1), camera("Gate", "use/1"))
	}
	for i := range 300 {
		w.amend("use/1", video("video", fmt.Sprintf("P%dD", i+2)))
	}
	w.erase(0)
	w.update()
	w.wantSQL("", "SELECT city, (SELECT count(*) < 20000 FROM answer) FROM city WHERE incomplete", "[[nl-kanaalstad 1]]")
	w.wantSQL("", "SELECT count(*) FROM answer WHERE kept = 24 * 60", "[[0]]")
}

func TestComparisonThatIsCutShortWeakens(t *testing.T) {
	w := newWorld(t)
	w.publish("use/1", fmt.Sprintf(`"data_use":{"summary":%s}`, text(strings.Repeat("{", 55000))))
	w.publish("use/2", video("video", "P7D"))
	const cameras = `"deployment":{"data_uses":["use/1","use/2"],"units":%d}`
	w.publish("dep/1", fmt.Sprintf(cameras, 12))
	w.amend("dep/1", fmt.Sprintf(cameras, 1200))
	w.update()
	w.read("", func(ctx context.Context, v *index.View) error {
		found, _, err := v.Changes(ctx, index.ChangeQuery{Effect: "weakens"})
		for _, c := range found {
			w.want("the weakening", c.Sentence(words.English(), words.Plain("K")), "K changes “dep/1”, but the earlier text could not be compared")
		}
		w.want("the number of weakenings", len(found), "1")
		return err
	})
}
