package office

import (
	"cmp"
	"fmt"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// This file stops the rows of a table that were drafted without the stop list: by an import that read
// no log, or at a desk whose key was still locked. An update holds such rows back itself.

// LeftOutRule stands in a Result for a row that another folder has left out, or that was erased as a
// whole. Its Value names the row. No node has this rule.
const LeftOutRule = "left_out"

// checkRows returns the new rows and places of some drafts that the list has, unless somebody has decided about them in this folder.
func (s *stopping) checkRows(drafts []*draft.Draft, files declaration.Getter) (problems []Result) {
	index := s.list.Index(stoplist.Row, stoplist.RuledRow, stoplist.Record)
	for sum, entries := range index {
		if !slices.ContainsFunc(entries, func(e stoplist.Entry) bool { return !s.list.IsSettled(e.ID) }) {
			delete(index, sum)
		}
	}
	if len(index) == 0 {
		return nil
	}
	isUrgent := urgentAmong(drafts)
	for _, d := range drafts {
		if d.Body.GetSourceId() == "" || isUrgent(d) {
			continue
		}
		note := func(name, field string, entries []stoplist.Entry) {
			if len(entries) == 0 || slices.Contains(d.Body.GetReplaces(), entries[0].Of) || s.allows(name) {
				return
			}
			problems = append(problems, Result{leftOutResult(name, field, entries[0]), d})
		}
		if texts := declaration.Name(d.Body).GetTexts(); d.Operation == declaration.Publish && len(texts) > 0 {
			note(texts[0].GetValue(), string(d.Kind())+".name", index.Find(stoplist.NameSums(s.list.City, d.Body)))
		}
		for _, site := range s.newSites(d, index, files) {
			note(nameOfSite(site), "deployment.sites", index.Find(stoplist.LikelyPlaceSums(s.list.City, site)))
		}
	}
	return problems
}

// newSites returns the places of a draft that an index has, and that its record lacks today.
func (s *stopping) newSites(d *draft.Draft, index stoplist.Index, files declaration.Getter) []*declarationv1.Site {
	if d.Body.GetDeployment() == nil {
		return nil
	}
	sites, _ := places.All(draft.Peek(d, "", s.now).Body, files) // A list that is not here is the published one.
	sites = slices.DeleteFunc(slices.Clone(sites), func(site *declarationv1.Site) bool {
		return index.Find(stoplist.LikelyPlaceSums(s.list.City, site)) == nil
	})
	if len(sites) == 0 || d.Operation == declaration.Publish {
		return sites
	}
	before, _ := s.log.Sites(s.log.Record(d.Subject)) // Without them, each place counts as new.
	for _, site := range before.Sites {
		index.Drop(stoplist.PlaceSums(s.list.City, site))
	}
	return sites
}

func nameOfSite(s *declarationv1.Site) string {
	position := shorthand.Degrees(s.GetPoint().GetLatitudeE7()) + ", " + shorthand.Degrees(s.GetPoint().GetLongitudeE7())
	return cmp.Or(s.GetLabel(), s.GetAddress(), s.GetId(), position)
}

func leftOutResult(name, field string, e stoplist.Entry) publication.Result {
	r := publication.Result{Rule: LeftOutRule, Level: publication.Reject, Field: field, Value: name}
	r.Message = fmt.Sprintf("Another folder left this row out on %s (%s).", e.Day, e.Of)
	if e.Kind == stoplist.Record {
		r.Message = fmt.Sprintf("%s had this name, and was erased on %s.", e.Of, e.Day)
	}
	r.Hint = "Take it out, or bring the table with --update, which holds it back. If it may be public, add --allow-erased."
	return r
}
