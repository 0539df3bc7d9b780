package trillianstore

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// LeaseTime is how long after its last renewal a lease can be taken by another machine.
const LeaseTime = 5 * time.Second

var (
	// ErrLeased says that another machine has the lease, or that only another one may take it.
	ErrLeased = errors.New("another machine is the log's writer")
	// ErrFenced says that the log's row is not as this writer left it. Nothing was written.
	ErrFenced = errors.New("another machine has become the log's writer, or the database has lost commits")
	// ErrUnconfirmed says that a write timed out in a database that is up.
	ErrUnconfirmed = errors.New("the database answers, but confirms no write: check its synchronous standby")
)

// Claim asks for the lease of one log.
type Claim struct {
	Origin  string
	Machine string
	// TakeOver allows the claim although another machine had the last lease.
	TakeOver bool
}

// Lease makes one machine the writer of some logs. It is safe for concurrent use.
type Lease struct {
	store *Store
	epoch string
	logs  int64
	until atomic.Pointer[time.Time] // by this machine's clock, and never later than by the database's
	lost  chan struct{}
	lose  func()

	unconfirmed atomic.Bool
}

func (s *Store) newLease(logs int) *Lease {
	l := &Lease{store: s, epoch: rand.Text(), logs: int64(logs), lost: make(chan struct{})}
	l.lose = sync.OnceFunc(func() { close(l.lost) })
	l.until.Store(new(time.Now().Add(LeaseTime)))
	return l
}

// Take leases all of the logs, or none.
func (s *Store) Take(ctx context.Context, claims ...Claim) (*Lease, error) {
	l := s.newLease(len(claims))
	err := s.writeWithin(ctx, LeaseTime, func(ctx context.Context, tx session) error {
		for _, c := range claims {
			found, err := tx.exec(ctx, "UPDATE cityproof_log SET writer = $2, epoch = $3, until = "+after(LeaseTime)+
				" WHERE origin = $1 AND until <= current_timestamp(6) AND (writer = $2 OR $4)", c.Origin, c.Machine, l.epoch, c.TakeOver)
			if err != nil {
				return err
			}
			if found == 0 {
				return ErrLeased
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return l, nil
}

// Renew extends the lease. It also succeeds after the lease has ended, if no other machine has taken it.
func (l *Lease) Renew(ctx context.Context) error {
	until := time.Now().Add(LeaseTime)
	err := l.end(ctx, LeaseTime)
	if l.unconfirmed.Store(errors.Is(err, ErrUnconfirmed)); err == nil {
		l.until.Store(&until)
	}
	return err
}

// Unconfirmed reports whether the last renewal failed with ErrUnconfirmed.
func (l *Lease) Unconfirmed() bool { return l.unconfirmed.Load() }

// Release lets another machine take over at once.
func (l *Lease) Release(ctx context.Context) error {
	l.until.Store(new(time.Time))
	return l.end(ctx, 0)
}

func (l *Lease) end(ctx context.Context, in time.Duration) error {
	return l.store.writeWithin(ctx, LeaseTime/2, func(ctx context.Context, tx session) error {
		return l.exec(ctx, tx, l.logs, "UPDATE cityproof_log SET until = "+after(in)+" WHERE epoch = $1")
	})
}

// writeWithin runs a transaction with a time limit. A database that waits for its standby times out like a dead one, and an
// operator who confuses them may promote a second primary. So it returns ErrUnconfirmed if the database still answers, and
// says that it has a synchronous standby.
func (s *Store) writeWithin(ctx context.Context, limit time.Duration, f func(context.Context, session) error) error {
	writing, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	err := s.db.write(writing, func(tx session) error { return f(writing, tx) })
	if err == nil || writing.Err() == nil {
		return err
	}
	asking, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	if replicated, _ := s.IsReplicated(asking); replicated {
		return fmt.Errorf("%w: %w", ErrUnconfirmed, err)
	}
	return err
}

// after returns the SQL for a later time by the database's clock.
func after(d time.Duration) string {
	return fmt.Sprintf("current_timestamp(6) + INTERVAL '%d' SECOND", d/time.Second)
}

// exec runs a statement whose first argument is the epoch. If it matches another number of rows, the lease is lost.
func (l *Lease) exec(ctx context.Context, tx session, rows int64, sql string, args ...any) error {
	found, err := tx.exec(ctx, sql, append([]any{l.epoch}, args...)...)
	if err == nil && found != rows {
		l.lose()
		return ErrFenced
	}
	return err
}

// Held reports whether no other machine can have taken over yet.
func (l *Lease) Held() bool { return time.Now().Before(*l.until.Load()) }

// Lost is closed once a write has failed with ErrFenced.
func (l *Lease) Lost() <-chan struct{} { return l.lost }
