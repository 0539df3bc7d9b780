package rescue

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Source is a pilot as its readers see it.
type Source struct {
	First *root.Root // version 1
	// Newest is a later version that is trusted, or nil. No crossing is followed without it.
	Newest *root.Root
	Place  string // the pilot's address, or the folder of an archive
	Nodes  *remote.Nodes
	Now    func() time.Time
	// IsCopy says that the address is a follower's.
	IsCopy bool
	// Progress counts the logs.
	Progress func(done, total uint64)
}

// followerLag is how long a follower may take to look at each log of the largest pilot once.
const followerLag = 15 * time.Minute

// Backup copies all logs of a pilot into dir, each up to a final head. A restore reads an archive or a follower with it.
func Backup(ctx context.Context, from Source, dir string) (*Saved, error) {
	found, members, err := from.heads(ctx)
	if err != nil {
		return nil, err
	}

	var logs []Log
	for id, note := range found.Final {
		log := Log{ID: id, Final: []byte(note), Member: members.Member(id)}
		if head := found.head(id); head.Size > 0 {
			if log.From, _, err = client.LogAt(ctx, from.Nodes.Open, from.Place, head.Origin); err != nil {
				return nil, fmt.Errorf("the log of %s: %w", logName(id), err)
			}
		}
		logs = append(logs, log)
	}

	list := func(context.Context, []string) ([]Log, error) { return logs, nil }
	return Save(ctx, Saving{Logs: list, Pilot: found.Pilot, Made: found.Made, Progress: from.Progress}, dir)
}

// lockBackup keeps other runs out of a folder. It refuses links, by which whoever has that disk could
// reach the node's own files.
func lockBackup(dir string, toWrite bool) (io.Closer, error) {
	if toWrite {
		_ = os.Mkdir(dir, 0o700) // If it is missing, the walk says so.
	}
	err := userfile.WalkOwn(os.DirFS(dir), func(path string, d fs.DirEntry) error {
		isForeign := path != "." && !strings.HasPrefix(path, headsFile) && !strings.HasPrefix(path, logsDir)
		if !d.IsDir() && !d.Type().IsRegular() || toWrite && isForeign {
			return fmt.Errorf("%s is no part of a backup: choose a folder of its own", path)
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("the folder %s: %w", dir, err)
	}
	f, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	if free, err := durable.TryLock(f); !free && err == nil { // Where a folder can't be locked, the store's lock remains.
		return nil, errors.Join(fmt.Errorf("another backup or restore is using %s: wait for it", dir), f.Close())
	}
	return durable.Lock{File: f}, nil
}

// copyBackup copies the store of the backup in dir into scratch, because opening a store changes it.
func copyBackup(dir, scratch string) (*heads, error) {
	lock, err := lockBackup(dir, false)
	if err != nil {
		return nil, err
	}
	defer func() { _ = lock.Close() }() // only locked

	h, err := readHeads(dir)
	if err == nil {
		err = copyStore(dir, filepath.Join(scratch, logsDir))
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s is no whole backup: it needs both %s and %s", dir, headsFile, logsDir)
	}
	return h, err
}

// CopyLogs copies the backup in dir into a new folder, and reads that copy to its end.
func CopyLogs(ctx context.Context, dir, to string) error {
	h, err := copyBackup(dir, to)
	if err != nil {
		return err
	}
	if err := h.readLogs(ctx, to); err != nil {
		return err
	}
	if err := h.write(to); err != nil {
		return err
	}
	return syncFolders(to)
}

func syncFolders(dir string) error {
	return userfile.WalkOwn(os.DirFS(dir), func(path string, d fs.DirEntry) error {
		if !d.IsDir() {
			return nil
		}
		return durable.SyncDir(filepath.Join(dir, path))
	})
}

// readLogs finds damage in the store below dir.
func (h *heads) readLogs(ctx context.Context, dir string) (err error) {
	store, err := mirrorstore.Open(filepath.Join(dir, logsDir), mirrorstore.Options{})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, store.Close()) }()

	for id := range h.Final {
		log, err := h.open(ctx, store, id)
		if err == nil {
			err = readAll(ctx, log, h.head(id))
		}
		if err != nil {
			return fmt.Errorf("the log of %s: %w", logName(id), err)
		}
	}
	return nil
}

// copyStore copies the store of the backup in dir into another folder.
func copyStore(dir, to string) error {
	from := os.DirFS(filepath.Join(dir, logsDir))
	return userfile.WalkOwn(from, func(path string, d fs.DirEntry) error {
		if d.IsDir() {
			return os.MkdirAll(filepath.Join(to, path), 0o700)
		}
		in, err := from.Open(path)
		if err != nil {
			return err
		}
		defer func() { _ = in.Close() }() // only read
		out, err := os.OpenFile(filepath.Join(to, path), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if err != nil {
			return err
		}
		_, err = io.Copy(out, in)
		return errors.Join(err, out.Sync(), out.Close())
	})
}

// IsThere reports whether dir has the two parts of a backup.
func IsThere(dir string) bool {
	_, noHeads := os.Lstat(filepath.Join(dir, headsFile))
	_, noLogs := os.Lstat(filepath.Join(dir, logsDir))
	return noHeads == nil && noLogs == nil
}

// Members returns the ids of the members whose logs the host saves, and of the present ones that sign at a served desk.
func (s Source) Members(ctx context.Context) (all, served []string, err error) {
	_, r, err := s.heads(ctx)
	if err != nil {
		return nil, nil, err
	}
	for _, m := range r.Members() {
		if !s.Newest.IsGrown() || m.SharesProcess && !m.Left {
			all = append(all, m.ID())
		}
		if m.IsServed() && !m.Left {
			served = append(served, m.ID())
		}
	}
	return all, served, nil
}

// heads returns a final head of each log, and a registry that covers them. A pilot has none for a
// moment after each start.
func (s Source) heads(ctx context.Context) (*heads, *roster.Roster, error) {
	const tries = 20
	for try := 1; ; try++ {
		h := &heads{Pilot: s.First.ID.String(), Made: s.Now().UTC()}
		found, err := audit.Heads(ctx, audit.AllianceOptions{Root: cmp.Or(s.Newest, s.First), Open: s.Nodes.Open, From: []string{s.Place}, AsOf: h.Made, Cache: s.Nodes.Cache})
		if err != nil {
			return nil, nil, err
		}
		if h.Final = map[string]string{"": string(found.Checkpoint)}; found.Checkpoint == nil {
			err = fmt.Errorf("the pilot must run, and this machine must reach it at %s: %s", s.Place, strings.Join(found.Registry.Reasons, "; "))
			try += tries / 4
		}
		for _, m := range found.Members {
			if h.Final[m.Member.ID()] = string(m.Checkpoint); m.Checkpoint == nil && !m.Empty {
				err = fmt.Errorf("the pilot shows no final head of %s; its log says why", m.Member.ID())
			}
		}
		if !strings.Contains(s.Place, "://") && found.Checkpoint != nil {
			h.Made = found.Time()
		} else if last := found.Roster.Anchor(); s.IsCopy && last != nil {
			h.Made = time.Unix(last.Time(), 0).UTC().Add(-followerLag)
		}
		if err == nil || try >= tries || ctx.Err() != nil {
			return h, found.Roster, err
		}
		wake.Wait(ctx, time.Second/2, nil)
	}
}

// readAll finds damage in a stored log while there is still a node to copy.
func readAll(ctx context.Context, log *mirrorstore.Log, head checkpoint.Checkpoint) error {
	damage := log.Used(func(u mirrorstore.Use) error {
		_, err := log.Attachment(u.Attachment)
		return err
	})
	for e, err := range tile.NewTree(log, head.Size, head.Root).Entries(ctx, 0) {
		if parsed, void := entry.Parse(e.Bytes); void == nil && len(parsed.Files) > 0 {
			_, err = log.Body(parsed.Files[0].Sum)
		}
		if !errors.As(err, new(*mirrorstore.ErasedError)) {
			damage = cmp.Or(damage, err)
		}
	}
	if damage != nil {
		return fmt.Errorf("the backup is damaged, so make one in a new folder: %w", damage)
	}
	return nil
}

// stored is a log of a backup, as a mirror and a replay read it.
type stored struct {
	*mirrorstore.Log
	note     []byte
	mirrored mirror.Log
}

func (s stored) String() string { return "the backup" }

// Checkpoint implements mirror.Checkpointer.
func (s stored) Checkpoint(context.Context) ([]byte, error) { return s.note, nil }

// File implements mirror.Source.
func (s stored) File(_ context.Context, sum [sha256.Size]byte) ([]byte, error) { return s.Body(sum) }

// Files implements mirror.Source. They are read one by one.
func (stored) Files(_ context.Context, _ uint64, width int) ([][]byte, error) {
	return make([][]byte, width), nil
}

// Attachment implements mirror.Source.
func (s stored) Attachment(_ context.Context, sum [sha256.Size]byte) ([]byte, error) {
	return s.Log.Attachment(sum)
}

// Mirrored implements mirror.Logs.
func (s stored) Mirrored(string) (mirror.Log, bool) {
	s.mirrored.Sources = []mirror.Source{s}
	return s.mirrored, true
}

// Origins implements mirror.Logs.
func (s stored) Origins() []string { return []string{s.mirrored.Member.Origin()} }
