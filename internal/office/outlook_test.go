package office_test

import (
	"context"
	"crypto/rand"
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// amending returns a shorthand file by which use/1 keeps video for so many days.
func (c *clerk) amending(name string, days int) *office.Source {
	c.t.Helper()
	sources, err := office.Load([]string{c.write(name+".yaml", keep(days))}, c.Workspace)
	must(c.t, err)
	return sources[0]
}

// whole returns a long form that says the same as amending.
func (c *clerk) whole(name string, days int) *office.Source {
	c.t.Helper()
	body := c.planOf(c.amending("template", days)).Parts[0].Unsigned[0].Body
	long := &draft.Draft{Operation: declaration.Amend, Target: "use/1", Provenance: declaration.CityOwn, Body: body}
	return office.Shown(c.path(name+".jsonl"), nil, []*draft.Draft{long})
}

func (c *clerk) planOf(sources ...*office.Source) *office.Plan {
	c.t.Helper()
	plan, err := c.Prepare(c.t.Context(), sources...)
	must(c.t, err)
	return plan
}

type form func(c *clerk, name string, days int) *office.Source

func TestLongFormIsComparedWithTheFileBeforeIt(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for name, first := range map[string]form{"shorthand": (*clerk).amending, "long form": (*clerk).whole} {
		t.Run(name, func(t *testing.T) {
			c := newClerk(t)
			c.publish("cameras.yaml", towntest.Cameras())
			plan := c.planOf(first(c, "a", 2), c.whole("b", 5)) // The log says 7.
			if got, want := weakenings(plan.Parts[1]), []string{"use/1 data_use.retention P2D > P5D"}; !slices.Equal(got, want) {
				t.Errorf("the second file weakens %q, want %q", got, want)
			}
			_, err := c.send(plan)
			must(t, err)
		})
	}
}

// hangUp is a source of nonces that ends a run after it has read the log, and before it sends.
type hangUp context.CancelFunc

func (h hangUp) Read(b []byte) (int, error) {
	h()
	return rand.Read(b)
}

func TestLongFormIsComparedWithWhatAnEarlierRunSigned(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.publish("cameras.yaml", towntest.Cameras())
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	broken := *c.Office
	broken.Rand = hangUp(cancel)
	if _, err := broken.Send(ctx, c.planOf(c.amending("a", 2)), nil); err == nil || !c.has("a.pending") {
		t.Fatalf("Send() = %v, want an error and a pending file", err)
	}
	c.wantSize(2)

	plan := c.planOf(c.amending("a", 2), c.whole("b", 5))
	if got, want := weakenings(plan.Parts[1]), []string{"use/1 data_use.retention P2D > P5D"}; !slices.Equal(got, want) {
		t.Errorf("the second file weakens %q, want %q", got, want)
	}
	_, err := c.send(plan)
	must(t, err)
}

func TestLongFormNoticesAColleaguesChange(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newClerk(t)
	c.publish("cameras.yaml", towntest.Cameras())
	plan := c.planOf(c.whole("a", 5))
	c.publish("theirs.yaml", keep(1))
	_, err := c.send(plan)
	wantFault(t, err, office.Refusal, "use/1 was changed meanwhile")

	// The colleague comes between two files of one run.
	plan = c.planOf(c.amending("b", 2), c.whole("c", 3))
	_, err = c.Send(t.Context(), plan, func(office.Progress) {
		if !c.has("between.yaml") {
			c.publish("between.yaml", keep(1))
		}
	})
	wantFault(t, err, office.Refusal, "use/1 was changed meanwhile")
}

func TestChangeThatWouldUndoAnEarlierOneIsRefused(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.publish("cameras.yaml", towntest.Cameras())
	for _, first := range []form{(*clerk).amending, (*clerk).whole} {
		a, b := first(c, "a", 2), c.amending("b", 5)
		_, err := c.Prepare(t.Context(), a, b)
		wantFault(t, err, office.Refusal, a.File+" and "+b.File+" both change use/1")
	}
	_, err := c.prepare(c.write("both.yaml", keep(2)+"---\n"+keep(5)))
	wantFault(t, err, office.Refusal, "both.yaml changes use/1 twice")
	c.wantSize(2)
}
