package publish

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/userfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/mapping"
	"github.com/cityproof/cityproof/internal/register/shorthand"
	"github.com/cityproof/cityproof/internal/register/table"
)

// source is one file of declarations. It is published atomically if it fits in one batch.
type source struct {
	file   string // as named
	name   string // file without its ending: receipts are named after it
	data   []byte
	drafts []*draft.Draft
	files  folder
	listed bool // found by listing a folder, not named by the user
	resend bool // nobody has seen the drafts, so only what is signed already may be sent
}

// folder reads the files in a source's folder and refuses paths that leave it.
type folder struct{ dir string }

// ReadFile implements shorthand.Files.
func (f folder) ReadFile(name string) ([]byte, error) {
	root, err := os.OpenRoot(f.dir) // neither ".." nor a link can escape the folder
	if err != nil {
		return nil, err
	}
	defer func() { _ = root.Close() }() // only read
	file, err := root.Open(filepath.FromSlash(name))
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }() // only read
	return userfile.ReadFrom(file, name, userfile.Exactly(table.MaxBytes))
}

// Size implements shorthand.SizedFiles.
func (f folder) Size(name string) (int64, error) {
	root, err := os.OpenRoot(f.dir)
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

// content returns the bytes of a file that a draft names. It refuses one that is too large unread.
func (f folder) content(file draft.File) ([]byte, error) {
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

// expand replaces each folder in paths with its declaration files, in alphabetical order.
func expand(paths []string) ([]string, error) {
	var out []string
	for _, p := range paths {
		st, err := os.Stat(p)
		if err != nil {
			return nil, err
		}
		if !st.IsDir() {
			if !isSetting(filepath.Base(p)) { // A shell's *.yaml names these too.
				out = append(out, p)
			}
			continue
		}
		entries, err := os.ReadDir(p)
		if err != nil {
			return nil, err
		}
		found := len(out)
		for _, e := range entries {
			if e.Type().IsRegular() && declares(e.Name()) {
				out = append(out, filepath.Join(p, e.Name()))
			}
		}
		if found == len(out) {
			return nil, app.Usage(fmt.Errorf("%s holds no declarations", p), "they are files that end in .yaml, .json or .jsonl")
		}
	}
	if len(out) == 0 {
		return nil, app.Usage(errors.New("no file of declarations is named"), "they end in .yaml, .json or .jsonl; cityproof new CASE FILE writes one")
	}
	return out, nil
}

func declares(name string) bool {
	return slices.Contains([]string{".yaml", ".yml", ".json", ".jsonl"}, filepath.Ext(name)) && !isSetting(name)
}

// isSetting reports whether a file is YAML that declares nothing: the workspace, or a table's mapping.
func isSetting(name string) bool {
	return name == shorthand.WorkspaceFile || strings.HasSuffix(name, mapping.Suffix)
}

// load reads files of declarations. It reports the problems of all files in one error.
func load(paths []string, ws shorthand.Workspace) ([]*source, error) {
	files, err := expand(paths)
	if err != nil {
		return nil, err
	}
	var out []*source
	var problems draft.Problems
	for _, file := range files {
		s := &source{file: file, name: strings.TrimSuffix(file, filepath.Ext(file)), files: folder{filepath.Dir(file)}}
		s.listed = !slices.Contains(paths, file)
		if s.data, err = userfile.ReadText(file, draft.MaxSource); err != nil {
			return nil, err
		}
		if s.drafts, err = parse(s, ws); err != nil {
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

// parse reads the long form where a file has it, the shorthand otherwise.
func parse(s *source, ws shorthand.Workspace) ([]*draft.Draft, error) {
	if strings.HasSuffix(s.file, ".jsonl") || strings.HasSuffix(s.file, ".json") || bytes.HasPrefix(s.data, []byte("record:")) {
		drafts, err := draft.Parse(s.file, s.data)
		for _, d := range drafts {
			if problems := shorthand.Split(d, s.files, nil); problems != nil {
				return nil, problems
			}
		}
		return drafts, err
	}
	return shorthand.Parse(s.file, s.data, ws, s.files)
}

// maxChunk is the batch size for large files. A smaller batch loses less work when the connection breaks.
const maxChunk = 500

// chunks splits drafts into batches of at most n. A batch is larger where needed to keep drafts that refer to each
// other together.
func chunks(drafts []*draft.Draft, n int) [][]*draft.Draft {
	if len(drafts) == 0 {
		return nil // an earlier run has signed them all
	}
	if len(drafts) <= n {
		return [][]*draft.Draft{drafts}
	}
	reach := lastLinked(drafts)
	var out [][]*draft.Draft
	start, cut, bound := 0, 0, 0 // cut: the last place where nothing is separated
	for i := range drafts {
		if i > start && bound < i {
			cut = i
		}
		if i-start >= n && cut > start {
			out = append(out, drafts[start:cut])
			start = cut
		}
		bound = max(bound, reach[i])
	}
	return append(out, drafts[start:])
}

// lastLinked returns, for each draft, the index of the last draft that it refers to or that refers to it.
func lastLinked(drafts []*draft.Draft) []int {
	at := map[string]int{}
	for i, d := range drafts {
		if n := d.Nickname(); n != "" {
			at[n] = i
		}
	}
	last := make([]int, len(drafts))
	for i, d := range drafts {
		last[i] = max(last[i], i)
		for _, name := range d.References() {
			if j, ok := at[name]; ok {
				first := min(i, j)
				last[first] = max(last[first], i, j)
			}
		}
	}
	return last
}
