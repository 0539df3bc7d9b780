package trillianstore

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/google/trillian"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
)

const (
	// connectTimeout bounds the attempt to reach one host, so that the next one is tried in time.
	connectTimeout = time.Second
	// patience is how long a write is tried again. It outlasts a restart of Trillian, or the promotion of a standby.
	patience = 10 * time.Second
	// maxAnswer bounds an answer of Trillian: 1,000 of the largest entries.
	maxAnswer = 72 << 20
)

// Options say where a store is.
type Options struct {
	// Database is a connection string of PostgreSQL. Of several hosts the one that takes writes is used.
	Database string
	// Trillian is the host and port of the log server.
	Trillian string
	// TrillianCA is a file of certificates that vouch for the log server; empty: no TLS.
	TrillianCA string
}

// Store is a connection to PostgreSQL and Trillian. It is safe for concurrent use.
type Store struct {
	db       *pgxpool.Pool
	conn     *grpc.ClientConn
	trillian trillian.TrillianLogClient
}

// Open checks the options. It connects only when the store is used.
func Open(ctx context.Context, opts Options) (*Store, error) {
	cfg, err := pgxpool.ParseConfig(opts.Database)
	if err != nil {
		return nil, fmt.Errorf("store.database: %w", err)
	}
	c := cfg.ConnConfig
	c.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite
	if c.ConnectTimeout == 0 {
		c.ConnectTimeout = connectTimeout
	}
	c.RuntimeParams["application_name"] = "cityproof"
	c.RuntimeParams["synchronous_commit"] = "on"
	c.RuntimeParams["client_min_messages"] = "warning"
	c.RuntimeParams["default_transaction_isolation"] = "read committed"
	c.RuntimeParams["idle_in_transaction_session_timeout"] = fmt.Sprint(LeaseTime.Milliseconds()) // A frozen writer must not keep its locks.
	c.OnNotice = func(conn *pgconn.PgConn, n *pgconn.Notice) { conn.CustomData()[warningKey] = n.Message }
	creds := insecure.NewCredentials()
	if opts.TrillianCA != "" {
		if creds, err = credentials.NewClientTLSFromFile(opts.TrillianCA, ""); err != nil {
			return nil, fmt.Errorf("store.trillian_ca: %w", err)
		}
	}
	conn, err := grpc.NewClient(opts.Trillian, grpc.WithTransportCredentials(creds), grpc.WithDisableServiceConfig(),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxAnswer)),
		grpc.WithConnectParams(grpc.ConnectParams{
			Backoff: backoff.Config{BaseDelay: 100 * time.Millisecond, Multiplier: 2, MaxDelay: time.Second}, MinConnectTimeout: 2 * connectTimeout,
		}))
	if err != nil {
		return nil, fmt.Errorf("store.trillian: %w", err)
	}
	db, err := pgxpool.NewWithConfig(context.WithoutCancel(ctx), cfg)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("store.database: %w", err), conn.Close())
	}
	return &Store{db, conn, trillian.NewTrillianLogClient(conn)}, nil
}

// Close closes the connections.
func (s *Store) Close() error {
	s.db.Close()
	return s.conn.Close()
}

// IsReplicated reports whether the database waits for a standby before it confirms a commit.
func (s *Store) IsReplicated(ctx context.Context) (yes bool, err error) {
	err = s.db.QueryRow(ctx, "SELECT current_setting('synchronous_standby_names') <> ''").Scan(&yes)
	return yes, err
}

const warningKey = "warning"

// write runs one transaction. If a commit is cancelled while it waits for the standby, PostgreSQL reports success with a
// warning, although the standby may lack it. So a warning is an error.
//
// Even a single statement gets a transaction. It then commits only after it holds its locks, so one that was given up can't
// land after a later one.
func (s *Store) write(ctx context.Context, f func(pgx.Tx) error) error {
	return s.db.AcquireFunc(ctx, func(conn *pgxpool.Conn) error {
		data := conn.Conn().PgConn().CustomData()
		delete(data, warningKey)
		if err := pgx.BeginFunc(ctx, conn, f); err != nil {
			return err
		}
		if warning, ok := data[warningKey]; ok {
			return fmt.Errorf("the database did not confirm a commit: %s", warning)
		}
		return nil
	})
}

// insist calls f until it succeeds, the lease is lost, or patience or ctx ends.
func insist(ctx context.Context, f func() error) error {
	const pause = 100 * time.Millisecond
	for end := time.Now().Add(patience); ; {
		err := f()
		if _, differ := errors.AsType[*RootError](err); err == nil || differ || errors.Is(err, ErrFenced) || time.Now().After(end) {
			return err
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(pause):
		}
	}
}
