package rulebook

import (
	"context"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Coming is a book that the registry has logged, and that has not started.
type Coming struct {
	Edition
	before, book *Book // nil if this program can't read it
}

// ComingBooks returns those that will start after a view's day, in their order.
func ComingBooks(ctx context.Context, v *index.View) ([]Coming, error) {
	logged, err := v.RuleBooks(ctx)
	return ComingAfter(editions(logged, v.Day), v.Day), err
}

// ComingAfter is ComingBooks for the editions of a day.
func ComingAfter(all []Edition, day string) (out []Coming) {
	for i, e := range all {
		if e.StartsOn <= day || isOvertaken(e, all[i+1:]) {
			continue
		}
		before, _ := new(Judge).inForce(all, AddDays(e.StartsOn, -1))
		book, _ := ParseChanges([]byte(e.Changes), e.SHA256)
		out = append(out, Coming{e, before, book})
	}
	return out
}

func isOvertaken(e Edition, later []Edition) bool {
	for _, other := range later {
		if other.StartsOn <= e.StartsOn {
			return true
		}
	}
	return false
}

// Say returns one sentence for each change.
func (c Coming) Say(l *words.Language) []words.Phrase {
	if c.book == nil || c.before == nil {
		return []words.Phrase{l.Say("fair.coming.unread")}
	}
	return c.book.SayChanges(l, c.before)
}

// SayChanges says how a book differs from an earlier one.
func (b *Book) SayChanges(l *words.Language, old *Book) (out []words.Phrase) {
	differs := func(file string) bool { return b.Files[file] != old.Files[file] }
	if differs(OverallFile) && b.RanksDuties() {
		out = append(out, b.SayRanking(l))
	}
	add := func(id string, r *Rule) {
		out = append(out, l.Say(id, "rule", l.Quote(r.SayTitle(l)), "sentence", r.SaySentence(l)))
	}
	for _, r := range b.Rules {
		switch was := old.Rule(r.ID); {
		case was == nil:
			add("fair.coming.new", r)
		case was.Sentence != r.Sentence:
			add("fair.coming.changed", r)
		case was.Query != r.Query || was.Weight != r.Weight || was.Principle != r.Principle:
			add("fair.coming.recounted", r)
		}
	}
	for _, r := range old.Rules {
		if b.Rule(r.ID) == nil {
			add("fair.coming.dropped", r)
		}
	}
	if differs(SharedFile) || differs(ScoringFile) || differs(OverallFile) && !b.RanksDuties() {
		out = append(out, l.Say("fair.coming.shared"))
	}
	return out
}
