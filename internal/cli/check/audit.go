package check

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

func auditCommand(a *app.App, scorer Scorer) *cobra.Command {
	v := auditor{scorer: scorer}
	cmd := &cobra.Command{
		Use:   "audit [URL|DIR…|CITY…]",
		Short: "Check a whole log, from its public files alone",
		Long: `Reads a city's log from a web server or a folder (the node of the workspace if
none is named) and checks it against a trust file: every signature, every hash
up to the signed root, every subject's chain, every body and every publication
rule. A file that one place does not have is taken from the next. If the trust
file names outside witnesses, the log must begin with a head that they signed.

With --root root.json it audits all members of an alliance, or those named by
id. After cityproof use, --alliance or a member's id does the same, and a
member's URL needs no trust file. The audit replays the registry, reads each log
from its node and its mirrors, and compares the copies. If a node is offline,
its mirrors suffice. If the registry is more than a day old, the result is
inconclusive. The same heads and the same --as-of give the same report, apart
from the list of server problems. If --as-of is a day, the audit also builds a
new index and prints that day's scores.

Each log is also compared with the largest head that any command has seen of it
on this machine. That can change the exit code, but not the report.

With --save FILE the head that was audited is kept; with --since FILE a later
audit proves that the log still begins with it. For an alliance the file holds
the heads of the registry and of each audited log. Both flags may name one file.`,
		Example: "  cityproof audit --root root.json\n  cityproof audit https://kanaalstad.example --save kanaalstad.head\n" +
			"  cityproof audit archive/ --since kanaalstad.head --no-bodies",
	}
	cmd.Flags().StringVar(&v.trust, "trust", "", "trust `file` (default: trust.json in your settings folder)")
	cmd.Flags().StringVar(&v.workspace, "workspace", "", "workspace `file` (default: cityproof.yaml here or above)")
	cmd.Flags().BoolVar(&v.noBodies, "no-bodies", false, "leave out bodies and publication rules")
	cmd.Flags().StringVar(&v.save, "save", "", "if the audit passes, save the head in this `file`")
	cmd.Flags().StringVar(&v.since, "since", "", "the log must continue the head in this `file`")
	cmd.Flags().BoolVar(&v.asJSON, "json", false, "print JSON")
	cmd.Flags().BoolVar(&v.alliance, "alliance", false, "audit the members named, or all, from their nodes and mirrors")
	cmd.Flags().StringVar(&v.asOf, "as-of", "", "for an alliance: report lag, age and scores as of this `date`")
	cmd.Flags().StringArrayVar(&v.from, "from", nil, "for an alliance: read only from the node at this `address`, or from a folder with a copy of it (repeat for more)")
	app.RootFlag(cmd, &v.root)
	v.lag.Flags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		a.Nodes.Cache = "" // An audit reads everything.
		err := runAudit(cmd.Context(), a, &v, args)
		if v.recalled != nil {
			a.Note("%s", a.Fit("The report is about what is served now. Compared with what you saw before:"))
			if code, hint := app.Explain(v.recalled); err == nil {
				return app.WithCode(v.recalled, hint+"\nThe audit has not passed: TRUE is only about the log as served now.", code)
			}
		}
		return connect.Both(v.recalled, err)
	}
	return cmd
}

type auditor struct {
	trust, root, workspace, save, since, asOf string
	from                                      []string
	noBodies, asJSON, alliance                bool
	lag                                       app.Thresholds
	scorer                                    Scorer

	recalled error // what the memory has against the audited heads
}

// isMember reports whether place is a member id rather than an existing folder.
func isMember(place string) bool {
	_, err := os.Stat(place)
	return errors.Is(err, fs.ErrNotExist) && declaration.CheckMemberID(place) == nil
}

func runAudit(ctx context.Context, a *app.App, v *auditor, places []string) error {
	v.alliance = v.alliance || v.trust == "" && len(places) > 0 && !slices.ContainsFunc(places, func(p string) bool { return !isMember(p) })
	if !v.alliance && v.root == "" && (v.asOf != "" || len(v.from) > 0) {
		return app.Usage(errors.New("--as-of and --from need an alliance"), "add --root root.json, or --alliance after cityproof use HOST")
	}
	if v.alliance || v.root != "" {
		return auditAlliance(ctx, a, v, places)
	}
	places, err := v.places(places)
	switch {
	case err != nil:
		return err
	case len(places) == 0 && a.Profile().UsesAlliance("", v.trust):
		return auditAlliance(ctx, a, v, nil)
	case len(places) == 0:
		return app.Usage(errors.New("which log?"), "name a URL or a folder, run cityproof use HOST once, or write node: URL into cityproof.yaml")
	}
	a.NoEffect("amber red", "only the audit of an alliance has lights")
	opts := audit.Options{WithoutBodies: v.noBodies, SkipIdle: true, AsOf: a.Now()}
	for _, place := range places {
		log, err := connect.OpenLog(ctx, a.Network, place)
		if err != nil {
			return err
		}
		defer log.Close()
		opts.Sources = append(opts.Sources, log.LogReader)
	}
	if opts.Trust, opts.Roster, err = v.keys(ctx, a, opts.Sources); err != nil {
		return err
	}
	if opts.Roster == nil {
		a.Session().CheckTrust(ctx, opts.Trust, places[0])
	}
	if v.since != "" {
		if opts.Since, err = readHead(v.since, opts.Trust); err != nil {
			return err
		}
	}
	opts.Final, _ = remote.LoneFinal(ctx, opts.Trust, opts.Sources...) // The head that is read next is then no smaller.
	// Choose the head here, so that --save writes the same bytes.
	if opts.Checkpoint, err = newestHead(ctx, opts.Sources, opts.Trust); err != nil {
		return err
	}
	v.recalled = recall(ctx, a, &opts)
	report, end := a.Progress("auditing")
	opts.Progress = report
	rep, err := audit.Run(ctx, opts)
	end()
	if err != nil {
		return err
	}
	if v.asJSON {
		err = a.PrintResult(rep)
	} else {
		printAudit(a, rep, v.noBodies)
	}
	if err == nil && v.save != "" {
		err = saveHead(a, v, rep.Verdict, opts.Checkpoint)
	}
	if err != nil || rep.Verdict == audit.True {
		return err
	}
	return explainAudit(rep, &opts)
}

// explainAudit returns the error for a verdict that is not true.
func explainAudit(rep *audit.Report, opts *audit.Options) error {
	const keep = "keep a copy of the log's files as they are served now, and show them to the city and to others who audit it"
	switch {
	case rep.Verdict != audit.False:
		return app.Unknown(errors.New("the audit is incomplete"), "nothing was found false; audit again, or name a further copy of the log")
	case opts.Roster != nil:
		return app.Refused(errors.New("the log broke a rule"), keep)
	case slices.ContainsFunc(rep.VoidLeaves, func(n audit.Note) bool { return opts.Trust.LacksSigner(n.Why) }):
		return app.Refused(errors.New("the trust file is out of date, or the log broke a rule"),
			office.UnlistedKeyHint+". If the verdict stays false, "+keep+". "+connect.StaleTrustHint)
	case rep.Size == 0 && slices.ContainsFunc(rep.Observed, func(o audit.Observation) bool { return opts.Trust.MayBeOutdated(o.Problem) }):
		return app.Refused(errors.New("the trust file is out of date, or the log broke a rule"),
			receipt.OutdatedAdvice+". If the verdict stays false, "+keep+". "+connect.StaleTrustHint)
	}
	return app.Refused(errors.New("the log broke a rule"), keep+". "+connect.StaleTrustHint)
}

// places returns the logs that args name, or else the workspace's node, if any.
func (v *auditor) places(args []string) ([]string, error) {
	if len(args) > 0 {
		return args, nil
	}
	ws, err := app.FindWorkspace(v.workspace, ".")
	if err != nil || ws.Node == "" {
		return nil, err
	}
	return []string{ws.Node}, nil
}

// keys returns the keys to audit a log with: those of the trust file or, if there is none, those
// that the registry of the saved alliance lists for the log.
func (v *auditor) keys(ctx context.Context, a *app.App, sources []*client.LogReader) (*receipt.Trust, *roster.Roster, error) {
	trust, err := a.Profile().NeedTrust(v.trust)
	if !errors.Is(err, profile.ErrNoTrust) || !a.Profile().UsesAlliance("", v.trust) {
		return trust, nil, err
	}
	var note []byte
	for _, source := range sources {
		if note, err = source.Checkpoint(ctx); err == nil {
			break
		}
	}
	if err != nil {
		return nil, nil, err
	}
	head, err := checkpoint.Unverified(note)
	if err != nil {
		return nil, nil, err
	}
	in, err := a.Profile().ReadRegistry(ctx, "")
	if err != nil {
		return nil, nil, err
	}
	m := in.ByOrigin(head.Origin)
	if m == nil || m.Origin() != head.Origin {
		return nil, nil, app.Usage(fmt.Errorf("%s is not the current log of any member", head.Origin), "give --trust with the trust.json of this city")
	}
	if m.InDoubt() {
		return nil, nil, app.Refused(fmt.Errorf("there is proof that %s signed two histories%s", head.Origin, m.ForkOperators().Remark()), "cityproof audit "+m.ID()+" shows the proof and compares all copies")
	}
	if trust, err = receipt.TrustIn(m); err != nil {
		return nil, nil, err
	}
	trust.Log, err = m.LogKeys(note)
	return trust, in.Roster, err
}

// newestHead returns the largest valid checkpoint among the sources. If there is none it returns nil, and the
// audit reports that. It returns an error if the trust file is for another log.
func newestHead(ctx context.Context, sources []*client.LogReader, trust *receipt.Trust) (newest []byte, err error) {
	var size uint64
	var other string
	for _, r := range sources {
		note, err := r.Checkpoint(ctx)
		if err != nil {
			continue
		}
		v, err := checkpoint.Verify(note, trust.Log, nil)
		if err == nil && (newest == nil || v.Checkpoint.Size > size) {
			newest, size = note, v.Checkpoint.Size
		}
		if c, cerr := checkpoint.Unverified(note); errors.Is(err, checkpoint.ErrOrigin) && cerr == nil {
			other = c.Origin
		}
	}
	if newest == nil && other != "" {
		return nil, app.Usage(fmt.Errorf("wrong trust file: this is the log %s, and the trust file is for %s", term.Line(other), trust.Origin), "give --trust with the trust.json of this city")
	}
	return newest, nil
}

// readHead reads and verifies a head that an earlier audit kept.
func readHead(file string, trust *receipt.Trust) (*client.Head, error) {
	note, err := userfile.ReadText(file, checkpoint.MaxNoteSize)
	if err != nil {
		return nil, err
	}
	v, err := checkpoint.Verify(textfile.Lines(note), trust.Log, nil)
	if err != nil {
		return nil, app.Usage(fmt.Errorf("%s is not a checkpoint of %s: %w", file, trust.Origin, err), "give a file that cityproof audit --save wrote for this log; the heads of an alliance go with --root or --alliance")
	}
	return &client.Head{Origin: v.Checkpoint.Origin, Size: v.Checkpoint.Size, Root: v.Checkpoint.Root}, nil
}

// saveHead saves the head only if the verdict is true, because a later audit with --since relies on it.
func saveHead(a *app.App, v *auditor, verdict audit.Verdict, note []byte) error {
	if verdict != audit.True || note == nil {
		a.Note("The head is not kept, because the verdict is not TRUE.")
		return nil
	}
	if v.recalled != nil {
		a.Note("The head is not kept, because it may not continue what you saw before.")
		return nil
	}
	return app.WriteFile(v.save, note)
}

func printAudit(a *app.App, r *audit.Report, noBodies bool) {
	city := ""
	if r.City != "" {
		city = " of " + term.Line(r.City)
	}
	a.Say("%s%s: %s", term.Line(r.Origin), city, term.Count(r.Size, "entry", "entries"))
	for _, loss := range r.Losses {
		a.Say("%s", a.Fit("This log was "+loss.String()+"."))
	}
	if r.Root != "" {
		a.Say("root %s", r.Root)
	}
	a.Say("")
	printProven(a, r, noBodies)
	printWitnessed(a, r)
	printUnproven(a, r)
	a.Say("%s", a.Fit(auditVerdict(r, noBodies)))
}

// printProven prints the checks that passed.
func printProven(a *app.App, r *audit.Report, noBodies bool) {
	rows := [][]string{
		{"in the signed tree", fmt.Sprint(r.Leaves), term.Noun(r.Leaves, "entry", "entries")},
		{"signed and in their chains", fmt.Sprint(r.Statements), term.Noun(r.Statements, "statement", "statements") + " about " + term.Count(r.Subjects, "subject", "subjects")},
		{"", "", term.CountsOf(r.Kinds)},
		{"", "", term.CountsOf(r.Operations)},
		{"", "", term.CountsOf(r.Provenances)},
	}
	if r.Pending > 0 {
		rows = append(rows, []string{"by a key that was stopped", fmt.Sprint(r.Pending), "the registry does not say yet from which entry on"})
	}
	if r.ComplaintLists > 0 {
		rows = append(rows, []string{"lists of complaints", fmt.Sprint(r.ComplaintLists), "each with the tickets of one day"})
	}
	if r.Former > 0 {
		rows = append(rows, []string{"of a former alliance", fmt.Sprint(r.Former), "its acts and proofs; not checked, and without effect"})
	}
	if r.Anchors > 0 {
		rows = append(rows, []string{"anchors of its clock", fmt.Sprint(r.Anchors), "each an earlier head of this log"})
	}
	if r.LogTime != nil && r.LogTime.Idle > 0 {
		rows = append(rows, []string{"idle anchors among them", fmt.Sprint(r.LogTime.Idle), "they date nothing, so their signatures are not checked"})
	}
	if noBodies {
		rows = append(rows, []string{"bodies and rules", "-", "not looked at"})
	} else {
		rows = append(rows, []string{"bodies that are what was signed", fmt.Sprint(r.Bodies.Verified), ""})
		if r.Bodies.Erased > 0 {
			rows = append(rows, []string{"bodies erased", fmt.Sprint(r.Bodies.Erased), "each with its notice in this log"})
		}
		rows = append(rows, []string{"records that break a rule", fmt.Sprint(r.Marked), ""})
		if len(r.Warnings) > 0 {
			rows = append(rows, []string{"remarks", "", term.CountsOf(r.Warnings)})
		}
	}
	if r.Repeats > 0 {
		rows = append(rows, []string{"repeats", fmt.Sprint(r.Repeats), "of earlier statements; ignored"})
	}
	rows = slices.DeleteFunc(rows, func(row []string) bool { return row[0] == "" && row[2] == "" })
	if s := r.Since; s != nil {
		rows = append(rows, []string{"continues the head at size", fmt.Sprint(s.Size), strings.TrimSpace(string(s.Verdict) + " " + term.Line(s.Why))})
	}
	term.Columns(a.Out, rows)
	a.Say("")
}

func erasureLines(all []audit.Absent) (lines []string) {
	for _, b := range all {
		line := fmt.Sprintf("entry %d, %s: by the notice in entry %d", b.Index, term.Line(b.Subject), *b.Notice)
		if b.Why != "" {
			line += ", " + term.Line(b.Why)
		}
		lines = append(lines, line)
	}
	return lines
}

// printUnproven prints everything that a person should look at.
func printUnproven(a *app.App, r *audit.Report) {
	var void, late, newer, unexplained, marks, missing, lost, observed []string
	for _, n := range r.VoidLeaves {
		void = append(void, fmt.Sprintf("entry %d: %s", n.Index, term.Line(n.Why)))
	}
	for _, n := range r.LateLeaves {
		late = append(late, fmt.Sprintf("entry %d: %s", n.Index, term.Line(n.Why)))
	}
	for _, n := range r.UnexplainedLeaves {
		unexplained = append(unexplained, fmt.Sprintf("entry %d: %s", n.Index, term.Line(n.Why)))
	}
	for _, n := range r.NewerLeaves {
		newer = append(newer, fmt.Sprintf("entry %d: %s", n.Index, term.Line(n.Why)))
	}
	for _, m := range r.Marks {
		marks = append(marks, fmt.Sprintf("%s  %s revision %d (entry %d) %s: %s", term.Line(m.Rule), term.Line(m.Subject), m.Revision, m.Index, term.Line(m.Field), term.Line(m.Message)))
	}
	for _, b := range r.Missing {
		missing = append(missing, fmt.Sprintf("entry %d, %s: %s", b.Index, term.Line(b.Subject), term.Line(b.Why)))
	}
	for _, l := range r.Lost {
		lost = append(lost, fmt.Sprintf("%s: %s", term.Line(l.Path), term.Line(l.Why)))
	}
	for _, o := range r.Observed {
		observed = append(observed, fmt.Sprintf("%s  %s: %s", term.Line(o.From), term.Line(o.Path), term.Line(o.Problem)))
	}
	printItems(a, "Void: in the log, and part of no record", void, r.Void)
	printItems(a, "Ignored: signed by a retired key before the node knew of its retirement", late, r.Late)
	printItems(a, "Marked: published against a rule", marks, r.Marked)
	if r.RulesUntil != nil {
		a.Say("Stopped checking the rules after entry %d: too many failures.\n", *r.RulesUntil)
	}
	printItems(a, "Erased bodies", erasureLines(r.Erased), r.Bodies.Erased)
	printItems(a, "Erased, and still served by a copy", erasureLines(r.StillServed), uint64(len(r.StillServed)))
	printItems(a, "Missing or damaged bodies", missing, r.Bodies.Missing+r.Bodies.Damaged)
	printItems(a, "Log files that no source has", lost, uint64(len(r.Lost)))
	printItems(a, "Needs a newer program", newer, r.Newer)
	printItems(a, "Verified, with fields of a later schema", unexplained, r.Unexplained)
	printItems(a, "Problems with the servers", observed, uint64(len(r.Observed)))
}

// printItems prints a list under a title. total includes the items that the list omits.
func printItems(a *app.App, title string, items []string, total uint64) {
	if len(items) == 0 {
		return
	}
	a.Say("%s (%d):", title, total)
	for i, item := range items {
		if i == term.MaxItems {
			a.Say("  … and more (--json)")
			break
		}
		a.Say("%s", term.Hang("  ", item, a.Width()))
	}
	a.Say("")
}

// auditVerdict returns the last line of the report.
func auditVerdict(r *audit.Report, noBodies bool) string {
	why := make([]string, len(r.Reasons))
	for i, reason := range r.Reasons {
		why[i] = term.Line(reason)
	}
	switch r.Verdict {
	case audit.True:
		said := "TRUE: everything that this log holds was read and is what its keys signed"
		if noBodies {
			said = "TRUE: every entry was read and is what its keys signed; bodies were not looked at"
		}
		if r.Marked > 0 {
			said += fmt.Sprintf("; %s a publication rule", term.Count(r.Marked, "record breaks", "records break"))
		}
		if w := r.Witnessed; w != nil && w.Size < r.Size {
			said += fmt.Sprintf("; %s not final", term.Count(r.Size-w.Size, "entry is", "entries are"))
		}
		return said
	case audit.False:
		return "FALSE: " + strings.Join(why, "; ")
	default:
		return "COULD NOT TELL: " + strings.Join(why, "; ")
	}
}
