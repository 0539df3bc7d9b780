package importer

import (
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/coordinates"
)

// Limits of a site. A test compares them with the protos.
const (
	maxSiteID  = 100 // characters
	maxCorners = 500
)

// site is what a row says of its place.
type site struct {
	label, id string
	points    []mapping.Position
	isArea    bool
	direction *uint32
	units     *uint32
	details   *declarationv1.Site // nil unless the table keeps them
	// lacksCount says that the row has no number where the list has a column of them.
	lacksCount bool
}

// site reads the row's place. It returns false if the row has neither a label nor a point.
func (r *row) site() (s site, ok bool) {
	s.label, s.details = r.label(), r.details()
	if v, ok := r.firstSaid(mapping.SiteID); ok {
		s.id = r.siteText(v, maxSiteID, "deployment.sites")
		r.id = s.id
	}
	s.units = r.siteUnits()
	s.lacksCount = s.units == nil && r.im.needsCounts
	if v, ok := r.firstSaid(mapping.Direction); ok {
		if degrees, err := r.im.Mapping.LetterO.Directions(v.text); err != nil {
			r.notUnderstood(v, err.Error())
		} else if r.im.isOSM && strings.TrimSpace(v.text) == "360" {
			r.notUnderstood(v, "mappers also write 360 for a camera that looks all round, so it is not taken as north")
		} else {
			s.direction = &degrees[0]
			if len(degrees) > 1 {
				r.problem(v, "a place has one direction, so the first is taken: give each device a row to publish them all")
				r.lose(v, Unfit)
			}
		}
	}
	if r.im.locator != nil {
		s.points, s.isArea = r.points()
	}
	if s.label == "" && mapping.HasLetters(s.id) { // It is all that the place is known by.
		s.label = s.id
	}
	return s, s.label != "" || s.points != nil
}

// siteUnits returns the number of devices that the row gives for its place, or nil.
func (r *row) siteUnits() *uint32 {
	v, ok := r.firstSaid(mapping.SiteUnits)
	if !ok {
		return nil
	}
	n, err := cell.Count(v.text)
	switch {
	case !r.is(mapping.Devices):
		r.notUnderstood(v, "by your answer the row gives no number of devices")
	case err != nil && r.im.needsCounts:
		r.notUnderstood(v, err.Error()+": the number of devices stays unknown")
	case err != nil:
		r.notUnderstood(v, err.Error()+": the row counts as one device")
	default:
		return &n
	}
	return nil
}

// firstSaid returns the first cell of a field that says something.
func (r *row) firstSaid(f mapping.Field) (value, bool) {
	if all := r.said(f); all != nil {
		return all[0], true
	}
	return value{}, false
}

// label joins the place's name and its address.
func (r *row) label() string {
	var label string
	var last value
	if r.im.isPlain {
		for _, last = range r.said(mapping.Label) {
			label = strings.TrimSpace(label + " " + r.line(last))
		}
		return r.fit(last, label, maxLabel, "deployment.sites")
	}
	var parts []value // that only the label holds
	for _, f := range []mapping.Field{mapping.Label, mapping.Address} {
		cells := r.said(f)
		if f == mapping.Address {
			cells = slices.Concat(cells, r.said(mapping.LotAddress))
		}
		i := slices.IndexFunc(cells, func(v value) bool { return mapping.HasLetters(v.text) })
		if i < 0 {
			for _, v := range cells {
				r.notUnderstood(v, "it has no letters, so it is no name of a place")
			}
			continue
		}
		last = cells[i]
		if f == mapping.Label || !r.im.keepsDetails(r.im.opt) {
			parts = append(parts, last)
		}
		switch text := r.line(last); {
		case repeatsWords(text, label):
			label = text
		case !repeatsWords(label, text):
			label += ", " + text
		}
	}
	short := r.fit(last, label, maxLabel, "deployment.sites")
	if short != label {
		r.loseCut(short, parts...)
	}
	return short
}

// siteText returns a cell for a text field of a site, which has no words for what is cut off.
func (r *row) siteText(v value, limit int, path string) string {
	text := r.line(v)
	short := r.fit(v, text, limit, path)
	if short != text && v.To.IsSite() {
		r.lose(v, Unfit)
	}
	return short
}

// repeatsWords reports whether a text has every word of another, whatever their case.
func repeatsWords(text, other string) bool {
	if text == "" || other == "" {
		return other == ""
	}
	words := strings.Fields(strings.ToLower(strings.ReplaceAll(text, ",", " ")))
	return !slices.ContainsFunc(strings.Fields(strings.ToLower(other)), func(word string) bool { return !slices.Contains(words, strings.Trim(word, ",")) })
}

// writtenPoint returns the row's coordinates as one cell, for a report.
func (r *row) writtenPoint() value {
	var heads []string
	for _, col := range r.im.locator.Columns() {
		heads = append(heads, r.im.Table.Columns[col].Head)
	}
	return r.valueOf(strings.Join(heads, ", "), mapping.Point, r.im.locator.Text(r.cells))
}

// points returns the row's points, or the corners of its area. It reports what is no place.
func (r *row) points() ([]mapping.Position, bool) {
	l := r.im.locator
	points, isArea, err := l.Read(r.cells)
	switch {
	case err != nil && l.Text(r.cells) == "":
		r.unsaid(r.writtenPoint())
		return nil, false
	case err == nil && isArea && (len(points) < 3 || len(points) > maxCorners):
		r.notUnderstood(r.writtenPoint(), "not taken as a place: an area has 3 to 500 corners")
		return nil, false
	case err != nil:
		r.notUnderstood(r.writtenPoint(), r.withCause("not taken as a place: "+err.Error()))
		return nil, false
	}
	p := points[0]
	if inside, isKnown := coordinates.InCountry(r.im.country, p.Latitude, p.Longitude); inside || !isKnown {
		if r.im.spread.IsFar(p.Latitude, p.Longitude) {
			r.problem(r.writtenPoint(), r.withCause("the point lies far from nearly all others"))
		}
		return points, isArea
	}
	if inside, _ := coordinates.InCountry(r.im.country, p.Longitude, p.Latitude); inside && r.im.Mapping.Exchanged == nil {
		r.notUnderstood(r.writtenPoint(), "not taken as a place: it lies outside "+r.im.country+", and inside if latitude and longitude are exchanged")
		return nil, false
	}
	r.confirm(r.writtenPoint(), "deployment.sites", "the point lies outside "+r.im.country)
	r.problem(r.writtenPoint(), r.withCause("the point lies outside "+r.im.country))
	return points, isArea
}

// sites returns a site for each of the points, or one for an area or a label.
func (s site) sites() []*declarationv1.Site {
	newSite := func() *declarationv1.Site {
		return s.withDetails(&declarationv1.Site{Label: optional(s.label), Id: optional(s.id), Direction: s.direction})
	}
	var points []*declarationv1.Point
	for _, p := range s.points {
		points = append(points, &declarationv1.Point{LatitudeE7: &p.Latitude, LongitudeE7: &p.Longitude})
	}
	if s.isArea || len(points) < 2 {
		one := newSite()
		one.Units = s.units
		if s.isArea {
			one.Area = &declarationv1.Area{Corners: points}
		} else if points != nil {
			one.Point = points[0]
		}
		return []*declarationv1.Site{one}
	}
	var out []*declarationv1.Site
	for i, p := range points {
		out = append(out, newSite())
		out[i].Point = p
	}
	return out
}

// measure finds from some hundred rows where nearly all points of the table lie.
func (im *importer) measure() coordinates.Spread {
	const sample, fewest = 500, 20
	var latitudes, longitudes []int32
	for i := 0; i < len(im.Table.Rows); i += len(im.Table.Rows)/sample + 1 {
		if points, _, err := im.locator.Read(im.Table.Rows[i]); err == nil {
			latitudes, longitudes = append(latitudes, points[0].Latitude), append(longitudes, points[0].Longitude)
		}
	}
	if len(latitudes) < fewest {
		return coordinates.Spread{}
	}
	return coordinates.SpreadOf(latitudes, longitudes)
}
