package gate

import (
	"archive/zip"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/office/intact"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// markOf returns the comment of a backup's ZIP file. It covers the names, for which ZIP has no checksum.
func markOf(names []string) string { return "cityproof desks 1 " + hashOf(strings.Join(names, "\x00")) }

// Backup replaces a ZIP file with all cities' people, workspaces and homes. The gate may run meanwhile.
// If it had to leave out links or what is damaged, the file has all the rest, and the error names them.
// Of what is damaged, it keeps the copy that the file had.
func (f Folder) Backup(ctx context.Context, file string) ([]string, error) {
	return f.backup(ctx, file, func(fill func(io.Writer) error) error { return durable.Replace(file, 0o600, fill) })
}

// BackupTo is like Backup for a stream.
func (f Folder) BackupTo(ctx context.Context, w io.Writer) ([]string, error) {
	return f.backup(ctx, "", func(fill func(io.Writer) error) error { return fill(w) })
}

// backup replaces a file, or writes a stream if that is empty.
func (f Folder) backup(ctx context.Context, file string, write func(fill func(io.Writer) error) error) (cities []string, err error) {
	if cities, err = f.Cities(); err != nil {
		return nil, err
	}
	var left []string
	damage := intact.DamageError{}
	err = write(func(w io.Writer) error {
		archive, all := zip.NewWriter(w), []string{}
		for _, city := range cities {
			unlock, err := f.lock(ctx, city)
			if err != nil {
				return err
			}
			names, links, err := f.pack(archive, f.sieve(city, damage), file)
			all = append(all, names...)
			left = append(left, links...)
			if unlock(); err != nil {
				return err
			}
		}
		return errors.Join(archive.SetComment(markOf(all)), archive.Close())
	})
	if err != nil {
		return cities, err
	}

	name := cmp.Or(file, "the backup")
	if len(left) > 0 {
		err = fmt.Errorf("%s is written, but these links are left out with all behind them; mount their disk at that place instead: %q", name, left)
	}
	if len(damage) > 0 {
		err = errors.Join(err, fmt.Errorf("%s is written, but %w. Of that it has only what a backup under the same name had, so keep your earlier ones. "+
			"Put a whole file in its place, or remove it", name, damage))
	}
	return cities, err
}

// pack adds a city to a backup. It takes what is damaged from an earlier one, if there is such a file.
func (f Folder) pack(archive *zip.Writer, s *sieve, earlier string) (names, links []string, _ error) {
	own, err := os.OpenRoot(f.path("cities", s.city))
	if err == nil {
		defer func() { _ = own.Close() }() // only read
		names, links, err = workspace.PackRoot(archive, own, s.city, s)
	} else {
		err = s.Reject(".", err)
	}
	if err != nil || s.rejected == 0 {
		return names, links, err
	}

	last, err := openBackup(earlier)
	if err != nil {
		return names, links, nil //nolint:nilerr // The damage is reported, and nothing can stand in for it.
	}
	defer func() { _ = last.Close() }() // only read
	damaged := slices.DeleteFunc(s.damage.Names(), func(name string) bool { return !intact.IsAmong(name, []string{s.city}) })
	for _, entry := range last.File {
		if !intact.IsAmong(entry.Name, damaged) || slices.Contains(names, entry.Name) || readThrough(entry) != nil {
			continue
		}
		if err := archive.Copy(entry); err != nil {
			return nil, nil, err
		}
		names = append(names, entry.Name)
	}
	return names, links, nil
}

func openBackup(file string) (*zip.ReadCloser, error) {
	archive, err := zip.OpenReader(file)
	if err != nil {
		return nil, fmt.Errorf("%s is no whole backup: %w", file, err)
	}
	var names []string
	for _, entry := range archive.File {
		names = append(names, entry.Name)
	}
	if archive.Comment != markOf(names) {
		return nil, errors.Join(fmt.Errorf("%s is damaged, or was not written by cityproof desks backup", file), archive.Close())
	}
	return archive, nil
}

// CitiesIn reads a backup to its end, and returns its cities.
func CitiesIn(file string) (cities []string, err error) {
	archive, err := openBackup(file)
	if err != nil {
		return nil, err
	}
	defer func() { _ = archive.Close() }() // only read
	for _, entry := range archive.File {
		if err := readThrough(entry); err != nil {
			return nil, fmt.Errorf("reading %.200q in %s: %w", entry.Name, file, err)
		}
		city, _, _ := strings.Cut(entry.Name, "/")
		cities = append(cities, city)
	}
	return slices.Compact(cities), nil
}

// readThrough has package zip compare a file with its checksum.
func readThrough(entry *zip.File) error {
	from, err := entry.Open()
	if err != nil {
		return err
	}
	_, err = io.Copy(io.Discard, from) //nolint:gosec // The operator's own file says its size.
	return errors.Join(err, from.Close())
}

// Restore takes from a backup each city that the folder lacks. It changes no other, and none at all
// if the backup is damaged or a write fails.
func (f Folder) Restore(ctx context.Context, file string) (restored []string, err error) {
	archive, err := openBackup(file)
	if err != nil {
		return nil, err
	}
	defer func() { _ = archive.Close() }() // only read
	if err = checkOwner(string(f)); err == nil {
		err = os.MkdirAll(f.path("cities"), 0o700)
	}
	if err != nil {
		return nil, err
	}
	unlock, err := f.claim(ctx)
	if err != nil {
		return nil, err
	}
	defer unlock()
	draft := Folder(f.path("restoring"))
	defer func() {
		left := os.RemoveAll(string(draft))
		if err != nil { // Otherwise it holds no file.
			err = errors.Join(err, left)
		}
	}()
	if err := os.RemoveAll(string(draft)); err != nil {
		return nil, err
	}
	for _, entry := range archive.File {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if err := draft.unpack(entry); err != nil {
			return nil, fmt.Errorf("unpacking %.200q from %s: %w", entry.Name, file, err)
		}
	}
	cities, err := draft.Cities()
	if err != nil {
		return nil, err
	}
	for _, city := range cities {
		if _, err := os.Lstat(f.path("cities", city)); errors.Is(err, fs.ErrNotExist) {
			restored = append(restored, city)
			continue
		}
		if err := os.RemoveAll(draft.path("cities", city)); err != nil {
			return nil, err
		}
	}
	if err := f.takeCities(draft, restored); err != nil {
		return nil, err
	}
	return restored, nil
}

// takeCities moves all these cities here, or none: the next run would not name the people of one
// that has stayed.
func (f Folder) takeCities(from Folder, cities []string) (err error) {
	var moved []string
	defer func() {
		if err == nil {
			return
		}
		for _, city := range moved {
			err = errors.Join(err, os.Rename(f.path("cities", city), from.path("cities", city)))
		}
	}()
	for _, city := range cities {
		if err := os.Rename(from.path("cities", city), f.path("cities", city)); err != nil {
			return err
		}
		moved = append(moved, city)
	}
	return durable.SyncDir(f.path("cities"))
}

func (f Folder) unpack(entry *zip.File) error {
	name, err := filepath.Localize(entry.Name)
	if city, _, _ := strings.Cut(entry.Name, "/"); err != nil || declaration.CheckMemberID(city) != nil {
		return errors.New("it is no file of a city")
	}
	from, err := entry.Open()
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }() // only read
	name = f.path("cities", name)
	fill := func(w io.Writer) error { _, err := io.Copy(w, from); return err } //nolint:gosec // The operator's own file says its size.
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	if err := durable.Replace(name, 0o600, fill); err != nil {
		return err
	}
	return os.Chtimes(name, entry.Modified, entry.Modified)
}
