package publish

import (
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/words"
)

// unsure is a doubt in the JSON of import.
type unsure struct {
	mapping.Doubt
	Text string `json:"text"`
}

func unsureOf(m *mapping.Mapping) []unsure {
	all := []unsure{}
	for _, d := range m.Doubts {
		all = append(all, unsure{d, textOfDoubt(d)})
	}
	return all
}

func textOfDoubt(d mapping.Doubt) string {
	text := words.Typed(d.Say(words.English()).String())
	if d.Why == string(sensitive.Secret) {
		text += " For that, write secrets: yes for the column into the mapping."
	}
	return text
}

// unsureNote begins the reason of a draft.Unknown that carries a doubt from import to publish.
const unsureNote = "unsure: "

// noteDoubts puts the table's doubts on its first draft.
func (im *importing) noteDoubts(first *draft.Draft) {
	for _, u := range unsureOf(im.Mapping()) {
		first.Unknown = append(first.Unknown, draft.Unknown{Column: u.Column, Why: unsureNote + u.Text})
	}
}

// doubtsOf returns those of the import that made a part, and the first of each kind that the office has.
func doubtsOf(part *office.Part) (texts []string) {
	for _, d := range part.Unsigned {
		for _, u := range d.Unknown {
			if text, ok := strings.CutPrefix(u.Why, unsureNote); ok {
				texts = append(texts, text)
			}
		}
	}

	var stopped []string
	for _, r := range part.Doubts {
		stopped = append(stopped, office.RecordName(r.Draft)+": "+r.Message)
	}
	return slices.Concat(texts, sayNotes(part.Notes, review.Secret, review.Sensitive), firstTexts(stopped), sayNotes(part.Notes, review.Doubt))
}

// firstTexts returns as many texts as a list may have, and counts the others.
func firstTexts(texts []string) []string {
	if more := len(texts) - term.MaxItems; more > 1 {
		return append(texts[:term.MaxItems], fmt.Sprintf("… and %d more", more))
	}
	return texts
}

func printDoubts(a *app.App, texts []string) {
	printNumbered(a, "Unsure; check this before it is signed:", texts)
}

func printNumbered(a *app.App, title string, texts []string) {
	if len(texts) == 0 {
		return
	}
	a.Say("%s", title)
	for i, text := range texts {
		a.Say("%s", term.Hang(fmt.Sprintf("%3d  ", i+1), term.Line(text), a.Width()))
	}
	a.Say("")
}

// showGuesses prints what is assumed and what is unsure, as far as nobody will be asked about it.
func (im *importing) showGuesses(a *app.App) {
	if im.asJSON || im.isDiscreet() {
		return
	}
	if !im.HasPerson && !im.update.isOn && im.Check() == nil {
		printAssumed(a, im.Assumed())
	}
	asksAboutColumns := im.HasPerson && len(im.Ambiguities()) == 0
	var texts []string
	for _, u := range unsureOf(im.Mapping()) {
		if u.Column == "" || !asksAboutColumns {
			texts = append(texts, u.Text)
		}
	}
	printDoubts(a, texts)
}
