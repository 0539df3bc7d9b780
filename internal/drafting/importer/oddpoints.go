package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/coordinates"
)

// This file says what is probably wrong with a point. It moves none.

const whyExchanged = "latitude and longitude seem to be exchanged in this row"

// seemsExchanged reports whether the row's point would be an ordinary one if its two coordinates
// were read the other way round.
func (r *row) seemsExchanged() bool {
	points, _, err := r.im.otherWay.Read(r.cells)
	if err != nil {
		return false
	}
	p := points[0]
	inside, isKnown := coordinates.InCountry(r.im.country, p.Latitude, p.Longitude)
	return (inside || !isKnown) && !r.im.spread.IsFar(p.Latitude, p.Longitude)
}

// withCause adds to a remark on an odd point its likely cause, if that is known.
func (r *row) withCause(remark string) string {
	if r.seemsExchanged() {
		return remark + "; " + whyExchanged
	}
	return remark
}

// exchangedLocator returns a reader that takes the two coordinates the other way round than the mapping does.
func (in *Input) exchangedLocator() (*mapping.Locator, error) {
	m := *in.Mapping
	m.Exchanged = new(m.Exchanged == nil || !*m.Exchanged)
	return m.Locator(in.Table)
}

// rowPoint is a row of a list, from 0, with its only point.
type rowPoint struct {
	mapping.Position
	row int
}

// reportCrowded tells of each point that has many addresses. A geocoder gives the middle of the
// town for all that it can't find.
func (im *importer) reportCrowded(all []rowPoint) {
	const fewest = 5 // A crossing has four corners.
	slices.SortFunc(all, func(a, b rowPoint) int {
		return cmp.Or(cmp.Compare(a.Latitude, b.Latitude), cmp.Compare(a.Longitude, b.Longitude), a.row-b.row)
	})
	for len(all) > 0 {
		n := 1
		for n < len(all) && all[n].Position == all[0].Position {
			n++
		}
		here := all[:n]
		all = all[n:]
		if n < fewest {
			continue
		}
		addresses := map[string]bool{}
		for _, p := range here {
			addresses[im.row(p.row).address()] = true
		}
		delete(addresses, "")
		if len(addresses) >= fewest {
			first := im.row(here[0].row)
			first.problem(first.writtenPoint(), fmt.Sprintf("%d different addresses have this one point, so it is probably not where their devices are", len(addresses)))
		}
	}
}

// address returns the row's address, or else its name without numbers, because those only count the
// cameras of one car park.
func (r *row) address() string {
	if address := cmp.Or(r.peek(mapping.Address), r.peek(mapping.LotAddress)); address != "" {
		return strings.ToLower(address)
	}
	isNoLetter := func(c rune) bool { return !unicode.IsLetter(c) }
	return strings.ToLower(strings.Join(strings.FieldsFunc(r.peek(mapping.Label), isNoLetter), " "))
}
