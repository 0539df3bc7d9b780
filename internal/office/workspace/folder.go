package workspace

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/robustio"

	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

// A draft's name is that of its file without the ending. These endings follow the name.
const (
	ExtDraft       = ".yaml"
	ExtReceipt     = ".receipt"
	ExtPending     = ".pending"
	ExtAccount     = ".account"        // what became of the rows of its tables
	ExtFilingsOnly = ".filings-only"   // an empty file
	ExtDiscarded   = ".yaml.discarded" // a draft that was thrown away
)

// ChoicesFile keeps what an officer has said of her tables' columns, as JSON.
const ChoicesFile = ".cityproof-mappings"

// Folder is the path of a folder of drafts.
type Folder string

// Path returns the path of one of its files.
func (f Folder) Path(file string) string { return filepath.Join(string(f), file) }

// Exists reports whether anything in the folder has a name.
func (f Folder) Exists(file string) bool {
	_, err := os.Lstat(f.Path(file))
	return err == nil
}

// ReadFile implements shorthand.Files. A table of sites is the largest file that a draft may name.
func (f Folder) ReadFile(file string) ([]byte, error) { return f.Read(file, table.MaxBytes) }

// Read returns a file of at most limit bytes. Neither ".." nor a link can leave the folder.
func (f Folder) Read(file string, limit int64) ([]byte, error) {
	r, err := os.OpenInRoot(string(f), filepath.FromSlash(file))
	if err != nil {
		return nil, err
	}
	defer func() { _ = r.Close() }() // only read
	return userfile.ReadFrom(r, file, userfile.Exactly(limit))
}

// Size implements shorthand.SizedFiles.
func (f Folder) Size(name string) (int64, error) {
	root, err := os.OpenRoot(string(f))
	if err != nil {
		return 0, err
	}
	defer func() { _ = root.Close() }() // only read
	st, err := root.Stat(filepath.FromSlash(name))
	if err != nil {
		return 0, err
	}
	if !st.Mode().IsRegular() {
		return 0, fmt.Errorf("%s is not a regular file", name)
	}
	return st.Size(), nil
}

// Content returns the bytes of a file that a draft names. It refuses one that is too large unread.
func (f Folder) Content(file draft.File) ([]byte, error) {
	if file.Content != nil {
		return file.Content, nil
	}
	size, err := f.Size(file.Name)
	switch {
	case err != nil:
		return nil, err
	case size > declaration.MaxFile:
		return nil, &userfile.TooLargeError{Name: file.Name, Size: size, Limit: declaration.MaxFile}
	}
	return f.ReadFile(file.Name)
}

// WriteError says that a file could not be written.
type WriteError struct{ error }

func (e WriteError) Unwrap() error { return e.error }

// Write replaces a file, and makes its subfolder if need be. Its error is a WriteError.
func (f Folder) Write(file string, content []byte) error {
	if !filepath.IsLocal(file) {
		return WriteError{fmt.Errorf("%q is not in the folder", file)}
	}
	mode := fs.FileMode(0o644)
	if file == filing.NamesFile || bytes.Contains(content, []byte("withheld:")) { // It may contain the withheld value.
		mode = 0o600
	}
	if dir := filepath.Dir(file); dir != "." {
		_ = os.MkdirAll(f.Path(dir), 0o750) // Writing then fails too.
	}
	if err := durable.WriteFile(f.Path(file), content, mode); err != nil {
		return WriteError{err}
	}
	return nil
}

// Rewrite replaces the text of a draft's file. The first one with comments is kept as FILE.original.
func (f Folder) Rewrite(file string, old, text []byte) error {
	if bytes.Contains(old, []byte("#")) && hasComment.Match(old) && !f.Exists(file+".original") {
		if err := f.Write(file+".original", old); err != nil {
			return err
		}
	}
	return f.Write(file, text)
}

// hasComment matches every comment, and also a quoted text that looks like one. That costs only a needless copy.
var hasComment = regexp.MustCompile(`(^|[\s"'\]}])#`)

// Remove removes a file or a subfolder, if it is there.
func (f Folder) Remove(file string) error { return os.RemoveAll(f.Path(file)) }

// Rename gives a file another name.
func (f Folder) Rename(from, to string) error { return robustio.Rename(f.Path(from), f.Path(to)) }

// List returns the entries of a subfolder, or of ".", in alphabetical order.
func (f Folder) List(dir string) ([]fs.DirEntry, error) { return os.ReadDir(f.Path(dir)) }

// Declarations lists the files of declarations, published or not, in alphabetical order.
func (f Folder) Declarations() (files []string, _ error) {
	entries, err := f.List(".")
	for _, e := range entries {
		if e.Type().IsRegular() && slices.Contains([]string{".yaml", ".yml", ".json", ".jsonl"}, filepath.Ext(e.Name())) && !IsSetting(e.Name()) {
			files = append(files, e.Name())
		}
	}
	return files, err
}

// IsSetting reports whether a file is YAML that declares nothing: the workspace, or a table's mapping.
func IsSetting(name string) bool {
	return name == shorthand.WorkspaceFile || strings.HasSuffix(name, mapping.Suffix)
}

// NameOf returns a file's name without its ending.
func NameOf(file string) string { return strings.TrimSuffix(file, filepath.Ext(file)) }

// IsDraftName reports whether a draft may have a name.
func IsDraftName(name string) bool {
	return filepath.IsLocal(name) && !strings.ContainsAny(name, `/\`) && !strings.HasPrefix(name, ".") && !IsSetting(name+ExtDraft)
}

// File returns the name of a draft's file. The import command writes JSON lines.
func (f Folder) File(name string) string {
	for _, ext := range []string{ExtDraft, ".yml", ".jsonl"} {
		if f.Exists(name + ext) {
			return name + ext
		}
	}
	return name + ExtDraft
}

// Format returns drafts in the form that a file's name asks for.
func Format(file string, drafts []*draft.Draft, language string) ([]byte, error) {
	if filepath.Ext(file) == ".jsonl" {
		return draft.FormatLines(drafts)
	}
	return shorthand.Format(drafts, language), nil
}

// Unpublished lists the names of the drafts that are open, pending or only for filings.
func (f Folder) Unpublished() (names []string, _ error) {
	files, err := f.Declarations()
	for _, file := range files {
		if name := NameOf(file); file == f.File(name) && IsDraftName(name) && !f.IsPublished(name) {
			names = append(names, name)
		}
	}
	return names, err
}

// Parse reads a file of declarations, in which a change may still lack its reason.
func (f Folder) Parse(file string, ws shorthand.Workspace) ([]*draft.Draft, error) {
	data, err := userfile.ReadText(f.Path(file), draft.MaxSource)
	if err != nil {
		return nil, err
	}
	return shorthand.ParseUnfinished(file, data, ws, f)
}

// IsPending reports whether a draft is signed, and some of its receipts are still to come.
func (f Folder) IsPending(name string) bool { return f.Exists(name + ExtPending) }

// IsPublished reports whether a draft has all its receipts.
func (f Folder) IsPublished(name string) bool { return f.Exists(name+ExtReceipt) && !f.IsPending(name) }

// IsSigned reports whether a draft is pending or published.
func (f Folder) IsSigned(name string) bool {
	return IsDraftName(name) && (f.Exists(name+ExtReceipt) || f.IsPending(name))
}

// IsFilingsOnly reports whether a draft is marked as not to be published.
func (f Folder) IsFilingsOnly(name string) bool { return f.Exists(name + ExtFilingsOnly) }

// SetFilingsOnly sets that mark, or takes it away.
func (f Folder) SetFilingsOnly(name string, on bool) error {
	if on {
		return f.Write(name+ExtFilingsOnly, nil)
	}
	return f.Remove(name + ExtFilingsOnly)
}
