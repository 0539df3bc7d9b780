package tables

import (
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/workspace"
)

// Commit saves in the folder the private rows, the declined ones, and the officer's choices if the sheet
// IsChosen. Call it before the drafts are signed, and also if there are none. It stores no card: give
// the Run to the office with the drafts, or save it beside them.
func (d *Drafts) Commit() error {
	s := d.plan.sheet
	if err := d.savePrivate(); err != nil {
		return err
	}
	if s.LacksWorkspace && !d.plan.IsCompared {
		return nil
	}

	if d.Memory != nil {
		if err := s.folder.Write(update.MemoryFile, d.Memory); err != nil {
			return err
		}
	}
	if !s.IsChosen {
		return nil
	}
	return s.saveChoices()
}

func (d *Drafts) savePrivate() error {
	s := d.plan.sheet
	isTaken := func(name string) bool { return s.folder.Exists(s.folder.File(name)) || s.folder.IsSigned(name) }
	for _, file := range d.Private {
		if file.Name == "" {
			file.Name = interview.Nickname(workspace.NameOf(s.Name), workspace.ByColumn, isTaken)
		}
		if err := s.folder.WritePrivate(file, s.ws.Language); err != nil {
			return err
		}
	}
	d.Private = nil // A second call must not write new rows to a second file.
	return nil
}
