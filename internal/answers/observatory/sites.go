package observatory

import (
	"fmt"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// sitesCell is equal for two bodies with the same sites. Of a list in attachments it knows only the
// files' hashes, which change with the order of the rows too; compareSites looks into those.
func sitesCell(b *declarationv1.Body) string {
	lines := siteLines(b.GetDeployment().GetSites())
	for _, a := range b.GetAttachments() {
		if a.GetMediaType() == "application/geo+json" {
			lines = append(lines, fmt.Sprintf("%x\n", a.GetSha256()))
		}
	}
	return sitesColumn.Fingerprint(strings.Join(lines, ""))
}

// siteLines returns a line for each site, in an order that is not that of the rows.
func siteLines(sites []*declarationv1.Site) []string {
	lines := make([]string, len(sites))
	for i, s := range sites {
		lines[i] = fmt.Sprintln(s.GetLabel(), s.GetPoint().GetLatitudeE7(), s.GetPoint().GetLongitudeE7())
		if s.Id != nil || s.Units != nil || s.Direction != nil {
			lines[i] += fmt.Sprintln(s.GetId(), s.GetUnits(), s.Direction != nil, s.GetDirection())
		}
		for _, corner := range s.GetArea().GetCorners() {
			lines[i] += fmt.Sprintln(corner.GetLatitudeE7(), corner.GetLongitudeE7())
		}
	}
	slices.Sort(lines)
	return lines
}
