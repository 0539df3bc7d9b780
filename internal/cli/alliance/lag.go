package alliance

import (
	"context"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/hedge"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// lagsAtOnce is how many logs are checked in parallel.
const lagsAtOnce = 8

// lags lists the silent nodes, witnesses and logs. A healthy log gets an anchor at least twice a day, even if nothing
// is published.
func lags(ctx context.Context, a *app.App, in *remote.Registry, roll *remote.RollCall, witnesses map[string]remote.Signing, th logtime.Thresholds) []problem {
	members := in.Members()
	found := make([][]problem, len(members))
	var group errgroup.Group
	group.SetLimit(lagsAtOnce)
	for i, m := range members {
		if m.Left {
			continue
		}
		group.Go(func() error {
			limited, cancel := roll.Limit(ctx, in.Newest)
			defer cancel()
			if found[i] = nodeIsSilent(limited, a, m, witnesses); found[i] == nil {
				found[i] = append(notReady(ctx, a, m), stranded(ctx, a, members, m)...)
			}
			if says := logIsSilent(ctx, a, in, m, th); says != "" {
				found[i] = append(found[i], problem{fmt.Sprintf("the log of %s: %s", m.ID(), says), "ask the city: its node says at " + m.Entry.GetHttp() + "/readyz what it waits for"})
			}
			return nil
		})
	}
	_ = group.Wait() // the goroutines return no errors
	return slices.Concat(found...)
}

// nodeIsSilent returns a problem if a member's node does not answer or its witness does not sign.
func nodeIsSilent(ctx context.Context, a *app.App, m *roster.Member, witnesses map[string]remote.Signing) []problem {
	readyz := m.Entry.GetHttp() + "/readyz"
	away := []problem{{"the node of " + m.ID() + " does not answer, or is recovering its log", "ask the city; a node that runs says why at " + readyz}}
	w, isWitness := witnesses[m.ID()]
	switch {
	case !isWitness:
		note, err := a.Nodes.HeadAt(ctx, m.Entry.GetHttp()+"/log")
		if err == nil { // A proxy may answer every path with a page of its own.
			_, err = checkpoint.Unverified(note)
		}
		if err != nil {
			return away
		}
	case !w.Answers:
		return away
	case w.Last.Sub(a.Now()) > logtime.MaxLead:
		return []problem{{"the witness " + m.ID() + " has signed a time in the future, " + w.Last.Format(time.RFC3339), "have the city set its clock and update its program; " + remote.AheadAdvice}}
	case w.Err != nil && !w.HasHead:
		return []problem{{
			"the witness " + m.ID() + " signs nothing",
			"a new one signs within minutes; after a lost disk it needs a new key (cityproof member change --new), and then a root.json that names it",
		}}
	case w.Err != nil:
		what := "the witness " + m.ID() + " has stopped signing"
		if !w.Last.IsZero() {
			what += "; it last signed on " + w.Last.Format("2006-01-02 at 15:04 UTC")
		}
		return []problem{{what + " (" + term.Clip(w.Err.Error(), maxReason) + ")", "ask the city to check its node's clock, its disk and " + readyz}}
	}
	return nil
}

// maxReason bounds what status repeats of a witness's refusal, in columns.
const maxReason = 300

// notReady returns a problem if a member's node says that it is not ready. Nothing else shows at once that a repair, such as
// new log keys, has not reached the node.
func notReady(ctx context.Context, a *app.App, m *roster.Member) []problem {
	node, err := a.Nodes.Web(m.Entry.GetHttp())
	if err == nil {
		_, err = node.Get(ctx, "readyz", 1<<10)
	}
	if err == nil || client.IsNotFound(err) { // A proxy may hide that path.
		return nil
	}
	return []problem{{"the node of " + m.ID() + " is not ready, so the city may be unable to publish", "it says why at " + m.Entry.GetHttp() + "/readyz"}}
}

// lagTimeout is how long one node may take to show the end of a log.
const lagTimeout = 30 * time.Second

// logIsSilent describes how long a member's log has had no anchor. It returns "" if the log is green. A fresh
// cosignature shows no life, because asking for the final head renews it (T-23).
func logIsSilent(ctx context.Context, a *app.App, in *remote.Registry, m *roster.Member, th logtime.Thresholds) string {
	head, err := a.Nodes.NewestFinal(ctx, in.Newest, m.Origin())
	if err != nil {
		return "could not tell how long it has been silent: " + err.Error()
	}
	if head == nil {
		if client.QuorumIsPrivate(in.Newest) {
			return "nothing in it is final yet, which is normal just after admission. If that lasts, " + m.Entry.GetHttp() + "/readyz says whether its node lacks peers.allow_private"
		}
		return "nothing in it is final yet"
	}
	lag, err := hedge.First(ctx, client.NodesFor(in.Newest, m.Entry.GetHttp()), lagTimeout, func(ctx context.Context, node string) (logtime.Lag, error) {
		log, _, err := client.LogAt(ctx, a.Nodes.Open, node, head.Head.Origin)
		if err != nil {
			return logtime.Lag{}, err
		}
		return audit.Lag(ctx, log, head.Head, in.Roster, m, a.Now(), th)
	})
	if !lag.Known { // It has been silent at least since its newest head was signed.
		lag.Silence = a.Now().Sub(time.Unix(head.Time(), 0))
		lag.Light = th.Light(lag.Silence)
	}
	switch {
	case lag.Light != logtime.Green:
		return fmt.Sprintf("%s, silent for %s", term.LightWord(lag.Light), term.Span(lag.Silence))
	case err != nil:
		return "could not tell how long it has been silent: " + term.Clip(err.Error(), maxReason)
	case !lag.Known && head.Head.Size > 0:
		return "no anchor dates its newest entries yet"
	}
	return ""
}

// stranded lists the logs that a member's mirror or witness can't follow. Each signs only one history, so it stays
// behind for good if that was a thief's.
func stranded(ctx context.Context, a *app.App, members []*roster.Member, at *roster.Member) (out []problem) {
	if at.SharesProcess { // Its host keeps the copies, and is asked itself. Asking each town about each log takes minutes.
		return nil
	}
	for _, m := range members {
		if m.Left || m.InDoubt() || m.LastEnd().Origin != m.Origin() {
			continue
		}
		for _, place := range []func(node, origin string) string{client.MirrorURL, client.WitnessURL} {
			note, err := a.Nodes.HeadAt(ctx, place(at.Entry.GetHttp(), m.Origin()))
			if err != nil && !client.IsNotFound(err) {
				return out // Don't wait for this node once for each log.
			}
			if missedEnd(m, note) {
				out = append(out, problem{
					fmt.Sprintf("%s is stuck at a head that former keys of %s signed. It sees no new records or erasures of that city.", at.ID(), m.ID()),
					"if this lasts, move the log: cityproof alliance move --help",
				})
				break
			}
		}
	}
	return out
}

// missedEnd reports whether a note is by a member's former log keys, and is not the head at which those ended.
func missedEnd(m *roster.Member, note []byte) bool {
	return slices.ContainsFunc(m.Stopped, func(s roster.Stopped) bool {
		if s.Log == nil || s.End == nil {
			return false
		}
		keys, _ := act.Verifiers(s.Log[:]...) // The roster has checked them.
		v, err := checkpoint.Verify(note, keys, nil)
		return err == nil && v.Checkpoint.Root != s.EndRoot
	})
}
