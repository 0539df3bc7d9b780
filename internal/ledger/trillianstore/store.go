package trillianstore

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/google/trillian"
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
	// Database is a connection string of PostgreSQL, or a mariadb:// URL.
	Database string
	// Trillian is the host and port of the log server.
	Trillian string
	// TrillianCA is a file of certificates that vouch for the log server; empty: no TLS.
	TrillianCA string
}

// Store is a connection to a database and Trillian. It is safe for concurrent use.
type Store struct {
	db       *database
	conn     *line
	trillian trillian.TrillianLogClient
}

// Open checks the options. It connects only when the store is used.
func Open(opts Options) (_ *Store, err error) {
	creds := insecure.NewCredentials()
	if opts.TrillianCA != "" {
		if creds, err = credentials.NewClientTLSFromFile(opts.TrillianCA, ""); err != nil {
			return nil, fmt.Errorf("store.trillian_ca: %w", err)
		}
	}
	conn, err := openLine(func() (*grpc.ClientConn, error) {
		return grpc.NewClient(opts.Trillian, grpc.WithTransportCredentials(creds), grpc.WithDisableServiceConfig(),
			grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxAnswer)),
			grpc.WithConnectParams(grpc.ConnectParams{
				Backoff: backoff.Config{BaseDelay: 100 * time.Millisecond, Multiplier: 2, MaxDelay: time.Second}, MinConnectTimeout: 2 * connectTimeout,
			}))
	})
	if err != nil {
		return nil, fmt.Errorf("store.trillian: %w", err)
	}
	db, err := openDatabase(opts.Database)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("store.database: %w", err), conn.Close())
	}
	return &Store{db, conn, trillian.NewTrillianLogClient(conn)}, nil
}

// Close closes the connections.
func (s *Store) Close() error { return errors.Join(s.db.pool.Close(), s.conn.Close()) }

// IsReplicated reports whether the database waits for another server before it confirms a commit.
func (s *Store) IsReplicated(ctx context.Context) (yes bool, err error) {
	err = s.db.row(ctx, s.db.isReplicated).Scan(&yes)
	return yes, err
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
