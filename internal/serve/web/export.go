package web

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
	"github.com/cityproof/cityproof/internal/serve/manners"
)

// format is a way to write a list, a map, a chart or a badge as a file.
type format struct {
	contentType string
	rows        int // in one part of a long list
	write       func(*visit, *page, *bytes.Buffer) error
	served      bool // an archive leaves it out
}

var formats = map[string]format{
	".csv":     {"text/csv; charset=utf-8", fileRows, (*visit).writeCSV, false},
	".json":    {"application/json", fileRows, (*visit).writeJSON, false},
	".geojson": {"application/geo+json", featureRows, (*visit).writeGeoJSON, true},
	".atom":    {"application/atom+xml; charset=utf-8", feedRows, (*visit).writeAtom, true},
	".ics":     {"text/calendar; charset=utf-8", fileRows, (*visit).writeCalendar, true},
	".sql":     {"text/plain; charset=utf-8", feedRows, (*visit).writeRule, true},
	".svg":     {"image/svg+xml", feedRows, (*visit).writeSVG, true},
	".png":     {"image/png", fileRows, (*visit).writePNG, true},
	".embed":   {"text/html; charset=utf-8", feedRows, (*visit).writeEmbed, true},
	".xlsx":    {spreadsheet.ContentType, workbookRows, (*visit).writeWorkbook, true},
	".yaml":    {"application/yaml", feedRows, (*visit).writeDraft, true},
}

// offers reports whether a page comes in the format that the address asks for.
func (v *visit) offers(p *page) bool {
	_, isChart := p.Data.(*chartPage)
	_, isTrend := p.Data.(*trend)
	switch v.format {
	case ".svg":
		return isChart || isTrend || v.route.pattern == badgePattern
	case ".png":
		return isChart || isTrend
	case ".embed":
		return isChart
	case ".geojson":
		_, hasPlaces := p.Data.(*features)
		return hasPlaces
	case ".yaml":
		return v.route.pattern == startPattern
	case ".atom":
		return p.List != nil && !isChart
	case ".ics":
		return p.List != nil && p.List.dated
	case ".sql":
		return p.List != nil && !isChart && v.route.pattern == rulePattern
	}
	return p.List != nil
}

func (v *visit) export(p *page) (*response, error) {
	var b bytes.Buffer
	f := formats[v.format]
	if err := f.write(v, p, &b); err != nil {
		return nil, fmt.Errorf("writing the list as %s: %w", v.format, err)
	}
	body := b.Bytes()
	switch v.format {
	case ".ics", ".xlsx", ".png": // Their own bytes are control characters, so they clean each text.
	default:
		body = bytes.Map(Inert, body)
	}
	out := newResponse(f.contentType, body)
	if v.format == ".embed" { // It has no form and no button, so a site that frames it can't misuse a click.
		policy := strings.Replace(contentSecurityPolicy, "frame-ancestors 'none'", "frame-ancestors *", 1)
		out.header.Set("Content-Security-Policy", policy)
	}
	if p.List != nil && p.List.Next != "" {
		out.header.Set("Link", "<"+p.List.Next+`>; rel="next"`)
	}
	if p.List != nil && p.List.restarted {
		out.header.Set(manners.RestartedHeader, "true")
	}
	return out, nil
}

// table returns a list as a spreadsheet has it.
func (v *visit) table(l *list) (columns []string, rows [][]any) {
	for _, it := range l.items {
		row := slices.Insert(slices.Clone(it.cells), len(l.columns), any(v.rowAddress(it)))
		for i, cell := range row {
			if text, ok := cell.(string); ok {
				row[i] = strings.Map(Inert, text)
			}
		}
		rows = append(rows, row)
	}
	return slices.Concat(l.columns, []string{"url"}, l.later), rows
}

// rowAddress returns the absolute address that a row leads to, or "".
func (v *visit) rowAddress(it item) string {
	if it.link.Href == "" {
		return ""
	}
	return v.Absolute(it.link.Href)
}

func (v *visit) writeCSV(p *page, b *bytes.Buffer) error {
	columns, rows := v.table(p.List)
	return spreadsheet.WriteAll(spreadsheet.NewCSV(b, columns, spreadsheet.ForSpreadsheets), rows)
}

func (v *visit) writeWorkbook(p *page, b *bytes.Buffer) error {
	var lines []string
	about := spreadsheet.About{RowsName: v.Text("chart.sheet.rows"), Name: v.Text("chart.sheet.about"), Lines: func() []string { return lines }}
	for _, line := range p.List.about {
		if text := line.String(); text != "" {
			lines = append(lines, strings.Map(Inert, text))
		}
	}
	if l := p.List; len(l.items) < l.Total {
		// A reader must not take a part for the whole, so the tab says it too.
		about.RowsName = fmt.Sprintf("%d-%d (%d)", l.From, l.To, l.Total)
		lines = append(lines, v.Text("chart.sheet.part", "from", l.From, "to", l.To, "total", l.Total))
	}
	if p.List.Next != "" {
		lines = append(lines, v.Text("pages.pair", "name", v.Say("pages.list.next"), "value", v.Absolute(p.List.Next)))
	}
	columns, rows := v.table(p.List)
	p.List.lead(columns, rows)
	return spreadsheet.WriteAll(spreadsheet.NewWorkbook(b, columns, about), rows)
}

// jsonList returns the keys that every list has in JSON: total, rows, and next if there is more.
func (v *visit) jsonList(l *list) map[string]any {
	columns := slices.Concat(l.columns, l.later)
	rows := make([]map[string]any, len(l.items))
	for i, it := range l.items {
		rows[i] = map[string]any{"url": v.rowAddress(it)}
		for j, cell := range it.cells {
			rows[i][columns[j]] = cell
		}
	}
	out := map[string]any{"total": l.size(), "rows": rows}
	if l.restarted {
		out["restarted"] = true
	}
	if l.Next != "" {
		out["next"] = v.Absolute(l.Next)
	}
	return out
}

func (v *visit) writeJSON(p *page, b *bytes.Buffer) error {
	out := v.jsonList(p.List)
	out["title"], out["as_of"] = p.Title.String(), v.Day
	maps.Copy(out, p.List.extra)
	if notice := v.site.opts.pilotNotice(); notice != "" {
		out["pilot"] = notice
	}
	if len(v.unknown) > 0 {
		out["unknown_parameters"] = v.unknown
	}
	if p.List.Meant != nil {
		out["did_you_mean"] = p.List.Meant.text
	}
	return json.NewEncoder(b).Encode(out)
}
