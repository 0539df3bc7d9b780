package trillianstore

import (
	"context"
	"crypto/rand"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
)

// LeaseTime is how long after its last renewal a lease can be taken by another machine.
const LeaseTime = 5 * time.Second

var (
	// ErrLeased says that another machine has the lease, or that only another one may take it.
	ErrLeased = errors.New("another machine is the log's writer")
	// ErrFenced says that the log's row is not as this writer left it. Nothing was written.
	ErrFenced = errors.New("another machine has become the log's writer, or the database has lost commits")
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
	store   *Store
	epoch   string
	origins []string
	until   atomic.Pointer[time.Time] // by this machine's clock, and never later than by the database's
	lost    chan struct{}
	lose    func()
}

func (s *Store) newLease() *Lease {
	l := &Lease{store: s, epoch: rand.Text(), lost: make(chan struct{})}
	l.lose = sync.OnceFunc(func() { close(l.lost) })
	l.until.Store(new(time.Now().Add(LeaseTime)))
	return l
}

// Take leases all of the logs, or none.
func (s *Store) Take(ctx context.Context, claims ...Claim) (*Lease, error) {
	ctx, cancel := context.WithTimeout(ctx, LeaseTime)
	defer cancel()
	l := s.newLease()
	err := s.write(ctx, func(tx pgx.Tx) error {
		for _, c := range claims {
			tag, err := tx.Exec(ctx, `UPDATE cityproof_log SET writer = $2, epoch = $3, until = now() + $4
				WHERE origin = $1 AND until <= now() AND (writer = $2 OR $5)`, c.Origin, c.Machine, l.epoch, LeaseTime, c.TakeOver)
			if err != nil {
				return err
			}
			if tag.RowsAffected() == 0 {
				return ErrLeased
			}
			l.origins = append(l.origins, c.Origin)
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
	if err := l.end(ctx, LeaseTime); err != nil {
		return err
	}
	l.until.Store(&until)
	return nil
}

// Release lets another machine take over at once.
func (l *Lease) Release(ctx context.Context) error {
	l.until.Store(new(time.Time))
	return l.end(ctx, 0)
}

func (l *Lease) end(ctx context.Context, in time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, LeaseTime/2)
	defer cancel()
	return l.store.write(ctx, func(tx pgx.Tx) error {
		return l.exec(ctx, tx, len(l.origins), "UPDATE cityproof_log SET until = now() + $3 WHERE epoch = $1 AND origin = ANY($2)", l.origins, in)
	})
}

// exec runs a statement whose first argument is the epoch. If it does not find so many rows, the lease is lost.
func (l *Lease) exec(ctx context.Context, tx pgx.Tx, rows int, sql string, args ...any) error {
	tag, err := tx.Exec(ctx, sql, append([]any{l.epoch}, args...)...)
	if err == nil && tag.RowsAffected() != int64(rows) {
		l.lose()
		return ErrFenced
	}
	return err
}

// Held reports whether no other machine can have taken over yet.
func (l *Lease) Held() bool { return time.Now().Before(*l.until.Load()) }

// Lost is closed once a write has failed with ErrFenced.
func (l *Lease) Lost() <-chan struct{} { return l.lost }
