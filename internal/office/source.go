package office

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Source is one file of declarations. It is published atomically if it fits in one batch.
type Source struct {
	// File is the source's name in messages.
	File string
	// Name is a path without an ending. The receipts and the pending file are named after it.
	Name string
	// Data tells a later run whether the source has changed since it was signed.
	Data   []byte
	Drafts []*draft.Draft
	// Folder holds the drafts' attachments, and gets the secrets of the values that they withhold.
	Folder Folder
	// Copies says that the drafts are an observer's reading, which the observatory has compared
	// with the last one. The plan then lists no changes, which saves reading each row's revisions.
	Copies bool
	// TakesAlong says that the drafts withdraw or reinstate records, and that Prepare is to add what
	// their assessments need.
	TakesAlong bool
	// Unsaved has the private drafts that an update would rewrite before it sends these. Only a dry
	// run sets it, and Prepare takes them for the files of the same names.
	Unsaved []update.PrivateFile
	// Run is that of the update which has just made the drafts, or nil. Any other names its file in its drafts.
	Run *update.Run
	// Erases is set for the order of an ErasureAct.
	Erases *Erases

	listed bool // found by listing a folder, not named by the user
	resend bool // nobody has seen the drafts, so only what is signed already may be sent
}

// PendingFile returns the path at which signed records wait until they have their receipts.
func (s *Source) PendingFile() string { return s.Name + extPending }

// ReceiptFile returns the path of the first record's receipt.
func (s *Source) ReceiptFile() string { return s.Name + workspace.ExtReceipt }

func nameOf(file string) string { return strings.TrimSuffix(file, filepath.Ext(file)) }

// Shown returns the source of a file whose drafts the caller has read, and shown to the officer.
func Shown(file string, content []byte, drafts []*draft.Draft) *Source {
	return &Source{File: file, Name: nameOf(file), Data: content, Drafts: drafts, Folder: Folder(filepath.Dir(file))}
}

// Signed returns the source of a file that an earlier run has signed. Nobody has seen its drafts
// since, so Prepare refuses it if any of them is unsigned.
func Signed(file string, content []byte, ws shorthand.Workspace) (*Source, error) {
	drafts, err := shorthand.Parse(file, content, ws, Folder(filepath.Dir(file)))
	s := Shown(file, content, drafts)
	s.resend = true
	return s, err
}

// Composed returns a source for drafts that a program has made. Their receipts are saved in dir,
// and named after a verb and what it is about, such as withdraw-dep-1.receipt.
func Composed(dir, verb, about string, drafts ...*draft.Draft) *Source {
	name := filepath.Join(dir, verb+"-"+strings.ReplaceAll(about, "/", "-"))
	for _, d := range drafts {
		d.File = name
	}
	return &Source{File: name, Name: name, Data: []byte(about), Drafts: drafts, Folder: Folder(dir)}
}

// Unfinished returns the source that sends what an earlier run has signed of a composed one.
func Unfinished(dir, verb, about string) *Source {
	s := Composed(dir, verb, about)
	s.resend = true
	return s
}

// RecordName returns a draft's nickname or, if it has none, a name like dep-1.
func RecordName(d *draft.Draft) string {
	if n := d.Nickname(); n != "" {
		return n
	}
	return fmt.Sprintf("%s-%d", d.Subject.Kind.Prefix(), d.Subject.Number)
}

// Folder is where a source lies.
type Folder = workspace.Folder

// expand replaces each folder in paths with its declaration files, in alphabetical order.
func expand(paths []string) ([]string, error) {
	var out []string
	for _, p := range paths {
		st, err := os.Stat(p)
		if err != nil {
			return nil, err
		}
		if !st.IsDir() {
			if !workspace.IsSetting(filepath.Base(p)) { // A shell's *.yaml names these too.
				out = append(out, p)
			}
			continue
		}
		files, err := Folder(p).Declarations()
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			out = append(out, filepath.Join(p, file))
		}
		if files == nil {
			return nil, misuse(fmt.Errorf("%s holds no declarations", p), "they are files that end in .yaml, .json or .jsonl")
		}
	}
	if len(out) == 0 {
		return nil, misuse(errors.New("no file of declarations is named"), "they end in .yaml, .json or .jsonl; cityproof new CASE FILE writes one")
	}
	return out, nil
}

// Load reads files of declarations, and those in folders. It reports the problems of all files in one error.
func Load(paths []string, ws shorthand.Workspace) ([]*Source, error) {
	files, err := expand(paths)
	if err != nil {
		return nil, err
	}
	var out []*Source
	var problems draft.Problems
	for _, file := range files {
		s := Shown(file, nil, nil)
		s.listed = !slices.Contains(paths, file)
		if s.Data, err = userfile.ReadText(file, draft.MaxSource); err != nil {
			return nil, err
		}
		if s.Drafts, err = shorthand.Parse(file, s.Data, ws, s.Folder); err != nil {
			var p draft.Problems
			if !errors.As(err, &p) {
				return nil, fmt.Errorf("%s: %w", file, err)
			}
			problems = append(problems, p...)
			continue
		}
		out = append(out, s)
	}
	if len(problems) > 0 {
		return nil, problems
	}
	return out, nil
}
