package workspace

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// ExtMargins follows a draft's name in that of the file with its Margins.
const ExtMargins = ".margins"

// Margins has those of the places that the desk has copied from a table into a draft, by the MarginsKey of each system.
// As long as a system is among them, its places are reviewed before they are signed.
type Margins map[string][]draft.Margin

// MarginsKey names a system in Margins.
func MarginsKey(d *draft.Draft) string { return cmp.Or(d.Target, d.Nickname()) }

// Margins returns those of the draft with a name. They are empty if it has none.
func (f Folder) Margins(name string) (Margins, error) {
	all := Margins{}
	content, err := f.Read(name+ExtMargins, update.MaxMemory)
	if errors.Is(err, fs.ErrNotExist) {
		return all, nil
	}
	if err == nil {
		err = json.Unmarshal(content, &all)
	}
	if err != nil || all == nil {
		return nil, fmt.Errorf("reading %s%s, without which nobody can review the draft's places: %w", name, ExtMargins, cmp.Or(err, fs.ErrInvalid))
	}
	return all, nil
}

// WriteMargins saves them beside a draft, or removes their file if there are none. Only its owner may read it.
func (f Folder) WriteMargins(name string, all Margins) error {
	if len(all) == 0 {
		return f.Remove(name + ExtMargins)
	}
	content, err := json.Marshal(all)
	if err == nil {
		err = durable.WriteFile(f.Path(name+ExtMargins), content, 0o600)
	}
	if err != nil {
		return WriteError{err}
	}
	return nil
}

// AddMargins makes each system of a draft say so if the desk has copied its places from a table. A draft that has come
// from another folder has no margins, and only its mark or its account tells of the table. content is that of its file.
func (f Folder) AddMargins(name string, content []byte, drafts []*draft.Draft) error {
	all, err := f.Margins(name)
	if err != nil {
		return err
	}

	isFromFile := f.Exists(name+ExtAccount) || IsMarkedFromFile(content)
	for _, d := range drafts {
		_, hasOrigin := assumption.OriginOf(d)
		isNewTyped := d.Operation == declaration.Publish && !hasOrigin && !update.IsOfTable(d)
		hasPlaces := len(d.Body.GetDeployment().GetSites())+len(declaration.SiteLists(d.Body)) > 0
		margins, hasMargins := all[MarginsKey(d)]
		if hasPlaces && (hasMargins || isFromFile && isNewTyped) {
			d.HasFileOfPlaces = true
			d.HasWorkingFile = true
			d.Margins = slices.Concat(d.Margins, margins)
		}
	}
	return nil
}
