package places

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// All returns all sites of a deployment: those in its body, and then those in its attachments. It
// calls get only if the body names a list, and fails if a list can't be had or contradicts the body.
func All(body *declarationv1.Body, get declaration.Getter) ([]*declarationv1.Site, error) {
	listed, err := Read(body, get)
	return listed.Sites, err
}

// Read is like All, and also says which attachments held sites.
func Read(body *declarationv1.Body, get declaration.Getter) (changes.Sites, error) {
	out := changes.Sites{Sites: slices.Clip(body.GetDeployment().GetSites())}
	if slices.ContainsFunc(body.GetAttachments(), declaration.IsDetails) {
		out.Details = func() (func(*declarationv1.Site) string, error) { return readDetails(body, get) }
	}
	for _, l := range declaration.SiteLists(body) {
		data, err := get.Fetch(l.Attachment)
		var sites []*declarationv1.Site
		if err == nil {
			sites, err = Parse(l, data)
		}
		if err != nil {
			return changes.Sites{}, fmt.Errorf("reading the places in %q: %w", l.GetTitle(), err)
		}
		if len(sites) == 0 {
			continue
		}
		out.Sites = append(out.Sites, sites...)
		out.From = append(out.From, l.Attachment)
		if l.Form != declaration.MarkedList {
			break
		}
	}
	return out, nil
}

// Reader returns a function for changes.Alone.ReadSites.
func Reader(get declaration.Getter) func(*declarationv1.Body) (changes.Sites, error) {
	return func(body *declarationv1.Body) (changes.Sites, error) { return Read(body, get) }
}

// Parse returns the sites in one attachment. An unmarked file that is no list of sites gives none
// and no error. An error wraps declaration.ErrNotAsDeclared.
func Parse(l declaration.SiteList, data []byte) ([]*declarationv1.Site, error) {
	if l.Form == declaration.RawList {
		return parseRaw(l.GetMediaType(), data), nil
	}
	var err error
	sites, isWritten := parseWritten(data)
	if !isWritten {
		sites, err = parseGeoJSON(data, ownProperties)
	}
	if err == nil && len(sites) != l.Count {
		err = fmt.Errorf("it lists %d places, the record says %d", len(sites), l.Count)
	}
	switch {
	case err == nil:
		return sites, nil
	case l.Form == declaration.TitledList:
		return nil, nil
	}
	return nil, errors.Join(declaration.ErrNotAsDeclared, err)
}

// Fingerprint identifies all that sites say, whatever their order. A site that is listed twice
// counts twice.
func Fingerprint(sites []*declarationv1.Site) [sha256.Size]byte {
	sums := make([][sha256.Size]byte, len(sites))
	var feature []byte
	for i, s := range sites {
		feature = appendFeature(feature[:0], s)
		sums[i] = sha256.Sum256(feature)
	}
	slices.SortFunc(sums, func(a, b [sha256.Size]byte) int { return slices.Compare(a[:], b[:]) })
	all := sha256.New()
	for i := range sums {
		all.Write(sums[i][:])
	}
	return [sha256.Size]byte(all.Sum(nil))
}
