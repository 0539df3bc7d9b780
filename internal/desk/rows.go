package desk

import (
	"errors"
	"net/url"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file asks, before a draft is signed, what its import has assumed.

// Assumed returns the questions that the draft's import has left open.
func (f *file) Assumed() []*setting {
	return assumedOf(f.Language, f.Batch.Drafts, f.R.PostForm, false)
}

// assumedOf returns those questions with the answers of a form. With suggestsNo, a row uses no technology that it only
// names unless she says so, which publishes nothing about it.
func assumedOf(l *words.Language, drafts []*draft.Draft, form url.Values, suggestsNo bool) (all []*setting) {
	for _, a := range assumption.Of(drafts) {
		s := settingOf(tables.AskAssumed(l, a))
		sent := form.Get(s.Name)
		if sent == "" && suggestsNo && a.Question == assumption.Uses {
			sent = "no"
		}

		s.Needed = sent == ""
		for i, c := range s.Choices {
			s.Choices[i].Chosen = c.Value == sent
		}
		all = append(all, s)
	}
	return all
}

var errUnanswered = errors.New("a question about the table has no answer")

// answersIn returns an office.Office.Ask that reads the form of the page before signing.
func answersIn(form url.Values) func(*office.Source, assumption.Assumption) (bool, error) {
	return func(_ *office.Source, a assumption.Assumption) (bool, error) {
		sent := form.Get(tables.RowsPrefix + a.Key())
		if sent == "" {
			return false, errUnanswered
		}
		return sent == "yes", nil
	}
}
