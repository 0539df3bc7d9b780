package ledger

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/bodystore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
)

// The data know what is erased, but an older copy of them does not. So the state directory, which
// never rolls back, lists the erased bodies too.
const (
	erasedFile = "erased"
	erasedLine = "%x %d\n"
)

// ErasedPath returns the file in which a state directory lists its erasures.
func ErasedPath(state string) string { return filepath.Join(state, erasedFile) }

// Erased gives the index of the notice for the SHA-256 of each erased body.
type Erased = map[[32]byte]uint64

// ReadErased returns the erasures that a state directory lists. With an error, it still returns
// those that it could read.
func ReadErased(state string) (Erased, error) {
	all, path := Erased{}, ErasedPath(state)
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return all, nil
	}
	for line := range strings.Lines(string(b)) {
		var sum []byte
		var notice uint64
		if _, bad := fmt.Sscanf(line, erasedLine, &sum, &notice); bad != nil || len(sum) != 32 || line != fmt.Sprintf(erasedLine, sum, notice) {
			err = fmt.Errorf("%s has a damaged line", path)
			continue
		}
		all[[32]byte(sum)] = notice
	}
	return all, err
}

// listErased adds the data's erasures to those in the state directory. A failure stops no erasure.
func (l *Ledger) listErased(ctx context.Context) {
	if l.state == "" {
		return
	}
	all, damage := ReadErased(l.state)
	before := len(all)
	marked, err := l.bodies.AllErased(ctx)
	if maps.Copy(all, marked); err == nil && (len(all) > before || damage != nil) {
		var lines []string
		for sum, notice := range all {
			lines = append(lines, fmt.Sprintf(erasedLine, sum, notice))
		}
		slices.Sort(lines)
		err = durable.WriteFile(ErasedPath(l.state), []byte(strings.Join(lines, "")), 0o600)
	}
	if err != nil {
		l.logger.Warn("erasures are not listed for a restore", slog.String("origin", l.origin), slog.Any("err", err))
	}
}

// eraseListed keeps data that were put back by hand from serving what has been erased since.
func (l *Ledger) eraseListed(ctx context.Context) {
	if l.state == "" || l.backend != nil || l.db.ReadOnly() {
		return
	}
	all, damage := ReadErased(l.state)
	if _, err := EraseAgain(ctx, l.db, all); err != nil || damage != nil {
		l.logger.Error("old data may hold erased texts", slog.String("origin", l.origin), slog.Any("err", errors.Join(damage, err)))
	}
}

// EraseAgain deletes bodies from an old copy of a log's data, which may lack their notices, with
// the attachments that no other body there names. It returns how many of the bodies the copy had.
// Nobody else may use db meanwhile.
func EraseAgain(ctx context.Context, db *pebbledb.DB, erased Erased) (int, error) {
	l := &Ledger{db: db, bodies: bodystore.New(db)}
	var due []order
	for sum, notice := range erased {
		if has, err := l.bodies.HasBody(sum); err != nil {
			return 0, err
		} else if has {
			due = append(due, order{body: sum, notice: notice})
		}
	}
	if due == nil {
		return 0, nil
	}
	unread := l.eraseAttachments(ctx, due) // One damaged body must not keep the others public.
	for i, o := range due {
		if err := l.bodies.Erase(o.body, o.notice); err != nil {
			return i, err
		}
	}
	_, err := l.bodies.FinishErasures(ctx)
	return len(due), errors.Join(unread, err, remakeRecords(ctx, db))
}
