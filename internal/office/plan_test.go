package office_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/histories"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestPrepareNumbersAcrossFilesAndSendsNothing(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.write("a.yaml", pledge("a")+"---\n"+pledge("b"))
	c.write("b.yaml", pledge("c"))
	plan := c.plan(c.dir)
	if got := subjects(plan.Parts[0].Unsigned) + ", " + subjects(plan.Parts[1].Unsigned); got != "com/1 com/2, com/3" || plan.Count() != 3 {
		t.Errorf("the plan has %s, and counts %d", got, plan.Count())
	}
	c.wantSize(0)
	if c.has("a.pending") {
		t.Error("Prepare has signed")
	}
}

func TestPlanHasWhatAChangeWeakensAndItsNotice(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.publish("cameras.yaml", towntest.Cameras()+"---\n"+pledge("short")+"scope: [station-square-cameras-data]\n")
	plan := c.plan(c.write("keep.yaml", keep(60)))
	must(t, c.Review(t.Context(), plan))
	part := plan.Parts[0]
	if got := subjects(part.Unsigned); got != "use/1 not/1" {
		t.Errorf("the plan has %s, want the change and its notice", got)
	}
	if got, want := weakenings(part), []string{"use/1 data_use.retention P7D > P60D"}; !slices.Equal(got, want) {
		t.Errorf("it weakens %q, want %q", got, want)
	}
	promises := slices.DeleteFunc(part.Notes, func(n review.Note) bool { return n.Kind != review.Promise })
	if len(promises) != 1 || promises[0].Other != "com/1" {
		t.Errorf("it may break %+v, want com/1", promises)
	}

	plan = c.plan(c.write("gone.yaml", "withdraw: dep/1\nreason: Gone.\n"))
	if got := fmt.Sprint(plan.InForce); got != "[{use/1 station-square-cameras-data dep/1}]" {
		t.Errorf("in force stay %s, want the cameras' data use", got)
	}
}

// The log does not have the withdrawal yet when the second file is compared.
func TestPlanComparesWithEarlierFilesOfTheRun(t *testing.T) {
	t.Parallel()
	all := histories.All()
	h := all[slices.IndexFunc(all, func(h histories.Case) bool { return h.Name == "withdrawn and published anew" })]
	c := newClerk(t)
	c.publish("first.yaml", h.Before[0])
	plan := c.plan(c.write("gone.yaml", h.Before[1]), c.write("anew.yaml", h.Batch))
	if got := weakenings(plan.Parts[1]); !slices.Equal(got, h.Weakens) {
		t.Errorf("the second file weakens %q, want %q", got, h.Weakens)
	}
}

func TestLongFormShowsItsChangesAndGetsNoNotice(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.publish("cameras.yaml", towntest.Cameras())
	whole := c.plan(c.write("keep.yaml", keep(60))).Parts[0].Unsigned[0]
	long := &draft.Draft{Operation: declaration.Amend, Target: "use/1", Provenance: declaration.CityOwn, Body: whole.Body}
	plan, err := c.Prepare(t.Context(), office.Composed(c.dir, "amend", "use/1", long))
	must(t, err)
	if part := plan.Parts[0]; subjects(part.Unsigned) != "use/1" || len(weakenings(part)) != 1 {
		t.Errorf("the plan has %s, and weakens %q", subjects(part.Unsigned), weakenings(part))
	}
}

func TestHistoryKeepsEveryFailedRead(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	use := declaration.Subject{Kind: declaration.DataUse, Number: 1}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	for name, ask := range map[string]func(*office.History){
		"Previous":  func(h *office.History) { h.Previous(use) },
		"WasOwn":    func(h *office.History) { h.WasOwn(use) },
		"Record":    func(h *office.History) { h.Record(use) },
		"Namesakes": func(h *office.History) { h.Namesakes(use.Kind, "") },
	} {
		for ctx, fails := range map[context.Context]bool{t.Context(): false, ended: true} {
			h := office.NewHistory(ctx, c.Node)
			ask(h)
			if failed := h.Err() != nil; failed != fails {
				t.Errorf("after %s: Err() = %v, want an error: %t", name, h.Err(), fails)
			}
		}
	}
}

func TestPublishedFileIsSkippedAmongSeveral(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.publish("a.yaml", pledge("a"))
	c.write("b.yaml", pledge("b"))
	plan := c.plan(c.dir)
	if s := plan.Parts[0].Skipped; s == nil || s.Likeness != office.Same || plan.Count() != 1 || len(plan.ToSend()) != 1 {
		t.Errorf("the first file has %+v, and the plan counts %d", s, plan.Count())
	}
}

func TestValidatorNeedsNoNode(t *testing.T) {
	t.Parallel()
	c := &clerk{t: t, dir: t.TempDir()}
	system, use, _ := strings.Cut(towntest.Cameras(), "---\n")
	c.write("a.yaml", use)
	c.write("b.yaml", system)
	c.write("c.yaml", pledge("a")+"scope: [elsewhere]\n")
	c.write("d.yaml", strings.Replace(pledge("b"), "text: We keep b.\n", "", 1))
	sources, err := office.Load([]string{c.dir}, shorthand.Workspace{Language: "en", Country: "NL"})
	must(t, err)
	var v office.Validator
	var got []string
	for _, s := range sources {
		results, outside, err := v.Check(s, towntest.City, time.Now())
		must(t, err)
		got = append(got, fmt.Sprint(len(office.Problems(results)), outside))
	}
	if want := []string{"0 []", "0 []", "0 [elsewhere]", "1 []"}; !slices.Equal(got, want) {
		t.Errorf("problems and assumed names: %q, want %q", got, want)
	}
}
