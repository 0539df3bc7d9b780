package audit_test

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// auditAsOf audits Minato's log, with or without the signatures of its idle anchors.
func (n *internet) auditAsOf(at time.Time, skip bool) *audit.Report {
	n.t.Helper()
	trust, err := receipt.TrustIn(n.Roster.Member(minato))
	must(n.t, err)
	return run(n.t, audit.Options{Trust: trust, Roster: n.Roster, Sources: []*client.LogReader{n.reader(minato)}, SkipIdle: skip, AsOf: at})
}

// verifyEveryAnchor derives the time of Minato's log by C10 to C12 of the specification, without the audit's code.
func (n *internet) verifyEveryAnchor() (clock logtime.Clock) {
	n.t.Helper()
	log, member := n.Logs[minato], n.Roster.Member(minato)
	var largest uint64
	for i, b := range log.Entries {
		if !entry.IsAnchor(b) {
			continue
		}
		note, err := checkpoint.ParseNote(b)
		must(n.t, err)
		head, err := checkpoint.ParseCheckpoint(note.Text)
		must(n.t, err)
		root, err := tile.Root(n.t.Context(), log, head.Size)
		must(n.t, err)
		largest = max(largest, head.Size)

		a, err := n.Roster.Heartbeat(member, uint64(i), b)
		if claimed, _ := n.Roster.ClaimedTime(member, note); err == nil && claimed != a.Time {
			n.t.Errorf("anchor %d claims the time %d, and gives %d", i, claimed, a.Time)
		}
		if err == nil && root == head.Root && head.Size == largest {
			_ = clock.Add(a) // It refuses an old head.
		}
	}
	return clock
}

// dates returns what a clock says of each of Minato's statements, and the anchors that decide the light at a moment.
func (n *internet) dates(clock *logtime.Clock, at time.Time) (all []string) {
	for i, b := range n.Logs[minato].Entries {
		if !entry.IsAnchor(b) {
			before, _ := clock.Before(uint64(i))
			after, _ := clock.Of(uint64(i))
			all = append(all, fmt.Sprint("entry ", i, " lies between ", before, after))
		}
	}
	lag := clock.Lag(at.Unix(), logtime.Default)
	a, ok := lag.Last, lag.Known
	for i := 0; ok && i < logtime.Recent; i++ {
		all = append(all, fmt.Sprint("recent ", a))
		a, ok = clock.Before(a.Index)
	}
	return append(all, fmt.Sprint(lag))
}

// auditEveryAnchor is an audit that skips nothing. Its clock must be that of verifyEveryAnchor.
func (n *internet) auditEveryAnchor() *audit.Report {
	n.t.Helper()
	whole := n.auditAsOf(n.Now, false)
	if diff := cmp.Diff(n.verifyEveryAnchor(), *whole.Clock(), cmp.AllowUnexported(logtime.Clock{})); diff != "" || whole.LogTime.Idle != 0 {
		n.t.Errorf("without SkipIdle, %d anchors are idle, and the clock differs (-want +got):\n%s", whole.LogTime.Idle, diff)
	}
	return whole
}

// wantSameAudit compares an audit that skips idle anchors with one that verifies all, and returns the first one's LogTime.
func (n *internet) wantSameAudit(at time.Time, whole *audit.Report) *audit.LogTime {
	n.t.Helper()
	got := n.auditAsOf(at, true)
	if diff := cmp.Diff(n.dates(whole.Clock(), at), n.dates(got.Clock(), at)); diff != "" {
		n.t.Errorf("dates as of %v (-verified +skipped):\n%s", at, diff)
	}

	summary := func(r *audit.Report) []any {
		lt := r.LogTime
		return []any{r.Verdict, r.Reasons, r.VoidLeaves, r.Anchors, lt.Heartbeat, lt.Below, lt.RanAhead, lt.Anchors + lt.Uncounted + lt.Idle}
	}
	if diff := cmp.Diff(summary(whole), summary(got)); diff != "" {
		n.t.Errorf("report as of %v (-verified +skipped):\n%s", at, diff)
	}
	for _, note := range got.LogTime.WithoutTime {
		if len(whole.LogTime.WithoutTime) == int(whole.LogTime.Uncounted) && !slices.Contains(whole.LogTime.WithoutTime, note) {
			n.t.Errorf("only the audit that skips says %v", note)
		}
	}
	return got.LogTime
}

func TestI10IdleAnchorsChangeNoVerdictAndNoDate(t *testing.T) {
	testenv.SkipInRace(t)
	for seed := range uint64(testenv.Pick(1, 8)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			n, r := newInternet(t), rand.New(rand.NewPCG(seed, 2))
			log, began := n.Logs[minato], n.Now
			for i := range 400 {
				n.Now = n.Now.Add(time.Hour)
				if r.IntN(40) == 0 {
					n.Now = n.Now.Add(11 * time.Hour)
				}
				switch {
				case i == 0 || r.IntN(30) == 0:
					log.Declare(1, "officer-1")
				case r.IntN(100) == 0:
					n.ReplaceWitness(alliancetest.NewCity(t, fmt.Sprint("pt-porto", i)))
				default:
					n.DrawAnchor(log, r, n.Now.Unix(), []int{16, 60}[seed%2])
				}
			}

			whole := n.auditEveryAnchor()
			for _, at := range []time.Time{began, began.Add(time.Duration(r.Int64N(int64(n.Now.Sub(began))))), n.Now.Add(3 * time.Hour)} {
				if lt := n.wantSameAudit(at, whole); lt.Idle == 0 {
					t.Errorf("as of %v no anchor was idle, so the log tries nothing", at)
				}
			}
		})
	}
}

// forgeAnchors appends copies of a log's last anchor, each with the right head and a second later, but with its signatures.
func (n *internet) forgeAnchors(log *alliancetest.Log, count int) {
	n.t.Helper()
	note, err := checkpoint.ParseNote(log.Entries[len(log.Entries)-1])
	must(n.t, err)
	for range count {
		n.Now = n.Now.Add(time.Second)
		size, root := log.Head()
		note.Text, err = checkpoint.FormatCheckpoint(checkpoint.Checkpoint{Origin: log.City.Origin, Size: size, Root: root})
		must(n.t, err)
		for _, s := range note.Sigs[1:] {
			binary.BigEndian.PutUint64(s.Sig, uint64(n.Now.Unix()))
		}
		b, err := checkpoint.FormatNote(note)
		must(n.t, err)
		log.Append(b)
	}
}

func TestWhichAnchorsOfARunAreVerified(t *testing.T) {
	const statement = 0
	for _, c := range []struct {
		name  string
		parts []int // so many valid anchors, or forged ones if negative
		want  [3]uint64
	}{
		{"its first and its last 64", []int{100}, [3]uint64{65, 0, 35}},
		{"both ends of an earlier one", []int{5, -30, 1, statement, 64}, [3]uint64{66, 0, 34}},
		{"all, if its end is forged", []int{5, -30, statement, 64}, [3]uint64{69, 30, 0}},
		{"as many as give 64 times", []int{100, -30, 1}, [3]uint64{65, 30, 36}},
		{"all, if the light lies behind too many forged ones", []int{70, -600, 1, statement, 1, -600, 1}, [3]uint64{73, 1200, 0}},
	} {
		t.Run(c.name, func(t *testing.T) {
			testenv.Variant(t)
			n := newInternet(t)
			log := n.Logs[minato]
			for _, part := range c.parts {
				if part == statement {
					log.Declare(1, "officer-1")
				} else if part < 0 {
					n.forgeAnchors(log, -part)
				}
				for range part {
					n.Now = n.Now.Add(time.Hour)
					n.anchorOf(minato)
				}
			}

			lt := n.wantSameAudit(n.Now, n.auditEveryAnchor())
			if got := [3]uint64{lt.Anchors, lt.Uncounted, lt.Idle}; got != c.want {
				t.Errorf("counted, uncounted and idle anchors = %v, want %v", got, c.want)
			}
		})
	}
}
