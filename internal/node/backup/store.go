package backup

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"filippo.io/age"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/wake"
)

const (
	listFile = "list"
	// stagedLogs is where a move puts the logs until it has read them.
	stagedLogs = "logs.new"
	maxList    = 16 << 20
	// lockTimeout is how long a command waits for a round of the node to end.
	lockTimeout = 5 * time.Minute
)

var (
	errBusy   = errors.New("another backup, check or restore is using it")
	errNoList = errors.New("it has no signed list, so its disk is not mounted, or it was emptied")
	// errAltered says that a copy was read, and is not what the list names.
	errAltered = errors.New("it is not the copy that the signed list names: it was cut, altered or replaced")
)

// store is a backup's folder, locked. Whoever has its disk may have put links and pipes into it.
type store struct {
	dir  string
	lock *os.File
	list list
}

// IsFolder reports whether a folder looks like one that SetUp has taken.
func IsFolder(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, listFile))
	return err == nil
}

// IsIn is IsFolder for one that is open, and so can't be swapped for another.
func IsIn(root *os.Root) bool {
	_, err := root.Lstat(listFile)
	return err == nil
}

// lockStore waits for up to patience. It does not read the list.
func lockStore(ctx context.Context, dir string, patience time.Duration) (*store, error) {
	lock, err := os.Open(dir + string(filepath.Separator))
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for {
		isOurs, err := durable.TryLock(lock)
		if isOurs || err != nil { // Some shares have no locks. Each write is whole without one.
			return &store{dir: dir, lock: lock}, nil
		}
		if ctx.Err() != nil {
			return nil, errors.Join(errBusy, lock.Close())
		}
		wake.Wait(ctx, 100*time.Millisecond, nil)
	}
}

// openStore is lockStore, and verifies the list.
func openStore(ctx context.Context, dir, signer string, patience time.Duration) (*store, error) {
	s, err := lockStore(ctx, dir, patience)
	if err == nil {
		if err = s.readList(signer); err != nil {
			s.close()
		}
	}
	if err != nil {
		return nil, fmt.Errorf("the backup in %s: %w", dir, err)
	}
	return s, nil
}

func (s *store) close() { _ = durable.CloseLocked(s.lock) } // only locked

func (s *store) path(name string) string { return filepath.Join(s.dir, name) }

func (s *store) openFile(name string) (*os.File, error) {
	info, err := os.Lstat(s.path(name))
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s: %w", s.path(name), errAltered)
	}
	return os.Open(s.path(name))
}

func (s *store) readList(signer string) error {
	f, err := s.openFile(listFile)
	if errors.Is(err, fs.ErrNotExist) {
		return errNoList
	}
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // only read
	text, err := userfile.ReadFrom(f, f.Name(), userfile.Exactly(maxList))
	if err != nil {
		return err
	}
	s.list, err = parseList(text, signer)
	return err
}

// logs returns the folder of the logs' backup, which may be missing.
func (s *store) logs() (string, error) {
	dir := s.path(partLogs)
	if info, err := os.Lstat(dir); err == nil && !info.IsDir() {
		return "", fmt.Errorf("%s is no folder, so somebody else has changed this backup", dir)
	}
	return dir, nil
}

// nameOfCopy returns a name such as desks-2027-01-04-17.zip.age.
func nameOfCopy(part string, made time.Time, serial int) string {
	format := "tar"
	if part == partDesks {
		format = "zip"
	}
	return fmt.Sprintf("%s-%s-%d.%s.age", part, made.UTC().Format(time.DateOnly), serial, format)
}

// serialOf reads a name of nameOfCopy.
func serialOf(name string) (serial int, isCopy bool) {
	stem, _, _ := strings.Cut(name, ".")
	for _, part := range []string{partKeys, partRootKeys, partComplaints, partDesks} {
		rest, isOfPart := strings.CutPrefix(stem, part+"-")
		if !isOfPart || len(rest) <= len(time.DateOnly) {
			continue
		}
		made, _ := time.Parse(time.DateOnly, rest[:len(time.DateOnly)]) // A wrong part gives another name.
		serial, _ = strconv.Atoi(rest[len(time.DateOnly)+1:])
		return serial, name == nameOfCopy(part, made, serial)
	}
	return 0, false
}

// highestSerial returns that of the copies in the folder, listed or not.
func (s *store) highestSerial() (highest int) {
	entries, _ := os.ReadDir(s.dir) // The list was read from it.
	for _, e := range entries {
		if serial, isCopy := serialOf(e.Name()); isCopy {
			highest = max(highest, serial)
		}
	}
	return highest
}

// checkListIsNewest finds an older list among newer copies. An interrupted run leaves at most the next copy.
func (s *store) checkListIsNewest() error {
	if s.highestSerial() > s.list.Serial+1 {
		return fmt.Errorf("the signed list in %s is older than the copies beside it, so it was put back from an earlier backup", s.dir)
	}
	return nil
}

// commit replaces the list, and then removes the copies that it has dropped.
func (s *store) commit(next list, signer *signingkey.Key) error {
	text, err := next.format(signer)
	if err != nil {
		return err
	}
	if err := durable.WriteFile(s.path(listFile), text, 0o600); err != nil {
		return err
	}
	dropped := s.list.Copies
	s.list = next
	for _, c := range dropped {
		if !s.isListed(c.File) {
			_ = os.Remove(s.path(c.File)) // removeLeftovers tries again, and reports.
		}
	}
	return nil
}

func (s *store) isListed(file string) bool {
	return slices.ContainsFunc(s.list.Copies, func(c saved) bool { return c.File == file })
}

// removeLeftovers removes what interrupted runs have left. A whole copy of root keys stays, because
// it may be the last one.
func (s *store) removeLeftovers() error {
	entries, err := os.ReadDir(s.dir)
	for _, e := range entries {
		if e.Name() == stagedLogs {
			err = errors.Join(err, os.RemoveAll(s.path(stagedLogs)))
		}
		name, isUnfinished := strings.CutSuffix(e.Name(), ".new")
		_, isCopy := serialOf(name)
		if isCopy && (isUnfinished || !s.isListed(name) && !strings.HasPrefix(name, partRootKeys)) {
			err = errors.Join(err, os.Remove(s.path(e.Name())))
		}
	}
	return err
}

// write encrypts the next copy, and completes c. The copy counts once a list with it is committed.
func (s *store) write(c *saved, fill func(io.Writer) error) error {
	recipient, err := age.ParseX25519Recipient(c.Recipient) //nolint:staticcheck // The format of a backup has X25519.
	if err != nil {
		return err
	}
	c.File = nameOfCopy(c.Part, c.Made, s.list.Serial+1)
	sum := sha256.New()
	err = durable.Replace(s.path(c.File), 0o600, func(file io.Writer) error {
		plain, err := age.Encrypt(io.MultiWriter(file, sum), recipient)
		if err != nil {
			return err
		}
		if err := fill(plain); err != nil {
			return err
		}
		return plain.Close()
	})
	if err != nil {
		return err
	}
	info, err := os.Lstat(s.path(c.File))
	if err != nil {
		return err
	}
	c.Size, c.SHA256 = info.Size(), fmt.Sprintf("%x", sum.Sum(nil))
	return nil
}

// copyTo writes the bytes of a copy to w, and then compares them with the list.
func (s *store) copyTo(w io.Writer, c saved) error {
	f, err := s.openFile(c.File)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // only read
	sum := sha256.New()
	if _, err := io.Copy(io.MultiWriter(w, sum), io.LimitReader(f, c.Size+1)); err != nil {
		return err
	}
	if fmt.Sprintf("%x", sum.Sum(nil)) != c.SHA256 {
		return fmt.Errorf("%s: %w", f.Name(), errAltered)
	}
	return nil
}

func (s *store) verify(c saved) error { return s.copyTo(io.Discard, c) }

// decrypt gives use the plain bytes of a copy. They come from a file in scratch that was compared with
// the list, because anybody can encrypt to the sheet's key, and could swap the copy meanwhile.
func (s *store) decrypt(c saved, sheet *Sheet, scratch string, use func(io.Reader) error) (err error) {
	own, err := os.CreateTemp(scratch, "copy-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, own.Close(), os.Remove(own.Name())) }()
	if err := s.copyTo(own, c); err != nil {
		return err
	}
	plain, err := age.Decrypt(io.NewSectionReader(own, 0, c.Size), sheet.identity)
	if err != nil {
		return fmt.Errorf("decrypting %s: %w", s.path(c.File), err)
	}
	return use(plain)
}
