package office_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// linked returns a file of pledges, in which number i replaces number to[i] unless that is itself.
func linked(prefix string, to []int) string {
	var all []string
	for i, j := range to {
		all = append(all, pledge(fmt.Sprint(prefix, i)))
		if j != i {
			all[i] += fmt.Sprintf("replaces: [%s%d]\n", prefix, j)
		}
	}
	return strings.Join(all, "---\n")
}

func (c *clerk) size() int {
	c.t.Helper()
	head, _, err := c.Node.HeadNow(c.t.Context())
	must(c.t, err)
	return int(head.Size)
}

// receipts verifies the receipts in the clerk's folder, and counts the entries that they prove.
func (c *clerk) receipts() int {
	c.t.Helper()
	file, err := os.ReadFile(c.town.Trust)
	must(c.t, err)
	trust, err := receipt.ParseTrust(file)
	must(c.t, err)
	proven := map[uint64]bool{}
	must(c.t, fs.WalkDir(os.DirFS(c.dir), ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(name) != ".receipt" {
			return err
		}
		r, err := receipt.Parse(c.read(name))
		must(c.t, err)
		proven[r.Proof.Index] = true
		_, err = receipt.Verify(r, trust)
		return err
	}))
	return len(proven)
}

// The ways in which a run ends early.
const (
	unsent  = iota // a batch is signed, and never reaches the node
	expired        // likewise, and the next run comes too late for its signatures
	killed         // a batch is in the log, and the run leaves no trace of that
	unsaved        // a batch is in the log, and a receipt can't be written
	ways
)

// stop sends a plan for a.yaml, and ends the run at the batch of its nth record. It returns nil if
// the run has finished all the same.
func (c *clerk) stop(plan *office.Plan, way, nth int) error {
	c.t.Helper()
	ctx, cancel := context.WithCancel(c.t.Context())
	defer cancel()
	broken, signed := *c.Office, 0
	broken.Rand = hangUp(func() {
		if signed++; signed == nth && way <= expired {
			cancel()
		}
	})
	if way == unsaved && !c.has("a.receipt") {
		must(c.t, os.Mkdir(c.path("a.receipt"), 0o700))
		defer func() { must(c.t, os.Remove(c.path("a.receipt"))) }()
	}
	var left []byte
	_, err := broken.Send(ctx, plan, func(office.Progress) {
		if way == killed && signed >= nth && left == nil {
			left = c.read("a.pending")
			cancel()
		}
	})
	if left != nil {
		c.write("a.pending", string(left))
		return context.Canceled
	}
	if way == expired && err != nil {
		c.backdate()
	}
	return err
}

// backdate makes the signatures in a.pending an hour old.
func (c *clerk) backdate() {
	c.t.Helper()
	var file map[string]json.RawMessage
	var records []map[string]json.RawMessage
	must(c.t, json.Unmarshal(c.read("a.pending"), &file))
	must(c.t, json.Unmarshal(file["records"], &records))
	text := string(c.read("a.pending"))
	for _, r := range records {
		var envelope []byte
		if must(c.t, json.Unmarshal(r["envelope"], &envelope)); envelope == nil {
			continue
		}
		signed, err := declaration.ParseSigned(envelope)
		must(c.t, err)
		signed.Statement.DeclaredAt = signed.Statement.DeclaredAt.Add(-time.Hour)
		e, err := declaration.Sign(declaration.PayloadType, signed.Statement.Format(), towntest.Officer())
		must(c.t, err)
		older, err := json.Marshal(e.Format())
		must(c.t, err)
		text = strings.Replace(text, string(r["envelope"]), string(older), 1)
	}
	c.write("a.pending", text)
}

// unseen prepares a.yaml as the desk does after an interruption.
func (c *clerk) unseen() (*office.Plan, error) {
	c.t.Helper()
	source, err := office.Signed(c.path("a.yaml"), c.read("a.yaml"), c.Workspace)
	must(c.t, err)
	return c.Prepare(c.t.Context(), source)
}

func TestLinkedRecordsArePublishedOnceWhereverSendingStops(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for shape, link := range map[string]func(r *rand.Rand, i, n int) int{
		"forward chain":  func(_ *rand.Rand, i, n int) int { return min(i+1, n-1) },
		"backward chain": func(_ *rand.Rand, i, _ int) int { return max(i-1, 0) },
		"one circle":     func(_ *rand.Rand, i, n int) int { return (i + 1) % n },
		"distant pairs":  func(_ *rand.Rand, i, n int) int { return n - 1 - i },
		"hub":            func(_ *rand.Rand, _, n int) int { return n / 2 },
		"random":         func(r *rand.Rand, _, n int) int { return r.IntN(n) },
	} {
		t.Run(shape, func(t *testing.T) {
			c := newClerk(t)
			for seed := range testenv.Pick(ways, 3*ways) {
				t.Log("seed", seed)
				random := rand.New(rand.NewPCG(uint64(seed), uint64(len(shape))))
				to := make([]int, 1+random.IntN(24))
				for i := range to {
					to[i] = link(random, i, len(to))
				}
				c.dir = t.TempDir()
				c.BatchSize = 2 + random.IntN(5)
				c.publishWithStops(random, fmt.Sprintf("s%d-", seed), to, seed%ways)
			}
		})
	}
}

func (c *clerk) publishWithStops(random *rand.Rand, prefix string, to []int, way int) {
	t, others := c.t, c.size()
	plan := c.plan(c.write("a.yaml", linked(prefix, to)))
	for run := 0; c.stop(plan, (way+run)%ways, 1+random.IntN(len(to))) != nil; run++ {
		s := plan.Standing()
		if got := c.size() - others; s.InLog != got || s.InLog+s.Unsure+s.Unsent != len(to) || run > 4*len(to) {
			t.Fatalf("after run %d, Standing() = %+v, and the log has %d of %d", run, s, got, len(to))
		}
		if random.IntN(3) == 0 { // A colleague takes the next number.
			other := &clerk{c.Office, t, c.town, t.TempDir()}
			others += len(other.publish("b.yaml", pledge(fmt.Sprint(prefix, "other", run))).Files)
		}
		if s.InLog == 0 || random.IntN(2) == 0 {
			plan = c.plan(c.path("a.yaml"))
			continue
		}
		var err error
		plan, err = c.unseen()
		must(t, err)
	}
	c.wantSize(uint64(others + len(to)))
	if got := c.receipts(); got != len(to) || c.has("a.pending") {
		t.Fatalf("%d of %d records have receipts; a.pending is left: %t", got, len(to), c.has("a.pending"))
	}
	for i, j := range to {
		got, want := c.newest(fmt.Sprint(prefix, i)).Body.GetReplaces(), c.newest(fmt.Sprint(prefix, j)).Statement.Subject.String()
		if i != j && !slices.Equal(got, []string{want}) {
			t.Fatalf("record %d names %v, want %s", i, got, want)
		}
	}
	if s := c.plan(c.dir).Parts[0].Skipped; s == nil || s.Likeness != office.Same {
		t.Fatalf("a further run takes the file for %+v, want the same as in the log", s)
	}
}

func (c *clerk) newest(name string) *client.Record {
	c.t.Helper()
	rec, err := c.Node.Newest(c.t.Context(), name, declaration.Commitment)
	must(c.t, err)
	return rec
}

func TestRecordThatIsNamedByNumberKeepsIt(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.BatchSize = 2
	c.publish("a.yaml", strings.Replace(linked("p", []int{3, 1, 2, 3, 4}), "[p3]", "[com/4]", 1))
	if got := c.newest("com/4").Body.GetNickname(); got != "p3" {
		t.Errorf("com/4 is %s, want p3", got)
	}
	if c.plan(c.path("a.yaml")).Count() > 0 {
		t.Error("the same command would publish the file again")
	}
}

func TestCircleThatNoBatchHoldsIsRefusedUnsent(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	c := newClerk(t)
	to := make([]int, c.Node.Known().Limits.BatchStatements+1)
	for i := range to {
		to[i] = (i + 1) % len(to)
	}
	_, err := c.prepare(c.write("a.yaml", linked("p", to)))
	wantFault(t, err, office.Refusal, "in a circle")
}

func TestRestIsSignedUnseenOnlyAsItWasAgreed(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.BatchSize = 2
	text := linked("p", []int{0, 1, 2, 3, 4})
	if c.stop(c.plan(c.write("a.yaml", text)), killed, 1) == nil {
		t.Fatal("it did not stop")
	}
	other := c.colleague()
	other.dir = c.dir
	_, err := other.unseen()
	wantFault(t, err, office.Refusal, "only a part")
	c.write("a.yaml", text+"replaces: [p0]\n")
	_, err = c.unseen()
	wantFault(t, err, office.Refusal, "only a part")
	c.write("a.yaml", text)
	c.Workspace.Language = "nl"
	_, err = c.unseen()
	wantFault(t, err, office.Refusal, "only a part")
}

func TestEachBatchOfChangesWaitsWithItsNotices(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newClerk(t, towntest.TwoSignatures(t))
	c.BatchSize = 1
	c.publish("p.yaml", linked("p", []int{0, 1, 2}))
	plan := c.plan(c.write("a.yaml", "withdraw: p0\nreason: Gone.\n---\nwithdraw: p1\nreason: Gone.\n---\nwithdraw: p2\nreason: Gone.\n"))
	second := c.colleague()
	for done := 0; done < 6; done += 2 {
		_, err := c.send(plan)
		want := office.Standing{InLog: done, Waiting: 2, Unsent: 4 - done}
		if got, _ := office.StandingOf(c.path("a.yaml")); !errors.Is(err, client.ErrWaiting) || got != want || !office.AwaitsSecond(c.path("a.yaml")) {
			t.Fatalf("Send() = %v with %+v, want it to wait with %+v", err, got, want)
		}
		waiting, err := second.Waiting(t.Context())
		must(t, err)
		_, err = second.Approve(t.Context(), waiting[0])
		must(t, err)
		must(t, c.Follow(t.Context(), c.path("a.yaml"), false))
		plan, err = c.unseen()
		must(t, err)
	}
	_, err := c.send(plan)
	must(t, err)
	c.wantSize(9)
}

func TestRefusalAfterAColleaguesChangeLeavesTheRestToMend(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.publish("cameras.yaml", towntest.Cameras())
	c.BatchSize = 2
	text := linked("p", []int{0, 1, 2, 3})
	plan := c.plan(c.write("a.yaml", text+"scope: [dep/1]\n"))
	c.publish("gone.yaml", "withdraw: dep/1\nreason: Gone.\n")
	_, err := c.send(plan)
	wantBreach(t, err, "p3")
	if got, want := plan.Standing(), (office.Standing{InLog: 2, Unsent: 2}); got != want {
		t.Errorf("Standing() = %+v, want %+v", got, want)
	}
	c.publish("a.yaml", text)
	c.wantSize(8)
}

func TestAbandonedSourceGetsItsReceiptsAndPublishesNoMore(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.BatchSize = 2
	for i, way := range []int{unsent, killed} {
		if c.stop(c.plan(c.write("a.yaml", linked(fmt.Sprint("p", way), []int{0, 1, 2, 3, 4}))), way, 3) == nil {
			t.Fatal("it did not stop")
		}
		got, err := c.Abandon(t.Context(), c.path("a.pending"))
		if err != nil || len(got.Files) != 2*i || c.has("a.pending") {
			t.Errorf("Abandon() = %+v, %v, want %d receipts and no pending file", got, err, 2*i)
		}
	}
	c.wantSize(2 + 4)
}

func TestNoReceiptOverwritesAnother(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.publish("a.yaml", towntest.Cameras()+"---\n"+pledge("station-square-cameras-data")) // two kinds, one nickname
	c.publish("a.yaml", keep(5))
	c.publish("a.yaml", keep(3))
	if got, want := c.receipts(), c.size(); got != want || !c.has("a.entry-0.receipt") {
		t.Errorf("%d of %d entries have a receipt", got, want)
	}
}

// A long file learns the nicknames from a list. The node itself would let that of a withdrawn record pass.
func TestLongFileCannotTakeANickname(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newClerk(t)
	c.publish("old.yaml", linked("p", make([]int, 102))) // more than a page
	c.publish("gone.yaml", "withdraw: p101\nreason: It is over.\n")
	c.BatchSize = 1
	for _, taken := range []string{"p0", "p101"} {
		if _, err := c.prepare(c.write("a.yaml", pledge("free")+"---\n"+pledge(taken))); err == nil || !strings.Contains(err.Error(), "already belongs") {
			t.Errorf("Prepare() = %v for the nickname %s", err, taken)
		}
	}
}
