package shorthand

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// ownLists returns the attachments that are sure to hold a deployment's sites.
func ownLists(body *declarationv1.Body) []declaration.SiteList {
	lists := declaration.SiteLists(body)
	if len(lists) > 0 && lists[0].Form == declaration.RawList {
		return nil
	}
	return slices.DeleteFunc(lists, func(l declaration.SiteList) bool { return l.Form == declaration.RawList })
}

// oldPlacesFirst returns some changes in the order that moves a list between the record and its attachments. The removal
// of the old form comes first: afterwards it would drop the new list too, or find nothing left to remove.
func oldPlacesFirst(all []draft.Change) []draft.Change {
	for _, paths := range [][2]string{{"sites", "attachments"}, {"attachments", "sites"}} {
		at := slices.IndexFunc(all, func(c draft.Change) bool { return c.Path == paths[0] && c.Action == draft.Remove && c.Value == nil })
		setsOther := slices.ContainsFunc(all, func(c draft.Change) bool { return c.Path == paths[1] && c.Action != draft.Remove })
		if at >= 0 && setsOther {
			return slices.Concat(all[at:at+1], all[:at], all[at+1:])
		}
	}
	return all
}

// applyWithLists makes one change with apply. To an officer, sites are sites wherever they are kept:
// replacing them drops their attachments, adding to them keeps those, and so does replacing the
// record's other attachments.
func (v value) applyWithLists(c draft.Change, apply func()) {
	body := v.rec.d.Body
	lists := ownLists(body)
	switch {
	case len(lists) == 0:
		apply()
	case c.Path == "sites" && c.Action == draft.Add:
		if l := lists[0]; l.Form == declaration.TitledList { // Unmarked, it would not count beside other sites.
			l.Places = ptr(uint32(l.Count)) //nolint:gosec // the rules of publication bound it
		}
		apply()
	case c.Path == "sites":
		body.Attachments = slices.DeleteFunc(body.Attachments, func(a *declarationv1.Attachment) bool {
			return slices.ContainsFunc(lists, func(l declaration.SiteList) bool { return l.Attachment == a })
		})
		for _, a := range body.Attachments {
			if _, ok := declaration.UnmarkedList(a); ok && c.Action == draft.Remove { // An outdated list would count again.
				a.Places = ptr(uint32(0))
			}
		}
		if c.Action != draft.Remove || len(body.GetDeployment().GetSites()) > 0 {
			apply()
		}
	case c.Path == "attachments" && c.Action == draft.Set && lists[0].Form == declaration.MarkedList:
		apply()
		if !slices.ContainsFunc(body.Attachments, func(a *declarationv1.Attachment) bool { return a.GetPlaces() > 0 }) {
			for _, l := range lists {
				body.Attachments = append(body.Attachments, l.Attachment)
			}
		}
	default:
		apply()
	}
}
