package gate

import (
	"archive/zip"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"syscall"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/office/intact"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// A node that backs up its own gate has more rights than those who write the gate's folder. So what
// is in this file follows no link out of that folder, opens no pipe, and waits only a while.

// turnsTimeout is how long a snapshot waits for all cities' turns together.
const turnsTimeout = 30 * time.Second

// Stamp returns a text that changes whenever a Snapshot would. The error is fs.ErrNotExist until the
// first city has come.
func (f Folder) Stamp() (string, error) {
	root, err := os.OpenRoot(string(f))
	if err != nil {
		return "", err
	}
	defer func() { _ = root.Close() }() // only read
	sum := sha256.New()
	closed := func(city string, cause error) { fmt.Fprintln(sum, city, cause) }
	links, err := eachCity(root, closed, func(city string, own *os.Root) error {
		return fs.WalkDir(own.FS(), ".", func(name string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() { // Snapshot reports what can't be read.
				fmt.Fprintln(sum, city, name, err)
				return nil
			}
			if info, err := d.Info(); err == nil {
				fmt.Fprintf(sum, "%s %q %d %d\n", city, name, info.Size(), info.ModTime().UnixNano())
			}
			return nil
		})
	})
	fmt.Fprintln(sum, links)
	return fmt.Sprintf("%x", sum.Sum(nil)), err
}

// Snapshot writes the ZIP file of Backup. It returns its cities, and names what it has left out.
// With an intact.DamageError the file is whole too, but lacks what is damaged or can't be read.
func (f Folder) Snapshot(ctx context.Context, w io.Writer) (cities, leftOut []string, _ error) {
	root, err := os.OpenRoot(string(f))
	if err != nil {
		return nil, nil, err
	}
	defer func() { _ = root.Close() }() // only read
	turns, cancel := context.WithTimeout(ctx, turnsTimeout)
	defer cancel()
	archive, all := zip.NewWriter(w), []string{}
	damage := intact.DamageError{}
	closed := func(city string, cause error) {
		cities = append(cities, city)
		_ = f.sieve(city, damage).Reject(".", cause) // It only notes that.
	}
	linked, err := eachCity(root, closed, func(city string, own *os.Root) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		defer takeTurn(turns, root, city)()
		names, links, err := workspace.PackRoot(archive, own, city, f.sieve(city, damage))
		cities, all, leftOut = append(cities, city), append(all, names...), append(leftOut, links...)
		return err
	})
	if err != nil {
		return nil, nil, err
	}
	if err := archive.SetComment(markOf(all)); err != nil {
		return nil, nil, err
	}
	if err := archive.Close(); err != nil {
		return nil, nil, err
	}
	return cities, append(leftOut, linked...), damage.OrNil()
}

// eachCity opens each city's folder in turn, and tells closed of those that don't open. It returns the
// cities that have something else in its place.
func eachCity(root *os.Root, closed func(city string, cause error), visit func(city string, own *os.Root) error) (links []string, _ error) {
	cities, err := root.OpenRoot("cities/.") // The dot keeps it from opening a pipe.
	if err != nil {
		return nil, err
	}
	defer func() { _ = cities.Close() }() // only read
	entries, err := fs.ReadDir(cities.FS(), ".")
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		if declaration.CheckMemberID(e.Name()) != nil {
			continue
		}
		if !e.IsDir() {
			links = append(links, e.Name())
			continue
		}
		own, err := cities.OpenRoot(e.Name() + "/.")
		if err != nil {
			closed(e.Name(), err)
			continue
		}
		err = visit(e.Name(), own)
		if err := errors.Join(err, own.Close()); err != nil {
			return nil, err
		}
	}
	return links, nil
}

// takeTurn waits until the city sends no form, or ctx ends. A city that holds its turn must not stop
// the backup, and each of its files is whole without it.
func takeTurn(ctx context.Context, root *os.Root, city string) (end func()) {
	file, err := root.OpenFile("locks/"+city, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil { // It has never sent one.
		return func() {}
	}
	for {
		own, err := durable.TryLock(file)
		if own || err != nil || ctx.Err() != nil {
			return func() { _ = file.Close() } // only locked
		}
		time.Sleep(20 * time.Millisecond)
	}
}
