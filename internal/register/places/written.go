package places

import (
	"bytes"
	"encoding/json"
	"strconv"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// parseWritten reads a list in the layout of formatParts, several times as fast as parseGeoJSON. It
// reports false for anything else, which parseGeoJSON then reads or refuses. The two agree on all that it takes.
func parseWritten(data []byte) (sites []*declarationv1.Site, ok bool) {
	c := &cursor{rest: data}
	if !c.skip(collectionHead) {
		return nil, false
	}
	for string(c.rest) != collectionTail {
		if len(sites) == Max || sites != nil && !c.skip(",") || !c.skip("\n") {
			return nil, false
		}
		s := c.feature()
		if s == nil {
			return nil, false
		}
		sites = append(sites, s)
	}
	return sites, true
}

// cursor has what is still to be read. Its methods return nil or false for what appendFeature would not write.
type cursor struct{ rest []byte }

func (c *cursor) skip(text string) bool {
	if len(c.rest) < len(text) || string(c.rest[:len(text)]) != text {
		return false
	}
	c.rest = c.rest[len(text):]
	return true
}

// upTo returns all that stands before a byte, and moves behind that.
func (c *cursor) upTo(end byte) []byte {
	before, after, _ := bytes.Cut(c.rest, []byte{end})
	c.rest = after
	return before
}

func (c *cursor) feature() *declarationv1.Site {
	var shape declarationv1.Site
	if !c.skip(`{"type":"Feature","geometry":`) || !c.geometry(&shape) || !c.skip(`,"properties":{`) {
		return nil
	}

	var p properties
	for isFirst := true; !c.skip("}}"); isFirst = false {
		if !isFirst && !c.skip(",") || !c.property(&p) {
			return nil
		}
	}
	s := ownProperties(p)
	s.Point = shape.Point
	s.Area = shape.Area
	return s
}

func (c *cursor) geometry(s *declarationv1.Site) bool {
	switch {
	case c.skip(`{"type":"Point","coordinates":[`):
		longitude, isLongitude := parseDegrees(c.upTo(','))
		latitude, isLatitude := parseDegrees(c.upTo(']'))
		s.Point = pointAt([]float64{longitude, latitude})
		return isLongitude && isLatitude && s.Point != nil && c.skip("}")
	case c.skip(`{"type":"Polygon","coordinates":`):
		return setGeometry(s, "Polygon", c.upTo('}')) == nil
	}
	return c.skip("null")
}

// parseDegrees takes only what is a number in JSON too.
func parseDegrees(b []byte) (float64, bool) {
	whole, fraction, hasFraction := bytes.Cut(bytes.TrimPrefix(b, []byte("-")), []byte("."))
	if !isWholeNumber(whole) || hasFraction && (len(fraction) == 0 || countDigits(fraction) < len(fraction)) {
		return 0, false
	}
	degrees, err := strconv.ParseFloat(string(b), 64)
	return degrees, err == nil
}

func countDigits(b []byte) (n int) {
	for n < len(b) && '0' <= b[n] && b[n] <= '9' {
		n++
	}
	return n
}

func isWholeNumber(b []byte) bool {
	return len(b) > 0 && countDigits(b) == len(b) && (b[0] != '0' || len(b) == 1)
}

func (c *cursor) property(p *properties) bool {
	if !c.skip(`"`) {
		return false
	}
	key := c.upTo('"')
	if !c.skip(":") {
		return false
	}

	switch string(key) {
	case "units":
		return c.number(&p.Units)
	case "direction":
		return c.number(&p.Direction)
	case "pixels":
		return c.number(&p.Pixels)
	case "mobile":
		p.Mobile = new(c.skip("true"))
		return *p.Mobile || c.skip("false")
	case "precision":
		text := c.text()
		if text != nil {
			p.Precision = *text
		}
		return text != nil
	}

	field := p.textField(key)
	if field == nil {
		return false
	}
	*field = c.text()
	return *field != nil
}

func (p *properties) textField(key []byte) **string {
	switch string(key) {
	case "label":
		return &p.Label
	case "id":
		return &p.ID
	case "address":
		return &p.Address
	case "lot_address":
		return &p.LotAddress
	case "purpose":
		return &p.Purpose
	case "view":
		return &p.View
	case "kept_for":
		return &p.KeptFor
	case "installed_on":
		return &p.InstalledOn
	case "contact":
		return &p.Contact
	case "as_of":
		return &p.AsOf
	}
	return nil
}

func (c *cursor) number(to **uint32) bool {
	digits := c.rest[:countDigits(c.rest)]
	c.rest = c.rest[len(digits):]
	n, err := strconv.ParseUint(string(digits), 10, 32)
	*to = new(uint32(n))
	return err == nil && isWholeNumber(digits)
}

// text reads a string. It leaves escapes to encoding/json.
func (c *cursor) text() *string {
	b := c.rest
	if len(b) == 0 || b[0] != '"' {
		return nil
	}
	isPlain := true
	end := 1
	for ; end < len(b) && b[end] != '"'; end++ {
		isPlain = isPlain && b[end] >= ' ' && b[end] != '\\'
		if b[end] == '\\' {
			end++
		}
	}
	if end >= len(b) {
		return nil
	}

	c.rest = b[end+1:]
	if isPlain && utf8.Valid(b[1:end]) {
		return new(string(b[1:end]))
	}
	var text string
	if json.Unmarshal(b[:end+1], &text) != nil {
		return nil
	}
	return &text
}
