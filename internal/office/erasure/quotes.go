package erasure

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// Quote is a revision that keeps public a part of another one, which is to be erased.
type Quote struct {
	*Revision
	// Words are the longest that it repeats. They are empty if it tells a number, a date or a term.
	Words string
	// IsTaken says that the program took the words from the record: for a notice of change, or for a
	// yearly report. Otherwise a person wrote them, and may have meant something else.
	IsTaken bool
}

// quote is a Quote whose revision may still have to be read.
type quote struct {
	statement *declaration.Statement
	words     string
	isTaken   bool
}

// quotes finds what an erasure would leave public.
type quotes struct {
	log *histories
	// notices holds the newest revision of every notice, withdrawn or not.
	notices []publication.Published
	err     error // the first of a read

	said map[*declarationv1.Body]*said // see saidIn
}

// said is what one body says. Each revision that goes is compared with all others of its record.
type said struct {
	prose    changes.Prose // all of the city's own words
	facts    map[string]bool
	nickname string // its letters
}

// saidIn reads each body once. body may be nil.
func (q *quotes) saidIn(body *declarationv1.Body) *said {
	if s := q.said[body]; s != nil {
		return s
	}

	quotable := changes.QuotableOf(body)
	all := slices.Collect(maps.Keys(quotable.Texts))
	if body != nil {
		for _, t := range slices.Concat(declaration.Prose(body), body.GetReason().GetTexts()) {
			all = append(all, t.GetValue())
		}
	}

	if q.said == nil {
		q.said = map[*declarationv1.Body]*said{}
	}
	q.said[body] = &said{changes.ProseOf(strings.Join(all, "\x00")), quotable.Facts, letters(body.GetNickname())}
	return q.said[body]
}

// going is what an erasure takes out of the register.
type going struct {
	subject      string
	texts, names []string
	// These are prepared for many searches.
	soughtTexts, soughtNames, soughtReasons changes.Phrases
	spelled                                 []string // the letters of each name
	facts                                   map[string]bool
}

// of returns the notices, and the revisions of the record and its data uses, that repeat a part of
// rec. What the record's current revision still says is not looked for, since it is meant to stay.
func (q *quotes) of(ctx context.Context, rec *client.Record, g *going) []quote {
	var found []quote
	for _, subject := range append([]string{g.subject}, declaration.DataUses(rec.Body)...) {
		for _, r := range q.history(ctx, subject) {
			said := q.saidIn(r.Body)
			words := cmp.Or(g.soughtNames.In(said.prose), g.soughtTexts.In(said.prose))
			if words == "" && g.isSpelledBy(said.nickname) {
				words = "nickname: " + r.Body.GetNickname()
			}
			if words != "" {
				found = append(found, quote{statement: r.Statement, words: words})
			}
		}
	}
	gone := map[string]bool{string(rec.Statement.BodySHA256[:]): true}
	for _, e := range q.notices {
		if erasure := e.Statement.Erasure(e.Body); erasure != nil {
			gone[string(erasure.Body[:])] = true // In an alliance, it is served until that is final.
		} else if s := e.Statement.Subject; s != rec.Statement.Subject {
			found = append(found, q.inNotice(ctx, e, g)...)
		}
	}
	return slices.DeleteFunc(found, func(f quote) bool { return gone[string(f.statement.BodySHA256[:])] })
}

func (q *quotes) goingWith(ctx context.Context, rec *client.Record) *going {
	quotable := func(body *declarationv1.Body) changes.Quotable {
		sites, _ := q.log.files.Sites(body) // No notice has quoted a list that can't be read.
		return changes.QuotableOf(body, sites.Sites...)
	}
	g, said := &going{subject: rec.Statement.Subject.String()}, quotable(rec.Body)
	if all := q.history(ctx, g.subject); len(all) > 0 {
		if now := all[len(all)-1]; now.Index != rec.Index && now.Body != nil && now.Statement.Operation != declaration.Withdraw {
			stays := quotable(now.Body)
			maps.DeleteFunc(said.Texts, func(text string, _ bool) bool { return stays.Texts[text] })
			maps.DeleteFunc(said.Facts, func(fact string, _ bool) bool { return stays.Facts[fact] })
		}
	}

	g.texts = slices.Sorted(maps.Keys(said.Texts))
	g.soughtTexts = changes.PhrasesOf(g.texts)
	g.facts = said.Facts

	var reasons []string
	for _, t := range declaration.Name(rec.Body).GetTexts() {
		if name := g.soughtTexts.In(changes.ProseOf(t.GetValue())); name != "" {
			g.names = append(g.names, name)
			g.spelled = append(g.spelled, letters(name))
		}
	}
	for _, t := range rec.Body.GetReason().GetTexts() {
		reasons = append(reasons, t.GetValue())
	}
	g.soughtNames = changes.PhrasesOf(g.names)
	g.soughtReasons = changes.PhrasesOf(reasons)
	return g
}

func letters(s string) string {
	return strings.Join(strings.FieldsFunc(norm.NFD.String(strings.ToLower(s)), func(r rune) bool { return r < 'a' || r > 'z' }), "")
}

// isSpelledBy reports whether the letters of a nickname spell a name that goes. An import makes it of the name.
func (g *going) isSpelledBy(nickname string) bool {
	const enough = 20 // A long name is cut.
	return slices.ContainsFunc(g.spelled, func(name string) bool {
		return name != "" && strings.HasPrefix(nickname, name[:min(len(name), enough)])
	})
}

// inNotice returns the revisions of a notice that quote g. It asks the node only for those of a
// notice that the program may have filled with g.
func (q *quotes) inNotice(ctx context.Context, newest publication.Published, g *going) (found []quote) {
	n, words := newest.Body.GetNotice(), g.soughtTexts.In(q.saidIn(newest.Body).prose)
	isWritten := n == nil || n.GetType() == declarationv1.NoticeType_NOTICE_TYPE_CHANGE || n.GetReport() != nil
	switch {
	case slices.Contains(n.GetAbout(), g.subject), isWritten && (words != "" || newest.Statement.Revision > 1):
	case words != "":
		return []quote{{statement: newest.Statement, words: words}}
	default:
		return nil
	}
	all := q.history(ctx, newest.Statement.Subject.String())
	for _, r := range all {
		notice, prose := r.Body.GetNotice(), q.saidIn(r.Body).prose
		one := quote{statement: r.Statement, words: g.soughtTexts.In(prose)}
		switch {
		case notice.GetReport() != nil:
			one.isTaken = g.soughtNames.In(prose) != ""
		case notice.GetType() != declarationv1.NoticeType_NOTICE_TYPE_CHANGE:
		case news.UpdateOf(r.Body) != "" && len(notice.GetAbout()) > 1: // It has only counts, and the reason of other records too.
		case slices.Contains(notice.GetAbout(), g.subject):
			one.words = cmp.Or(one.words, g.soughtReasons.In(prose))
			one.isTaken = one.words != "" || news.UpdateOf(r.Body) == "" && q.tellsFact(ctx, all[0].Index, g)
		case one.words != "":
			one.isTaken = slices.ContainsFunc(notice.GetAbout(), func(other string) bool {
				return q.links(ctx, other, g.subject) || q.links(ctx, g.subject, other)
			})
		}
		if one.isTaken || one.words != "" {
			found = append(found, one)
		}
	}
	return found
}

// tellsFact reports whether one of g's facts came or went with the last revision before a notice.
func (q *quotes) tellsFact(ctx context.Context, notice uint64, g *going) bool {
	all := q.history(ctx, g.subject)
	n, _ := slices.BinarySearchFunc(all, notice, func(r *client.Record, index uint64) int { return cmp.Compare(r.Index, index) })
	factsAt := func(i int) map[string]bool {
		if i < 0 {
			return q.saidIn(nil).facts
		}
		return q.saidIn(all[i].Body).facts
	}

	before, after := factsAt(n-2), factsAt(n-1)
	for fact := range g.facts {
		if before[fact] != after[fact] {
			return true
		}
	}
	return false
}

// links reports whether a record has ever named another.
func (q *quotes) links(ctx context.Context, from, to string) bool {
	return slices.ContainsFunc(q.history(ctx, from), func(r *client.Record) bool {
		return bytes.Contains(r.Raw, []byte(strconv.Quote(to)))
	})
}

func (q *quotes) history(ctx context.Context, subject string) []*client.Record {
	all, err := q.log.of(ctx, subject)
	q.err = cmp.Or(q.err, err)
	return all
}
