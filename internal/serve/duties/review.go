package duties

import (
	"embed"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// Parts has the templates that show this package's types. They need describe.Parts.
//
//go:embed templates
var Parts embed.FS

// Review is what the rule book has found, for one reader.
type Review struct {
	*describe.Reader
	// Report is of the reader's day. It may be nil for what a record's page shows.
	Report *rulebook.Report
	Past   Past
	// ScoresAsked gives even a lone city its scores; see Scored.
	ScoresAsked bool

	charged map[string][]*index.Record // see findingsAbout
}

// noAlliance is why a lone city has no rank, beside the reasons of rulebook.Account.Unranked.
const noAlliance = "NO_ALLIANCE"

// Scored reports whether the site shows scores. A score measures a member by the rules and policies
// of its alliance, and a lone city has agreed to none. Its pages still show what falls due, such as
// the conditions of its own assessments.
func (rv *Review) Scored() bool { return !rv.Lone() || rv.ScoresAsked }

// unranked returns why an account has no rank, or "".
func unranked(rv *Review, a *rulebook.Account) string {
	if !rv.Scored() {
		return noAlliance
	}
	return a.Unranked
}

// HasScore reports whether an account's points may be shown, with a rank or without one.
func HasScore(rv *Review, a *rulebook.Account) bool {
	return rv.Scored() && a.HasScore()
}

// Unscored tells the reader of a page about rules that they do not bind this city, or is nil.
func (rv *Review) Unscored() words.Phrase {
	if rv.Scored() {
		return nil
	}
	if rv.IsTrial {
		return rv.Say("trial.about.text")
	}
	return rv.Say("look.unscored.text", "city", rv.SiteName())
}

// RuleTitle returns the short name of a rule, or its id if the book has no such rule.
func (rv *Review) RuleTitle(id string) words.Phrase {
	if r := rv.Report.Book.Rule(id); r != nil {
		return r.SayTitle(rv.Language)
	}
	return words.Shorten(words.Own(id, ""), words.BriefChars)
}

// RuleSentence returns what a rule demands.
func (rv *Review) RuleSentence(r *rulebook.Rule) words.Phrase {
	return r.SaySentence(rv.Language)
}

// PrincipleName returns the name of a principle, or of all for 0.
func PrincipleName(rv *Review, principle int) words.Phrase {
	if principle == 0 {
		return rv.Say("duties.principle.all")
	}
	if rv.Report.Book.NamesColumns() {
		return shortPrinciple(rv, principle)
	}
	code := vocabulary.Terms(vocabulary.GSCAPrinciple)[principle-1].Code
	return words.Capitalised(rv.Term(&declarationv1.Term{Scheme: declarationv1.Scheme_SCHEME_GSCA_PRINCIPLE.Enum(), Code: &code}))
}

// IsJudged reports whether the report says what a member owes.
func IsJudged(rv *Review, city string) bool {
	a := rv.Report.Account(city)
	return a != nil && a.Judged()
}

// Unjudged names the group's members of which nothing is known, so that an empty list does not speak
// for them. If any cities are given, it names only those.
func Unjudged(rv *Review, cities []string) words.Phrase {
	var names []words.Phrase
	for _, a := range rv.Report.Accounts {
		if !a.Judged() && (len(cities) == 0 || slices.Contains(cities, a.City)) && rv.Group.Has(a.City) {
			names = append(names, rv.CityName(a.City))
		}
	}
	if names == nil {
		return nil
	}
	return rv.Say("duties.unjudged", "cities", words.Some(rv.Language, names, 8))
}

// ofGroup returns a report with only the group's accounts, and that of the secretariat, which
// serves every group.
func ofGroup(rd *describe.Reader, r *rulebook.Report) *rulebook.Report {
	some := *r
	some.Accounts = slices.DeleteFunc(slices.Clone(r.Accounts), func(a *rulebook.Account) bool {
		return !a.Secretariat && !rd.Group.Has(a.City)
	})
	return &some
}
