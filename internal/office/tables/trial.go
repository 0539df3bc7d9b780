package tables

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"regexp"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/office/workspace"
)

// TrialMark is a comment in a mapping that the officer has answered or corrected in a trial. A first
// import uses such a file unasked. Any other may be a mere guess about an older table of that name.
const TrialMark = "# Chosen in a trial. While this line stands, cityproof import uses this file too."

const guessNote = "# Guessed in a trial. Once you edit this file, cityproof try and import use it. "

var stampLine = lazy.Regexp(regexp.QuoteMeta(guessNote) + `.*\n`)

// Stamped returns a guessed mapping's text under a comment with its hash, by which an edit shows.
func Stamped(text []byte) []byte {
	return fmt.Appendf(nil, "%s%.4x\n%s", guessNote, sha256.Sum256(text), text)
}

// Unstamped returns a mapping's text without the comment of Stamped.
func Unstamped(text []byte) []byte { return stampLine.ReplaceAll(text, nil) }

// IsTried reports whether a mapping's text has the TrialMark, or was edited since it was Stamped.
func IsTried(text []byte) bool {
	return bytes.Contains(text, []byte(TrialMark)) || stampLine.Match(text) && !bytes.Equal(text, Stamped(Unstamped(text)))
}

// IsGuessed reports whether a mapping's text is as a trial has Stamped it.
func IsGuessed(text []byte) bool { return stampLine.Match(text) && !IsTried(text) }

// CopyTried takes the mappings of trials along to another folder. It refuses to choose between two
// of one name, because each may leave out a column that the other publishes.
func CopyTried(from, to workspace.Folder) error {
	entries, _ := from.List(".") // Without a trial it may not exist.
	for _, e := range entries {
		file := e.Name()
		if !strings.HasSuffix(file, mapping.Suffix) {
			continue
		}
		text, err := from.ReadFile(file)
		there, _ := to.ReadFile(file) // It may be new.
		switch {
		case bytes.Equal(there, text) && to.Exists(file), err == nil && !IsTried(text):
			continue
		case err != nil:
			return err
		case to.Exists(file):
			return fmt.Errorf("%s has your choices from a trial, and %s has others: remove the one that should not count", from.Path(file), to.Path(file))
		}
		if err := os.MkdirAll(string(to), 0o750); err != nil {
			return err
		}
		if err := to.Write(file, text); err != nil {
			return err
		}
	}
	return nil
}

// SaveTried writes the sheet's mapping to its NAME.mapping.yaml, with the TrialMark.
func (s *Sheet) SaveTried() error {
	old, _ := s.folder.ReadFile(s.mappingFile()) // It may be new.
	if IsTried(old) {
		old = nil // Only a file from elsewhere needs a copy.
	}
	return s.folder.Rewrite(s.mappingFile(), old, fmt.Appendf(nil, "%s\n%s", TrialMark, s.In.Mapping.Format(nil)))
}

// leaveOwnersOpen takes back a trial's guess of whose the rows are, if it lacks the city's name. Saved,
// that guess would later publish them all as copies. given is the mapping before the guess.
func (s *Sheet) leaveOwnersOpen(given *mapping.Mapping) {
	isSaid := given.Own != nil || given.OwnRows != "" || given.UnownedAreOthers
	if s.IsTrial && s.Options.Accountable == "" && !isSaid && !s.In.IsRegister() && !mapping.IsOpenStreetMap(s.In.Table) {
		s.In.Mapping.Own, s.In.Mapping.UnownedAreOthers = nil, false
	}
}

// Try returns the plan and the drafts of a trial, in which a list of places needs no nickname from the
// officer, and the drafts hold their attachments. If it is open whose the rows are, they are hers.
func (s *Sheet) Try() (*Plan, *Drafts, error) {
	if s.In.Mapping.Own == nil {
		s.In.Mapping.Own = s.Owners()
		defer func() { s.In.Mapping.Own = nil }()
	}
	plan, err := s.Plan(City{ListName: s.ListName(nil)})
	if err != nil {
		return nil, nil, err
	}
	out, err := plan.Drafts(Choices{})
	if err != nil {
		return nil, nil, err
	}
	contents := map[string][]byte{}
	for _, f := range out.Files {
		contents[f.Name] = f.Content
	}
	for _, d := range out.New {
		for i, f := range d.Files {
			if f.Content == nil {
				d.Files[i].Content = contents[f.Name]
			}
		}
	}
	return plan, out, nil
}
