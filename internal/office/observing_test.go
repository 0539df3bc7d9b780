package office_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/observatory"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/observing"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestAVersionCountsOnlyOnceItIsPublished(t *testing.T) {
	o := towntest.Start(t).Office(t, towntest.Officer())
	publish := func(ctx context.Context, drafts *office.Source) error {
		plan, err := o.Prepare(ctx, drafts)
		if err == nil {
			_, err = o.Send(ctx, plan, nil)
		}
		return err
	}
	errBroken, errOffline := errors.New("broken file"), errors.New("offline")
	offline := func(context.Context, *office.Source) error { return errOffline }
	broken := observatory.Snapshot{At: o.Now().Add(-2 * time.Hour), Load: func() ([]byte, error) { return nil, errBroken }}
	sound := observatory.Snapshot{At: o.Now().Add(-time.Hour), Load: func() ([]byte, error) {
		return []byte("ID,Name,Purpose\n1,Parking checks,Finds cars without a permit\n2,Letter sorting,Sends letters to the right desk\n"), nil
	}}
	dir := t.TempDir()
	for _, c := range []struct {
		name    string
		newest  observatory.Snapshot
		publish func(context.Context, *office.Source) error
		shown   string
		err     error
	}{
		{"the newest version is broken", broken, publish, "[skipped]", errBroken},
		{"a dry run", sound, nil, "[skipped new new]", nil},
		{"sending fails", sound, offline, "[skipped new new]", errOffline},
		{"sending works", sound, publish, "[skipped new new]", nil},
		{"the log has it", sound, publish, "[skipped]", nil},
	} {
		store, err := observatory.Open(dir)
		must(t, err)
		run := &observing.Run{
			Source: observatory.Source{Name: "list", Format: importer.Table, From: "https://dorp.example/list.csv", Language: "en", Country: "NL", Organisation: "Dorp"},
			Config: &observatory.Config{Observer: observatory.Observer{Name: "De Stadskrant", Contact: "data@stadskrant.example"}},
			Store:  store, Workspace: o.Workspace, Now: o.Now, Publish: c.publish,
			Load: func(v observatory.Snapshot) ([]byte, error) { return v.Load() },
		}
		must(t, run.Recall(t.Context(), o.Node))
		var shown []string
		err = run.Replay(t.Context(), []observatory.Snapshot{broken, c.newest}, func(step observing.Step) error {
			if step.Skipped != nil {
				shown = append(shown, "skipped")
			}
			for _, e := range step.Events {
				shown = append(shown, string(e.Kind)+e.Problem)
			}
			return nil
		})
		store.Close()
		_, isUnread := errors.AsType[*observing.UnreadError](err)
		if !errors.Is(err, c.err) || isUnread != errors.Is(err, errBroken) || fmt.Sprint(shown) != c.shown {
			t.Fatalf("%s: Replay() = %v and shows %v, want %v and %s", c.name, err, shown, c.err, c.shown)
		}
		if store.Position.Equal(sound.At) != (err == nil) {
			t.Errorf("%s: the next run begins at %v", c.name, store.Position)
		}
	}
}
