package rulebook

import (
	"strconv"

	"github.com/cityproof/cityproof/internal/register/words"
)

// SayScore words a score for every page and command: as "1 of 2" if it rests on few checks, as a
// dash if on none, and else as a percentage.
func (b *Book) SayScore(l *words.Language, s Score) words.Phrase {
	switch {
	case s.Checks == 0:
		return words.Plain("–")
	case b.Few(s):
		return l.Say("duties.of", "count", s.Met, "total", s.Checks)
	}
	return SayPoints(l, s.Points)
}

// SayPoints writes points as a whole percentage. It rounds down, so that only a faultless score
// reads 100.
func SayPoints(l *words.Language, points int) words.Phrase {
	return l.Say("duties.percent", "count", points/100)
}

// SayColumn names the score of a principle, or the overall one for 0. An alliance's own name for it
// has no translation, and stays as it is.
func (b *Book) SayColumn(l *words.Language, principle int) words.Phrase {
	message, name := b.Column(principle)
	if name == "" {
		return l.Say("duties.principle." + strconv.Itoa(principle))
	}
	return translated(l, message, name)
}

// translated says a book's words by a message, if that is their translation.
func translated(l *words.Language, message, text string) words.Phrase {
	if isMessage(message, text) {
		return l.Say(message)
	}
	return words.Own(text, "")
}

func isMessage(id, text string) bool {
	return words.English().Has(id) && words.English().Text(id) == text
}

// IsShipped reports whether the rule has the title that one of this program's books gives its id.
func (r *Rule) IsShipped() bool { return isMessage(r.TitleMessage(), r.Title) }

// SayTitle returns the rule's short name.
func (r *Rule) SayTitle(l *words.Language) words.Phrase {
	return translated(l, r.TitleMessage(), r.Title)
}

// SaySentence returns what the rule demands. If a shipped rule judges more than its frozen sentence says, it says that too.
func (r *Rule) SaySentence(l *words.Language) words.Phrase {
	if scope := "rule." + r.ID + ".scope"; l.Has(scope) && r.Sentence == words.English().Text(r.SentenceMessage()) {
		return l.Say(scope)
	}
	return translated(l, r.SentenceMessage(), r.Sentence)
}

// SayRanking says what the rank rests on, or is nil if that is all rules.
func (b *Book) SayRanking(l *words.Language) words.Phrase {
	if !b.RanksDuties() {
		return nil
	}
	var titles []words.Phrase
	for _, id := range b.overall.rules {
		titles = append(titles, b.Rule(id).SayTitle(l))
	}
	return l.Say("fair.ranking", "name", b.SayColumn(l, 0), "rules", words.Join(" · ", titles...))
}

// SayVoid says why some ranks are missing between the others, or is nil if none is. cities are those of GapsIn.
func SayVoid(l *words.Language, cities []words.Phrase) words.Phrase {
	if len(cities) == 0 {
		return nil
	}
	return l.Say("fair.signed.keeps", "cities", l.List(cities...))
}

// SayShared says how many cities have a place's rank, or is nil if it is the only one.
func (p Place) SayShared(l *words.Language) words.Phrase {
	if p.Sharing < 2 {
		return nil
	}
	return l.Say("fair.shared", "rank", p.Rank, "count", p.Sharing)
}

// Count is one figure of a Conduct in words.
type Count struct {
	Text words.Phrase
	Rule string // whose marks it counts; empty for erased texts
	// IsFault says that the city has broken its word or a deadline. An exemption or an erasure may be lawful.
	IsFault bool
}

// SayConduct returns the counts that must stand beside a city's rank, the gravest first. It leaves out those that are 0.
func (b *Book) SayConduct(l *words.Language, a *Account) (out []Count) {
	if !b.RanksDuties() {
		return nil
	}
	c := a.Conduct
	for _, f := range []struct {
		id, rule string
		n        int
	}{{"fair.contradictions", DenialRule, c.Contradictions}, {"fair.missed", PledgeRule, c.Missed}, {"fair.late_answers", ComplaintRule, c.LateAnswers}} {
		if f.n > 0 {
			out = append(out, Count{l.Say(f.id, "count", f.n), f.rule, true})
		}
	}
	if c.Systems > 0 {
		out = append(out, Count{l.Say("fair.assessed", "count", c.Assessed, "total", c.Systems), AssessmentRule, false})
	}
	if c.Erased > 0 {
		out = append(out, Count{Text: l.Say("gaps.erased.count", "count", c.Erased)})
	}
	return out
}

// InOneLine joins the texts of some counts.
func InOneLine(counts []Count) (line words.Phrase) {
	for _, c := range counts {
		line = words.Join(" · ", line, c.Text)
	}
	return line
}

// NamesColumns reports whether the book has names of its own for the scores.
func (b *Book) NamesColumns() bool {
	_, name := b.Column(1)
	return name != ""
}
