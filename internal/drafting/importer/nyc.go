package importer

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

// newYork is New York City's report of algorithmic tools (Local Law 35 of 2022), NYC Open Data
// jaw4-yuem. A row is one year's report of a tool.
func newYork() []*register {
	renamed := map[string][]string{"tool_desc_brief": {"tool_desc"}, "tool_desc_detail": {"purpose_desc"}, "date_use": {"date_first_use"}}
	return []*register{{
		file: "nyc-local-law-35", reader: 1, needs: "year agency tool_name", tells: "identifying_info",
		language: "en", country: "US", source: "nyc-local-law-35", takes: "year",
		quoted:   "tool_name agency tool_desc_brief tool_desc_detail vendor_name identifying_info",
		aliases:  func(name string) []string { return renamed[name] },
		identify: nycIdentify, finish: nycYears,
	}}
}

func nycIdentify(r *row) (id, nickname string) {
	parts := []string{r.text("year"), r.organisation(), r.peek(mapping.Name)}
	if !slices.Contains(parts, "") {
		id = strings.Join(parts, ":")
	}
	return id, "nyc " + strings.Join(parts, " ")
}

// nycYears makes each year's record of a tool replace the previous year's, which links their
// histories. Tools match only by agency and name, so the officer must confirm the link.
func nycYears(rows []*row) {
	slices.SortStableFunc(rows, func(a, b *row) int { return strings.Compare(a.text("year"), b.text("year")) })
	newest := map[string]*row{}
	for _, r := range rows {
		r.im.noteDate(r.text("year"))
		year, tool, ok := strings.Cut(r.id, ":")
		if !ok || year == "" {
			continue
		}
		if before := newest[tool]; before != nil {
			r.d.Body.Replaces = []string{before.d.Nickname()}
			r.confirm(r.valueOf("tool_name", mapping.Name, before.text("year")), "replaces", "the same agency reported a tool of this name for this earlier year")
		}
		newest[tool] = r
	}
}
