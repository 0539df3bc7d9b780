package desk

import (
	"crypto/rand"
	"net/url"
	"slices"
	"sync"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/register/words"
)

// sheet is an uploaded table that has not become drafts yet. The desk works on one at a time.
type sheet struct {
	*tables.Sheet
	state   broughtTable
	content []byte
	target  *target // nil unless its rows are the places of a system that has a draft
	replace bool    // the places replace those of the target
	plot    *plot   // the places that its page last showed, or nil

	isFormatGiven bool // a program has brought it
	wasUnlocked   bool // the folder's copies of the cards were refreshed for it
	// No copy is kept of a sheet with erased words, or of one that changes nothing.
	hasErasedWords, isFinished bool

	// isRestored says that it was read from the broughtFolder, and that no page has said so yet.
	isRestored bool
	// unreplayed has what she said before that, until the town's cards and records can be read.
	unreplayed *broughtTable
}

// openSheet reads an upload, with the choices that were made for the last file of its heads.
func (v *visit) openSheet(u upload, format string, to *target) (*sheet, error) {
	city, m := v.city(whileWriting), &mapping.Mapping{}
	s := &sheet{Sheet: tables.New(v.desk.folder(), city.Workspace, city.Now, u.name, format, u.content), content: u.content, target: to}
	s.state = broughtTable{ID: rand.Text(), Name: u.name, BroughtAt: city.Now}
	s.Options.IsAsked, s.IsChosen, s.HasPerson = true, true, true
	s.Options.Declared = v.declared()
	s.OmitsUnchanged = true // See interview.Batch.Signed.
	if to != nil {
		s.IsSites, m.Rows = true, mapping.Places
	}
	return s, s.Read(m)
}

// declared returns a reader of the city's published places, which works while this request lasts.
func (v *visit) declared() func() []mapping.Position {
	return sync.OnceValue(func() []mapping.Position { return tables.Declared(v.city(whileWriting).Records, v.attachment) })
}

// leaveToProgram says that no person reads the sheet's pages. Its drafts carry their questions to the signature.
func (s *sheet) leaveToProgram() { s.HasPerson = false }

// answer takes a form about the sheet's columns, and notes it for a desk that is started again.
func (s *sheet) answer(answers url.Values) error {
	s.state.Answers = append(s.state.Answers, sentAnswers{s.CardVersion(), answers})
	return s.AnswerAll(answers)
}

// currentSheet returns the sheet that a request is about, or nil. It reads a kept one if the desk has none in memory, or if
// id names another. id may be empty.
func currentSheet(v *visit, id string) *sheet {
	d := v.desk
	if d.sheet != nil && (id == "" || id == d.sheet.state.ID) {
		return d.sheet
	}

	v.city(whileWriting) // An erasure may take the kept tables away.
	kept := d.brought().tables()
	i := slices.IndexFunc(kept, func(t broughtTable) bool { return t.ID == id || id == "" && t.SignedAs == "" })
	if i < 0 {
		return d.sheet
	}
	content, err := d.brought().read(kept[i].ID + extTable)
	if err != nil {
		return d.sheet
	}
	if s, err := reopenSheet(v, kept[i], content); err == nil {
		s.isRestored = kept[i].SignedAs == "" && kept[i].BroughtAt.Before(d.startedAt)
		d.sheet = s
	}
	return d.sheet
}

// reopenSheet reads a table that was brought before. Her answers about it follow in replayNext.
func reopenSheet(v *visit, t broughtTable, content []byte) (*sheet, error) {
	s, err := v.openSheet(upload{name: t.Name, content: content}, importer.Table, nil)
	if err != nil {
		return nil, err
	}

	s.unreplayed = new(t)
	s.state = t
	s.state.Answers = nil
	return s, nil
}

// replayNext gives a reopened sheet the next thing that she has said, and reports whether there was any.
// plan is the sheet's present one, or nil.
func (s *sheet) replayNext(plan *tables.Plan) bool {
	left := s.unreplayed
	switch {
	case left == nil:
		return false
	case len(left.Answers) == 0:
		s.unreplayed = nil
		return len(left.Renamed) > 0 && plan != nil && plan.Rename(left.Renamed...) == nil
	}

	next := left.Answers[0]
	left.Answers = left.Answers[1:]
	isOvertaken := next.CardVersion != s.CardVersion() // Her answers would undo what somebody has decided since.
	if isOvertaken || s.answer(next.Form) != nil {
		s.unreplayed = nil
		s.state.IsSettled = false
	}
	return true
}

// keepSheet saves the desk's sheet, in place of the table that she was working on and of an earlier file of its own table.
func (d *Desk) keepSheet() {
	s, folder := d.sheet, d.brought()
	if s == nil || s.target != nil || s.IsTrial || !s.HasPerson || s.unreplayed != nil {
		return
	}

	for _, other := range folder.tables() {
		isSuperseded := other.SignedAs == "" && s.state.SignedAs == "" || other.Table != "" && other.Table == s.state.Table
		if other.ID != s.state.ID && isSuperseded {
			d.warnOfKept(folder.removeTable(other.ID))
		}
	}
	if s.hasErasedWords || s.isFinished {
		d.warnOfKept(folder.removeTable(s.state.ID))
		return
	}

	s.state.Renamed = nil
	for _, pair := range s.Renamed {
		s.state.Renamed = append(s.state.Renamed, pair.String())
	}
	_ = folder.saveTable(s.state, s.content) // She then brings it again after a restart.
}

// dropSheet forgets the desk's sheet, of which nothing is left to do.
func (d *Desk) dropSheet() {
	if d.sheet != nil {
		d.warnOfKept(d.brought().removeTable(d.sheet.state.ID))
	}
	d.sheet = nil
}

// dropErasedSheets forgets all tables that were brought before the newest erasure among the city's records.
func (d *Desk) dropErasedSheets(records []interview.Record) {
	count := 0
	for _, r := range records {
		if _, isErasure := stoplist.NoticeOf(r.Body, r.Statement.DeclaredAt); isErasure {
			count++
		}
	}

	hadTables := d.sheet != nil || d.brought().tables() != nil
	isNew, err := d.brought().followErasures(count)
	isNew = isNew || d.known.erasures != nil && *d.known.erasures != count // The folder may be gone, or she has none.
	d.known.erasures = &count
	if isNew {
		d.sheet = nil
		d.hasDroppedTables = hadTables
		d.warnOfKept(err)
	}
}

// warnOfKept tells her if a copy of her table could not be deleted.
func (d *Desk) warnOfKept(err error) {
	if err != nil {
		d.Warn(profile.Warning{Text: "the desk could not delete its copy of your table: " + err.Error()})
	}
}

// broughtTables lists those of which something is left to do, the newest first.
func (d *Desk) broughtTables() []broughtTable {
	all := d.brought().tables()
	s := d.sheet
	if s == nil || s.target != nil || s.IsTrial || s.isFinished {
		return all
	}
	all = slices.DeleteFunc(all, func(t broughtTable) bool { return t.ID == s.state.ID })
	return append([]broughtTable{s.state}, all...)
}

// broughtTask leads to such a table. linkTo is frame.Visit.Link.
func broughtTask(l *words.Language, t broughtTable, linkTo func(page string, query ...string) string) task {
	out := task{When: words.Plain(l.Day(t.BroughtAt)), Title: words.Own(t.Name, ""), About: l.Say("ticks.unsigned")}
	if t.SignedAs != "" {
		out.Title = l.Say("ticks.waiting", "count", l.Number(t.Waiting))
		out.About = words.Own(t.Name, "")
	}
	out.Action = link{l.Say("desk.action.continue"), linkTo("/update", "sheet", t.ID)}
	out.Other = link{l.Say("ticks.forget"), linkTo("/update/forget", "sheet", t.ID)}
	return out
}

// forgetBrought deletes the desk's copy of a table, with her ticks.
func forgetBrought(v *visit) error {
	d, id := v.desk, v.R.FormValue("sheet")
	if slices.ContainsFunc(d.broughtTables(), func(t broughtTable) bool { return t.ID == id }) {
		d.warnOfKept(d.brought().removeTable(id))
	}
	if d.sheet != nil && d.sheet.state.ID == id {
		d.sheet = nil
	}
	return v.GoTo(v.Link("/"))
}
