package publish

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file prints the office's plan and its receipts.

// printFindings prints, for each source, why it is skipped, what it changes, and what must be fixed.
func printFindings(a *app.App, plan *office.Plan, hasShownChanges bool) {
	for _, part := range plan.Parts {
		if s := part.Skipped; s != nil {
			printSkipped(a, part.File, s)
		}
		printAssumed(a, part.Assumed)
		printDoubts(a, doubtsOf(part))
		for _, c := range part.Changes {
			if !hasShownChanges && !slices.ContainsFunc(part.Problems, func(r office.Result) bool { return r.Rule == office.SecretRule }) {
				printChanges(a, cmp.Or(c.Draft.Target, office.RecordName(c.Draft)), c.Changes)
			}
		}
		printFailures(a, part.File, part.Problems)
	}
	if plan.Problems() == nil {
		printUpdates(a, plan)
	}
}

// printUpdates shows the officer the item of news that readers will get.
func printUpdates(a *app.App, plan *office.Plan) {
	l := words.English()
	for _, u := range plan.Updates {
		title, lines := u.Tell(l, l.Say("change.the_city"))
		a.Say("%s", a.Fit("The news will say: "+words.Typed(title.String())))
		for _, line := range lines {
			a.Say("%s", strings.TrimSuffix(term.Hang("  ", term.Line(words.Typed(line.Phrase(l).String())), a.Width()), "\n"))
		}
	}
}

// printSkipped says that a file is not published again, and how far it agrees with the log.
func printSkipped(a *app.App, file string, s *office.Skipped) {
	const wayOut = "  To change a record, use cityproof amend. If the file holds a new one, publish it alone."
	switch s.Likeness {
	case office.Same:
		a.Say("Skipped %s: already published (entry %d)", file, s.Entry)
	case office.Untold:
		a.Say("Skipped %s: it has a receipt (entry %d), but could not be compared with the log.", file, s.Entry)
		a.Say("  A text is erased, or a file withheld-….secret is missing.\n%s", wayOut)
	default:
		a.Say("Skipped %s: it DIFFERS from what was published (entry %d).", file, s.Entry)
		a.Say("  The file, one that it names, or cityproof.yaml has changed. That change is not published.\n%s", wayOut)
	}
}

// printChanges shows the officer the sentences that the public will read.
func printChanges(a *app.App, record string, list []changes.Change) {
	if len(list) > 0 {
		a.Say("%s changes:", term.Line(record))
	}
	for _, line := range changes.Group(list) {
		a.Say("%s", strings.TrimSuffix(term.Hang(fmt.Sprintf("  %-13s", line[0].Effect), term.Line(sentenceOf(line)), a.Width()), "\n"))
		if edit := line[0].WordsEdit(); edit != nil {
			a.Say("%s", strings.TrimSuffix(term.Hang(fmt.Sprintf("  %13s", ""), term.Line(edit.Marked()), a.Width()), "\n"))
		}
	}
}

func sentenceOf(line changes.Line) string {
	l := words.English()
	return words.Typed(line.Sentence(l, l.Say("change.the_city")).String())
}

// printInForce says how to withdraw the data uses that a withdrawal leaves in force.
func printInForce(a *app.App, uses []office.DataUse, keyFile string) {
	key := ""
	if keyFile != "" {
		key = " --key " + term.Line(keyFile)
	}
	for _, use := range uses {
		a.Say("The data use %s of %s stays in force. If it ends too:\n  cityproof withdraw %s --reason TEXT%s",
			term.Line(use.Subject.String()+" "+use.Nickname), use.Of, use.Subject, key)
	}
}

// printDrafts lists the first records that will be sent. With full it prints every field.
func printDrafts(a *app.App, plan *office.Plan, full bool) {
	const few = 12
	n := 0
	for _, part := range plan.Parts {
		if part.Resent() > 0 {
			a.Say("  %s: signed by an earlier run; the same bytes are sent again", part.PendingFile())
			if part.Edited() {
				a.Say("  %s was changed since then: amend the record if the change should count", part.File)
			}
		}
		for _, d := range part.Unsigned {
			n++
			if n > few {
				continue
			}
			a.Say("  %s", describe(d))
			if full {
				a.Say("%s", allFields(d.Body, a.Width()))
			}
		}
	}
	if n > few {
		a.Say("  … and %d more; cityproof validate --expand prints them all", n-few)
	}
	for _, part := range plan.Parts {
		printAccounts(a, part.Unsigned)
	}
}

// allFields returns a body as cityproof show will print it, in all its languages, and indented.
// A withdrawal may change the record too, so it is shown in full.
func allFields(body *declarationv1.Body, columns int) string {
	const indent = "    "
	var b strings.Builder
	printer := term.BodyPrinter{W: &b, Columns: columns - len(indent), Base: body.GetLanguage(), AllLanguages: true}
	printer.Body(withholding.Preview(body))
	return indent + strings.ReplaceAll(strings.TrimSuffix(b.String(), "\n"), "\n", "\n"+indent)
}

// describe returns a draft's subject, nickname and operation on one line.
func describe(d *draft.Draft) string {
	what := map[declaration.Operation]string{
		declaration.Publish: "new", declaration.Amend: "amended", declaration.Withdraw: "withdrawn", declaration.Reinstate: "reinstated",
	}[d.Operation]
	name := d.Nickname()
	if name == "" {
		name = string(d.Kind())
	}
	if f := d.Body.GetFinding(); f.GetRuleId() != "" { // Nobody has written a file for it, so this is all that its signer sees.
		name = strings.Join([]string{strings.TrimSuffix(f.GetAbout().GetCity()+"/"+f.GetAbout().GetSubject(), "/"), f.GetRuleId(), strings.TrimPrefix(f.GetVerdict().String(), "VERDICT_")}, " ")
	}
	if d.Provenance.Imported() {
		what += ", imported: labelled and not scored"
	}
	return fmt.Sprintf("%s %s (%s)", d.Subject, term.Line(name), what)
}

// printReview prints the commitments that the drafts may break, what may be a slip, and the remarks that they will get.
func printReview(a *app.App, plan *office.Plan) {
	for _, part := range plan.Parts {
		for _, note := range part.Notes {
			if note.Kind == review.Promise {
				a.Say("%s", a.Fit(fmt.Sprintf("Check that %s still keeps the commitment %s: %s", note.Draft.Subject, note.Other, typed(note.Say(words.English())))))
			}
		}
		printNumbered(a, words.English().Text("desk.check.remarks")+":", sayNotes(part.Notes, review.Remark))
		printRemarks(a, part.Remarks)
	}
}

// sayNotes words the first notes of some kinds, each with its record and its field.
func sayNotes(notes []review.Note, kinds ...review.Kind) (texts []string) {
	for _, note := range notes {
		if slices.Contains(kinds, note.Kind) {
			where := strings.TrimSpace(cmp.Or(note.Other, office.RecordName(note.Draft)) + " " + countedFromOne(note.Field))
			texts = append(texts, where+": "+typed(note.Say(words.English())))
		}
	}
	return firstTexts(texts)
}

var listPosition = lazy.Regexp(`\[\d+\]`)

// countedFromOne returns a field's path with the positions that an amendment takes.
func countedFromOne(path string) string {
	return listPosition().ReplaceAllStringFunc(path, func(position string) string {
		n, _ := strconv.Atoi(strings.Trim(position, "[]")) // It has only digits.
		return fmt.Sprintf("[%d]", n+1)
	})
}

// printLowNumbers shows the officer what readers will be told beside a yearly report.
func (p *Publisher) printLowNumbers(ctx context.Context, a *app.App, plan *office.Plan) {
	notes, err := connect.CompareReports(plan.Unsigned(), func(year int) (facts *index.YearFacts, err error) {
		city := p.client.Known().City
		connection := p.Connection
		connection.Node = cmp.Or(p.Node, p.ws.Node)
		register := app.RegisterAt(a, connection)
		register.Only(city)

		err = register.View(ctx, a, func(v *index.View) (err error) {
			facts, err = v.YearFacts(ctx, city, year)
			return err
		})
		return facts, err
	})

	for _, note := range notes {
		a.Say("%s", a.Fit("The report's page will say: "+typed(note.Say(words.English()))))
	}
	if err != nil {
		a.Note("Could not compare the report with your complaints and incidents: %s", term.Line(err.Error()))
	}
}

// printNodeRemarks prints the node's warnings about accepted records. If there are many, it prints
// a count for each rule.
func printNodeRemarks(a *app.App, remarks []office.Remark) {
	const few = 5
	if len(remarks) <= few {
		for _, r := range remarks {
			a.Note("  %s  %s: %s", term.Line(r.Rule), term.Line(r.Record), term.Line(r.Message))
		}
		return
	}
	count := map[string]int{}
	for _, r := range remarks {
		count[term.Line(r.Rule)]++
	}
	var rules []string
	for _, rule := range slices.Sorted(maps.Keys(count)) {
		rules = append(rules, fmt.Sprintf("%d %s", count[rule], rule))
	}
	a.Note("  remarks: %s (cityproof validate lists them)", strings.Join(rules, ", "))
}

// printReceipts says where the records are in the log, and names each source's first receipt.
func printReceipts(a *app.App, plan *office.Plan, receipts office.Receipts) {
	switch n := len(receipts.Files); {
	case n == 1:
		a.Say("In the log: entry %d.", receipts.First)
	case n > 1:
		a.Say("In the log: %d records, entries %d-%d.", n, receipts.First, receipts.Last)
	}
	if all := plan.Standing().InLog; all > len(receipts.Files) {
		a.Say("With those of an earlier run, all %d records are in the log.", all)
	}
	parts := plan.ToSend()
	for i, part := range parts {
		if i == 5 && len(parts) > 6 {
			a.Say("… and %d more", len(parts)-i)
			break
		}
		a.Say("Receipt %s", part.ReceiptFile())
	}
}

// wasOrMore completes "nothing … published" for a plan that an earlier run may have begun.
func wasOrMore(plan *office.Plan) string {
	if s := plan.Standing(); s.InLog+s.Unsure > 0 {
		return "more was"
	}
	return "was"
}

// stopped says where the records of a plan are, if any may be in the log. It then returns err with
// a hint that does not deny it.
func stopped(a *app.App, plan *office.Plan, err error) error {
	s := plan.Standing()
	if s.InLog+s.Unsure == 0 {
		return err
	}
	a.Say("Stopped with %d of %s in the log.", s.InLog, term.Count(s.InLog+s.Unsure+s.Waiting+s.Unsent, "record", "records"))
	for _, line := range []struct {
		count int
		what  string
	}{
		{s.Unsaved, "In the log, but not all of their receipts are saved"},
		{s.Unsure, "Signed but not confirmed, so the log has all of these or none"},
		{s.Waiting, "Waiting for a second signature"},
		{s.Unsent, "Not in the log"},
	} {
		if line.count > 0 {
			a.Say("  %s: %d", line.what, line.count)
		}
	}
	a.Say("Once the cause is mended, the same command finishes the work, and publishes nothing twice.")
	if code, hint := app.Explain(err); strings.HasPrefix(hint, "nothing was ") {
		return app.WithCode(err, strings.Replace(hint, "nothing", "nothing more", 1), code)
	}
	return err
}

// printRefusal says what was published before err. If err holds broken rules, it prints them with
// their lines in the file. It returns other errors unchanged.
func printRefusal(a *app.App, receipts office.Receipts, err error) error {
	if n := len(receipts.Files); n > 0 {
		a.Say("Published %s before the error; the receipts are saved (entries %d-%d).", term.Count(n, "record", "records"), receipts.First, receipts.Last)
	}
	for _, file := range receipts.NotSent {
		a.Say("Not signed and not sent: %s. Publish it once the file before it is in the log.", term.Line(file))
	}
	broken, ok := errors.AsType[*office.RulesError](err)
	if !ok {
		return err
	}
	printFailures(a, broken.File, broken.Problems)
	if broken.Omitted > 0 {
		a.Say("The node reported %d more problems without details.", broken.Omitted)
	}
	a.Say("%d to fix before publishing. Nothing in this batch was published.", len(broken.Problems)+broken.Omitted)
	return &app.SilentError{Code: app.ExitFalse}
}
