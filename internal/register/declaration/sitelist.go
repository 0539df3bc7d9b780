package declaration

import (
	"crypto/sha256"
	"path"
	"slices"
	"strconv"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// Limits of a deployment's sites.
const (
	MaxSitesInBody = 2000
	MaxSites       = 250_000
	// maxSiteLists is the limit of Body.attachments.
	maxSiteLists = 20
)

// ListForm says how an attachment shows that it lists a deployment's sites.
type ListForm int

// The forms. Only the first is written; programs before schema 4 wrote the others.
const (
	// MarkedList has the field places.
	MarkedList ListForm = iota + 1
	// TitledList is an importer's GeoJSON file with the title "All N sites".
	TitledList
	// RawList is an officer's own .csv or .geojson file under its file name. Only its content can
	// tell whether it is a list of sites.
	RawList
)

// SiteList is an attachment that lists a deployment's sites, or may do so.
type SiteList struct {
	*declarationv1.Attachment
	Form ListForm
	// Count is the number of sites that the body states; 0 for a RawList.
	Count int
}

// SiteLists returns the attachments in which a deployment's sites are to be looked for, by "Lists of
// sites" in docs/spec/bodies.md. Either they are all marked, and add to the sites in the body. Or none is
// marked: then the first whose content fits holds all sites, and the others hold none.
func SiteLists(body *declarationv1.Body) []SiteList {
	if body.GetDeployment() == nil {
		return nil
	}
	var marked, unmarked []SiteList
	total := 0
	for _, a := range body.GetAttachments()[:min(len(body.GetAttachments()), maxSiteLists)] {
		switch n := int(a.GetPlaces()); {
		case len(a.GetSha256()) != sha256.Size || a.GetPart() != nil:
		case n > 0 && total+n <= MaxSites:
			total += n
			marked = append(marked, SiteList{a, MarkedList, n})
		case a.Places == nil:
			if l, ok := UnmarkedList(a); ok {
				unmarked = append(unmarked, l)
			}
		}
	}
	if marked != nil || len(body.GetDeployment().GetSites()) > 0 || WithholdsSites(body) {
		return marked
	}
	slices.Reverse(unmarked) // An amendment appended its list, and left the outdated one in place.
	return unmarked
}

// UnmarkedList reports whether an attachment looks as those did in which programs before schema 4
// kept a long list of sites.
func UnmarkedList(a *declarationv1.Attachment) (SiteList, bool) {
	if a.Url != nil || a.AsOf != nil || a.Places != nil || a.Part != nil {
		return SiteList{}, false
	}
	title, media := a.GetTitle(), a.GetMediaType()
	count, _ := strconv.Atoi(strings.TrimSuffix(strings.TrimPrefix(title, "All "), " sites"))
	if media == "application/geo+json" && count > 0 && title == "All "+strconv.Itoa(count)+" sites" {
		return SiteList{a, TitledList, count}, true
	}
	want := map[string]string{".csv": "text/csv", ".geojson": "application/geo+json"}[strings.ToLower(path.Ext(title))]
	const shortestRow = 2 // bytes
	if want != "" && media == want && a.GetSize() > shortestRow*MaxSitesInBody {
		return SiteList{a, RawList, 0}, true
	}
	return SiteList{}, false
}

// WithholdsSites reports whether a body withholds its deployment's sites as a whole.
func WithholdsSites(body *declarationv1.Body) bool {
	return slices.ContainsFunc(body.GetWithheld(), func(w *declarationv1.Withheld) bool {
		return w.GetFieldPath() == "deployment.sites"
	})
}

// CountSites returns the number of sites in a body and in its marked lists. It needs no file, so
// every reader of a log gets the same number.
func CountSites(body *declarationv1.Body) int {
	n := len(body.GetDeployment().GetSites())
	for _, l := range SiteLists(body) {
		if l.Form == MarkedList {
			n += l.Count
		}
	}
	return n
}
