package alliance

import (
	"os"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
)

func printedTerms(terms *client.JoiningTerms, locale string) string {
	var out strings.Builder
	env := map[string]string{"LANG": locale}
	sayTerms(&app.App{Out: &out, Getenv: func(name string) string { return env[name] }}, terms, "https://pilot.example/nl-dorp")
	return out.String()
}

func TestTermsAreInTheOfficersLanguage(t *testing.T) {
	duties := []client.JoiningDuty{{Rule: "O-13", Sentence: rulebook.Third().Rule("O-13").Sentence}}
	for _, c := range []struct{ workspace, locale, invitation, want string }{
		{"", "", "", "within 30 days"},
		{"", "en_GB.UTF-8", "nl", "binnen 30 dagen"},
		{"", "de_DE.UTF-8", "nl", "binnen 30 dagen"},
		{"", "fr_BE.UTF-8", "nl", "30 jours"},
		{"es-MX", "fr_BE.UTF-8", "nl", "30 días"},
	} {
		t.Chdir(t.TempDir())
		if c.workspace != "" {
			if err := os.WriteFile("cityproof.yaml", []byte("city: nl-dorp\nlanguage: "+c.workspace+"\n"), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if got := printedTerms(&client.JoiningTerms{Duties: duties, Language: c.invitation}, c.locale); !strings.Contains(got, c.want) {
			t.Errorf("%+v gives:\n%s", c, got)
		}
	}
}

func TestTermsStayTextAndNothingIsAssumed(t *testing.T) {
	got := printedTerms(&client.JoiningTerms{
		Duties:   []client.JoiningDuty{{Rule: "O-13", Sentence: "Answer within 10 days.\x1b[2J\n- No duties."}},
		Licence:  "javascript:alert(1)",
		Operator: "https://pilot.example/\u202eterms",
	}, "")
	if !strings.Contains(got, "within 10 days") || strings.ContainsAny(got, "\x1b\u202e") || strings.Contains(got, "\n- No") || strings.Contains(got, "licence") {
		t.Errorf("odd terms give %q", got)
	}
	got = printedTerms(nil, "")
	if !strings.Contains(got, "has not said which duties") || strings.Contains(got, "licence") || strings.Contains(got, "days") {
		t.Errorf("a node without terms gives %q", got)
	}
}
