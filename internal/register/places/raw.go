package places

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/table"
)

// parseRaw returns the sites in an officer's own file, or nil. Before schema 4, "sites: FILE" attached
// a file only if it had more sites than a body holds and every one of them could be read. A file that
// fails that test was attached for another reason, and its rows may be anything.
func parseRaw(mediaType string, data []byte) []*declarationv1.Site {
	var sites []*declarationv1.Site
	if mediaType == geoJSONType {
		sites, _ = parseGeoJSON(data, rawProperties) // An error leaves none.
		if slices.ContainsFunc(sites, func(s *declarationv1.Site) bool { return s.Point == nil && s.Area == nil }) {
			return nil
		}
	} else {
		sites = parseRawCSV(data)
	}
	if len(sites) <= MaxInBody || len(sites) > Max {
		return nil
	}
	return sites
}

// rawProperties makes a label of the properties that "sites: FILE" read.
func rawProperties(p map[string]json.RawMessage) *declarationv1.Site {
	var words []string
	for _, key := range []string{"camera_id", "location", "name", "label"} {
		var text string
		var number json.Number
		switch value := p[key]; {
		case string(value) == "null":
		case json.Unmarshal(value, &text) == nil:
			words = append(words, strings.TrimSpace(text))
		case json.Unmarshal(value, &number) == nil:
			words = append(words, number.String())
		}
	}
	return labelled(words...)
}

func labelled(words ...string) *declarationv1.Site {
	if label := strings.TrimSpace(strings.Join(words, " ")); label != "" {
		return &declarationv1.Site{Label: &label}
	}
	return &declarationv1.Site{}
}

var (
	rawColumns = []string{"camera_id", "location", "longitude", "latitude"}
	rawDegrees = lazy.Regexp(`^-?[0-9]{1,3}(\.[0-9]{1,7}0*)?$`)
)

func parseRawCSV(data []byte) []*declarationv1.Site {
	if !utf8.Valid(data) {
		return nil
	}
	known := func(head string) bool { return slices.Contains(rawColumns, strings.ToLower(head)) }
	t, err := table.Read(data, table.Options{HeaderRow: 1, Known: known})
	if err != nil || t.Container != "csv" || slices.ContainsFunc(t.Columns, func(c table.Column) bool { return !known(c.Head) }) {
		return nil
	}
	at := map[string]int{}
	for _, head := range rawColumns {
		at[head] = t.Column(head)
	}
	sites := make([]*declarationv1.Site, 0, len(t.Rows))
	for _, row := range t.Rows {
		cell := func(head string) string { return strings.TrimSpace(row.Cell(at[head])) }
		s := labelled(cell("camera_id"), cell("location"))
		if cell("longitude") != "" || cell("latitude") != "" {
			if s.Point = rawPoint(cell("longitude"), cell("latitude")); s.Point == nil {
				return nil
			}
		}
		sites = append(sites, s)
	}
	// Every line was a site then, also one that looks like a note below the table.
	for _, line := range t.Left {
		if line.Why != table.Empty {
			sites = append(sites, labelled(line.Text))
		}
	}
	return sites
}

func rawPoint(longitude, latitude string) *declarationv1.Point {
	var position []float64
	for _, text := range []string{longitude, latitude} {
		degrees, err := strconv.ParseFloat(text, 64)
		if err != nil || !rawDegrees.MatchString(text) {
			return nil
		}
		position = append(position, degrees)
	}
	return pointAt(position)
}
