package desk

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// keepBroughtDays is how long the desk keeps a table that she has brought, and the ticks of a page.
const keepBroughtDays = 30

// The files of a broughtFolder.
const (
	extTable     = ".table" // the upload as it came
	extState     = ".json"  // its broughtTable
	extTicks     = ".ticks" // a savedTicks
	erasuresFile = "erasures"
)

// broughtFolder holds the tables that an officer has brought and not finished, and her ticks. A table has its private
// columns and rows, so the folder lies in her own cache: colleagues may share her workspace, and a server backs that up.
// It is "" if she has no cache, and then holds nothing.
type broughtFolder string

// broughtTable has all that is needed, beside the upload's bytes, to show its page again.
type broughtTable struct {
	// ID tells its page from that of an earlier upload in another tab.
	ID        string    `json:"id"`
	Name      string    `json:"name"`
	BroughtAt time.Time `json:"brought_at"`
	// Table is the name of its card, once its differences were shown.
	Table string `json:"table,omitempty"`

	Answers []sentAnswers `json:"answers,omitempty"`
	Renamed []string      `json:"renamed,omitempty"` // as tables.Plan.Rename takes them
	// IsSettled says that she need not see the page about its columns again.
	IsSettled bool `json:"settled,omitempty"`

	// SignedAs names the draft as which she has signed it, and Waiting counts the rows that this has left.
	SignedAs string `json:"signed_as,omitempty"`
	Waiting  int    `json:"waiting,omitempty"`
}

// sentAnswers is one form about a table's columns, with the version that its card had then.
type sentAnswers struct {
	CardVersion uint64     `json:"card_version,omitempty"`
	Form        url.Values `json:"form"`
}

// savedTicks is the form of a page with a review, without its passphrase.
type savedTicks struct {
	Seal string     `json:"seal"`
	Form url.Values `json:"form"`
}

func (d *Desk) brought() broughtFolder {
	all := d.opts.Access.BroughtFolder()
	workspace, err := filepath.Abs(d.opts.Folder)
	if all == "" || err != nil {
		return ""
	}
	return broughtFolder(filepath.Join(all, shortHash([]byte(workspace))))
}

func (f broughtFolder) path(name string) string { return filepath.Join(string(f), name) }

func (f broughtFolder) write(name string, content []byte) error {
	if f == "" {
		return fs.ErrNotExist
	}
	if err := os.MkdirAll(string(f), 0o700); err != nil { //nolint:gosec // Its path is made of her cache and a hash.
		return err
	}
	return durable.WriteFile(f.path(name), content, 0o600)
}

func (f broughtFolder) read(name string) ([]byte, error) {
	if f == "" {
		return nil, fs.ErrNotExist
	}
	return userfile.Read(f.path(name), importer.MaxInput)
}

func (f broughtFolder) remove(names ...string) (err error) {
	for _, name := range names {
		if f != "" {
			err = errors.Join(err, os.RemoveAll(f.path(name))) //nolint:gosec // Each name is a hash, or one that the folder has.
		}
	}
	return err
}

func (f broughtFolder) list() []fs.DirEntry {
	if f == "" {
		return nil
	}
	entries, _ := os.ReadDir(string(f)) // What can't be read is not kept.
	return entries
}

// saveTable keeps a table. content is written only if the folder lacks it.
func (f broughtFolder) saveTable(t broughtTable, content []byte) error {
	if _, err := os.Stat(f.path(t.ID + extTable)); err != nil {
		if err := f.write(t.ID+extTable, content); err != nil {
			return err
		}
	}
	state, err := json.Marshal(t)
	if err != nil {
		return err
	}
	if was, _ := f.read(t.ID + extState); bytes.Equal(was, state) {
		return nil
	}
	return f.write(t.ID+extState, state)
}

// tables lists those that are kept, the newest first.
func (f broughtFolder) tables() (all []broughtTable) {
	for _, e := range f.list() {
		id, isState := strings.CutSuffix(e.Name(), extState)
		if !isState {
			continue
		}
		// The upload is older than its state, so removeOld may have taken only that.
		if _, err := os.Stat(f.path(id + extTable)); err != nil { //nolint:gosec // The folder has listed this id.
			continue
		}

		var t broughtTable
		if state, err := f.read(e.Name()); err == nil && json.Unmarshal(state, &t) == nil && t.ID == id {
			all = append(all, t)
		}
	}
	slices.SortFunc(all, func(a, b broughtTable) int { return b.BroughtAt.Compare(a.BroughtAt) })
	return all
}

func (f broughtFolder) removeTable(id string) error {
	return f.remove(id+extState, id+extTable, ticksFile(id))
}

// ticksFile names the ticks of an upload's id, or of a draft's name.
func ticksFile(owner string) string { return shortHash([]byte(owner)) + extTicks }

func (f broughtFolder) saveTicks(owner string, t savedTicks) error {
	content, err := json.Marshal(t)
	if err != nil {
		return err
	}
	return f.write(ticksFile(owner), content)
}

// ticks returns the form that was saved for a page with that seal, or nil.
func (f broughtFolder) ticks(owner, seal string) url.Values {
	var t savedTicks
	content, err := f.read(ticksFile(owner))
	if err != nil || json.Unmarshal(content, &t) != nil || t.Seal != seal {
		return nil
	}
	return t.Form
}

// removeOld removes the tables and ticks that were written more than keepBroughtDays ago.
func (f broughtFolder) removeOld() (err error) {
	for _, e := range f.list() {
		info, unread := e.Info()
		if unread == nil && e.Name() != erasuresFile && time.Since(info.ModTime()) > keepBroughtDays*24*time.Hour {
			err = errors.Join(err, f.remove(e.Name()))
		}
	}
	return err
}

// followErasures empties the folder if the city's log has another number of erasures than the last time, and reports
// that. Any table may have an erased text, in a column or an encoding that no search would find.
func (f broughtFolder) followErasures(count int) (isEmptied bool, err error) {
	was, unread := f.read(erasuresFile)
	if f == "" || string(was) == strconv.Itoa(count) {
		return false, nil
	}

	if unread == nil {
		if err := os.RemoveAll(string(f)); err != nil { //nolint:gosec // Its path is made of her cache and a hash.
			return true, err
		}
	}
	return unread == nil, f.write(erasuresFile, []byte(strconv.Itoa(count)))
}
