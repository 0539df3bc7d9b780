package declaration

import (
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// What a list says of each place, beside the fields of a site, is a CSV file with this title. The
// different values of its columns stand in the body's words with this meaning. Both would show
// places that were withheld or taken out, so the file goes whenever those words do.
const (
	DetailsTitle   = "Details of each place"
	DetailsMeaning = "site.details"
)

// IsDetails reports whether an attachment is that file, or a part of it.
func IsDetails(a *declarationv1.Attachment) bool {
	return strings.HasPrefix(a.GetTitle(), DetailsTitle) && a.Url == nil && a.Places == nil
}

// IsDetail reports whether a cell sums up a column of that file.
func (c Cell) IsDetail() bool { return c.Meaning == DetailsMeaning }

// placesOf returns a fingerprint of which places a body has.
func placesOf(body *declarationv1.Body) string {
	var parts []any
	for _, s := range body.GetDeployment().GetSites() {
		parts = append(parts, s.GetLabel(), s.GetId(), s.GetPoint().GetLatitudeE7(), s.GetPoint().GetLongitudeE7())
	}
	for _, list := range SiteLists(body) {
		parts = append(parts, list.GetSha256())
	}
	return fingerprint(parts...)
}
