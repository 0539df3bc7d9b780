package alliance

import (
	"cmp"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/register/words"
)

// sayTerms prints what the desk shows before a city joins. terms may be nil.
func sayTerms(a *app.App, terms *client.JoiningTerms, node string) {
	l := officersLanguage(a, terms)
	line := func(prefix string, text words.Phrase) {
		a.Say("%s", a.Fit(prefix+term.Line(words.Typed(text.String()))))
	}
	a.Say("\n%s", l.Text("joining.title"))
	for _, p := range membership.SayTerms(l, terms, node) {
		if p.Text != nil {
			line("- ", p.Text)
		}
		for _, duty := range p.Duties {
			line("  · ", duty)
		}
		for _, link := range p.Links {
			line("- ", l.Say("pages.pair", "name", link.Text, "value", link.Href))
		}
	}
	a.Say("")
}

// officersLanguage takes the first that has messages: that of her workspace, of her computer, or of
// the invitation. A computer that is set to English says little, because many are.
func officersLanguage(a *app.App, terms *client.JoiningTerms) *words.Language {
	ws, _ := app.FindWorkspace("", ".") // Joining needs no workspace, so a faulty one must not stop it.
	tags := []string{ws.Language}
	if locale := cmp.Or(a.Getenv("LC_ALL"), a.Getenv("LC_MESSAGES"), a.Getenv("LANG")); !strings.HasPrefix(locale, "en") {
		tags = append(tags, locale)
	}
	if terms != nil {
		tags = append(tags, terms.Language)
	}
	for _, tag := range tags {
		if end := strings.IndexAny(tag, "-_.@"); end >= 0 {
			tag = tag[:end]
		}
		if slices.Contains(words.Tags(), tag) {
			return words.In(tag)
		}
	}
	return words.English()
}

// invitedIn returns the language of an invitation, which may be nil, or else English.
func invitedIn(terms *client.JoiningTerms) string {
	if terms == nil || !slices.Contains(words.Tags(), terms.Language) {
		return words.English().Tag()
	}
	return terms.Language
}
