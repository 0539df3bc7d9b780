package index

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"
)

// ruleFunctions are those that a rule may call. They give the same result on every machine and at every time.
const ruleFunctions = ` abs coalesce count date dense_rank first_value glob group_concat if ifnull iif instr json_array_length json_extract
 json_type lag last_value lead length like lower ltrim max min nullif rank replace row_number rtrim substr sum trim upper -> ->> `

// Session runs the queries of a rule book on one snapshot of the index, as of one day. Those queries can only read, and
// can't see a clock. A Session is not safe for concurrent use.
type Session struct {
	*View
	allow func(action sqlite.AuthorizerActionCode, table string) bool // what may run beside reading

	defined string // what Define has run
	resumed bool   // that was in an earlier use, and Define has not been called in this one
	hasRun  bool   // a query has
	failed  bool   // a query has, after which the driver may refuse the connection
}

// Session calls f with a session for a day, which is understood as in Read. If Define fails, f must
// return that error, and may then be called again.
func (x *Index) Session(ctx context.Context, day string, f func(*Session) error) error {
	v, err := x.newView(day)
	if err != nil {
		return err
	}
	return x.use(func() error {
		if s := x.spare.swap(nil); s != nil {
			s.resume(ctx, v, x.today())
			if err := x.hold(ctx, s, f); !errors.Is(err, errOtherViews) {
				return err
			}
			clear(v.held)
		}
		if v.conn, err = connectWith(ctx, ruleDriver(), x.path(), "ro"); err != nil {
			return err
		}
		return x.hold(ctx, newSession(ctx, v, x.today()), f)
	})
}

var errOtherViews = errors.New("the session has the views of another book")

// hold calls f, and then keeps the session as the spare one, or closes it.
func (x *Index) hold(ctx context.Context, s *Session, f func(*Session) error) error {
	err := s.err
	if err == nil {
		err = contain(func() error { return f(s) })
	}
	if err == nil && s.suspend(ctx) && ctx.Err() == nil {
		x.spare.put(s)
	} else {
		s.close()
	}
	return err
}

// sitesInBodies narrows the view site for rules, because a verdict must not depend on which
// attachments a node happens to have.
const sitesInBodies = `DROP VIEW site; CREATE TEMP VIEW site AS
	SELECT list AS id, n, label, latitude, longitude, precision, mobile, area, units, site_id, direction,
		address, lot_address, purpose, pixels, view, kept_for, installed_on, contact, as_of FROM site_row WHERE list > 0;`

// ruledDifferences gives rules the results of changes.AsRuled, also in the view change. A Scratch shares
// the connection, so this package's own statements name main.difference.
const ruledDifferences = `CREATE TEMP VIEW difference AS
	SELECT serial, id, n, effect, topic, field, old, new, json, effect AS shown FROM main.difference WHERE effect NOT NULL;`

// newSession creates the views and begins a transaction, which lasts until the session is suspended or closed.
func newSession(ctx context.Context, v *View, today string) *Session {
	s := &Session{View: v}
	// Unless SQLite knows that as_of has one row, it builds indexes of whole tables for each member that is judged.
	v.exec(ctx, ruledDifferences+temporaryViews(v.Day, today)+sitesInBodies+"ANALYZE temp.as_of; BEGIN")
	v.confine(func(action sqlite.AuthorizerActionCode, first, second, _, _ string) sqlite.AuthorizerReturnCode {
		if s.allow != nil && s.allow(action, first) {
			return sqlite.AuthorizerOK
		}
		if action == sqlite.AuthRead && strings.HasPrefix(first, "search") { // It may be empty; see Options.NoSearch.
			return sqlite.AuthorizerDeny
		}
		return authorize(ruleFunctions, action, first, second)
	})
	_, err := sqlite.Limit(v.sql, sqlite3.SQLITE_LIMIT_EXPR_DEPTH, 300) // The rule book's views query the index's views.
	v.fail(err)
	return s
}

var ruleDriver = sync.OnceValue(func() *sqlite.Driver {
	d := &sqlite.Driver{}
	d.MustRegisterDeterministicScalarFunction("date", -1, addDays)
	return d
})

// addDays replaces SQLite's function date, which also takes 'now' and 'localtime'. It returns NULL for anything but a day,
// so that no record can make a rule fail.
func addDays(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
	if len(args) != 2 {
		return nil, errDate
	}
	var days int
	if _, err := fmt.Sscanf(fmt.Sprint(args[1]), "%d days\n", &days); err != nil || days < -100_000 || days > 100_000 {
		return nil, errDate
	}
	text, _ := args[0].(string)
	day, err := time.Parse(time.DateOnly, text)
	if day = day.AddDate(0, 0, days); err != nil || day.Year() < 0 || day.Year() > 9999 {
		return nil, nil
	}
	return day.Format(time.DateOnly), nil
}

var errDate = errors.New("the function date takes a day and a number of days, as in date(day, '+30 days')")

// trusted runs f with the right to write. Only this package's own statements may run in f.
func (s *Session) trusted(f func()) error {
	s.allow = func(sqlite.AuthorizerActionCode, string) bool { return true }
	defer func() { s.allow = nil }()
	f()
	return s.err
}

// Define runs statements that create temporary views. Anything else gives ErrBadQuery.
func (s *Session) Define(ctx context.Context, views string) error {
	if s.resumed {
		if s.resumed = false; s.defined != views {
			return errOtherViews
		}
		return nil
	}
	s.allow = func(action sqlite.AuthorizerActionCode, table string) bool {
		return action == sqlite.AuthCreateTempView || table == "sqlite_temp_master" && (action == sqlite.AuthInsert || action == sqlite.AuthUpdate)
	}
	defer func() { s.allow = nil }()
	_, err := s.sql.ExecContext(ctx, views)
	s.defined, s.failed = s.defined+views, s.failed || err != nil
	return queryError(ctx, err)
}

// Show restricts the views of records to one city.
func (s *Session) Show(ctx context.Context, city string) error {
	return s.trusted(func() {
		s.exec(ctx, "UPDATE as_of SET city_number = ifnull((SELECT number FROM city WHERE city = ?), -1)", city)
	})
}

// IsNew reports whether the session has run no query. Each takes longest at first, when it is planned.
func (s *Session) IsNew() bool { return !s.hasRun }

// Select is like Index.Query. After ctx has ended it, the session can't be used any more.
func (s *Session) Select(ctx context.Context, query string, limit int) (*Table, error) {
	if s.err != nil {
		return nil, s.err
	}
	s.hasRun = true
	t, err := s.table(ctx, query, limit)
	s.err, s.failed = nil, s.failed || err != nil
	return t, queryError(ctx, err)
}
