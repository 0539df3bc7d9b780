package workspace

import (
	"bytes"
	"cmp"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// ByColumn is in the name of a draft whose rows a column of their table keeps private.
const ByColumn = "-not-published"

// Private returns the drafts that are only for filings. One that can't be read is an error, because
// its rows would count as new.
func (f Folder) Private(ws shorthand.Workspace) (all []update.PrivateFile, _ error) {
	names, err := f.Unpublished()
	for _, name := range names {
		if !f.IsFilingsOnly(name) {
			continue
		}
		drafts, err := f.Parse(f.File(name), ws)
		if err != nil {
			//nolint:errorlint // Wrapped, the file's mistakes would be shown without this sentence.
			return nil, fmt.Errorf("%s says what must not be published, and can't be read, so correct it first: %v", f.File(name), err)
		}
		for _, d := range drafts {
			for i, file := range d.Files {
				d.Files[i].Content, _ = f.Content(file) // Whoever needs it reports that it is gone.
			}
		}

		file := update.PrivateFile{Name: name, Drafts: drafts, ByColumn: strings.Contains(name, ByColumn)}
		file.ReadRuns(f.ReadRun)
		all = append(all, file)
	}
	return all, err
}

// WritePrivate saves such a draft, which must have a name. The mark is written first and removed
// last, so that the draft never stands without it.
func (f Folder) WritePrivate(p update.PrivateFile, language string) error {
	file := f.File(p.Name)
	if len(p.Drafts) == 0 {
		if err := f.Remove(file); err != nil {
			return err
		}
		return f.SetFilingsOnly(p.Name, false)
	}
	for _, d := range p.Drafts {
		for i, a := range d.Files {
			there, err := f.ReadFile(a.Name)
			if a.Content == nil || bytes.Equal(there, a.Content) {
				continue
			}
			if err == nil {
				d.Files[i].Name = fmt.Sprintf("%.4x-%s", a.SHA256, filepath.Base(a.Name))
			}
			if err := f.Write(d.Files[i].Name, a.Content); err != nil {
				return err
			}
		}
	}
	text, err := Format(file, p.Drafts, language)
	if len(p.Drafts) > draft.MaxDocuments || len(text) > draft.MaxSource {
		return fmt.Errorf("the private rows don't fit into %s: bring the table in parts", file)
	}
	if err != nil {
		return err
	}
	if err := f.SetFilingsOnly(p.Name, true); err != nil {
		return err
	}
	old, _ := f.ReadFile(file) // It may be new.
	return f.Rewrite(file, old, text)
}

// CheckPublic refuses drafts that repeat a private record, as a copy of its file does, or an earlier
// import of its table.
func CheckPublic(drafts []*draft.Draft, private []update.PrivateFile) error {
	keyOf := func(d *draft.Draft) string {
		id, name := cmp.Or(importer.RowID(d.Body), d.Nickname()), declaration.Name(d.Body).GetTexts()
		if id == "" || len(name) == 0 || d.Operation != declaration.Publish {
			return ""
		}
		return fmt.Sprintf("the %s %q (%s)", d.Kind(), name[0].GetValue(), id)
	}
	files := map[string]string{}
	for _, p := range private {
		for _, d := range p.Drafts {
			files[keyOf(d)] = p.Name
		}
	}
	for _, d := range drafts {
		if key := keyOf(d); key != "" && files[key] != "" {
			return fmt.Errorf("%s is only for filings in the draft %s: take it out of this one, or make this one anew from its table", key, files[key])
		}
	}
	return nil
}
