package prooffile

import (
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Amendment is a receipt that amends or reinstates its record, beside the version that it follows.
type Amendment struct {
	City string `json:"city"`
	// Record is the version, like "use/3 v2".
	Record string `json:"record"`
	// Title is that of a closing line, and EffectiveOn the date from which it holds, by the city's word.
	Title       string `json:"-"`
	EffectiveOn string `json:"-"`
	// IsCompared says that the file has the version before it too. Only then are there Changes.
	IsCompared bool     `json:"compared"`
	Changes    []Change `json:"changes,omitempty"`
}

// compareVersions gives each true receipt its Changes, and returns the amendments in the order of the receipts.
func compareVersions(receipts []*Result) (all []Amendment) {
	seen := map[string]bool{}
	for _, after := range receipts {
		s := after.Signed.Statement
		if !isChange(s.Operation) || after.Body == nil || seen[after.Leaf] {
			continue
		}
		seen[after.Leaf] = true
		a := Amendment{City: after.City, Record: version(after.Subject, after.Revision), Title: after.titles[after.Index], EffectiveOn: s.EffectiveOn.String()}
		at := slices.IndexFunc(receipts, func(before *Result) bool {
			return before.Signed.Leaf == s.Previous && before.City == after.City && before.Subject == after.Subject
		})
		if at >= 0 {
			after.Changes = changesBetween(receipts[at].Body, after.Body)
			a.IsCompared, a.Changes = true, after.Changes
		}
		all = append(all, a)
	}
	return all
}

// isChange reports whether an operation gives a record that exists a new text.
func isChange(op declaration.Operation) bool {
	return op == declaration.Amend || op == declaration.Reinstate
}

// PrintAmendments says each changed value beside the one that it replaced, as Print does.
func (s *Summary) PrintAmendments(say func(bullet, text string)) {
	if len(s.Amendments) > 0 {
		say("", "What was changed, each against the version before it:")
	}
	var uncompared []string
	for _, a := range s.Amendments {
		if !a.IsCompared {
			uncompared = append(uncompared, titled(a.Title, a.Record))
			continue
		}
		say("  - ", fmt.Sprintf("%s, which says that it holds from %s:", titled(a.Title, a.Record), a.EffectiveOn))
		for _, c := range a.Changes[:min(len(a.Changes), maxNamed)] {
			say("    ", c.String())
		}
		if len(a.Changes) > maxNamed {
			say("    ", count(len(a.Changes)-maxNamed, "more change is", "more changes are")+" listed by cityproof verify --json.")
		}
		if len(a.Changes) == 0 {
			say("    ", "The record has the same values as before.")
		}
	}
	if len(uncompared) > 0 {
		say("  - ", "The file lacks the version before each of these, so it does not show what they changed: "+firstOf(uncompared)+".")
	}
}
