package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
)

// Scorer runs the rule book on a register, for some members or else for all. It returns the scores, for JSON, and a function
// that prints them. They may come with an error that names gaps.
type Scorer func(ctx context.Context, a *app.App, r *app.Register, members []string) (scores any, say func(), err error)

// auditAlliance audits the named members, or all, and compares their nodes with their mirrors.
func auditAlliance(ctx context.Context, a *app.App, v *auditor, ids []string) error {
	a.NoEffect("trust workspace", "root.json names the logs and keys of an alliance")
	known, err := a.Profile().KnownRoot(v.root)
	if err != nil {
		return err
	}
	asOf, err := parseAsOf(a, v.asOf)
	if err != nil {
		return err
	}
	began := a.Now()
	opts := audit.AllianceOptions{
		Root: known, Members: ids, Open: a.Nodes.Open, From: v.from, AsOf: asOf, Thresholds: v.lag.Thresholds, WithoutBodies: v.noBodies,
		SkipIdle: true,
		Progress: func(log string) (func(uint64, uint64), func()) { return a.ProgressSince(began, "auditing "+log) },
	}
	opts.Memory, opts.Cache = a.Session().Heads(), a.Nodes.Cache
	if opts.Since, err = readSaved(v.since); err != nil {
		return err
	}
	var r *audit.AllianceReport
	var scores any
	var scoreErr error
	var sayScores func()
	start := time.Now()
	var took time.Duration
	withScores := len(v.asOf) == len(time.DateOnly) && !v.noBodies
	if withScores {
		opts.Progress = nil // The index takes longer, and shows its own.
		opts.Verified = new(audit.Verified)
	}
	// One processor writes the index, so the audit runs beside it.
	both, ctx := errgroup.WithContext(ctx)
	both.Go(func() (err error) {
		r, err = audit.Alliance(ctx, opts)
		took = time.Since(start)
		return err
	})
	if withScores {
		register := app.FreshRegister(v.root, v.asOf, v.from, opts.Verified)
		register.SkipIdle = true // The audit verifies all of the registry.
		scores, sayScores, scoreErr = v.scorer(ctx, a, register, ids)
	}
	err = both.Wait()
	if errors.Is(err, audit.ErrSaved) {
		return refuseSaved(v.since, err)
	}
	var none *audit.UnknownMemberError
	if errors.As(err, &none) {
		return app.Usage(err, "name a member by its id, not its address; cityproof alliance status lists the members")
	}
	if err != nil {
		return err
	}
	a.Profile().KeepNewer(v.root, known, r.Roots)
	if withScores {
		a.Note("The audit took %.1f s.", took.Seconds())
	}
	if v.asJSON {
		err = a.PrintResult(struct {
			*audit.AllianceReport
			Scores any `json:"scores,omitempty"`
		}{r, scores})
	} else {
		if sayScores != nil {
			sayScores()
		}
		printAlliance(a, r, known.IsPilot())
	}
	v.recalled = a.Session().Recalled(r.Recalled...)
	return cmp.Or(err, keepHeads(a, v, r), explainAlliance(r), scoreErr)
}

// explainAlliance returns the error for a verdict, or nil if it is true.
func explainAlliance(r *audit.AllianceReport) error {
	switch r.Verdict {
	case audit.True:
		return nil
	case audit.False:
		return app.Refused(errors.New("the registry or a log broke a rule"), "keep a copy of what is served now (--json has the proofs), and show it to other cities")
	}
	if r.Unconfirmed {
		return root.ErrUnconfirmed
	}
	hint := "nothing was found false; the output above lists what is missing"
	if r.Registry.Size == 0 {
		hint += ". " + remote.StrandedAdvice + ". If the alliance has ended, name its archive with --from"
	} else if lag := r.Registry.Lag; lag != nil && lag.Light == logtime.Red && lag.Heartbeat != "" {
		hint += ". To audit an archive as of its time, add --as-of " + lag.Heartbeat
	}
	return app.Unknown(errors.New("the audit is incomplete"), hint)
}

// parseAsOf parses --as-of. A date means the end of that day, and "" means now.
func parseAsOf(a *app.App, s string) (time.Time, error) {
	if s == "" {
		return a.Now(), nil
	}
	if day, err := time.Parse(time.DateOnly, s); err == nil {
		return day.AddDate(0, 0, 1).Add(-time.Second), nil
	}
	t, err := time.Parse(time.RFC3339, s)
	if err != nil {
		return t, app.Usage(fmt.Errorf("--as-of %q is not a date", s), "write it like 2026-12-31, or 2026-12-31T14:00:00Z")
	}
	return t, nil
}

// printAlliance prints what an audit of an alliance found, the verdict last.
func printAlliance(a *app.App, r *audit.AllianceReport, isPilot bool) {
	a.Say("%s, as of %s", term.Line(r.Name), r.AsOf)
	g := &r.Registry
	sayFound(a, g.Verdict, "the registry: %s, root.json version %d%s", term.Count(g.Size, "entry", "entries"), g.RootVersion, shownLag(g.Lag))
	sayReasons(a, g.Findings)
	agree := map[string]int{}
	for _, h := range r.Observed.Heads {
		if h.Agrees {
			agree[h.Member]++
		}
	}
	for _, m := range r.Members {
		printMember(a, &m, agree[m.ID])
	}
	for _, id := range r.Skipped {
		a.Say("Not audited: %s has left, and no source shows its log.", id)
	}
	sayIdle(a, r.Members)
	if r.Grown != "" {
		a.Say("%s", a.Fit(r.Grown))
	}
	for _, loss := range r.Losses {
		a.Say("%s", a.Fit("This pilot was "+loss.String()+"."))
	}
	printSince(a, r.Since)
	printVerifiers(a, r)
	var troubles []string
	for _, o := range r.Observed.Troubles {
		if !strings.Contains(o.Problem, o.From) {
			o.Problem = o.From + " " + o.Path + ": " + o.Problem
		}
		troubles = append(troubles, term.Line(o.Member+" "+o.Problem))
	}
	a.Say("")
	printItems(a, "Problems with the servers", troubles, uint64(len(troubles)))
	if r.Verdict == audit.True {
		rest := "and all copies that were read agree"
		if isPilot {
			rest = "but nobody independent has witnessed this pilot"
		}
		for _, m := range r.Members {
			if m.Apart && m.Verdict != audit.True {
				rest += "; that does not hold for " + m.ID + ", which has left"
			}
		}
		a.Say("TRUE: the registry and these logs verify, %s", rest)
		return
	}
	a.Say("%s: %s", strings.ToUpper(string(r.Verdict)), term.Line(strings.Join(r.Reasons, "; ")))
}

// printVerifiers prints the hashes with which a reader can compare a saved verifier.html.
func printVerifiers(a *app.App, r *audit.AllianceReport) {
	for _, sum := range r.Verifiers {
		nodes := 0
		for _, c := range r.Observed.Verifiers {
			if c.SHA256 == sum {
				nodes++
			}
		}
		a.Say("\nThe secretariat logged a %s that %s. Its SHA-256:\n  %s", audit.VerifierFile, term.Count(nodes, "node serves", "nodes serve"), sum)
	}
}

func printMember(a *app.App, m *audit.MemberReport, agree int) {
	size, status := uint64(0), ""
	if m.Log != nil {
		size = m.Log.Size
	}
	lag := shownLag(m.Lag)
	if m.Left {
		status = " (has left)"
	}
	if m.Apart {
		lag = "" // It owes no heartbeat.
	}
	sayFound(a, m.Verdict, "%s%s: %s, %d of them final%s; %s", m.ID, status, term.Count(size, "entry", "entries"),
		m.Final, lag, term.Count(agree, "head agrees", "heads agree"))
	sayReasons(a, m.Findings)
	if m.Log != nil && m.Log.LogTime != nil {
		a.Say("  %s", logTime(m.Log))
		sayRanAhead(a, m.Log)
	}
	for _, origin := range m.GoesOnFrom {
		a.Say("  It goes on from the log %s, with its entries up to the recorded end.", term.Line(origin))
		if slices.Contains(m.EndedByHolders, origin) {
			a.Say("  For that log the root holders chose its end, so final entries may be missing.")
		}
	}
	for _, p := range m.Evidence {
		if p.Accused != "log" {
			a.Say("  There is proof against a former key or a witness: %s", term.Line(p.Says))
		}
	}
	if m.Log != nil {
		printUnproven(a, m.Log)
	}
}

// sayIdle says how many anchors were only hashed.
func sayIdle(a *app.App, members []audit.MemberReport) {
	var idle uint64
	for _, m := range members {
		if m.Log != nil && m.Log.LogTime != nil {
			idle += m.Log.LogTime.Idle
		}
	}
	if idle > 0 {
		a.Say("%s", a.Fit("These logs hold "+term.Count(idle, "idle anchor", "idle anchors")+". Such an anchor dates nothing, so its signatures are not checked."))
	}
}

// sayRanAhead warns of a log time that witnesses' clocks have put into the future. That is no fault of the city.
func sayRanAhead(a *app.App, r *audit.Report) {
	var how string
	if ahead := r.LogTime.RanAhead; len(ahead) > 0 {
		how = fmt.Sprintf("the anchor in entry %d has an earlier time than one before it", ahead[0].Index)
	} else if last, ok := r.Clock().Last(); ok && time.Unix(last.Time, 0).Sub(a.Now()) > logtime.MaxLead {
		how = "its last anchor is in the future by this computer's clock"
	} else {
		return
	}
	a.Say("%s", term.Hang("  ", "Its log time ran ahead: "+how+". Witnesses had wrong clocks, so some entries are dated too late.", a.Width()))
}

// logTime describes up to which entry the log's anchors prove a time.
func logTime(r *audit.Report) string {
	t := r.LogTime
	switch {
	case t.Anchors == 0:
		return "no anchor tells when its entries were seen"
	case t.Below == 0:
		return fmt.Sprintf("seen while empty at %s; no entry is dated yet", t.Heartbeat)
	}
	return fmt.Sprintf("seen up to entry %d at %s; %s not dated yet", t.Below-1, t.Heartbeat, term.Count(r.Size-t.Below, "later one is", "later ones are"))
}

// sayFound prints the verdict on one log.
func sayFound(a *app.App, v audit.Verdict, format string, args ...any) {
	a.Say("%s", term.Hang(term.Padded(strings.ToUpper(string(v)), 16), term.Line(fmt.Sprintf(format, args...)), a.Width()))
}

func sayReasons(a *app.App, f audit.Findings) {
	for _, why := range f.Reasons {
		a.Say("%s", term.Hang("  ", term.Line(why), a.Width()))
	}
}

// shownLag describes a log's silence as the end of a line. It returns "" if the log is green.
func shownLag(l *audit.ShownLag) string {
	switch {
	case l == nil || l.Light == logtime.Green:
		return ""
	case l.Heartbeat == "":
		return ", " + term.LightWord(l.Light) + " (no anchor)"
	}
	return fmt.Sprintf(", %s (silent for %s)", term.LightWord(l.Light), term.Span(time.Duration(l.Silence)*time.Second))
}
