package rulebook

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// TrendMonths is how many finished months a trend looks back.
const TrendMonths = 12

// MonthEnds returns the last days of the TrendMonths months before that of a day, the earliest
// first. It leaves out those before first.
func MonthEnds(first, day string) (days []string) {
	for range TrendMonths {
		if day = AddDays(day[:len("2006-01")]+"-01", -1); day >= first {
			days = append(days, day)
		}
	}
	slices.Reverse(days)
	return days
}

// TrendDay has the overall scores of one day, by the book of that day.
type TrendDay struct {
	Day string
	// Book is its hash. It is empty if that book can't be used, or if none of the cities was judged.
	Book string
	// Scores has the cities that had a rank. One that had none has no score here, which is not 0.
	Scores map[string]Score
}

// TrendDay returns the report's part in a trend of some cities.
func (r *Report) TrendDay(cities []string) TrendDay {
	d := TrendDay{Day: r.Day, Book: r.Book.Hash, Scores: map[string]Score{}}
	for _, id := range cities {
		if a := r.Account(id); a != nil && isRanked(a) {
			d.Scores[id] = a.Score(0)
		}
	}
	return d
}

func isRanked(a *Account) bool { return a.Unranked == "" && !a.Secretariat }

// pastScores keeps the scores of finished days. An account is too large to keep for every month.
// The zero value is ready to use.
type pastScores struct {
	mu     sync.Mutex // guards the following
	kept   map[cityDay]pastScore
	wanted map[cityDay]pastStamp // what readers have asked for, and is not kept
}

type cityDay struct{ day, city string }

type pastScore struct {
	Score
	ranked bool
	book   string
	stamp  pastStamp
}

// pastStamp changes whenever a city's score of a finished day may have. Unlike the stamp of an
// account, it stays the same when the city publishes.
type pastStamp struct {
	own          logStamp
	secretariats string // There are several after a handover.
	editions     int
}

type logStamp struct {
	rows                      string // only until the log has an anchor of a later day
	erased, void              int
	incomplete, inDoubt, left bool
	doubtedOn, settledOn      string
}

// logStamp returns the stamp of a log for an earlier day than the hearing's.
func (h *hearing) logStamp(c *index.City, day time.Time) logStamp {
	s := logStamp{"", c.Erased, c.Void, c.Incomplete, c.InDoubt, c.Left, c.DoubtedOn, c.SettledOn}
	if c.HeadAt.Before(day.AddDate(0, 0, 1)) {
		s.rows = h.rows[c.ID]
	}
	return s
}

// Trend returns the scores of some cities on finished days, as far as they are kept, and runs no
// rule. If some are missing or outdated, it returns false, and Keep computes them.
func (j *Judge) Trend(ctx context.Context, days, cities []string) (trend []TrendDay, ready bool, err error) {
	h, err := j.hear(ctx, "")
	if err != nil {
		return nil, false, err
	}
	ready = true
	for _, day := range days {
		d, complete := j.past.day(h, day, cities)
		trend, ready = append(trend, d), ready && complete
	}
	if !ready {
		j.wake()
		return nil, false, nil
	}
	return trend, true, nil
}

// AwaitTrend is like Trend, and computes what is missing. If patience is not 0, it begins no
// further city after that time.
func (j *Judge) AwaitTrend(ctx context.Context, days, cities []string, patience time.Duration) ([]TrendDay, bool, error) {
	patient, cancel := withPatience(ctx, patience)
	defer cancel()
	for {
		trend, ready, err := j.Trend(ctx, days, cities)
		if ready || err != nil || patient.Err() != nil {
			return trend, ready, cmp.Or(err, ctx.Err())
		}
		if err := j.judgePast(ctx, patient); err != nil {
			return nil, false, err
		}
	}
}

// judgeWanted does one round of the work that Trend has left, and reports whether more is left.
func (j *Judge) judgeWanted(ctx context.Context) bool {
	patient, cancel := withPatience(ctx, round)
	defer cancel()
	err := j.judgePast(ctx, patient) // The trend's own page meets the same error, and says it.
	day, _ := j.past.next()
	return err == nil && day != ""
}

// day returns one day of a trend, and notes what it lacks. h is today's hearing.
func (p *pastScores) day(h *hearing, day string, cities []string) (d TrendDay, complete bool) {
	d, complete = TrendDay{Day: day, Scores: map[string]Score{}}, true
	date, stamp := dateOf(day), pastStamp{editions: len(h.Editions)}
	for i := range h.cities {
		if c := &h.cities[i]; c.Secretariat {
			stamp.secretariats += fmt.Sprint(h.logStamp(c, date))
		}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.kept == nil {
		p.kept, p.wanted = map[cityDay]pastScore{}, map[cityDay]pastStamp{}
	}
	for _, id := range cities {
		i, found := slices.BinarySearchFunc(h.cities, id, func(c index.City, id string) int { return cmp.Compare(c.ID, id) })
		if !found {
			continue
		}
		key, c := cityDay{day, id}, &h.cities[i]
		stamp.own = h.logStamp(c, date)
		switch k, ok := p.kept[key]; {
		case ok && k.stamp == stamp:
			if d.Book = cmp.Or(k.book, d.Book); k.ranked {
				d.Scores[id] = k.Score
			}
		case readable(c): // Otherwise it has no rank on any day, until its log is read.
			delete(p.kept, key)
			p.wanted[key], complete = stamp, false
		}
	}
	return d, complete
}

// next returns a day that is wanted, with its cities, or "".
func (p *pastScores) next() (day string, cities map[string]pastStamp) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for key := range p.wanted {
		day = max(day, key.day)
	}
	cities = map[string]pastStamp{}
	for key, stamp := range p.wanted {
		if key.day == day {
			cities[key.city] = stamp
		}
	}
	return day, cities
}

// settle ends the wish for a score, and keeps the score unless it is nil.
func (p *pastScores) settle(key cityDay, s *pastScore) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if delete(p.wanted, key); s != nil {
		p.kept[key] = *s
	}
}

// judgePast judges the wanted cities of one day, until patient ends. Their stamps are older than
// the session, so a write in between makes a score count as outdated, and never the reverse.
func (j *Judge) judgePast(ctx, patient context.Context) error {
	day, wanted := j.past.next()
	if day == "" {
		return nil
	}
	err := j.session(ctx, patient, day, func(s *index.Session, h *hearing) error {
		for n, id := range slices.Sorted(maps.Keys(wanted)) {
			if n > 0 && patient.Err() != nil {
				break
			}
			score, err := j.pastScore(ctx, s, h, id)
			if score != nil {
				score.stamp = wanted[id]
				if h.Book.scoring.given && score.stamp.own.inDoubt { // See Report.voidForked.
					score.ranked = false
				}
			}
			if j.past.settle(cityDay{day, id}, score); err != nil {
				return err
			}
		}
		return nil
	})
	if errors.Is(err, ErrBook) { // Nobody has a score on such a day.
		for id, stamp := range wanted {
			j.past.settle(cityDay{day, id}, &pastScore{stamp: stamp})
		}
	} else if !errors.Is(err, ErrBusy) && !errors.Is(err, errTooMuch) {
		return err
	}
	return nil
}

// pastScore judges one city. It returns no score if that is worth trying again.
func (j *Judge) pastScore(ctx context.Context, s *index.Session, h *hearing, id string) (*pastScore, error) {
	score := &pastScore{book: h.Book.Hash}
	i := slices.IndexFunc(h.cities, func(c index.City) bool { return c.ID == id })
	if i < 0 { // It was no member yet.
		return score, nil
	}
	a, _, err := j.judgeOne(ctx, s, h.Book, &h.cities[i])
	switch {
	case errors.Is(err, errTooMuch):
		return score, err
	case errors.Is(err, index.ErrBadQuery):
		return score, nil
	case err != nil || a.Unranked == Unread:
		return nil, err
	}
	score.Score, score.ranked = a.Score(0), isRanked(a)
	return score, nil
}
