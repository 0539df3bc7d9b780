package update

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
)

// This file finds the record of each system in a table whose rows are places. The name of such a
// system is typed or made up, so its places must tell, unless the user names it: see named.go.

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
	size   map[*candidate]int
	shared map[*candidate]map[*pair]int
}

func (c *comparison) newOverlaps() (o *overlaps, rows int) {
	o = &overlaps{c, map[string][]*pair{}, map[*candidate]int{}, map[*candidate]map[*pair]int{}}
	for _, p := range c.pairs {
		for _, s := range p.new {
			if at := where(s.site); at != "" && !slices.Contains(o.at[at], p) {
				o.at[at] = append(o.at[at], p)
				p.distinct++
			}
		}
		rows += p.distinct
	}
	return o, rows
}

// measure fills in size and shared for a record. Sensors may hang on the poles of cameras, so a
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
			o.size[m]++
			for _, p := range o.at[at] {
				o.shared[m][p] += count(fits(p))
			}
		}
	}
	return nil
}

// likeness counts the places that records share with the file. A system that the file would give
// the id of a record has all that record's places, because the user has named it.
func (o *overlaps) likeness(records []*candidate) (shared, size int, _ error) {
	for _, m := range records {
		if err := o.measure(m); err != nil {
			return 0, 0, err
		}
		n, most := 0, max(o.size[m], 1)
		for _, p := range o.pairs {
			n += o.shared[m][p] + most*count(isNamed(p, m))
		}
		shared += min(n, most)
		size += o.size[m] * count(m.record.Stands())
	}
	return shared, size, nil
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

// mayWithhold reports whether the places that a record withholds may be those of a system: it was
// imported from no table that is remembered, and has that type and about as many devices.
func (c *comparison) mayWithhold(m *candidate, p *pair) bool {
	isRemembered := func(t *known) bool {
		return t != c.table && slices.ContainsFunc(t.Entries, func(e *entry) bool { return e.record == m.record })
	}
	was, is := m.record.Body.GetDeployment(), p.system.Drafts[0].Body.GetDeployment()
	return declaration.WithholdsSites(m.record.Body) && importer.RowID(m.record.Body) != "" &&
		!slices.ContainsFunc(c.memory.Tables, isRemembered) && (is.Type == nil || is.GetType() == was.GetType()) &&
		(was.Units == nil || max(was.GetUnits(), is.GetUnits()) <= 2*min(was.GetUnits(), is.GetUnits()))
}

func (c *comparison) pairLists() error {
	o, rows := c.newOverlaps()
	from, err := c.sort(rows, o.likeness)
	if err != nil {
		return err
	}
	rest := slices.Concat(from.loose, from.others)
	if _, _, err := o.likeness(slices.Concat(from.own, rest)); err != nil {
		return err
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
	isHalf := func(p *pair, m *candidate, of int) bool { return o.shared[m][p] > 0 && 2*o.shared[m][p] >= of }
	round(from.own, c.isSameGroup)
	round(from.own, func(p *pair, m *candidate) bool { return isHalf(p, m, min(o.size[m], p.distinct)) })
	round(from.loose, func(p *pair, m *candidate) bool {
		return c.isSameGroup(p, m) && (isNamed(p, m) || isHalf(p, m, min(o.size[m], p.distinct)))
	})
	round(rest, func(p *pair, m *candidate) bool { return isHalf(p, m, max(o.size[m], p.distinct)) })
	round(slices.Concat(from.own, rest), isNamed)
	// Withheld places can't be counted. Offering the rows as new would publish them.
	round(slices.Concat(from.own, rest), func(p *pair, m *candidate) bool { return c.mayWithhold(m, p) && c.isSameGroup(p, m) })
	c.addUnpaired(from)
	return o.noteOverlaps(from.apart)
}

// site returns the blinded site. One that can't be read is empty, and is the place of no row.
func (s savedPlace) site() *declarationv1.Site {
	out := &declarationv1.Site{}
	if proto.Unmarshal(s.Site, out) != nil {
		out.Reset()
	}
	return out
}
