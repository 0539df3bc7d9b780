package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/audit"
)

// auditAlliance audits the logs of all members, or of those named, from their nodes and mirrors, and compares what these show.
func (a *App) auditAlliance(ctx context.Context, v *auditor, ids []string) error {
	known, err := a.knownRoot(v.root)
	if err != nil {
		return err
	}
	asOf, err := a.asOf(v.asOf)
	if err != nil {
		return err
	}
	opts := audit.AllianceOptions{
		Root: known, Members: ids, Open: a.nodes.open, From: v.from, AsOf: asOf, Thresholds: v.lag.Thresholds, WithoutBodies: v.noBodies,
		Progress: func(member string) (func(uint64, uint64), func()) { return a.progress("auditing " + member) },
	}
	r, err := audit.Alliance(ctx, opts)
	var none *audit.UnknownMemberError
	if errors.As(err, &none) {
		return usage(err, "cityproof alliance status lists the members")
	}
	if err != nil {
		return err
	}
	if v.asJSON {
		err = printJSON(a.Out, r)
	} else {
		a.printAlliance(r)
	}
	switch {
	case err != nil || r.Verdict == audit.True:
		return err
	case r.Verdict == audit.False:
		return refused(errors.New("the registry or a log broke a rule"), "keep a copy of what is served now (--json has the proofs), and show it to other cities")
	}
	return unknown(errors.New("the audit could not tell all"), "nothing was found false; what is missing is said above")
}

// asOf reads a moment: a day, which counts to its end, or a time; empty is now.
func (a *App) asOf(s string) (time.Time, error) {
	if s == "" {
		return a.Now(), nil
	}
	if day, err := time.Parse(time.DateOnly, s); err == nil {
		return day.AddDate(0, 0, 1).Add(-time.Second), nil
	}
	t, err := time.Parse(time.RFC3339, s)
	if err != nil {
		return t, usage(fmt.Errorf("--as-of %q is no date", s), "write it like 2026-12-31, or 2026-12-31T14:00:00Z")
	}
	return t, nil
}

// printAlliance prints what an audit of an alliance found, the verdict last.
func (a *App) printAlliance(r *audit.AllianceReport) {
	a.say("%s, as of %s", line(r.Name), r.AsOf)
	g := &r.Registry
	a.sayFound(g.Verdict, "the registry: %d entries, root.json version %d%s", g.Size, g.RootVersion, shownLag(g.Lag))
	a.sayReasons(g.Findings)
	agree := map[string]int{}
	for _, h := range r.Observed.Heads {
		if h.Agrees {
			agree[h.Member]++
		}
	}
	for _, m := range r.Members {
		a.printMember(&m, agree[m.ID])
	}
	var troubles []string
	for _, o := range r.Observed.Troubles {
		if !strings.Contains(o.Problem, o.From) {
			o.Problem = o.From + " " + o.Path + ": " + o.Problem
		}
		troubles = append(troubles, line(o.Member+" "+o.Problem))
	}
	a.say("")
	a.items("What the servers did on the way", troubles, uint64(len(troubles)))
	if r.Verdict == audit.True {
		a.say("TRUE: everything that could be read of the registry and these logs holds, and nobody showed anything else")
		return
	}
	a.say("%s: %s", strings.ToUpper(string(r.Verdict)), line(strings.Join(r.Reasons, "; ")))
}

func (a *App) printMember(m *audit.MemberReport, agree int) {
	size, status := uint64(0), ""
	if m.Log != nil {
		size = m.Log.Size
	}
	if m.Left {
		status = " (has left)"
	}
	a.sayFound(m.Verdict, "%s%s: %d entries, %d of them final%s; %d heads agree", m.ID, status, size, m.Final, shownLag(m.Lag), agree)
	a.sayReasons(m.Findings)
	if m.Log != nil && m.Log.LogTime != nil {
		a.say("  %s", logTime(m.Log))
	}
	for _, origin := range m.GoesOnFrom {
		a.say("  It goes on from the log %s, with the same entries.", line(origin))
	}
	for _, p := range m.Evidence {
		if p.Accused != "log" {
			a.say("  There is proof, which does not speak against this log: %s", line(p.Says))
		}
	}
	if m.Log != nil {
		a.printUnproven(m.Log)
	}
}

// logTime says up to which entry a log's anchors tell when it was seen.
func logTime(r *audit.Report) string {
	t := r.LogTime
	switch {
	case t.Anchors == 0:
		return "no anchor tells when its entries were seen"
	case t.Below == 0:
		return fmt.Sprintf("seen while empty at %s; all entries are pending", t.Heartbeat)
	}
	return fmt.Sprintf("seen up to entry %d at %s; %d later ones are pending", t.Below-1, t.Heartbeat, r.Size-t.Below)
}

// sayFound says what was found of a log.
func (a *App) sayFound(v audit.Verdict, format string, args ...any) {
	a.say("%s", hang(padded(strings.ToUpper(string(v)), 16), line(fmt.Sprintf(format, args...)), a.columnsOf()))
}

func (a *App) sayReasons(f audit.Findings) {
	for _, why := range f.Reasons {
		a.say("%s", hang("  ", line(why), a.columnsOf()))
	}
}

// shownLag is the end of a line about a log: nothing where it is green.
func shownLag(l *audit.ShownLag) string {
	switch {
	case l == nil || l.Light == logtime.Green:
		return ""
	case l.Heartbeat == "":
		return ", " + lightWord(l.Light) + " (no anchor)"
	}
	return fmt.Sprintf(", %s (silent for %s)", lightWord(l.Light), span(time.Duration(l.Silence)*time.Second))
}
