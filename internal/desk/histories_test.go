package desk_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/histories"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// Five readers compare a revision, and each has the city's history from another store. An officer
// must be shown the weakenings that the public will read.
func TestAllReadersSeeTheSameWeakenings(t *testing.T) {
	t.Parallel()
	every := testenv.Size(6, testenv.Pick(6, 1))
	for i, c := range histories.All() {
		if (i+3)%every != 0 { // The first of the sample is a record that is withdrawn and published anew.
			continue
		}
		t.Run(c.Name, func(t *testing.T) {
			t.Parallel()
			o := startDesk(t, false, towntest.TwoSignatures(t))
			for n, text := range c.Before {
				o.publishWithColleague(write(t, o.dir, fmt.Sprint(n, ".yaml"), []byte(text)))
			}
			file := write(t, o.dir, "last.yaml", []byte(c.Batch))
			page := o.visit("drafts/last/check").shows(say("desk.sign.button"))
			seen, first := o.publishWithColleague(file)
			if _, waited := seen["approve"]; waited != c.NeedsTwo {
				t.Errorf("it waited for a second signature: %t, want %t", waited, c.NeedsTwo)
			}
			seen["index"], seen["watch"] = o.indexed(first), watched(t, c)
			for reader, all := range seen {
				if got := histories.Weakenings(all); !slices.Equal(got, c.Weakens) {
					t.Errorf("%s says that it weakens %q, want %q", reader, got, c.Weakens)
				}
			}
			if got, want := weakeningsOn(page), weakSentences(seen["index"]); !slices.Equal(got, want) {
				t.Errorf("the desk says that it weakens %q, and the index %q", got, want)
			}
		})
	}
}

// publishWithColleague publishes a file, with a second signature if the node asks for one. It returns
// the changes that "publish" and "approve" have shown, and the index of the first entry.
func (o *workplace) publishWithColleague(file string) (shown map[string][]changes.Change, first uint64) {
	t, ctx := o.t, o.t.Context()
	t.Helper()
	officer, colleague := o.Office(t, towntest.Officer()), o.Office(t, towntest.Colleague())
	sources, err := office.Load([]string{file}, officer.Workspace)
	must(t, err)
	plan, err := officer.Prepare(ctx, sources...)
	must(t, err)
	shown = map[string][]changes.Change{"publish": nil}
	for _, c := range plan.Parts[0].Changes {
		shown["publish"] = append(shown["publish"], c.Changes...)
	}
	receipts, err := officer.Send(ctx, plan, nil)
	if !errors.Is(err, client.ErrWaiting) {
		must(t, err)
		return shown, receipts.First
	}
	waiting, err := colleague.Waiting(ctx)
	must(t, err)
	shown["approve"] = slices.Concat(waiting[0].Changes...)
	first, err = colleague.Approve(ctx, waiting[0])
	must(t, err)
	return shown, first
}

// indexed returns the changes that an index of the town's log has, from an entry on.
func (o *workplace) indexed(first uint64) (all []changes.Change) {
	t, ctx := o.t, o.t.Context()
	t.Helper()
	trust, err := receipt.ParseTrust(read(t, o.Trust))
	must(t, err)
	files, err := o.Client.Files()
	must(t, err)
	logs, err := local.OfCity(ctx, files, o.URL, trust, nil, "")
	must(t, err)
	must(t, logs.Use(ctx, local.Options{NoSearch: true, Now: time.Now}, func(x *index.Index) error {
		return x.Read(ctx, "", func(v *index.View) error {
			page, _, err := v.Changes(ctx, index.ChangeQuery{})
			for _, c := range page {
				if c.Record.Index >= first {
					all = append(all, c.Change)
				}
			}
			return err
		})
	}))
	return all
}

// watched returns the changes that a watch reports of a case's last batch. A watch follows only
// alliances, so the city is a member of one in memory.
func watched(t *testing.T, c histories.Case) (all []changes.Change) {
	t.Helper()
	n := alliancetest.NewInternet(t)
	w, err := watch.New(watch.Options{
		Root: n.Root, Open: n.Open, Members: []string{towntest.City},
		Now: func() time.Time { return n.Now },
		Emit: func(e watch.Event) {
			if e.Changes != nil { // The events of other logs come from other goroutines.
				all = append(all, e.Changes...)
			}
		},
	})
	must(t, err)
	before, last := c.Drafts(t)
	histories.Append(n.Logs[towntest.City], slices.Concat(before...)...)
	n.Beat(time.Hour)
	must(t, w.Round(t.Context()))
	all = nil
	histories.Append(n.Logs[towntest.City], last...)
	must(t, w.Round(t.Context()))
	return all
}

func weakeningsOn(page *tab) (sentences []string) {
	for _, item := range elements(page.doc, "li") {
		if attr(item, "class") == "weakens" && attr(item.Parent.Parent.Parent, "class") == "with-side" { // not those in a preview
			sentences = append(sentences, textOf(elements(item, "p")[0]))
		}
	}
	slices.Sort(sentences)
	return sentences
}

func weakSentences(all []changes.Change) (sentences []string) {
	for _, line := range changes.Group(all) {
		if line[0].Effect == changes.Weakens {
			sentence := line.Sentence(words.English(), describe.NameFromID(towntest.City))
			sentences = append(sentences, strings.Join(strings.Fields(sentence.String()), " "))
		}
	}
	slices.Sort(sentences)
	return sentences
}
