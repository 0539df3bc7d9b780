package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/adoption"
	"github.com/cityproof/cityproof/internal/answers/contact"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/outbox"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// remind keeps the outbox told of what waits for the city's officers, until ctx ends. Its mails have
// counts, dates and links, and no text of a complaint or a record.
func (s *site) remind(ctx context.Context) {
	r := &reminder{site: s, reports: reportNews{startedAt: time.Now()}}
	// The index needs a moment after each start.
	for pause := time.Second; ctx.Err() == nil; pause = min(2*pause, sweepInterval) {
		wake.Wait(ctx, pause, s.complaints.news)
		to := s.remindTo.Load()
		if len(to.To) == 0 || s.hasLeft() { // A former member can publish no answer.
			continue
		}
		r.l, r.Digest = s.languageOfMails(ctx, to), outbox.Digest{}
		if err := errors.Join(r.addTray(ctx), r.addDuties(ctx), r.addReports(ctx)); err != nil && ctx.Err() == nil {
			s.logger.Debug("a reminder may be incomplete", slog.Any("err", err))
		}
		if r.name == "" || r.name == s.cfg.City {
			r.name = describe.NameFromID(s.cfg.City).String()
		}
		r.Subject = r.l.Text("remind.subject", "city", r.name)
		// The mail may wait for days, so it says when this was true.
		r.Text = r.Subject + "\n" + r.l.Text("remind.when", "date", r.l.Date(r.today()), "time", s.whole.Now().UTC().Format("15:04 MST")) + "\n\n" + r.Text + "\n" + r.how()
		r.URL = strings.TrimSuffix(s.cfg.URL, "/") + "/" + r.l.Tag() + "/cities/" + s.cfg.City
		s.outbox.Remind(s.cfg.City, r.Digest)
	}
}

// languageOfMails returns the language in which the secretariat writes to the city too.
func (s *site) languageOfMails(ctx context.Context, to *config.Remind) *words.Language {
	l := words.In(to.Language)
	_ = s.index.Read(ctx, "", func(v *index.View) error { // A complaint is told even while the index can't be read.
		cities, err := v.CitiesByID(ctx)
		if err != nil {
			return err
		}
		c, err := contact.Of(ctx, v, index.City{ID: s.cfg.City, Member: cities[s.cfg.City].Member}, contact.Invitation{Mail: to.To, Language: to.Language})
		if err == nil {
			l = c.Language
		}
		return err
	})
	return l
}

// reminder writes one city's digest.
type reminder struct {
	*site
	outbox.Digest
	l    *words.Language
	name string
	page string // of the desk

	judged string // the day, the size of the log and the requests for which book and marks hold
	book   *rulebook.Book
	marks  []rulebook.Mark

	reports reportNews

	hasDuties, hasReports bool // among the lines
}

// how leads to the city's served desk, if it uses one, and announces the link to its public page.
func (r *reminder) how() string {
	served := r.whole.Desks != ""
	if served && r.alliance != nil {
		m := r.alliance.Roster().Member(r.cfg.City)
		served = m != nil && m.IsServed()
	}
	var where string
	if r.hasReports {
		where = r.l.Text("reports.mail.where", "page", r.l.Text("desk.home")) + "\n\n"
	}
	switch {
	case served:
		return where + r.l.Text("served.open") + "\n" + r.whole.Desks + "/" + r.cfg.City + "/" + r.page + "\n\n" + r.l.Text("served.public")
	case r.hasDuties:
		return where + r.l.Text("remind.how")
	}
	return where + r.l.Text("served.public")
}

func (r *reminder) line(id string, args ...any) { r.Text += "- " + r.l.Text(id, args...) + "\n" }

// cause names a thing by how near its day is, so that it is told again 14 and 3 days before, and after it.
func (r *reminder) cause(thing, due string) {
	stage, _ := slices.BinarySearch([]int{-1, 3, warnDays}, rulebook.DaysBetween(r.today(), due))
	r.Causes = append(r.Causes, fmt.Sprint(thing, " ", due, " ", stage))
}

// warnDays is how long before its day a duty is first told.
const warnDays = 14

func (r *reminder) today() string { return r.whole.Now().UTC().Format(time.DateOnly) }

func (r *reminder) addTray(ctx context.Context) error {
	letters, unread := r.complaints.open(ctx)
	for _, l := range letters {
		r.cause(l.Hash, l.DueOn)
	}
	if r.page = ""; letters != nil {
		r.page = "complaints"
		r.line("remind.due", "what", r.l.Text("desk.complaints.open", "n", len(letters)), "date", r.l.Date(letters[0].DueOn))
	}
	for n, after := 0, ""; ; n++ {
		page, err := r.waiting.page(r.ledger, after)
		if after = page.Next; after != "" {
			r.Causes = append(r.Causes, after)
			continue
		}
		if n > 0 {
			r.line("remind.waiting", "count", n)
		}
		return errors.Join(unread, err)
	}
}

func (r *reminder) addDuties(ctx context.Context) error {
	basis, err := r.addRequests(ctx)
	if err != nil || basis == "" {
		return err
	}
	if r.judged != basis {
		if r.book, _, err = r.judge.Book(ctx, ""); err == nil {
			r.marks, err = r.judge.Marks(ctx, "", []string{r.cfg.City}, "", time.Minute)
		}
		if err != nil {
			return err
		}
		r.judged = basis
	}
	records := map[[2]string][]string{}
	for _, m := range r.marks {
		if m.Owed(r.today()) && m.Rule == rulebook.PolicyRule && adoption.Binds(r.book) { // A council needs more than warnDays.
			r.cause(m.About, m.DueOn)
			r.line("policy.remind", "policy", adoption.Name(r.l, m.About), "date", r.l.Date(m.DueOn))
		} else if m.Owed(r.today()) && m.DueOn != "" && m.DueOn <= rulebook.AddDays(r.today(), warnDays) {
			k := [2]string{m.DueOn, m.Rule}
			key, _ := m.Record()
			records[k] = append(records[k], strings.TrimPrefix(key, r.cfg.City+"/"))
		}
	}
	for _, k := range slices.SortedFunc(maps.Keys(records), func(a, b [2]string) int { return slices.Compare(a[:], b[:]) }) {
		title := r.book.Rule(k[1]).SayTitle(r.l).String()
		r.cause(k[1], k[0])
		const few = 5
		if ids := records[k]; len(ids) > few {
			title += fmt.Sprintf(" (%d)", len(ids))
		} else if ids[0] != "" {
			title += " (" + strings.Join(ids, ", ") + ")"
		}
		r.line("remind.due", "what", title, "date", r.l.Date(k[0]))
	}
	return nil
}

// addRequests returns what reminder.judged must be, or "" while the index lacks a part of the log.
func (r *reminder) addRequests(ctx context.Context) (basis string, err error) {
	err = r.index.Read(ctx, "", func(v *index.View) error {
		cities, err := v.CitiesByID(ctx)
		city, known := cities[r.cfg.City]
		if !known || city.Behind || city.Left {
			return err
		}
		policies, _ := v.PolicyRequests(ctx) // The view keeps its error.
		r.name, basis = city.Name, fmt.Sprint(v.Day, " ", city.Size, policies)
		rounds, err := v.Requests(ctx, r.cfg.City)
		for _, round := range rounds {
			r.cause(strconv.Itoa(round.Year), round.DueOn)
			r.line("remind.request", "year", strconv.Itoa(round.Year), "date", r.l.Date(round.DueFor(r.cfg.City)))
		}
		return err
	})
	return basis, err
}
