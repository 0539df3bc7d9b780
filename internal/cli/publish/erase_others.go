package publish

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/erasure"
)

// This file deals with the texts that have the erased words, and that no flag takes into the order.

// otherRecord is a record with the revisions that have the words: its own, and those of what belongs to it.
type otherRecord struct {
	subject   string
	revisions []*erasure.Revision
}

// othersWithWords returns the records that an order leaves with the words. What =false keeps of the named one is not among them.
func (e *eraser) othersWithWords(found *erasure.Found, o erasure.Order) (others []otherRecord) {
	for _, r := range found.Revisions {
		isDecided := e.keeps && r.IsOwn || slices.Contains(o.Erase, r) || slices.Contains(found.Reissued, r)
		if !r.IsPublic() || !r.HasWholeWords || isDecided {
			continue
		}

		at := slices.IndexFunc(others, func(other otherRecord) bool { return other.subject == r.Group })
		if at < 0 {
			at = len(others)
			others = append(others, otherRecord{subject: r.Group})
		}
		others[at].revisions = append(others[at].revisions, r)
	}
	return others
}

func (other otherRecord) print(a *app.App) {
	for _, r := range other.revisions {
		text := cmp.Or(strings.Join(r.Sentences, " "), "its id or nickname may be made of what goes")
		a.Say("  %s, revision %d: %s", r.Statement.Subject, r.Statement.Revision, term.Line(text))
	}
}

// offerOthers asks about each other record that has the words, and adds those that are to go to the order.
// Where nobody can be asked, it returns them.
func (e *eraser) offerOthers(a *app.App, found *erasure.Found, o *erasure.Order) (undecided []otherRecord, _ error) {
	others := e.othersWithWords(found, *o)
	switch {
	case e.allowErased:
		return nil, nil
	case !e.isAttended(a):
		return others, nil
	}

	for _, other := range others {
		if e.hasAsked[other.revisions[len(other.revisions)-1].ID()] {
			continue
		}
		for _, r := range other.revisions {
			e.hasAsked[r.ID()] = true
		}

		a.Say("%s has it too:", other.subject)
		other.print(a)
		agrees, err := a.Agrees("Erase it there too? Say no if it means somebody else.")
		if err != nil {
			return nil, err
		}
		if agrees {
			e.take(o, other.revisions...)
		}
	}
	return nil, nil
}

func (e *eraser) isAttended(a *app.App) bool { return a.Terminal && !e.yes }

// printLeft lists what a plan leaves public, except what verdict will list.
func (e *eraser) printLeft(a *app.App, found *erasure.Found, plan *erasure.Proposal, undecided []otherRecord) {
	var notices, others string
	for _, r := range plan.Left {
		if slices.ContainsFunc(undecided, func(other otherRecord) bool { return slices.Contains(other.revisions, r) }) {
			continue
		}

		quote := erasure.Quote{Words: e.without}
		if at := slices.IndexFunc(found.Quotes, func(q erasure.Quote) bool { return q.Revision == r }); at >= 0 {
			quote = found.Quotes[at]
		}
		if r.HasWords && !strings.Contains(quote.Words, e.without) { // It may share harmless texts too.
			quote.Words = e.without
		}

		if quote.IsTaken {
			notices += fmt.Sprintf("\n  cityproof erase %s --revision %d", r.Statement.Subject, r.Statement.Revision)
		} else {
			others += fmt.Sprintf("\n  %s, revision %d: %s", r.Statement.Subject, r.Statement.Revision, cmp.Or(term.Line(quote.Words), "its id"))
		}
	}

	if others != "" {
		a.Say("These have some of the same words, and stay public unless you erase each:%s", others)
	}
	if notices != "" {
		a.Say("Some notices quote it, and STAY PUBLIC. To erase them afterwards, add the same\nground, authority and reason to:%s", notices)
	}
	if staying := stayingRevisions(found, plan); staying != nil && !e.keeps {
		a.Say("These revisions of %s stay public: %s", found.Named.Statement.Subject, strings.Join(staying, ", "))
	}
	for _, w := range plan.Warnings.All(erasure.InNoticeOfErasure) {
		a.Say("%s has the words, and STAYS, because a notice of erasure can't be erased:\n  %s", w.Where, term.Line(strings.Join(w.Sentences, " ")))
	}
}

// stayingRevisions returns the numbers of the named record's revisions that a plan leaves public.
func stayingRevisions(found *erasure.Found, plan *erasure.Proposal) (numbers []string) {
	for _, r := range found.Revisions {
		if r.Statement.Subject == found.Named.Statement.Subject && r.IsPublic() && !slices.Contains(plan.Erased, r) {
			numbers = append(numbers, fmt.Sprint(r.Statement.Revision))
		}
	}
	return numbers
}

func printUnsearchedFiles(a *app.App, warnings erasure.Warnings) {
	files := warnings.All(erasure.FileUnsearched)
	if len(files) > 0 {
		a.Say("These documents and pictures could not be searched, so look at them yourself:")
	}
	for _, w := range files {
		a.Say("  %s", term.Line(w.Where))
	}
}

// verdict returns nil only if every text that has the words is under an order, or was kept by somebody.
// done says what has happened so far.
func (e *eraser) verdict(a *app.App, found *erasure.Found, undecided []otherRecord, done string) error {
	var records []string
	if undecided != nil {
		a.Say("These have it too, and STAY PUBLIC until somebody decides:")
	}
	for _, other := range undecided {
		other.print(a)
		records = append(records, other.subject)
	}

	hint := "erase the words from each of these records in the same way, or add --allow-erased if they mean somebody else"
	if !e.keeps {
		hint = "anybody can test a guess against their id, so erase each with --revision"
	}
	if e.strays != nil {
		records = e.strays
		hint = "they have a cell under that header, and no table's card has them. Run cityproof import --update on their table, and then repeat this"
	}
	if e.column == "" && !e.allowErased && !e.isAttended(a) {
		for _, w := range found.Warnings.All(erasure.InNoticeOfErasure) {
			records = append(records, w.Where)
		}
		if undecided == nil {
			hint = "a notice of erasure can't be erased, and --allow-erased accepts that"
		}
	}
	if e.result != nil {
		e.result.RecordsLeft = records
	}

	unread := cmp.Or(found.Warnings.Of(erasure.RevisionsUnsearched), found.Warnings.Of(erasure.QuotesUnsearched))
	switch {
	case records != nil:
		return app.Usage(fmt.Errorf("it is still public in %s", strings.Join(records, ", ")), done+"; "+hint)
	case unread != nil && (e.keeps || e.column != ""):
		return app.Unknown(fmt.Errorf("not all records could be searched: %w", unread.Err), done+"; run the same command again to search the others")
	}
	return nil
}
