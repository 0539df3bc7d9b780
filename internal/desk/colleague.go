package desk

import (
	"bytes"
	"cmp"
	"errors"
	"net/http"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/questionnaire"
	"github.com/cityproof/cityproof/internal/register/words"
)

// colleaguePage is the data of templates/colleague.html.
type colleaguePage struct {
	Name     words.Phrase // of the draft
	Back     string
	Letter   questionnaire.Letter
	Open     bool // there is something to ask
	Later    int  // see Questionnaire.Later
	Returned []link
}

// askColleague gives the open questions of a draft as a workbook, in the city's language.
func (v *visit) askColleague() error {
	name := v.R.PathValue("name")
	if v.desk.folder().IsSigned(name) {
		return v.GoTo(v.Link("/drafts/" + name + "/check"))
	}
	ws := v.desk.opts.Workspace
	f, err := v.openIn(words.In(ws.Language), name, v.R.URL.Query().Get("row"))
	if err != nil {
		return err
	}
	q, err := questionnaire.New(f.Language, f.batches())
	if err != nil && !errors.Is(err, questionnaire.ErrNothingOpen) {
		return err
	}
	letter := questionnaire.Letter{Draft: name, From: cmp.Or(ws.Accountable, f.CityName().String()), ReplyTo: ws.Contact}
	if v.Posted() && q != nil {
		typed := func(field string) string {
			return strings.TrimSpace(strings.ReplaceAll(v.R.PostFormValue(field), "\r\n", "\n"))
		}
		letter.From, letter.ReplyTo, letter.Message = cmp.Or(typed("from"), letter.From), typed("to"), typed("message")
		var book bytes.Buffer
		if err := q.Write(&book, letter); err != nil {
			return err
		}
		return v.Send(name+"-"+f.Text("colleague.sheet.questions")+".xlsx", book.Bytes())
	}
	p := &colleaguePage{Name: v.titleOf(f), Back: f.Link(""), Letter: letter, Open: q != nil, Returned: v.returnedLinks(name, "")}
	if q != nil {
		p.Later = q.Later
	}
	return v.show(http.StatusOK, "colleague", v.Say("colleague.ask"), p)
}

// openIn reads a draft, or one of its rows, with its questions in another language than the officer's.
func (v *visit) openIn(l *words.Language, name, row string) (*file, error) {
	speaking := *v
	speaking.Language = l
	f, err := speaking.openRow(name, row, whileWriting, true)
	if err == nil {
		f.rows.Settle()
	}
	return f, err
}

// batches returns the rows of the table that the request is about, or else its one batch.
func (f *file) batches() []*interview.Batch {
	if f.IsTable() {
		return f.rows
	}
	return []*interview.Batch{f.Batch}
}

func (v *visit) titleOf(f *file) words.Phrase {
	if all := f.batches(); len(all) > 1 {
		return v.Say("desk.check.records", "n", len(all))
	}
	return words.Own(questionnaire.NameOf(f.batches()[0]), "")
}
