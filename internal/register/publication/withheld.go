package publication

import (
	"fmt"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/withholding"
)

// isWithheld reports whether a field is withheld. Such a field counts as present, and rules
// that need its value are skipped.
func (c *checker) isWithheld(path string) bool {
	for _, w := range c.listedWithheld() {
		if w.GetFieldPath() == path {
			return true
		}
	}
	return false
}

func (c *checker) listedWithheld() []*declarationv1.Withheld {
	w := c.body.GetWithheld()
	return w[:min(len(w), withholding.MaxFields)]
}

// withheld checks that Body.withheld names only absent fields that are marked may_withhold,
// or parts of them. Otherwise a city could evade every rule by withholding (T-37).
func (c *checker) withheld() {
	for i, w := range c.listedWithheld() {
		path := w.GetFieldPath()
		if path == "" || c.full() {
			continue // enough was said already
		}
		refuse := func(message, hint string) {
			c.wrong("V-01", item("withheld", i)+".field_path", path, message, hint)
		}
		for _, other := range c.listedWithheld()[:i] {
			if other.GetFieldPath() == path {
				refuse("This field is withheld twice.", "Keep one of the two.")
			}
		}
		switch f := withholding.Find(c.body, path); {
		case f == nil:
			refuse("There is no such field in this record.",
				"Write the path as in the long form, for example deployment.units or deployment.parties[1].contract_ref.")
		case !f.Allowed:
			refuse("This field may not be withheld.",
				"Only these may: "+strings.Join(withholdable(), ", ")+". Leave it in, or ask the secretariat.")
		case path == "deployment.sites" && !f.Present && declaration.CountSites(c.body) > 0: // checkAttachments says why.
		case !f.Present && withholding.Pending(w):
			refuse("There is no value to withhold.", "Write the value in the record as usual: cityproof publish replaces it with its hash.")
		case f.Present:
			refuse("This field is withheld and shown at once.", "Take the value out of the record. Only if it may be public, take the entry out of withheld.")
		}
	}
	for i, piece := range c.body.GetWords() {
		if !c.full() && (declaration.Cell{Meaning: piece.GetMeaning()}).IsWithheld(c.body) {
			c.wrong("V-01", item("words", i), piece.GetHead(), "This original text is about a field that is withheld.", "Take it out of words, or reveal the field.")
		}
	}
}

// checkRevealed checks each value that record i reveals against the hash in the revision before it, which may be nil.
func (b *batch) checkRevealed(i int, before *declarationv1.Body) {
	rec := b.records[i]
	all := rec.Body.GetRevealed()
	for n, r := range all[:min(len(all), withholding.MaxFields)] {
		if err := withholding.Verify(rec.Statement.Subject, before, rec.Body, r); err != nil {
			b.reports[i].wrong("V-02", item("revealed", n), r.GetFieldPath(), fmt.Sprintf("This does not reveal what the last revision withheld: %s.", err),
				"Reveal the value as it was, with cityproof reveal. To change it, amend the record afterwards.")
		}
	}
}

// withholdable lists the fields that may be withheld, as "Message.field".
func withholdable() []string {
	var out []string
	done := map[*plan]bool{}
	var visit func(p *plan)
	visit = func(p *plan) {
		if done[p] {
			return
		}
		done[p] = true
		for i := range p.fields {
			f := &p.fields[i]
			if f.mayWithhold {
				out = append(out, fmt.Sprintf("%s.%s", f.desc.ContainingMessage().Name(), f.name))
			}
			if f.sub != nil {
				visit(f.sub)
			}
		}
	}
	visit(plans())
	return out
}
