package interview

import (
	"bytes"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
)

// This file finds the rows of a table that the city has published already.

// PublishedNames returns a test for the rows whose name a standing system of the city has.
func (c *City) PublishedNames() func(row *Batch) bool {
	name := func(b *declarationv1.Body) string {
		if texts := b.GetDeployment().GetName().GetTexts(); len(texts) > 0 {
			return strings.ToLower(texts[0].GetValue())
		}
		return ""
	}
	published := map[string]bool{}
	for _, r := range c.Records {
		published[name(r.Body)] = published[name(r.Body)] || r.Stands()
	}
	delete(published, "")
	return func(row *Batch) bool { return published[name(row.Drafts[0].Body)] }
}

// AtSamePlaces returns the standing system that has exactly the places of a row, in any order, or
// nil. get returns the row's attachments. A system of another type does not count, because sensors
// may hang on the poles of cameras. Nor does one whose list can't be read.
func (b *Batch) AtSamePlaces(get declaration.Getter) *Record {
	body := b.Drafts[0].Body
	kind, count := body.GetDeployment().GetType(), declaration.CountSites(body)
	for i := range b.city.Records {
		r := &b.city.Records[i]
		if count == 0 || !r.Stands() || kind != 0 && r.Body.GetDeployment().GetType() != kind {
			continue
		}
		n := declaration.CountSites(r.Body)
		isUncounted := n == 0 && len(declaration.SiteLists(r.Body)) > 0 // An old list has no count.
		if (n == count || isUncounted) && b.hasPlacesOf(r.Body, get) {
			return r
		}
	}
	return nil
}

// hasPlacesOf compares a row's places with a published system's. Equal hashes spare the download.
func (b *Batch) hasPlacesOf(other *declarationv1.Body, get declaration.Getter) bool {
	body := b.Drafts[0].Body
	isSameFile := func(x, y declaration.SiteList) bool { return bytes.Equal(x.GetSha256(), y.GetSha256()) }
	lists := declaration.SiteLists(body)
	if len(lists) > 0 && slices.EqualFunc(lists, declaration.SiteLists(other), isSameFile) {
		return true
	}
	theirs, err := places.All(other, b.attachment)
	if err != nil {
		return false
	}
	ours, err := places.All(body, get)
	return err == nil && places.Fingerprint(ours) == places.Fingerprint(theirs)
}
