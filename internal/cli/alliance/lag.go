package alliance

import (
	"context"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
)

// lagsAtOnce is how many logs are looked at side by side.
const lagsAtOnce = 8

// lags lists the members whose nodes or witnesses are silent, and those whose logs are. A log that lives has its witnesses sign a new head
// once an hour, also when nothing happens.
func lags(ctx context.Context, a *app.App, in *app.Registry, th logtime.Thresholds) (out []problem) {
	members := in.Members()
	found := make([][]problem, len(members))
	var group errgroup.Group
	group.SetLimit(lagsAtOnce)
	for i, m := range members {
		if m.Left {
			continue
		}
		group.Go(func() error {
			found[i] = nodeIsSilent(ctx, a, in, m)
			if says := logIsSilent(ctx, a, in, m, th); says != "" {
				found[i] = append(found[i], problem{fmt.Sprintf("the log of %s: %s", m.ID(), says), "ask the city: its node says at " + m.Entry.GetHttp() + "/readyz what it waits for"})
			}
			return nil
		})
	}
	_ = group.Wait() // each has said why
	return slices.Concat(found...)
}

// nodeIsSilent looks whether a member's node answers, and whether its witness signs.
func nodeIsSilent(ctx context.Context, a *app.App, in *app.Registry, m *roster.Member) []problem {
	place, w := m.Entry.GetHttp()+"/log", in.Newest.Witness(m.ID())
	if w != nil {
		place = client.WitnessURL(w.URL, in.Newest.Terms.Registry.Origin)
	}
	node, err := a.Nodes.Web(place)
	if err == nil {
		_, err = client.NewLogReader(node).Checkpoint(ctx)
	}
	switch {
	case err == nil:
		return nil
	case w != nil && client.IsNotFound(err):
		return []problem{{"the witness " + m.ID() + " signs nothing", "a new one signs within minutes; one that lost its disk needs a new key: cityproof member change --new"}}
	}
	return []problem{{"the node of " + m.ID() + " does not answer", "ask the city whether it runs, at " + m.Entry.GetHttp()}}
}

// logIsSilent says for how long nothing of a member's log became final, if that is too long.
func logIsSilent(ctx context.Context, a *app.App, in *app.Registry, m *roster.Member, th logtime.Thresholds) string {
	head, err := a.AskFinal(ctx, in.Newest, m.Origin())
	if err != nil {
		return "could not tell how long it has been silent: " + err.Error()
	}
	if head == nil {
		if client.QuorumIsPrivate(in.Newest) {
			return "nothing in it is final yet. " + app.PrivateHint
		}
		return "nothing in it is final yet"
	}
	silence := a.Now().Sub(time.Unix(head.Time(), 0))
	if light := th.Light(silence); light != logtime.Green {
		return fmt.Sprintf("%s, silent for %s", term.LightWord(light), term.Span(silence))
	}
	return ""
}
