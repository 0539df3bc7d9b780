package desk

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// account says what became of every row, column and cell of a file. The accounts of a draft are
// kept beside it, as a JSON list, so that they can be shown when it is signed.
type account struct {
	File string `json:"file"`
	// Rows is Used and the length of Left together.
	Rows     int                  `json:"rows"`
	Used     int                  `json:"used"`
	Systems  int                  `json:"systems"`
	Copied   int                  `json:"copied"` // of the systems: those of other owners
	Places   int                  `json:"places"`
	Devices  int                  `json:"devices"`
	DataUses int                  `json:"data_uses,omitempty"` // that stand alone
	Services int                  `json:"services,omitempty"`
	Cells    importer.CellAccount `json:"cells,omitzero"`
	// Split says that the draft has only some of the file's systems.
	Split bool `json:"split,omitempty"`

	Left          []importer.Left      `json:"left"`
	NotRows       []importer.Left      `json:"not_rows"`
	Columns       []importer.ColumnUse `json:"columns"`
	NotUnderstood []importer.Cell      `json:"not_understood"`
	Remarks       []importer.Cell      `json:"remarks"`
	MoreRemarks   int                  `json:"more_remarks,omitempty"`
	// Hidden are the rows that the file hides, and that the officer has said yes to.
	Hidden   []importer.Left  `json:"hidden,omitempty"`
	Warnings []tables.Warning `json:"warnings,omitempty"`
}

func newAccount(s *sheet, plan *tables.Plan) *account {
	r := plan.Report
	a := &account{File: s.Name, Rows: r.Rows, Used: r.Used, Places: r.Locations, Devices: r.Devices, Cells: r.Cells,
		Left: r.Left, NotRows: r.NotRows, Columns: r.Columns, NotUnderstood: r.NotUnderstood, MoreRemarks: r.MoreProblems}
	for _, w := range plan.Warnings {
		if w.Kind != "adoption" { // The pages say that at their top.
			a.Warnings = append(a.Warnings, w)
		}
	}
	for _, p := range r.Problems {
		a.Remarks = append(a.Remarks, importer.Cell{Line: p.Line, Sheet: p.Sheet, Column: p.Column, Value: p.Value, Rows: 1, Why: p.Why})
	}
	if s.Mapping().Hidden {
		a.Hidden = s.HiddenRows(r.Left, maxCell)
	}
	return a
}

// count takes the sums from the systems that get a draft.
func (a *account) count(rows interview.Table) {
	a.Systems = rows.Count(declaration.Deployment)
	a.DataUses = rows.Count(declaration.DataUse)
	a.Services = rows.Count(declaration.Service)
	a.Devices = 0
	sites := 0
	for _, row := range rows {
		body := row.Drafts[0].Body
		sites += declaration.CountSites(body)
		a.Devices += int(body.GetDeployment().GetUnits())
		if row.IsCopied() {
			a.Copied++
		}
	}
	a.Places = min(a.Places, sites)
}

// gist returns what the officer must have read before drafts are made. It lacks the columns,
// because the officer chooses those on the same page.
func (a *account) gist() string {
	return fmt.Sprint(a.Rows, a.Used, a.Systems, a.Copied, a.Places, a.Devices, a.Left, a.NotUnderstood, a.Remarks, a.Warnings)
}

// accounts returns those of the files that a draft was made from.
func (d *Desk) accounts(name string) (all []*account, err error) {
	const most = 1 << 30 // A line takes some 200 bytes, and a file has at most 500,000 rows.
	content, err := d.folder().Read(name+workspace.ExtAccount, most)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err == nil {
		err = json.Unmarshal(content, &all)
	}
	if err != nil {
		return nil, fmt.Errorf("reading %s%s, without which the draft can be signed too: %w", name, workspace.ExtAccount, err)
	}
	return slices.DeleteFunc(all, func(a *account) bool { return a == nil }), nil
}

func (d *Desk) writeAccounts(name string, all []*account) error {
	if len(all) == 0 {
		return d.folder().Remove(name + workspace.ExtAccount)
	}
	content, err := json.Marshal(all)
	if err != nil {
		return err
	}
	return d.folder().Write(name+workspace.ExtAccount, content)
}

// shareAccounts gives a draft that is split off another the same accounts.
func (d *Desk) shareAccounts(from, to string) error {
	all, err := d.accounts(from)
	if err != nil {
		return err
	}
	for _, a := range all {
		a.Split = true
	}
	if err := d.writeAccounts(to, all); err != nil {
		return err
	}
	return d.writeAccounts(from, all)
}

// accountView is the data of the template "account".
type accountView struct {
	File     words.Phrase
	Sums     []sum
	Notes    []words.Phrase
	Lists    []accountList
	Unused   words.Phrase // the columns, or nil
	Cells    words.Phrase // their sums, or nil
	Download string
	Omits    bool // a row or a cell is left out or hidden, or there is a warning
}

type sum struct {
	Number string
	Label  words.Phrase
}

// accountList is the lines that have one reason.
type accountList struct {
	Title words.Phrase
	Lines []accountLine
	More  int
}

type accountLine struct {
	Line, Text words.Phrase
	Why        string // in English
}

// maxListed is how many lines of one list a page shows. The download has all.
const maxListed = 100

// Accounts returns those of the draft, or nil for one row of it.
func (f *file) Accounts() (out []*accountView, err error) {
	if f.row != "" {
		return nil, nil
	}
	all, err := f.desk.accounts(f.name)
	for _, a := range all {
		out = append(out, f.viewOf(a, f.visit.Link("/drafts/"+f.name+"/file", "account", "1")))
	}
	return out, err
}

func (v *visit) viewOf(a *account, download string) *accountView {
	view := &accountView{File: v.Quote(words.Own(a.File, "")), Download: download}
	for i, n := range []int{a.Rows, a.Used, len(a.Left), a.Systems, a.DataUses, a.Services, a.Places, a.Devices} {
		if id := strings.Fields("rows used left systems uses services places devices")[i]; n > 0 || i < 3 {
			view.Sums = append(view.Sums, sum{v.Number(n), v.Say("desk.account." + id)})
		}
	}
	for _, w := range a.Warnings[:min(len(a.Warnings), maxListed)] {
		view.Notes = append(view.Notes, w.Say(v.Language))
	}
	if a.Copied > 0 {
		view.Notes = append(view.Notes, v.Say("desk.account.copied", "count", v.Number(a.Copied)))
	}
	if a.Split {
		view.Notes = append(view.Notes, v.Say("desk.account.split"))
	}
	var unused []words.Phrase
	for _, c := range a.Columns {
		if !c.Field.IsPublished() && c.Field != mapping.Filter && c.Field != mapping.Publish {
			unused = append(unused, v.Quote(words.Own(c.Head, "")))
		}
	}
	if unused != nil {
		view.Unused = v.List(unused...)
	}
	isQuoted := func(c importer.Cell) bool { return c.Published }
	lost := slices.DeleteFunc(slices.Clone(a.NotUnderstood), isQuoted)
	quoted := slices.DeleteFunc(slices.Clone(a.NotUnderstood), func(c importer.Cell) bool { return !isQuoted(c) })
	view.Omits = len(a.Left)+len(lost)+len(a.Hidden)+len(a.Warnings) > 0
	view.Lists = slices.Concat(v.leftLists("update.hidden.used", a.Hidden), v.leftLists("desk.account.left.list", a.Left), v.cellList("desk.account.cells", lost, 0),
		v.cellList("desk.account.quoted", quoted, 0), v.cellList("desk.account.remarks", a.Remarks, a.MoreRemarks), v.leftLists("desk.account.other", a.NotRows))
	v.addCells(view, a.Cells)
	return view
}

// addCells says how many cells are published, and why the others are not.
func (v *visit) addCells(view *accountView, a importer.CellAccount) {
	if a.Filled > 0 { // An earlier release did not count them.
		view.Cells = v.Say("desk.account.filled", "count", v.Number(a.Filled), "published", v.Number(a.Published), "private", v.Number(a.Private), "left", v.Number(a.LeftOut))
	}
	list := accountList{Title: v.Say("desk.account.unpublished", "count", v.Number(a.Private+a.LeftOut)), More: max(0, len(a.Reasons)-maxListed)}
	for _, c := range a.Reasons[:len(a.Reasons)-list.More] {
		why := v.Say("pages.pair", "name", v.reasonOf(importer.Left{Reason: c.Reason, Why: c.Why}), "value", v.Number(c.Cells))
		list.Lines = append(list.Lines, accountLine{Line: words.Own(c.Column, ""), Text: why})
	}
	if list.Lines != nil {
		view.Lists = append(view.Lists, list)
	}
}

func (v *visit) lineOf(line int, sheet string) words.Phrase {
	if line == 0 {
		return nil
	}
	return sayLine(v.Language, line, sheet)
}

func (v *visit) reasonOf(l importer.Left) words.Phrase {
	if id := "desk.left." + string(l.Reason); v.Has(id) {
		return v.Say(id)
	}
	return words.Own(l.Why, "en")
}

// leftLists groups lines by the reason for which they are in no draft.
func (v *visit) leftLists(title string, all []importer.Left) (out []accountList) {
	places := map[importer.Reason]int{}
	var firsts []importer.Left
	for _, l := range all {
		at, known := places[l.Reason]
		if !known {
			at, places[l.Reason] = len(out), len(out)
			out, firsts = append(out, accountList{}), append(firsts, l)
		}
		line := accountLine{Text: words.Own(l.Text, "")}
		if l.Reason == importer.Repeat || l.Reason == importer.SameID || l.Reason == importer.Reason(table.Total) {
			line.Why = l.Why // It names the other line.
		}
		if len(out[at].Lines) == maxListed {
			out[at].More++
			continue
		}
		line.Line = v.lineOf(l.Line, l.Sheet)
		out[at].Lines = append(out[at].Lines, line)
	}
	for i, list := range out {
		out[i].Title = v.Say(title, "reason", v.reasonOf(firsts[i]), "count", v.Number(len(list.Lines)+list.More))
	}
	return out
}

// cellList lists cells with their values. more is how many the importer has only counted.
func (v *visit) cellList(title string, all []importer.Cell, more int) []accountList {
	if len(all) == 0 {
		return nil
	}
	list, cells := accountList{More: more}, more
	for i, c := range folded(all) {
		cells += max(c.Rows, 1)
		if i >= maxListed {
			list.More += max(c.Rows, 1)
			continue
		}
		line := accountLine{v.lineOf(c.Line, c.Sheet), words.Own(c.Value, ""), c.Why}
		if c.Column != "" {
			line.Text = v.Say("pages.pair", "name", words.Own(c.Column, ""), "value", line.Text)
		}
		if c.Rows > 1 {
			line.Line = v.Say("desk.account.lines", "line", line.Line, "count", v.Number(c.Rows-1))
		}
		if c.Field.Terms() != nil && strings.Contains(c.Why, "mapping") { // The command's way out is not the desk's.
			line.Why = "it is no known term"
		}
		list.Lines = append(list.Lines, line)
	}
	list.Title = v.Say(title, "count", v.Number(cells))
	return []accountList{list}
}

// sendAccounts sends every line of some accounts as a spreadsheet.
func (v *visit) sendAccounts(name string, all []*account) error {
	var b bytes.Buffer
	w := spreadsheet.NewCSV(&b, strings.Fields("file what sheet line rows column value why"), spreadsheet.ForSpreadsheets)
	for _, a := range all {
		write := func(what string, c importer.Cell) {
			_ = w.Write([]any{a.File, what, c.Sheet, c.Line, c.Rows, c.Column, c.Value, c.Why}) // A buffer takes everything.
		}
		for _, l := range a.Left {
			write("row left out", importer.Cell{Sheet: l.Sheet, Line: l.Line, Rows: 1, Value: l.Text, Why: v.reasonOf(l).String()})
		}
		for _, l := range a.Hidden {
			write("hidden row, used", importer.Cell{Sheet: l.Sheet, Line: l.Line, Rows: 1, Value: l.Text})
		}
		for _, l := range a.NotRows {
			write("no row", importer.Cell{Sheet: l.Sheet, Line: l.Line, Value: l.Text, Why: v.reasonOf(l).String()})
		}
		for _, c := range a.NotUnderstood {
			write("not understood", c)
		}
		for _, c := range a.Remarks {
			write("remark", c)
		}
		for _, c := range a.Cells.Reasons {
			write("cells not published", importer.Cell{Rows: c.Cells, Column: c.Column, Why: c.Why})
		}
		for _, c := range a.Columns {
			write("column", importer.Cell{Rows: c.Filled, Column: c.Head, Value: string(c.Field)})
		}
	}
	_ = w.Close()
	return v.Send(name+"-account.csv", b.Bytes())
}

// folded joins the cells that differ only in their line, if a page can't list all. One repeated
// value would otherwise fill the list, and hide every other.
func folded(all []importer.Cell) (out []importer.Cell) {
	if len(all) <= maxListed {
		return all
	}
	places := map[[4]string]int{}
	for _, c := range all {
		c.Rows = max(c.Rows, 1)
		key := [4]string{c.Sheet, c.Column, c.Value, c.Why}
		if at, ok := places[key]; ok {
			out[at].Rows += c.Rows
			continue
		}
		places[key] = len(out)
		out = append(out, c)
	}
	return out
}
