package tray

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// name returns the name of a complaint's file within the tray.
func name(k ticket.Ticket) string {
	return k.ReceivedOn() + "/" + strings.ReplaceAll(k.About.String(), "/", "-") + "-" + k.Hash.String()
}

func (t *Tray) path(k ticket.Ticket) string { return filepath.Join(t.opts.Dir, name(k)) }

func (t *Tray) folder(day time.Time) string {
	return filepath.Join(t.opts.Dir, day.Format(time.DateOnly))
}

// write stores a text durably, with the folders that lead to it.
func (t *Tray) write(k ticket.Ticket, text string) error {
	if err := os.MkdirAll(t.folder(k.Day), 0o700); err != nil {
		return err
	}
	if err := errors.Join(durable.SyncDir(t.opts.Dir), durable.SyncDir(filepath.Dir(t.opts.Dir))); err != nil {
		return err
	}
	return durable.WriteFile(t.path(k), []byte(text), 0o600)
}

// readDir is os.ReadDir for a folder that may not exist yet.
func readDir(dir string) ([]fs.DirEntry, error) {
	files, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return files, err
}

// days returns the days that have a folder, oldest first.
func (t *Tray) days() (out []time.Time, err error) {
	folders, err := readDir(t.opts.Dir)
	for _, f := range folders {
		if day, err := time.Parse(time.DateOnly, f.Name()); err == nil {
			out = append(out, day)
		}
	}
	return out, err
}

// items returns the complaints of a day. It skips other files, such as a write that a crash cut short.
func (t *Tray) items(day time.Time) (out []ticket.Item, err error) {
	files, err := readDir(t.folder(day))
	for _, f := range files {
		subject, sum, _ := strings.Cut(strings.Replace(f.Name(), "-", "/", 1), "-")
		about, badSubject := declaration.ParseSubject(subject)
		hash, badHash := ticket.ParseHash(sum)
		if badSubject == nil && badHash == nil {
			out = append(out, ticket.Item{About: about, Hash: hash})
		}
	}
	return out, err
}

// tickets returns all complaints, sorted by name.
func (t *Tray) tickets() (out []ticket.Ticket, err error) {
	days, err := t.days()
	for _, day := range days {
		items, err := t.items(day)
		if err != nil {
			return nil, err
		}
		for _, it := range items {
			out = append(out, ticket.Ticket{Item: it, City: t.opts.City, Day: day})
		}
	}
	return out, err
}

// Files returns the names of the complaints' files below a tray's folder, with slashes.
func Files(dir string) (names []string, _ error) {
	all, err := New(Options{Dir: dir}).tickets()
	for _, k := range all {
		names = append(names, name(k))
	}
	return names, err
}

// HasText reports whether the tray in a folder holds the text of a complaint about a record.
func HasText(dir string, about declaration.Subject, hash ticket.Hash) bool {
	t := New(Options{Dir: dir})
	days, _ := t.days() // What can't be read is of no use to the city either.
	return slices.ContainsFunc(days, func(day time.Time) bool {
		info, err := os.Stat(t.path(ticket.Ticket{Item: ticket.Item{About: about, Hash: hash}, Day: day}))
		return err == nil && info.Size() > 0
	})
}
