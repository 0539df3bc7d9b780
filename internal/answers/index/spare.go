package index

import (
	"context"
	"sync"
	"time"
)

// spareFor is how long a session waits for its next use. A node that judges nothing for so long has its memory back.
const spareFor = 10 * time.Minute

// spare keeps the last session's connection, with its views and its prepared rules. Planning a book's
// rules takes SQLite far longer than running them on a small log. The zero value has none.
type spare struct {
	mu      sync.Mutex // guards the following
	session *Session
	expiry  *time.Timer
}

// swap puts s in the place of the session that is kept, and returns that one. Either may be nil.
func (p *spare) swap(s *Session) (before *Session) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if before, p.session = p.session, s; before != nil {
		p.expiry.Stop()
	}
	if s != nil {
		p.expiry = time.AfterFunc(spareFor, func() { p.put(nil) })
	}
	return before
}

// put is like swap, but closes the session that was kept.
func (p *spare) put(s *Session) {
	if before := p.swap(s); before != nil {
		before.close()
	}
}

// suspend gives up the session's snapshot and its pages, and reports whether it can be resumed. It
// can't if a book's view hides a table, which the View's own queries would then miss. They
// get past ruledDifferences.
func (s *Session) suspend(ctx context.Context) bool {
	const hides = "SELECT 1 FROM sqlite_temp_schema WHERE name <> 'difference' AND lower(name) IN (SELECT lower(name) FROM main.sqlite_schema)"
	if s.defined == "" || s.failed || len(s.prepared) > 2*maxPrepared || value[bool](ctx, s.conn, hides) {
		return false
	}
	s.View = &View{conn: s.conn}
	return s.trusted(func() { s.exec(ctx, "COMMIT; PRAGMA shrink_memory") }) == nil
}

// resume gives a suspended session a new view, and with it a new snapshot.
func (s *Session) resume(ctx context.Context, v *View, today string) {
	v.conn, s.View, s.resumed = s.conn, v, true
	_ = s.trusted(func() { // The connection keeps the error.
		s.exec(ctx, "UPDATE as_of SET made_on = ?, day = ?, city_number = NULL", today, v.Day)
		s.exec(ctx, "BEGIN")
	})
}
