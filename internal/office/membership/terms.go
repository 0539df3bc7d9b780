package membership

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Point is one thing that a city agrees to by joining. It has a text, or only links.
type Point struct {
	Text   words.Phrase
	Duties []words.Phrase
	Links  []words.Link // each leads to a web address
}

// SayTerms says what a city agrees to by joining, for the desk and the command alike. terms are the
// word of the city's node, and may be nil. node is that node's address.
func SayTerms(l *words.Language, terms *client.JoiningTerms, node string) []Point {
	if terms == nil {
		terms = &client.JoiningTerms{}
	}
	points := []Point{{Text: l.Say("joining.public")}, {Text: l.Say("joining.stays")}}
	points = append(points, sayDuties(l, terms.Duties)...)
	var rules string
	if len(terms.Duties) > 0 {
		rules = node + "/" + l.Tag() + "/rules"
	}
	links := slices.DeleteFunc([]words.Link{
		{Text: l.Say("joining.rules"), Href: rules},
		{Text: l.Say("joining.licence"), Href: terms.Licence},
		{Text: l.Say("joining.terms"), Href: terms.Operator},
	}, func(link words.Link) bool { return !isPlainWebAddress(link.Href) })
	if len(links) > 0 {
		points = append(points, Point{Links: links})
	}
	return points
}

// sayDuties has a point for each period that begins with the admission, and one for all other duties.
func sayDuties(l *words.Language, duties []client.JoiningDuty) (points []Point) {
	if len(duties) == 0 {
		return []Point{{Text: l.Say("joining.unknown")}}
	}
	byDays := map[int][]words.Phrase{}
	var later []words.Phrase
	for _, d := range duties {
		rule := rulebook.Rule{ID: d.Rule, Sentence: d.Sentence}
		if d.Days == nil {
			later = append(later, rule.SaySentence(l))
		} else {
			byDays[*d.Days] = append(byDays[*d.Days], rule.SaySentence(l))
		}
	}
	for _, days := range slices.Sorted(maps.Keys(byDays)) {
		text := l.Say("joining.at_once")
		if days > 0 {
			text = l.Say("joining.due", "days", days)
		}
		points = append(points, Point{Text: text, Duties: byDays[days]})
	}
	if later != nil {
		points = append(points, Point{Text: l.Say("joining.periods"), Duties: later})
	}
	return points
}

// isPlainWebAddress reports whether s is one, without a character that could hide where it leads.
func isPlainWebAddress(s string) bool {
	u, err := url.Parse(s)
	if err != nil || strings.ContainsFunc(s, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return false
	}
	return (u.Scheme == "https" || u.Scheme == "http") && u.Host != "" && u.User == nil
}
