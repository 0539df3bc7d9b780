package update

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
)

// This file finds the record of each system in a table whose rows are places. The name of such a
// system is typed or made up, so its group, its places or its nickname must tell.

func hasAttachedSites(b *declarationv1.Body) bool { return len(declaration.SiteLists(b)) > 0 }

func hasSites(b *declarationv1.Body) bool {
	return len(b.GetDeployment().GetSites()) > 0 || hasAttachedSites(b) || declaration.WithholdsSites(b)
}

// isList reports whether a record was imported from a table of places. Such a list has its nickname as its id.
func isList(r *Record) bool {
	return hasSites(r.Body) && strings.HasSuffix(r.Body.GetSourceId(), ":"+r.Body.GetNickname())
}

// dropSites takes the sites out of a deployment, and the attachments that hold them.
func dropSites(b *declarationv1.Body) {
	lists := declaration.SiteLists(b)
	b.GetDeployment().Sites = nil
	b.Attachments = slices.DeleteFunc(b.Attachments, func(a *declarationv1.Attachment) bool {
		return slices.ContainsFunc(lists, func(l declaration.SiteList) bool { return l.Attachment == a && l.Form != declaration.RawList })
	})
}

// attachment returns a published list of places, or one that this update has made.
func (c *comparison) attachment(sum [sha256.Size]byte) (data []byte, err error) {
	if data = c.lists[sum]; data != nil {
		return data, nil
	}
	if c.log.Attachment == nil {
		return nil, errors.New("no node is asked for attachments")
	}
	if data, err = c.log.Attachment(sum); err == nil {
		c.lists[sum] = data
	}
	return data, err
}

func (c *comparison) sitesOf(r *Record) ([]*declarationv1.Site, error) {
	if _, isRead := c.listed[r.Body]; !isRead {
		listed, err := places.Read(r.Body, c.attachment)
		if err != nil {
			return nil, fmt.Errorf("comparing with %s: %w", title(r.Body), err)
		}
		c.listed[r.Body] = listed
	}
	return c.listed[r.Body].Sites, nil
}

// where returns a blinded site's position, or else its label.
func where(s *declarationv1.Site) string {
	if s.Point == nil && s.Area == nil {
		return s.GetLabel()
	}
	return string(encoded(&declarationv1.Site{Point: s.Point, Area: s.Area}))
}

// overlaps counts the places that records have in common with the systems of a file.
type overlaps struct {
	*comparison
	at     map[string][]*pair // the systems of the file that have a place, by where
	shared map[*candidate]map[*pair]int
}

func (c *comparison) newOverlaps() *overlaps {
	o := &overlaps{c, map[string][]*pair{}, map[*candidate]map[*pair]int{}}
	for _, p := range c.pairs {
		for _, s := range p.new {
			if at := where(s.site); at != "" && !slices.Contains(o.at[at], p) {
				o.at[at] = append(o.at[at], p)
			}
		}
	}
	return o
}

// measure fills in shared for a record. Sensors may hang on the poles of cameras, so a
// system of another type shares nothing.
func (o *overlaps) measure(m *candidate) error {
	if o.shared[m] != nil || m.record.Body == nil {
		return nil
	}
	o.shared[m] = map[*pair]int{}
	fits := func(p *pair) bool {
		was, is := m.record.Body.GetDeployment().GetType(), p.system.Drafts[0].Body.GetDeployment().GetType()
		said := m.base.body(declaration.Deployment).GetDeployment().GetType()
		hasColumn := m.entry != nil && p.system.Group[3] != "" // Its cells may have changed.
		return was == is || was == 0 || is == 0 || said == is || hasColumn
	}
	if !slices.ContainsFunc(o.pairs, fits) {
		return nil
	}
	var sites []*declarationv1.Site
	if m.trust == remembered {
		for _, s := range m.base.Places {
			sites = append(sites, s.site())
		}
	} else if real, err := o.sitesOf(m.record); err == nil {
		for _, s := range real {
			sites = append(sites, blind(&declarationv1.Site{Point: s.Point, Area: s.Area, Label: s.Label}))
		}
	} else if m.record.Stands() && importer.RowID(m.record.Body) != "" {
		return err // Its places would be declared a second time.
	}
	seen := map[string]bool{"": true}
	for _, s := range sites {
		if at := where(s); !seen[at] {
			seen[at] = true
			for _, p := range o.at[at] {
				o.shared[m][p] += count(fits(p))
			}
		}
	}
	return nil
}

// isNamed reports whether a system of the file has the nickname of an imported record.
func isNamed(p *pair, m *candidate) bool {
	_, nickname, _ := strings.Cut(p.system.ID, ":")
	return m.record.Body.GetSourceId() != "" && m.record.Body.GetNickname() == nickname
}

// isSameGroup reports whether a record has the owner, the network and the status of a system.
func (c *comparison) isSameGroup(p *pair, m *candidate) bool {
	if m.base.Group != "" {
		return m.base.Group == p.says.Group
	}
	status := func(s *said) declarationv1.Status { return s.body(declaration.Deployment).GetDeployment().GetStatus() }
	group := p.system.Group
	return (group[0] == "" || m.base.Organisation == p.says.Organisation) && (group[1] == "" || m.base.Name == p.says.Name) &&
		(group[2] == "" || status(m.base) == status(p.says))
}

func (c *comparison) pairLists() error {
	from, err := c.origins()
	if err != nil {
		return err
	}
	from.loose = slices.DeleteFunc(from.loose, func(m *candidate) bool { return m.record.Body != nil && !c.mayBeRow(m.record) })

	o := c.newOverlaps()
	for _, m := range slices.Concat(from.own, from.loose) {
		if err := o.measure(m); err != nil {
			return err
		}
	}

	isTaken := map[*candidate]bool{}
	round := func(records []*candidate, fits func(*pair, *candidate) bool) {
		type offer struct {
			p *pair
			m *candidate
		}
		var offers []offer
		for _, p := range c.pairs {
			for _, m := range records {
				if p.candidate == nil && !isTaken[m] && fits(p, m) {
					offers = append(offers, offer{p, m})
				}
			}
		}
		slices.SortStableFunc(offers, func(a, b offer) int {
			return cmp.Or(count(b.m.record.Stands())-count(a.m.record.Stands()), o.shared[b.m][b.p]-o.shared[a.m][a.p])
		})
		for _, best := range offers {
			if best.p.candidate == nil && !isTaken[best.m] {
				best.p.candidate, isTaken[best.m] = best.m, true
			}
		}
	}

	sharesPlace := func(p *pair, m *candidate) bool { return o.shared[m][p] > 0 }
	round(from.own, c.isSameGroup)
	round(from.own, sharesPlace)
	round(from.loose, func(p *pair, m *candidate) bool { return c.isSameGroup(p, m) && (isNamed(p, m) || sharesPlace(p, m)) })
	round(from.loose, sharesPlace)
	round(slices.Concat(from.own, from.loose), isNamed)
	c.addUnpaired(from)
	return nil
}
