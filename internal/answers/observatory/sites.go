package observatory

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
)

// sitesCell is equal for two bodies with the same sites. Of a list in attachments it knows only the
// files' hashes, which change with the order of the rows too; compareSites looks into those.
func sitesCell(b *declarationv1.Body) string {
	lines := siteLines(b.GetDeployment().GetSites())
	for _, list := range declaration.SiteLists(b) {
		lines = append(lines, fmt.Sprintf("%x\n", list.GetSha256()))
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

// compareSites replaces the sites cells of a pair where they may differ although the sites do not.
func (c *comparison) compareSites(p *pair) error {
	if p.row == nil || p.record.Body == nil || p.old[sitesColumn] == p.new[sitesColumn] {
		return nil
	}
	old, err := places.All(p.record.Body, c.attachment)
	if client.IsNotFound(err) || errors.Is(err, errNoAttachment) {
		return nil // The list was erased, so the files' hashes must tell.
	}
	if err != nil {
		return err
	}
	new, err := places.All(p.row.Body, c.attachment)
	if err != nil {
		return err
	}
	lines := siteLines
	if p.reread() {
		lines = pointLines
	}
	p.old[sitesColumn] = sitesColumn.Fingerprint(strings.Join(lines(old), ""))
	p.new[sitesColumn] = sitesColumn.Fingerprint(strings.Join(lines(new), ""))
	return nil
}

// pointLines is like siteLines for what two readers agree on. They may choose other labels, and
// count the devices at one point as one site or as several.
func pointLines(sites []*declarationv1.Site) []string {
	var lines []string
	for _, s := range sites {
		if point := s.GetPoint(); point != nil {
			lines = append(lines, fmt.Sprintln(point.GetLatitudeE7(), point.GetLongitudeE7()))
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

var errNoAttachment = errors.New("no node is asked for attachments")

// attachment returns a file of this reading, of an earlier one in this run, or of the log.
func (c *comparison) attachment(sum [sha256.Size]byte) ([]byte, error) {
	if data, ok := c.files[sum]; ok {
		return data, nil
	}
	if c.Attachment == nil {
		return nil, errNoAttachment
	}
	data, err := c.Attachment(sum)
	if err == nil {
		c.files[sum] = data
	}
	return data, err
}

// keepLists adds a reading's attachments to those of this run, and forgets those that neither it
// nor a record names.
func (s *State) keepLists(published Published, files []importer.File) {
	kept := map[[sha256.Size]byte][]byte{}
	for _, f := range files {
		kept[sha256.Sum256(f.Content)] = f.Content
	}
	for _, record := range published {
		if record.packed == nil {
			continue
		}
		for _, sum := range record.packed.lists {
			if data, ok := s.files[sum]; ok {
				kept[sum] = data
			}
		}
	}
	s.files = kept
}
