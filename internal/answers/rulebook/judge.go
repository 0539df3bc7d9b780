package rulebook

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// Options configure a Judge.
type Options struct {
	// Limit is how long one member may take; default one minute. A member that takes longer is TooCostly,
	// and a later caller with patience tries it again.
	Limit time.Duration
	// Progress is called after each member.
	Progress func(done, total uint64)
	// Workers is how many members may be judged at a time; default 1. A server must leave it at that.
	Workers int
}

// Judge runs the rule book on an index. It keeps each account until that member's log or the secretariat's has changed. It
// is safe for concurrent use, and by default judges one member at a time, so that strangers can keep at most one processor busy.
type Judge struct {
	index *index.Index
	opts  Options
	turn  chan struct{} // has an element for each session that runs rules

	news     chan struct{}              // wakes Keep
	lastRead atomic.Pointer[time.Time]  // of the last call of Kept
	heard    atomic.Pointer[hearing]    // today's, of the newest version of the index that was asked for
	parsed   atomic.Pointer[parsedBook] // the last that was in force

	past pastScores

	mu   sync.Mutex // guards the following
	days map[string]map[string]*kept
	used []string // the keys of days, the most recently used last
}

// kept is an account with the state of the index that it was computed from.
type kept struct {
	*Account
	book        string    // its hash
	own, others string    // see stamps
	restUntil   time.Time // until then, a caller with a timeout gets this account even if it is stale
	timeouts    int       // how often in a row the member took too long
}

// timedOutAfter returns what to keep if k is TooCostly. A busy machine gives that result for any
// log, so at first the last account stays, as a stale one. It does not stay for long, or a city
// could keep its score by making its log costly. last may be nil.
func (k *kept) timedOutAfter(last *kept, mayBeStale bool) *kept {
	out := *k
	if last != nil && last.book == k.book {
		if out.timeouts = last.timeouts; mayBeStale && last.timeouts < forgivenTimeouts {
			out = *last
		}
	}
	out.timeouts++
	return &out
}

// isWorthAnotherTry reports whether the member has timed out, and has had its rest.
func (k *kept) isWorthAnotherTry() bool { return k.timeouts > 0 && time.Now().After(k.restUntil) }

const (
	// keptDays limits the days whose accounts are kept.
	keptDays = 6
	// If an account took longer than cheap, it is not computed again for rest times the difference. Otherwise a large log
	// that keeps changing would take all turns.
	cheap = 200 * time.Millisecond
	rest  = 10
	// The rest doubles with each timeout in a row, at most this often.
	mostDoublings    = 6
	forgivenTimeouts = 2
	// Planning the rules may take as long as so many members.
	planningShare = 6
)

var (
	errTooMuch = errors.New("the log is too costly to judge")
	// ErrBusy means that other callers kept the judge busy for longer than the caller's patience.
	ErrBusy = errors.New("the rule checker is busy")
)

// New returns a judge of an index.
func New(x *index.Index, opts Options) *Judge {
	opts.Limit = cmp.Or(opts.Limit, time.Minute)
	if opts.Progress == nil {
		opts.Progress = func(_, _ uint64) {}
	}
	return &Judge{index: x, opts: opts, turn: make(chan struct{}, max(opts.Workers, 1)), news: make(chan struct{}, 1), days: map[string]map[string]*kept{}}
}

// hearing holds one day's rule book and members, from one snapshot of the index.
type hearing struct {
	Report
	version uint64            // of the index, if Judge.heard holds it
	rows    map[string]string // see index.View.Stamps
	today   bool
	cities  []index.City
	others  string // the stamp of the secretariats' logs, whose findings rules may read
	// all returns the stamp of all logs, whose disputes the secretariat's rules read. Most pages don't need it.
	all func() string
}

func (j *Judge) newHearing(ctx context.Context, v *index.View) (*hearing, error) {
	h := &hearing{Report: Report{Day: v.Day}, today: v.IsToday()}
	logged, err := v.RuleBooks(ctx)
	if err != nil {
		return nil, err
	}
	h.Editions = editions(logged, v.Day)
	if h.Book, err = j.inForce(h.Editions, v.Day); err != nil {
		return nil, err
	}
	if h.cities, err = v.Cities(ctx); err != nil {
		return nil, err
	}
	if h.rows, err = v.Stamps(ctx); err != nil {
		return nil, err
	}
	cities := h.cities
	h.cities = slices.DeleteFunc(slices.Clone(cities), func(c index.City) bool { return c.Partner })
	for i := range cities {
		if cities[i].Secretariat {
			h.others += h.stamp(&cities[i])
		}
	}
	h.all = sync.OnceValue(func() string {
		all := sha256.New()
		for _, e := range logged {
			fmt.Fprintln(all, e.Version, e.LoggedOn)
		}
		for i := range cities {
			fmt.Fprintln(all, h.stamp(&cities[i]))
		}
		return string(all.Sum(nil))
	})
	return h, nil
}

// only leaves out the other members, unless none is named. The stamps still cover all logs.
func (h *hearing) only(members []string) *hearing {
	if len(members) == 0 {
		return h
	}
	some := *h
	some.cities = nil
	for i := range h.cities {
		if slices.Contains(members, h.cities[i].ID) {
			some.cities = append(some.cities, h.cities[i])
		}
	}
	return &some
}

// stamp changes whenever a member's own rows do.
func (h *hearing) stamp(c *index.City) string {
	return fmt.Sprintln(h.today, h.rows[c.ID], readable(c), c.Incomplete, c.Void, c.Erased, c.InDoubt, c.LeftOn)
}

// stamps returns the stamps of a member's own log, and of the other logs that its marks may depend on.
func (h *hearing) stamps(c *index.City) (own, others string) {
	if c.Secretariat {
		return h.stamp(c), h.all()
	}
	return h.stamp(c), h.others
}

// hear returns the hearing of a day. Callers share it, and must not modify it.
func (j *Judge) hear(ctx context.Context, day string) (h *hearing, err error) {
	version := j.index.Version()
	err = j.index.Read(ctx, day, func(v *index.View) (err error) {
		steady := version%2 == 0 && version == j.index.Version()
		if h = j.heard.Load(); steady && h != nil && h.version == version && h.Day == v.Day && v.IsToday() {
			return nil
		}
		if h, err = j.newHearing(ctx, v); err == nil && steady && v.IsToday() {
			h.version = version
			j.heard.Store(h)
		}
		return err
	})
	return h, err
}

// Book returns the book in force on a day, and all that the registry had logged by then.
func (j *Judge) Book(ctx context.Context, day string) (*Book, []Edition, error) {
	h, err := j.hear(ctx, day)
	if err != nil {
		return nil, nil, err
	}
	return h.Book, h.Editions, nil
}

// Stamp changes whenever a member's marks of today may. Only stamps of one open index can be compared.
func (j *Judge) Stamp(ctx context.Context, city string) (string, error) {
	h, err := j.hear(ctx, "")
	if err != nil {
		return "", err
	}
	var own, others string
	if i := slices.IndexFunc(h.cities, func(c index.City) bool { return c.ID == city }); i >= 0 {
		own, others = h.stamps(&h.cities[i])
	}
	return fmt.Sprintln(city, h.Day, h.Book.Hash, own, others), nil
}

// Report returns the accounts of a day, which is understood as in index.Read. Today's include entries that no anchor covers
// yet, so only a past day has the same bytes everywhere.
//
// If patience is not 0, Report begins no further member after that time, and the result may be stale or unfinished.
// If members are named, the report has only their accounts.
func (j *Judge) Report(ctx context.Context, day string, patience time.Duration, members ...string) (*Report, error) {
	h, err := j.hear(ctx, day)
	if err != nil {
		return nil, err
	}
	if h = h.only(members); patience == 0 {
		j.judgeSideBySide(ctx, h)
	}
	patient, cancel := withPatience(ctx, patience)
	defer cancel()
	for err == nil && patient.Err() == nil && len(j.due(h, patience != 0)) > 0 {
		err = j.session(ctx, patient, h.Day, func(s *index.Session, now *hearing) error {
			h = now.only(members)
			return j.judgeDue(ctx, patient, s, h, patience != 0, j.opts.Progress)
		})
		if errors.Is(err, ErrBusy) || errors.Is(err, errTooMuch) { // The other members go on in a new session.
			err = nil
		}
	}
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	r := j.report(h)
	if h.Book.scoring.given && !h.today {
		err = j.index.Read(ctx, "", func(v *index.View) error {
			cities, err := v.Cities(ctx)
			r.voidForked(cities)
			return err
		})
	}
	return r, err
}

// report gathers the accounts that are kept for a hearing's members.
func (j *Judge) report(h *hearing) *Report {
	r, accounts := h.Report, j.kept(h.Day)
	for i := range h.cities {
		c := &h.cities[i]
		k := accounts[c.ID]
		if own, others := h.stamps(c); k == nil || k.book != h.Book.Hash {
			k, r.Unfinished = &kept{Account: &Account{City: c.ID, Secretariat: c.Secretariat, Unranked: Unread}}, true
		} else if k.own != own || k.others != others || k.isWorthAnotherTry() {
			r.Stale = true
		}
		r.Accounts = append(r.Accounts, k.Account)
	}
	if h.Book.scoring.given {
		r.voidForked(h.cities)
	}
	return &r
}

func withPatience(ctx context.Context, patience time.Duration) (context.Context, context.CancelFunc) {
	if patience == 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, patience)
}

// session takes the judge's turn, defines the book's shared views, and calls f. It stops waiting when patient ends.
func (j *Judge) session(ctx, patient context.Context, day string, f func(*index.Session, *hearing) error) error {
	select {
	case j.turn <- struct{}{}:
		defer func() { <-j.turn }()
	case <-patient.Done():
		return cmp.Or(ctx.Err(), ErrBusy)
	}
	return j.index.Session(ctx, day, func(s *index.Session) error {
		h, err := j.newHearing(ctx, s.View)
		if err != nil {
			return err
		}
		if err = h.Book.define(ctx, s); err == nil {
			err = f(s, h)
		}
		if errors.Is(err, index.ErrBadQuery) {
			return fmt.Errorf("%w: %s", ErrBook, err.Error()) // It is not the caller's query.
		}
		return err
	})
}

func (b *Book) define(ctx context.Context, s *index.Session) error {
	if err := s.Define(ctx, b.Files[SharedFile]); err != nil {
		return fmt.Errorf("%s: %w", SharedFile, err)
	}
	return nil
}

// due returns the members that need a new account. Those whose own log changed come first.
func (j *Judge) due(h *hearing, mayRest bool) []*index.City {
	var first, later []*index.City
	accounts := j.kept(h.Day)
	for i := range h.cities {
		c := &h.cities[i]
		switch own, others := h.stamps(c); {
		case accounts[c.ID] == nil || accounts[c.ID].book != h.Book.Hash:
			first = append(first, c)
		case mayRest && time.Now().Before(accounts[c.ID].restUntil):
		case accounts[c.ID].own != own:
			first = append(first, c)
		case accounts[c.ID].others != others, mayRest && accounts[c.ID].isWorthAnotherTry():
			later = append(later, c)
		}
	}
	return append(first, later...)
}

func (j *Judge) judgeDue(ctx, patient context.Context, s *index.Session, h *hearing, mayRest bool, progress func(done, total uint64)) error {
	due := j.due(h, mayRest)
	for i, c := range due {
		if i > 0 && patient.Err() != nil {
			break
		}
		a, took, err := j.judgeOne(ctx, s, h.Book, c)
		switch {
		case errors.Is(err, errTooMuch):
			a = &Account{City: c.ID, Secretariat: c.Secretariat, Unranked: TooCostly}
		case errors.Is(err, index.ErrBadQuery): // A member's records can cause that, so it must not stop the others.
			a, err = &Account{City: c.ID, Secretariat: c.Secretariat, Unranked: RuleFailed, Failure: err}, nil
		}
		if a != nil && (err == nil || a.Unranked == TooCostly) {
			k, pause := &kept{Account: a, book: h.Book.Hash}, rest*max(0, took-cheap)
			k.own, k.others = h.stamps(c)
			if a.Unranked == TooCostly {
				k = k.timedOutAfter(j.kept(h.Day)[c.ID], mayRest)
				pause <<= min(k.timeouts-1, mostDoublings)
			}
			k.restUntil = time.Now().Add(pause)
			j.keep(h.Day, k)
		}
		if err != nil {
			return err
		}
		progress(uint64(i+1), uint64(len(due)))
	}
	return nil
}

// judgeOne returns a member's account, and the time that counts against that member. Planning the
// rules does not. A timeout ends the session, so on a busy machine the first member would otherwise
// pay for the planning at each new try, however small it is.
func (j *Judge) judgeOne(ctx context.Context, s *index.Session, b *Book, c *index.City) (a *Account, took time.Duration, err error) {
	start := time.Now()
	if s.IsNew() && readable(c) {
		err = limited(ctx, min(planningShare*j.opts.Limit, time.Minute), func(ctx context.Context) error {
			return b.eachRule(ctx, s, "", nil, func(*Rule, []Mark) {})
		})
	}
	if err != nil && !errors.Is(err, index.ErrBadQuery) { // A rule need not work for nobody.
		return nil, time.Since(start), err
	}
	start = time.Now()
	err = limited(ctx, j.opts.Limit, func(ctx context.Context) (err error) {
		a, err = b.judge(ctx, s, c)
		return err
	})
	return a, time.Since(start), err
}

// limited runs f, and returns errTooMuch if it takes too long.
func limited(ctx context.Context, limit time.Duration, f func(context.Context) error) error {
	limited, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	err := f(limited)
	if err != nil && limited.Err() != nil {
		return cmp.Or(ctx.Err(), errTooMuch)
	}
	return err
}

// kept returns the accounts that are kept for a day, by city.
func (j *Judge) kept(day string) map[string]*kept {
	j.mu.Lock()
	defer j.mu.Unlock()
	if i := slices.Index(j.used, day); i >= 0 {
		j.used = append(slices.Delete(j.used, i, i+1), day)
	}
	return maps.Clone(j.days[day])
}

func (j *Judge) keep(day string, k *kept) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.days[day] == nil {
		j.days[day], j.used = map[string]*kept{}, append(j.used, day)
	}
	if j.days[day][k.City] = k; len(j.used) > keptDays {
		oldest := 0
		if j.used[0] == slices.Max(j.used) { // Never evict the newest day.
			oldest = 1
		}
		delete(j.days, j.used[oldest])
		j.used = slices.Delete(j.used, oldest, oldest+1)
	}
}

// Marks returns the marks of some members on a day, by one rule or else by all. It leaves out a member that can't be
// judged. With patience, it returns ErrBusy if it could not begin in time.
func (j *Judge) Marks(ctx context.Context, day string, cities []string, rule string, patience time.Duration) ([]Mark, error) {
	if rule == "" {
		return j.marks(ctx, day, cities, nil, patience)
	}
	return j.marks(ctx, day, cities, []string{rule}, patience)
}

// Earned returns the met marks that count in the overall scores of a report, by city and rule. It includes the
// cities without a rank, because the secretariat must read their answers too.
func (j *Judge) Earned(ctx context.Context, r *Report) ([]Mark, error) {
	var cities []string
	for _, a := range r.Accounts {
		if !a.Secretariat {
			cities = append(cities, a.City)
		}
	}
	marks, err := j.marks(ctx, r.Day, cities, r.Book.overall.rules, 0)
	return slices.DeleteFunc(marks, func(m Mark) bool { return m.Verdict != Met || !r.Book.Counts(m.Rule) }), err
}

// marks is Marks by some rules, or by all if rules is nil.
func (j *Judge) marks(ctx context.Context, day string, cities, rules []string, patience time.Duration) (out []Mark, err error) {
	patient, cancel := withPatience(ctx, patience)
	defer cancel()
	err = j.session(ctx, patient, day, func(s *index.Session, h *hearing) error {
		accounts := j.kept(h.Day)
		for _, c := range h.cities {
			if k := accounts[c.ID]; !slices.Contains(cities, c.ID) || !readable(&c) || k != nil && (k.Unranked == TooCostly || k.Unranked == RuleFailed) {
				continue
			}
			err := limited(ctx, j.opts.Limit, func(ctx context.Context) error {
				return h.Book.eachRule(ctx, s, c.ID, rules, func(_ *Rule, marks []Mark) { out = append(out, marks...) })
			})
			if err != nil {
				return fmt.Errorf("judging %s: %w", c.ID, err)
			}
		}
		return nil
	})
	return out, err
}

// TellDays returns how many days before publishing a finding the secretariat must tell the city, by the book of a day.
func (j *Judge) TellDays(ctx context.Context, day string) (days int, err error) {
	err = j.session(ctx, ctx, day, func(s *index.Session, _ *hearing) error {
		days, err = tellDays(ctx, s)
		return err
	})
	return days, err
}

func tellDays(ctx context.Context, s *index.Session) (int, error) {
	value, err := selectOne(ctx, s, tellQuery)
	days, ok := value.(int64)
	if err == nil && (!ok || days < 0 || days > 365) {
		err = fmt.Errorf("%s: %w: deadline.tell must be 0 to 365 days", SharedFile, index.ErrBadQuery)
	}
	return int(days), err
}
