package desk

import (
	"cmp"
	"maps"
	"net/http"
	"net/url"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file takes the form of templates/columns.html.

// columns takes what the officer says about the uploaded table. It makes the drafts once the page
// that was sent has shown their account. Until then it shows that page again.
func (v *visit) columns() error {
	s, form := currentSheet(v, v.R.URL.Query().Get("sheet")), v.R.PostForm
	if form.Has(unlockField) {
		return v.unlock()
	}
	if s == nil {
		return v.GoTo(v.Link("/bring"))
	}
	if !v.Posted() {
		p := v.newColumnsPage(s)
		if v.R.FormValue("account") != "" && p.result != nil {
			return v.sendAccounts(workspace.NameOf(s.Name), []*account{p.result.account})
		}
		return p.show(http.StatusOK)
	}
	if s.unreplayed != nil { // Her form follows the earlier ones.
		v.newColumnsPage(s)
	}
	isProgram := !form.Has("shown") // It sends only case and column, and reads no account.
	switch {
	case isProgram && (s.Table() == nil || len(form["column"]) != len(s.Table().Columns)):
		return v.GoTo(v.Link("/bring"))
	case !isProgram && form.Get("form") != s.layout():
		v.Trouble = &frame.Trouble{Text: v.Say("desk.columns.stale")}
		return v.newColumnsPage(s).show(http.StatusConflict)
	}
	s.isFinished = false
	s.state.IsSettled, s.HasPerson, s.Options.Declared = false, true, v.declared()
	if isProgram {
		s.leaveToProgram()
	}
	s.replace = form.Has("replace")
	table := s.TableName()
	if err := s.answer(s.answersOf(v.Language, form)); err != nil {
		v.Trouble = v.TroubleOf("desk.columns.unread", err)
		p := v.newColumnsPage(s)
		p.isUnread = true
		return p.show(http.StatusUnprocessableEntity)
	}
	if form.Get("again") == "all" && s.HasColumns() {
		return v.GoTo(v.Link("/columns/rows"))
	}
	p := v.newColumnsPage(s)
	switch {
	case form.Has("again"), s.TableName() != table && !isProgram: // She has not seen the columns of that table.
		return p.show(http.StatusOK)
	case p.isUnanswered && !isProgram: // A program's drafts carry the questions to the signature.
		v.Trouble = cmp.Or(p.Lacks, &frame.Trouble{Text: v.Say("desk.columns.open")})
		return p.show(http.StatusUnprocessableEntity)
	case p.isUpdate(): // That page has the account.
		return p.showUpdate()
	case p.Lacks != nil:
		v.Trouble = p.Lacks
		return p.show(http.StatusUnprocessableEntity)
	case !isProgram && form.Get("shown") != p.Shown:
		p.IsNew = true
		return p.show(http.StatusOK)
	}
	return p.finish()
}

// answersOf returns the form's answers by the ids of their questions. Most fields have those as names.
func (s *sheet) answersOf(l *words.Language, form url.Values) url.Values {
	answers := maps.Clone(form)
	if s.Table() != nil && len(form["column"]) == len(s.Table().Columns) {
		for col, meaning := range form["column"] {
			answers.Set(tables.ColumnID(col), meaning)
		}
	}
	for _, id := range form["boxes"] { // A browser sends nothing for a question whose boxes are all empty.
		answers[id] = form[id]
	}
	for _, column := range form["secrets"] {
		answers.Set(tables.SecretsPrefix+column, column)
	}
	if id := form.Get("again"); strings.HasPrefix(id, tables.RowsPrefix) && s.Table() != nil { // She has pressed "Tick all".
		answers.Del(id + ".richer")
		for _, c := range s.ValuesOf(l, id, form.Get(id+".of")).Choices {
			if !c.IsPrivate {
				answers.Add(id+".value", c.Value)
			}
		}
	}
	return answers
}
