package trillianstore

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"github.com/google/trillian"
	"google.golang.org/protobuf/types/known/durationpb"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// isMoving is the condition for a log between Create and Finish. Its lease has no end.
const isMoving = "(until > '9999-01-01')"

// ErrExists says that the store has the log already.
var ErrExists = errors.New("the log is in the store already")

// Create makes an empty log, and drops what an unfinished move has left. No other machine sees the log before Finish.
func (s *Store) Create(ctx context.Context, origin, machine string) (*Writer, error) {
	ctx, cancel := context.WithTimeout(ctx, filesTimeout)
	defer cancel()
	if _, err := s.Log(ctx, origin); err == nil {
		return nil, ErrExists
	} else if !errors.Is(err, ErrNoLog) {
		return nil, err
	}
	for _, statement := range s.db.schema {
		if _, err := s.db.exec(ctx, statement); err != nil {
			return nil, fmt.Errorf("making the tables: %w", err)
		}
	}
	if err := s.drop(ctx, "origin = $1 AND "+isMoving, origin); err != nil && !errors.Is(err, sql.ErrNoRows) {
		return nil, err
	}
	tree, err := trillian.NewTrillianAdminClient(s.conn).CreateTree(ctx, &trillian.CreateTreeRequest{Tree: &trillian.Tree{
		TreeState: trillian.TreeState_ACTIVE, TreeType: trillian.TreeType_PREORDERED_LOG, DisplayName: "cityproof", MaxRootDuration: durationpb.New(time.Hour),
	}})
	if err == nil {
		_, err = s.trillian.InitLog(ctx, &trillian.InitLogRequest{LogId: tree.GetTreeId()})
	}
	if err != nil {
		return nil, fmt.Errorf("making a tree in Trillian: %w", err)
	}
	w := &Writer{&Log{store: s, tree: tree.GetTreeId(), Head: checkpoint.Checkpoint{Origin: origin, Root: proof.EmptyRoot()}}, s.newLease(1)}
	return w, s.db.write(ctx, func(tx session) error {
		return w.lease.exec(ctx, tx, 1, tx.create, origin, w.tree, w.Head.Root[:], machine)
	})
}

// Finish lets machines take the lease of a log that Create made.
func (w *Writer) Finish(ctx context.Context) error { return w.lease.Release(ctx) }

// Drop deletes the log from the store. Files that stayed there would escape a later erasure.
func (w *Writer) Drop(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, filesTimeout)
	defer cancel()
	err := w.store.drop(ctx, "tree = $1 AND epoch = $2", w.tree, w.lease.epoch)
	if errors.Is(err, sql.ErrNoRows) {
		return ErrFenced
	}
	return err
}

// drop deletes the log whose row meets a condition.
func (s *Store) drop(ctx context.Context, condition string, args ...any) error {
	var tree int64
	if err := s.db.write(ctx, func(tx session) error {
		if err := tx.row(ctx, "DELETE FROM cityproof_log WHERE "+condition+" RETURNING tree", args...).Scan(&tree); err != nil {
			return err
		}
		for _, table := range tx.tables {
			if _, err := tx.exec(ctx, "DELETE FROM "+table+" WHERE tree = $1", tree); err != nil {
				return err
			}
		}
		return nil
	}); err != nil {
		return err
	}
	// A tree that stays holds only entries, which are public for ever. So a Trillian that is down does not fail the move.
	_, _ = trillian.NewTrillianAdminClient(s.conn).DeleteTree(ctx, &trillian.DeleteTreeRequest{TreeId: tree})
	return nil
}
