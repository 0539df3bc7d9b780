package rescue

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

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
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// The files of a backup.
const (
	headsFile = "heads"
	logsDir   = "logs"
)

// heads says what a backup holds. Its store may have more, from a run that was interrupted.
type heads struct {
	Version int       `json:"version"` // 1
	Pilot   string    `json:"pilot"`   // the fingerprint of the first root.json
	Made    time.Time `json:"made"`
	Checked time.Time `json:"checked"` // when all of the store was last read
	// Final has a note for each member's id, and the registry's under "". That of an empty log is empty.
	Final map[string]string `json:"final"`
}

func readHeads(dir string, first *root.Root) (*heads, error) {
	b, err := userfile.Read(filepath.Join(dir, headsFile), audit.MaxSaved)
	if err != nil {
		return nil, err
	}
	h := &heads{}
	switch sum, rest, _ := bytes.Cut(b, []byte("\n")); {
	case string(sum) != fmt.Sprintf("%x", sha256.Sum256(rest)):
		return nil, fmt.Errorf("the backup in %s is damaged: its file %s does not match its checksum", dir, headsFile)
	case json.Unmarshal(rest, h) != nil || h.Version != 1:
		return nil, fmt.Errorf("the backup in %s needs a newer program", dir)
	case h.Pilot != first.ID.String():
		return nil, fmt.Errorf("%s holds the backup of another pilot, whose first root.json has the fingerprint %.64s", dir, h.Pilot)
	}
	return h, nil
}

// head returns that of a member's log, or of the registry. It does not verify the note.
func (h *heads) head(id string) checkpoint.Checkpoint {
	if head, err := checkpoint.Unverified([]byte(h.Final[id])); err == nil {
		return head
	}
	return checkpoint.Checkpoint{Root: proof.EmptyRoot()}
}

// open returns a log in a backup's store, without what lies beyond its head. Logs are filed by member,
// so that a restored pilot can go on with the same backup.
func (h *heads) open(ctx context.Context, store *mirrorstore.Store, id string) (*mirrorstore.Log, error) {
	log, err := store.Log(sha256.Sum256([]byte(id)))
	if err != nil {
		return nil, err
	}
	if size, _ := log.Head(); size > h.head(id).Size {
		err = log.Cut(ctx, h.head(id).Size)
	}
	return log, err
}

// entries counts those of all logs.
func (h *heads) entries() (sum uint64) {
	for id := range h.Final {
		sum += h.head(id).Size
	}
	return sum
}

func logName(id string) string { return cmp.Or(id, "the registry") }

// Source is where a backup comes from.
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

// Saved says what a backup holds.
type Saved struct {
	Made    time.Time `json:"made"`
	Logs    int       `json:"logs"`
	Entries uint64    `json:"entries"`
	New     uint64    `json:"new_entries"`
	// Sizes has that of each member's log, and the registry's under "".
	Sizes map[string]uint64 `json:"-"`
	// RootVersion is that of the root.json by which the heads were verified.
	RootVersion int64 `json:"-"`
	// HasLeavers says that a town has left the pilot. It may erase a text while none of these logs grows.
	HasLeavers bool `json:"-"`
}

// UnreadError says that the pilot has not shown a final head of each log.
type UnreadError struct{ error }

func (e *UnreadError) Unwrap() error { return e.error }

// ErrAhead says that a backup must not be continued by this pilot.
var ErrAhead = errors.New("the backup has entries that the pilot lacks, so it may be the one to restore: keep it, and choose another folder")

// Backup brings the backup in dir up to date, or makes one. Whenever it is interrupted, dir holds the
// old backup or the new one.
func Backup(ctx context.Context, from Source, dir string) (_ *Saved, err error) {
	lock, err := lockBackup(dir, true)
	if err != nil {
		return nil, err
	}
	defer func() { _ = lock.Close() }() // only locked
	old, err := readHeads(dir, from.First)
	if errors.Is(err, fs.ErrNotExist) {
		old = &heads{Checked: from.Now()}
	} else if err != nil {
		return nil, err
	}
	var next *heads
	var members *roster.Roster
	var asking errgroup.Group // Checking signatures and opening the store are nearly all of a later run.
	asking.Go(func() (err error) { next, members, err = from.heads(ctx); return err })
	store, err := mirrorstore.Open(filepath.Join(dir, logsDir), mirrorstore.Options{})
	if err != nil {
		return nil, cmp.Or(asking.Wait(), err)
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	if err := asking.Wait(); err != nil {
		return nil, &UnreadError{err}
	}
	if next.Checked = old.Checked; next.Made.Sub(old.Checked).Abs() > 24*time.Hour {
		next.Checked = next.Made
	}
	out, logs := &Saved{Made: next.Made, Logs: len(next.Final), Sizes: map[string]uint64{}}, map[string]*mirrorstore.Log{}
	out.RootVersion = cmp.Or(from.Newest, from.First).Version
	out.HasLeavers = slices.ContainsFunc(members.Members(), func(m *roster.Member) bool { return m.LeftPilot })
	for _, id := range slices.Sorted(maps.Keys(next.Final)) {
		head := next.head(id)
		if logs[id], err = old.open(ctx, store, id); err == nil {
			err = from.copy(ctx, logs[id], head, members.Member(id))
		}
		if err == nil && !next.Checked.Equal(old.Checked) {
			err = readAll(ctx, logs[id], head)
		}
		if err != nil {
			return nil, fmt.Errorf("saving the log of %s: %w", logName(id), err)
		}
		out.Entries, out.New = out.Entries+head.Size, out.New+head.Size-min(head.Size, old.head(id).Size)
		out.Sizes[id] = head.Size
		from.Progress(uint64(len(logs)), uint64(len(next.Final)))
	}
	b, _ := json.Marshal(next) // It has only texts and times.
	if err := durable.WriteFile(filepath.Join(dir, headsFile), fmt.Appendf(nil, "%x\n%s", sha256.Sum256(b), b), 0o600); err != nil {
		return nil, err
	}
	for id, log := range logs { // Not before: the old heads lack these notices.
		err = errors.Join(err, mirror.EraseNow(ctx, log, members.Member(id)))
	}
	return out, err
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
			return fmt.Errorf("%s is no part of a pilot's backup: choose a folder of its own", path)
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
		return errors.Join(err, out.Close())
	})
}

// IsThere reports whether dir has the two parts of a backup.
func IsThere(dir string) bool {
	_, noHeads := os.Lstat(filepath.Join(dir, headsFile))
	_, noLogs := os.Lstat(filepath.Join(dir, logsDir))
	return noHeads == nil && noLogs == nil
}

// Members returns the ids of all members, and of the present ones that sign at a served desk.
func (s Source) Members(ctx context.Context) (all, served []string, err error) {
	_, r, err := s.heads(ctx)
	if err != nil {
		return nil, nil, err
	}
	for _, m := range r.Members() {
		all = append(all, m.ID())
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
		h := &heads{Version: 1, Pilot: s.First.ID.String(), Made: s.Now().UTC()}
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

func (s Source) copy(ctx context.Context, log *mirrorstore.Log, head checkpoint.Checkpoint, m *roster.Member) error {
	size, hash := log.Head()
	mayEraseLater := m != nil && m.LeftPilot && size > 0
	if size == head.Size && hash == head.Root && !mayEraseLater {
		return nil
	}
	from, _, err := client.LogAt(ctx, s.Nodes.Open, s.Place, head.Origin)
	if size > head.Size || err == nil && errors.Is(tile.NewTree(from, head.Size, head.Root).VerifyPrefix(ctx, size, hash), proof.ErrMismatch) {
		return ErrAhead
	}
	if err != nil {
		return err
	}
	return mirror.Follow(ctx, log, head, mirror.Log{Member: m, Registry: m == nil, Sources: append([]mirror.Source{from}, s.witnessesCopies(head.Origin)...)})
}

// witnessesCopies returns further sources once the pilot has grown. A partner's head may be final before the host has copied it.
func (s Source) witnessesCopies(origin string) (all []mirror.Source) {
	if !s.Newest.IsGrown() {
		return nil
	}
	for _, w := range s.Newest.Witnesses {
		if copied, err := s.Nodes.Reader(client.MirrorURL(w.URL, origin)); err == nil {
			all = append(all, copied)
		}
	}
	return all
}

// readAll finds damage in a stored log while there is still a pilot to copy.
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
