package desk

import (
	"net/http"
	"slices"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// leadOf returns the page with which the work on a table goes on. Rows that say what they are for can
// be signed as an import, so she is asked nothing else unless she chooses to complete them.
func leadOf(f *file) string {
	open := f.surveyed().open
	switch {
	case open == nil || !f.IsImport():
		return f.Link("/table")
	case f.rows.PurposeColumn(open) != nil:
		return f.visit.Link("/drafts/"+f.name+"/table", onlyPurpose, "1")
	}
	return f.Link("/check")
}

// onlyPurpose is the parameter with which the table asks only what its systems do.
const onlyPurpose = "purpose"

// IsImport reports whether the request is about a table with new rows that are not yet the city's
// own declarations.
func (f *file) IsImport() bool {
	return f.IsTable() && !f.Batch.Changes() && slices.ContainsFunc(f.rows, (*interview.Batch).IsAdoptable)
}

// stayImported lets a change of an imported record be signed although the record is still incomplete.
// Otherwise an answer that has become untrue would stay public until all others are known.
func (v *visit) stayImported() error {
	return v.editing(func(f *file) error {
		if !f.Batch.Changes() {
			return frame.ErrNotFound
		}
		f.Batch.StayImported()
		if err := f.save(); err != nil {
			return err
		}
		if len(f.Batch.Signed()) == 0 {
			return v.GoTo(f.Link(""))
		}
		return v.GoTo(f.Link("/ask/" + interview.Why))
	})
}

// complete lets the officer tick imported records, and leads to the table that asks what they lack.
func (v *visit) complete() error {
	city := v.city(atOnce)
	rows := interview.Completion(city, v.Language)
	ticks := &setting{Kind: "checkbox", Name: "record", Label: v.Say("complete.which")}
	if len(rows) > maxRows {
		ticks.Hint = v.Say("complete.cut", "count", maxRows, "total", len(rows))
		rows = rows[:maxRows]
	}
	for _, row := range rows {
		ticks.Choices = append(ticks.Choices, choice{Value: row.Drafts[0].Target, Label: row.Name(row.Drafts[0].Body)})
	}
	if !v.Posted() || rows == nil {
		return v.show(http.StatusOK, "complete", v.Say("complete.title"), ticks)
	}
	if ticked := v.R.PostForm["record"]; ticked != nil {
		rows = slices.DeleteFunc(rows, func(row *interview.Batch) bool { return !slices.Contains(ticked, row.Drafts[0].Target) })
	}
	if len(rows) == 0 { // Somebody has completed them meanwhile.
		return v.GoTo(v.Link("/complete"))
	}
	rows.Settle()
	f := &file{visit: v, name: v.freeName(city, "completion"), rows: rows}
	if err := f.save(); err != nil {
		return err
	}
	return v.GoTo(f.Link("/table"))
}

// HasImports reports whether the city has imported systems, services or data uses to complete.
func (v *visit) HasImports() bool {
	return slices.ContainsFunc(v.city(whileWriting).Records, func(r interview.Record) bool {
		isRow := r.Body.GetDeployment() != nil || r.Body.GetService() != nil || r.Body.GetDataUse() != nil
		return r.Stands() && r.Statement.Provenance == declaration.ImportedByCity && isRow
	})
}
