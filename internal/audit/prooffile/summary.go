package prooffile

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/audit/absence"
)

// Summary holds the closing lines of the verdict on one file. A file that is not true has no claims.
// src/summary.ts in package verifier is a port.
type Summary struct {
	// Headline says in English what a true page is about. It is drawn from the Claims.
	Headline string `json:"headline,omitempty"`
	Claims   []Line `json:"claims"`
	Limits   []Line `json:"limits"`
	// Amendments are those among the receipts of a true page without a search. They are no closing lines.
	Amendments []Amendment `json:"amendments,omitempty"`
	// UnprovedPage is set for a true page that has no cover. Its sender may have written whatever it displays.
	UnprovedPage bool `json:"unproved_page,omitempty"`
}

// CheckFile checks all proofs of one file. The last result has the file's Summary.
func (k Keys) CheckFile(proofs []*Proof) (all []*Result) {
	for _, p := range proofs {
		all = append(all, k.Check(p))
	}
	last := all[len(all)-1]
	if Worst(all) != nil {
		last.Summary = summarize([]Line{{Kind: "unproved"}})
		return all
	}
	isPage := proofs[0].Enclosed
	lines := k.linesOfFile(all, isPage)
	isUncovered := isPage && proofs[0].file.isUncovered
	if isUncovered {
		lines = append(lines, Line{Kind: "page"})
	}
	for i, r := range all {
		lines = append(lines, k.newerLimits(proofs[i], r)...)
	}
	last.Summary = summarize(lines)
	last.Summary.UnprovedPage = isUncovered
	if isPage {
		last.Summary.Headline = headlineOf(all)
	}
	if last.Summary.line("no_search").Kind != "" {
		last.Summary.Amendments = compareVersions(receiptsIn(all))
	}
	return all
}

func summarize(lines []Line) *Summary {
	return &Summary{Claims: worded(lines, ClaimWordings()), Limits: worded(lines, LimitWordings())}
}

// line returns the first line that has one of some kinds, or the zero Line.
func (s *Summary) line(kinds ...string) Line {
	for _, l := range slices.Concat(s.Claims, s.Limits) {
		if slices.Contains(kinds, l.Kind) {
			return l
		}
	}
	return Line{}
}

func wordingOf(l Line) Wording {
	all := slices.Concat(ClaimWordings(), LimitWordings())
	if at := slices.IndexFunc(all, func(w Wording) bool { return w.Kind == l.Kind }); at >= 0 {
		return all[at]
	}
	return Wording{Text: l.Text} // A program has made this line itself.
}

// placeOf returns that of a line's Wording, except that a word which stands inside longer ones is a warning.
func placeOf(l Line) string {
	if l.Kind == "spelling" && len(l.Records) > 0 {
		return Warning
	}
	return wordingOf(l).Place
}

// LimitsAt returns the limits that have a place, or those that have none.
func (s *Summary) LimitsAt(place string) []Line {
	return slices.DeleteFunc(slices.Clone(s.Limits), func(l Line) bool { return placeOf(l) != place })
}

// Print says the summary of the named file, one line or heading at a time. Each line has a bullet.
// What a reader would quote comes last, because a terminal shows the end.
func (s *Summary) Print(file string, say func(bullet, text string)) {
	if len(s.Claims) == 0 {
		printLines(say, "Nothing is proved by "+file+":", s.Limits)
		return
	}
	printLines(say, "Proved by "+file+":", s.Claims)
	printLines(say, "Limits:", s.LimitsAt(""))
	s.PrintAmendments(say)
	if s.Headline != "" {
		say("", "The headline that is proved:")
		say("    ", s.Headline)
	}
	s.PrintCaveats(say)
}

// PrintCaveats says the limits that belong beside the headline, as Print does.
func (s *Summary) PrintCaveats(say func(bullet, text string)) {
	printLines(say, "Warnings:", s.LimitsAt(Warning)) // They may take the headline back, so nothing comes between.
	printLines(say, "Whose word it is:", s.LimitsAt(WhoseWord))
}

func printLines(say func(bullet, text string), heading string, lines []Line) {
	if len(lines) > 0 {
		say("", heading)
	}
	for _, l := range lines {
		bullet := "  - "
		for _, part := range l.parts(wordingOf(l).Text) {
			say(bullet, part)
			bullet = "    "
		}
	}
}

func isOfUnprovedPage(r *Result) bool { return r.Summary != nil && r.Summary.UnprovedPage }

// Openings returns the lines that come before all else. files has the names of the checked files, in their order.
func Openings(files []string, all []*Result) (lines []string) {
	for _, r := range all {
		if isOfUnprovedPage(r) {
			lines = append(lines, files[0]+": "+UnprovedNotice)
		}
		if r.Summary != nil {
			files = files[1:]
		}
	}
	return lines
}

// Conclusion returns the line that follows the summaries of all files.
func Conclusion(all []*Result) string {
	err := Worst(all)
	switch {
	case err == nil && slices.ContainsFunc(all, isOfUnprovedPage):
		return "TRUE: " + UnprovedNotice
	case len(all) == 1:
		return all[0].Sentence()
	case err == nil:
		return `TRUE: what stands under "Proved" holds within its limits, and nothing else.`
	case IsFalse(err):
		return "FALSE: " + err.Error()
	}
	return "COULD NOT TELL: " + err.Error()
}

// receiptsIn returns the results of a true file's receipts in the order of their logs, which no sender chooses.
func receiptsIn(all []*Result) []*Result {
	receipts := slices.DeleteFunc(slices.Clone(all), func(r *Result) bool { return r.Subject == "" })
	slices.SortStableFunc(receipts, func(a, b *Result) int { return cmp.Or(cmp.Compare(a.City, b.City), cmp.Compare(a.Index, b.Index)) })
	return receipts
}

// linesOfFile returns the lines of a true file's parts, and those that depend on all of them.
func (k Keys) linesOfFile(all []*Result, isPage bool) []Line {
	lines := []Line{{Kind: "declared"}}
	receipts := receiptsIn(all)
	var settled []absence.Entry
	for _, r := range slices.Concat(receipts, all[len(receipts):]) {
		lines = append(lines, r.lines...)
		settled = append(settled, r.last...)
	}
	for _, r := range receipts {
		if !slices.ContainsFunc(settled, func(e absence.Entry) bool { return e.Statement.Subject.String() == r.Subject }) {
			lines = append(lines, r.naming(Line{Kind: "later"}, r.entry))
		}
	}
	lines = append(lines, witnessed(receipts)...)
	lines = append(lines, k.expiry(receipts)...)
	if !isPage {
		return lines
	}
	if !slices.ContainsFunc(all, func(r *Result) bool { return r.Absent != "" }) {
		lines = append(lines, Line{Kind: "no_search"})
	}
	return lines
}

// witnessed returns that claim, if an alliance's witnesses have seen all the receipts.
func witnessed(receipts []*Result) []Line {
	var seen, standings []time.Time
	for _, r := range receipts {
		if r.seen.IsZero() {
			return nil
		}
		seen = append(seen, cmp.Or(r.Dated, r.seen))
		standings = append(standings, r.Signed.StandingAt)
	}
	return []Line{{Kind: "witnessed", Time: stamp(slices.MaxFunc(seen, time.Time.Compare)), Standing: stamp(slices.MinFunc(standings, time.Time.Compare))}}
}

// expiry returns the limit of a reader whose own root.json has expired. A later version in the file
// does not lift it, because whoever has found the old keys can sign one.
func (k Keys) expiry(receipts []*Result) []Line {
	isByRoot := slices.ContainsFunc(receipts, func(r *Result) bool { return r.By != nil })
	isSaid := slices.ContainsFunc(receipts, func(r *Result) bool { return r.Signed != nil && r.Signed.Expired })
	if !isByRoot || isSaid || !k.Root.ExpiredAt(k.Now) {
		return nil
	}
	return []Line{{Kind: "expired_now", Time: stamp(k.Root.Expires)}}
}

func version(subject string, revision uint32) string { return fmt.Sprintf("%s v%d", subject, revision) }

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }
