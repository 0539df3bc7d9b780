package importer

import (
	"cmp"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
)

// reader is Source.reader. Raise it when the same file begins to give other cells.
const reader = 1

// quoted lists the columns of each format that an observer may publish. Contacts, addresses
// and counters that change every day are not among them.
var quoted = map[string][]string{
	"nl-algorithm-register": {"title", "name", "organisatie", "organization", "status", "impactassessment", "impacttoetsen",
		"impacttoetsen_grouping", "dpia", "juridische_basis", "lawful_basis", "doel", "goal", "description_short",
		"human_intervention", "provider", "publication_category", "end_date"},
	"uk-atrs":          {"tool_name", "title", "publishing_body", "organisation", "phase", "description", "human_decisions"},
	"nyc-local-law-35": {"tool_name", "agency", "tool_desc_brief", "tool_desc_detail", "vendor_name", "identifying_info"},
	"flock-portal":     {"agency", "data_retention_in_days", "number_of_owned_cameras", "acceptable_use_policy", "prohibited_uses", flockAccess},
	"camera-csv":       {"network", "owner", "purpose", "cameras"},
	"camera-geojson": {"network", "owner", "purpose", "cameras",
		"sensorType", "organisation", "datastream", "observation_goal", "legal_ground", "containsPiData", "active_until"},
}

// registeredColumns hold the register's own date of a row. The first two are one column that
// was renamed.
var registeredColumns = []string{"geregistreerd", "laatst_gewijzigd", "publication_dt", "published"}

// source returns what the row said, cleaned like every imported text.
func (r *row) source() *declarationv1.Source {
	f := r.im.format
	s := &declarationv1.Source{Reader: ptr(uint32(reader))}
	_, registered := r.rec.first(registeredColumns)
	if d, err := date(registered); err == nil {
		s.Registered = ptr(d.String())
	}
	for _, column := range quoted[f.Name] {
		// A sensor's "owner" is its contact person.
		if !r.rec.has(column) || column == "owner" && !r.rec.has("cameras") {
			continue
		}
		text, _ := clean(cmp.Or(r.rec.titles(column), r.rec.text(column)), false)
		if text == "" || !said(text) && changes.Column(column).Meaning() != "assessment" {
			s.Said = append(s.Said, &declarationv1.SourceCell{Column: &column})
			continue
		}
		for _, part := range parts(text) {
			s.Said = append(s.Said, &declarationv1.SourceCell{Column: &column, Value: &part})
		}
	}
	return s
}

// titles joins the titles of a column that is a list of objects.
func (r *record) titles(column string) string {
	var titles []string
	list, _ := r.vals[column].([]any)
	for _, item := range list {
		if o, ok := item.(*record); ok {
			titles = append(titles, o.text("title"))
		}
	}
	slices.Sort(titles)
	return strings.Join(titles, ", ")
}

// parts splits a text at spaces into parts that fit a cell. A list that was cut short instead
// would seem to lose its last item whenever it gains one.
func parts(text string) []string {
	var out []string
	for len(text) > maxText {
		i := strings.LastIndexByte(text[:maxText], ' ')
		if i <= 0 {
			text, _ = shorten(text, maxText)
			break
		}
		out, text = append(out, strings.TrimSpace(text[:i])), strings.TrimSpace(text[i:])
	}
	return append(out, text)
}
