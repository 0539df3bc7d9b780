package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
)

// thresholds are the silences from which a log is shown amber and red.
type thresholds struct{ logtime.Thresholds }

func (t *thresholds) flags(cmd *cobra.Command) {
	cmd.Flags().DurationVar(&t.Amber, "amber", logtime.Default.Amber, "show a log amber that has been silent for so long")
	cmd.Flags().DurationVar(&t.Red, "red", logtime.Default.Red, "and red after so long")
}

// lightWord is a light as text shows it; green is nothing to look at.
func lightWord(l logtime.Light) string { return strings.ToUpper(string(l)) }

// span is a duration as people read it, in its two largest units.
func span(d time.Duration) string {
	switch {
	case d < time.Minute:
		return fmt.Sprintf("%d s", d/time.Second)
	case d < time.Hour:
		return fmt.Sprintf("%d min", d/time.Minute)
	case d < 48*time.Hour:
		return fmt.Sprintf("%d h %d min", d/time.Hour, d%time.Hour/time.Minute)
	}
	return fmt.Sprintf("%d days", d/(24*time.Hour))
}

// lagsAtOnce is how many logs are looked at side by side.
const lagsAtOnce = 8

// lags lists the members whose nodes or witnesses are silent, and those whose logs are. A log that lives has its witnesses sign a new head
// once an hour, also when nothing happens.
func (a *App) lags(ctx context.Context, in *alliance, th logtime.Thresholds) (out []problem) {
	members := in.Members()
	found := make([][]problem, len(members))
	var group errgroup.Group
	group.SetLimit(lagsAtOnce)
	for i, m := range members {
		if m.Left {
			continue
		}
		group.Go(func() error {
			found[i] = a.nodeIsSilent(ctx, in, m)
			if says := a.logIsSilent(ctx, in, m, th); says != "" {
				found[i] = append(found[i], problem{fmt.Sprintf("the log of %s: %s", m.ID(), says), "ask the city: its node says at " + m.Entry.GetHttp() + "/readyz what it waits for"})
			}
			return nil
		})
	}
	_ = group.Wait() // each has said why
	return slices.Concat(found...)
}

// nodeIsSilent looks whether a member's node answers, and whether its witness signs.
func (a *App) nodeIsSilent(ctx context.Context, in *alliance, m *roster.Member) []problem {
	place, w := m.Entry.GetHttp()+"/log", in.newest.Witness(m.ID())
	if w != nil {
		place = client.WitnessURL(w.URL, in.newest.Terms.Registry.Origin)
	}
	node, err := a.nodes.web(place)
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
func (a *App) logIsSilent(ctx context.Context, in *alliance, m *roster.Member, th logtime.Thresholds) string {
	head, err := a.askFinal(ctx, in.newest, m.Origin())
	if err != nil {
		return "could not tell how long it has been silent: " + err.Error()
	}
	if head == nil {
		return "nothing in it is final yet"
	}
	silence := a.Now().Sub(time.Unix(head.Time(), 0))
	if light := th.Judge(silence); light != logtime.Green {
		return fmt.Sprintf("%s, silent for %s", lightWord(light), span(silence))
	}
	return ""
}
