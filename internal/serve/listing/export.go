package listing

import (
	"crypto/sha256"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"

	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Export writes lists as files, which are read far from the site.
type Export struct {
	*words.Language
	// Absolute adds the site's scheme and host to an address. It must keep an empty one empty.
	Absolute func(address string) string
	Notices  Notices
}

// cells returns a copy of an item's cells, in which each Address can be followed from anywhere.
func (x Export) cells(it Item) []any {
	cells := slices.Clone(it.Cells)
	for i, cell := range cells {
		address, isAddress := cell.(Address)
		switch {
		case isAddress && strings.HasPrefix(string(address), "/"):
			cells[i] = OrNil(x.Absolute(string(address)))
		case isAddress:
			cells[i] = OrNil(string(address))
		}
	}
	return cells
}

// heads returns the columns of a list as a spreadsheet has it.
func (x Export) heads(l *List) []string {
	notices, _ := x.Notices.columns(len(l.Items) > 0)
	heads := slices.Concat(l.Columns, []string{"url"}, l.Later, notices)
	for i, head := range heads {
		heads[i] = strings.Map(words.Inert, head)
	}
	return heads
}

// writeTable writes the rows below those heads, each after arrange has seen it, and completes the table.
func (x Export) writeTable(w spreadsheet.Writer, l *List, arrange func(row []any)) error {
	_, notices := x.Notices.columns(true)
	err := l.each(func(it Item) error {
		row := append(slices.Insert(x.cells(it), len(l.Columns), any(x.Absolute(it.Link.Href))), notices...)
		for i, cell := range row {
			if text, ok := cell.(string); ok {
				row[i] = strings.Map(words.Inert, text)
			}
		}
		arrange(row)
		return w.Write(row)
	})
	if err != nil {
		return err
	}
	return w.Close()
}

// CSV writes a list for spreadsheets.
func (x Export) CSV(w io.Writer, l *List) error {
	return x.writeTable(spreadsheet.NewCSV(w, x.heads(l), spreadsheet.ForSpreadsheets), l, func([]any) {})
}

// Workbook writes a list as an Excel file, with a second sheet that has its About. If the
// rows don't fit, the error is spreadsheet.ErrFull.
func (x Export) Workbook(w io.Writer, l *List) error {
	if l.To-l.From >= spreadsheet.MaxRows {
		return spreadsheet.ErrFull
	}
	var lines []string
	about := spreadsheet.About{RowsName: x.Text("chart.sheet.rows"), Name: x.Text("chart.sheet.about"), Lines: func() []string { return lines }}
	for _, line := range l.About {
		if text := line.String(); text != "" {
			lines = append(lines, strings.Map(words.Inert, text))
		}
	}
	if l.rest == nil && len(l.Items) < l.Total {
		// A reader must not take a part for the whole, so the tab says it too.
		about.RowsName = fmt.Sprintf("%d-%d (%d)", l.From, l.To, l.Total)
		lines = append(lines, x.Text("chart.sheet.part", "from", l.From, "to", l.To, "total", l.Total))
	}
	if l.Next != "" {
		lines = append(lines, x.Text("pages.pair", "name", x.Say("pages.list.next"), "value", x.Absolute(l.Next)))
	}
	for _, column := range slices.Concat(l.Columns, l.Later) { // Some columns are easily taken for others.
		if id := "chart.sheet.column." + column; x.Has(id) {
			lines = append(lines, x.Text(id))
		}
	}
	heads := x.heads(l)
	lead := l.lead(heads)
	return x.writeTable(spreadsheet.NewWorkbook(w, heads, about), l, lead)
}

// JSON returns the keys that every list has in JSON: total, rows, next if there is more, and its Notices.
func (x Export) JSON(l *List) map[string]any {
	columns := slices.Concat(l.Columns, l.Later)
	rows := make([]map[string]any, len(l.Items))
	for i, it := range l.Items {
		rows[i] = map[string]any{"url": x.Absolute(it.Link.Href)}
		for j, cell := range x.cells(it) {
			rows[i][columns[j]] = cell
		}
	}
	out := map[string]any{"total": l.Size(), "rows": rows}
	for _, one := range x.Notices.holding() {
		out[one.name] = one.text
	}
	if l.Restarted {
		out["restarted"] = true
	}
	if l.Next != "" {
		out["next"] = x.Absolute(l.Next)
	}
	return out
}

// Calendar writes the dated items as events of a whole day (RFC 5545). stamp is when the site last
// had news.
func (x Export) Calendar(w io.Writer, l *List, site words.Phrase, stamp time.Time) error {
	noMarkup := strings.NewReplacer("<", "‹", ">", "›", `"`, "”") // Some calendars show plain text as HTML.
	line := func(s string) string {
		return noMarkup.Replace(strings.Map(words.Inert, strings.Join(strings.Fields(s), " ")))
	}
	calendar := ics.NewCalendarFor("Cityproof")
	calendar.SetXWRCalName(line(words.Join(" – ", x.Say("duties.calendar.name"), site).String()))
	// The library holds all events of a calendar in memory, so it writes the head and each event alone.
	const end = "END:VCALENDAR\r\n"
	if _, err := io.WriteString(w, strings.TrimSuffix(calendar.Serialize(ics.WithNewLineWindows), end)); err != nil {
		return err
	}
	lines := &ics.SerializationConfiguration{MaxLength: 75, PropertyMaxLength: 75, NewLine: "\r\n"} // section 3.1
	isEmpty := true
	err := l.each(func(it Item) error {
		if it.Event == nil {
			return nil
		}
		day, err := time.Parse(time.DateOnly, it.Event.Day)
		if err != nil {
			return err
		}
		e := ics.NewEvent(fmt.Sprintf("%.16x@cityproof", sha256.Sum256([]byte(it.Event.ID))))
		e.SetDtStampTime(stamp)
		e.SetSequence(it.Event.Sequence)
		e.SetAllDayStartAt(day)
		e.SetSummary(line(it.Link.Text.String()))
		e.SetDescription(line(it.Summary.String()))
		e.SetURL(x.Absolute(it.Link.Href))
		e.SetTimeTransparency(ics.TransparencyTransparent)
		isEmpty = false
		return e.SerializeTo(w, lines)
	})
	if err == nil && isEmpty {
		// A calendar must have a component (section 3.6), and a time zone is one that shows nothing.
		zone := ics.NewTimezone("UTC")
		utc := zone.AddStandard()
		utc.SetProperty(ics.ComponentPropertyDtStart, "19700101T000000")
		utc.SetProperty(ics.ComponentProperty(ics.PropertyTzoffsetfrom), "+0000")
		utc.SetProperty(ics.ComponentProperty(ics.PropertyTzoffsetto), "+0000")
		err = zone.SerializeTo(w, lines)
	}
	if err != nil {
		return err
	}
	_, err = io.WriteString(w, end)
	return err
}
