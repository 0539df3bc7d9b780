package index

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Scratch is a session on an index in memory, for the test cases of rules and for previews. Its entries are not signed.
type Scratch struct {
	*Session
	logs     map[string]*writer
	reversed bool // the order of the last Try
	added    int  // entries since the last Try began
	// Facets makes the entries that are added fit for pages, which takes longer.
	Facets bool
}

// Invented is an entry of a Scratch. Exactly one of the fields from Body on is set.
type Invented struct {
	City, Day   string
	Subject     declaration.Subject // of a Body or a Ticket
	Withdraws   bool
	Erased      bool
	Provenance  declaration.Provenance // default: the city's own
	EffectiveOn string                 // default: Day

	Body   *declarationv1.Body
	Ticket bool
	Anchor bool
	Fork   bool
	Loss   bool // the operator loses the city's complaints
	Joins  bool // the city is admitted on this day instead
	Adopts bool // the city adds a key that has signed its first revision
	Book   *RuleBook
}

// InventedLeaf returns the leaf that a revision has in a Scratch.
func InventedLeaf(key string, revision uint32) proof.Hash {
	return sha256.Sum256(fmt.Append(nil, key, "@", revision))
}

// OpenScratch returns an empty Scratch that answers for a day.
func OpenScratch(ctx context.Context, day string) (*Scratch, error) {
	c, err := connectWith(ctx, ruleDriver(), "scratch", "memory")
	if err != nil {
		return nil, err
	}
	c.exec(ctx, createTables())
	now, _ := time.Parse(time.DateOnly, day)
	clock := &Index{opts: Options{Now: func() time.Time { return now }}}
	s := &Scratch{Session: newSession(ctx, &View{conn: c, Day: day, upto: day, x: clock, version: 1}, never), logs: map[string]*writer{}}
	if c.err != nil {
		c.close()
	}
	return s, c.err
}

// Close frees the memory.
func (s *Scratch) Close() { s.close() }

// Admit adds a member of a kind, such as "CITY".
func (s *Scratch) Admit(ctx context.Context, city, kind, day string) error {
	number := int64(len(s.logs) + 1)
	s.logs[city] = &writer{conn: s.conn, log: &Log{City: city}, base: number * perCity, invented: map[int64]*declaration.Statement{}}
	return s.trusted(func() {
		s.exec(ctx, `INSERT INTO city (city, number, kind, witnessed, name, country, region, url, origin, tree_size, tree_root, checkpoint, entries, head_at, incomplete, progress)
			VALUES (?1, ?2, ?3, 1, ?1, '', '', '', '', 0, ?4, '', 0, 0, 0, '{"Void": 0}')`, city, number, kind, proof.Hash{}.String())
		s.exec(ctx, "INSERT INTO membership VALUES (?, 0, ?, 0, 0)", city, day)
	})
}

// Try adds entries, calls f, and removes them again. With reversed, queries without an order run backwards.
func (s *Scratch) Try(ctx context.Context, entries []Invented, reversed bool, f func() error) error {
	err := s.trusted(func() {
		if reversed != s.reversed { // After this pragma SQLite compiles every statement again.
			s.run(ctx, fmt.Sprintf("PRAGMA reverse_unordered_selects = %t", reversed))
			s.reversed = reversed
		}
		for _, w := range s.logs {
			w.progress = progress{} // What an earlier Try has spent must not count against this one.
			clear(w.recent[:])      // Those bodies are the caller's.
			clear(w.invented)
		}
		// A rollback would also make SQLite compile all again, if its transaction has created views.
		s.run(ctx, "COMMIT; BEGIN; SAVEPOINT try")
	})
	if err == nil {
		s.added = 0
		err = s.Append(ctx, entries)
	}
	if err == nil {
		err = f()
	}
	return cmp.Or(err, s.trusted(func() { s.run(ctx, "ROLLBACK TO try; RELEASE try") }))
}

// Append adds entries after those of a Try, which removes them too. Call it only from that Try's function.
func (s *Scratch) Append(ctx context.Context, entries []Invented) error {
	return s.trusted(func() {
		for _, e := range entries {
			s.add(ctx, s.added, e)
			s.added++
		}
	})
}

// Read calls f with a view of all members. Unlike a rule, f may ask what pages ask.
func (s *Scratch) Read(ctx context.Context, f func(*View) error) (err error) {
	failure := s.trusted(func() {
		s.exec(ctx, "UPDATE as_of SET city_number = NULL")
		s.held, s.answers = map[int64]*Record{}, map[int64]string{} // The next Try gives the same ids to other entries.
		err = f(s.View)
	})
	return cmp.Or(err, failure)
}

// run is exec without a prepared statement. A pragma takes effect when it is prepared.
func (s *Scratch) run(ctx context.Context, statements string) {
	_, err := s.sql.ExecContext(ctx, statements)
	s.fail(err)
}

func (s *Scratch) add(ctx context.Context, n int, e Invented) {
	w := s.logs[e.City]
	if w == nil {
		s.fail(fmt.Errorf("%w: %s is no member", ErrBadQuery, e.City))
		return
	}
	id, key := w.base+int64(n), w.key(e.Subject.String())
	switch {
	case e.Ticket:
		s.exec(ctx, "INSERT INTO ticket VALUES (?1, ?2, ?3, printf('%064x', ?4), ?5, ?5, '')", id, e.City, key, n, e.Day)
	case e.Anchor:
		s.exec(ctx, "INSERT INTO heartbeat VALUES (?1, ?2, unixepoch(?2))", id, e.Day)
	case e.Fork:
		s.exec(ctx, "INSERT INTO membership VALUES (?, ?, ?, 0, 1)", e.City, n+1, e.Day)
	case e.Loss:
		s.exec(ctx, "REPLACE INTO complaint_loss VALUES (?1, ?2, ?2)", e.City, e.Day)
	case e.Joins:
		s.exec(ctx, "UPDATE membership SET logged_on = ? WHERE city = ? AND n = 0", e.Day, e.City)
	case e.Adopts:
		s.exec(ctx, "INSERT INTO officer SELECT ?1, ?2, min(id), ?2 FROM record_revision WHERE city = ?1", e.City, e.Day)
	case e.Book != nil:
		s.addRuleBook(ctx, *e.Book)
	default:
		s.addRevision(ctx, w, id, e)
	}
}

func (s *Scratch) addRevision(ctx context.Context, w *writer, id int64, e Invented) {
	key := w.key(e.Subject.String())
	at, _ := time.Parse(time.DateOnly, e.Day)
	r := &revision{stamp: stamp{id: id, at: at.Unix(), day: e.Day}, body: e.Body, Statement: &declaration.Statement{
		City: e.City, Subject: e.Subject, Revision: 1, Operation: declaration.Publish, Provenance: cmp.Or(e.Provenance, declaration.CityOwn),
	}}
	var head *declaration.Head
	if r.previous, head = w.chainHead(ctx, "record_revision", key); head != nil {
		r.Revision, r.Operation = head.Revision+1, declaration.Amend
	}
	if e.Withdraws {
		r.Operation = declaration.Withdraw
	}
	w.invented[id] = r.Statement
	raw, err := declaration.FormatBody(e.Body)
	s.fail(err)
	r.BodySHA256 = sha256.Sum256(raw)
	c := &content{state: Held, rows: w.rowsOf(r, raw)}
	if e.Erased {
		r.body, c.state = nil, Erased
	}
	w.insertRevision(ctx, r, cmp.Or(e.EffectiveOn, e.Day), InventedLeaf(key, r.Revision), c.state, 0)
	if s.Facets {
		w.derive(ctx, r, c)
		return
	}
	w.addContent(ctx, r, c)
	w.compare(ctx, r)
}
