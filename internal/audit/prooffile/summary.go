package prooffile

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Summary holds the closing lines of the verdict on one file. A file that is not true has no claims.
// src/summary.ts in package verifier is a port.
type Summary struct {
	Claims []Line `json:"claims"`
	Limits []Line `json:"limits"`
}

// CheckFile checks all proofs of one file. The last result has the file's Summary.
func (k Keys) CheckFile(proofs []*Proof) (all []*Result) {
	for _, p := range proofs {
		all = append(all, k.Check(p))
	}
	lines := []Line{{Kind: "unproved"}}
	if Worst(all) == nil {
		lines = linesOfFile(all, proofs[0].Enclosed)
	}
	all[len(all)-1].Summary = &Summary{worded(lines, ClaimWordings()), worded(lines, LimitWordings())}
	return all
}

// Print says the summary of the named file, one line or heading at a time. Each line has a bullet.
func (s *Summary) Print(file string, say func(bullet, text string)) {
	if len(s.Claims) == 0 {
		say("", "Nothing is proved by "+file+":")
	} else {
		say("", "Proved by "+file+":")
		for _, l := range s.Claims {
			say("  - ", l.Text)
		}
		say("", "Limits:")
	}
	for _, l := range s.Limits {
		say("  - ", l.Text)
	}
}

// Conclusion returns the line that follows the summaries of all files.
func Conclusion(all []*Result) string {
	err := Worst(all)
	switch {
	case len(all) == 1:
		return all[0].Sentence()
	case err == nil:
		return `TRUE: what stands under "Proved" holds within its limits, and nothing else.`
	case IsFalse(err):
		return "FALSE: " + err.Error()
	}
	return "COULD NOT TELL: " + err.Error()
}

// linesOfFile returns the lines of a true file's parts, and those that depend on all of them.
func linesOfFile(all []*Result, isPage bool) []Line {
	lines := []Line{{Kind: "declared"}}
	var settled []absence.Entry
	for _, r := range all {
		lines = append(lines, r.lines...)
		settled = append(settled, r.last...)
	}
	var times []time.Time
	for _, r := range all {
		if r.Subject == "" {
			continue
		}
		times = append(times, cmp.Or(r.Dated, r.seen))
		if !slices.ContainsFunc(settled, func(e absence.Entry) bool { return e.Statement.Subject.String() == r.Subject }) {
			lines = append(lines, Line{Kind: "later", City: r.City, Records: []string{version(r.Subject, r.Revision)}})
		}
	}
	if !slices.ContainsFunc(times, time.Time.IsZero) {
		lines = append(lines, Line{Kind: "witnessed", Time: stamp(slices.MaxFunc(times, time.Time.Compare))})
	}
	if !isPage {
		return lines
	}
	if !slices.ContainsFunc(all, func(r *Result) bool { return r.Absent != "" }) {
		lines = append(lines, Line{Kind: "no_search"})
	}
	return append(lines, Line{Kind: "page"})
}

func version(subject string, revision uint32) string { return fmt.Sprintf("%s v%d", subject, revision) }

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// note adds a line to a true result, if it applies.
func (out *Result) note(applies bool, l Line) {
	if applies {
		out.lines = append(out.lines, l)
	}
}

// noteRecords adds a line about some statements, if there are any.
func (out *Result) noteRecords(l Line, entries []absence.Entry) {
	l.City = out.City
	for _, e := range entries {
		l.Records = append(l.Records, version(e.Statement.Subject.String(), e.Statement.Revision))
	}
	out.note(len(entries) > 0, l)
}

// noteReceipt adds what a true receipt says by itself.
func (out *Result) noteReceipt(r *receipt.Receipt, v *receipt.Verdict) {
	s, records := v.Statement, []string{version(out.Subject, out.Revision)}
	out.note(true, Line{Kind: "signed", City: s.City, Records: records})
	out.note(s.Operation == declaration.Withdraw, Line{Kind: "withdrawn", City: s.City, Records: records})
	out.note(v.Body == nil, Line{Kind: "unread", City: s.City, Records: records})
	out.note(absence.IsPartial(v.Body), Line{Kind: "attachments", City: s.City, Records: records})
	out.note(s.Provenance == declaration.ImportedByOthers, Line{Kind: "copied", City: s.City})
	out.note(s.Schema > declaration.Schema, Line{Kind: "schema"})
	out.note(r.FormerAuthority != nil, Line{Kind: "former"})
}

// noteTrust adds the limits of a lone log. A bare proof's check ends before the witnesses.
func (out *Result) noteTrust(t *receipt.Trust, v *receipt.Verdict) {
	isWitnessed := t.Policy != nil && v.Body != nil
	out.note(t.City == "", Line{Kind: "unowned"})
	out.note(isWitnessed, Line{Kind: "outside", City: out.City})
	out.note(!isWitnessed, Line{Kind: "alone", City: out.City})
	for _, e := range t.Earlier {
		out.noteLoss(e.Origin)
	}
	out.noteLoss(t.Origin)
}

// noteAlliance adds the limits that root.json and the city's standing show.
func (out *Result) noteAlliance(versions []*root.Root, v *receipt.Verdict) {
	m := v.Member
	isServed := func(id declaration.KeyID) bool { return slices.Contains(m.ServedKeys(), id) }
	out.note(slices.ContainsFunc(v.Signers, isServed), Line{Kind: "served"})
	out.note(m.InDoubt(), Line{Kind: "doubt", City: out.City})
	out.note(m.Left, Line{Kind: "left", City: out.City})
	out.note(v.Expired, Line{Kind: "expired"})
	out.note(out.By.IsPilot(), Line{Kind: "pilot"})
	out.note(out.By.IsGrown(), Line{Kind: "grown", Time: out.By.Terms.Sealed})
	for _, e := range m.Earlier {
		out.noteLoss(e.Origin)
	}
	out.noteLoss(m.Origin())
	for _, each := range versions {
		out.noteLoss(each.Terms.Registry.Origin)
	}
}

func (out *Result) noteLoss(origin string) {
	if loss := root.LossIn(origin); loss != nil {
		out.note(true, Line{Kind: "loss", From: stamp(loss.From), Time: stamp(loss.To)})
	}
}

// noteAbsence adds what a true search shows.
func (out *Result) noteAbsence(r *absence.Result) {
	until := stamp(r.Until)
	if r.Word == "" {
		out.note(len(r.Uncovered) == 0, Line{Kind: "absent", City: out.City, Term: r.Term.Code, Time: until})
		out.noteRecords(Line{Kind: "absent_in_part", Term: r.Term.Code, Time: until}, r.Uncovered)
		out.note(len(r.Uncovered) > 0 && r.Covered == 0, Line{Kind: "uncoded", City: out.City})
		out.note(true, Line{Kind: "sought"})
	} else {
		lower, numbered := absence.Spell(r.Word)
		out.note(true, Line{Kind: "absent_word", City: out.City, Word: r.Word, Time: until})
		out.note(true, Line{Kind: "spelling", Word: lower})
		out.note(numbered != lower, Line{Kind: "letters", Word: numbered})
	}
	out.note(r.IsEarly, Line{Kind: "early", City: out.City})
	out.note(r.OnlyCopies, Line{Kind: "observer", City: out.City})
	out.note(r.HasCopies && !r.OnlyCopies, Line{Kind: "copies", City: out.City})
	out.noteRecords(Line{Kind: "related"}, r.Related)
	out.noteRecords(Line{Kind: "unread"}, r.Gaps)
	out.noteRecords(Line{Kind: "attachments"}, r.Partial)
}

// noteLastWords adds what a true proof of the last word shows.
func (out *Result) noteLastWords(found *absence.LastWords) {
	out.last = found.Last
	if found.About == absence.Records {
		out.noteRecords(Line{Kind: "last_word"}, found.Last)
	} else {
		out.noteRecords(Line{Kind: "commitments"}, found.Last)
		out.note(len(found.Last) == 0, Line{Kind: "no_commitments", City: out.City})
	}
	stands := func(e absence.Entry) bool { return e.Statement.Operation != declaration.Withdraw }
	out.noteRecords(Line{Kind: "withdrawn"}, slices.DeleteFunc(slices.Clone(found.Last), stands))
	out.noteRecords(Line{Kind: "unread"}, found.Erased)
	when := cmp.Or(found.Head.Witnessed, found.Head.Time)
	out.note(!when.IsZero(), Line{Kind: "as_of", Time: stamp(when)})
	out.note(when.IsZero(), Line{Kind: "undated"})
}
