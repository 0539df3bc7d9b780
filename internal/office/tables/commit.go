package tables

import (
	"errors"
	"io/fs"

	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ledger/userfile"
	"github.com/cityproof/cityproof/internal/office/workspace"
)

// Commit saves the private rows, what the table said, and the officer's choices if the sheet
// IsChosen or the log has corrected its guess. Call it before the drafts are signed, and also if there are none: the memory counts a
// change only once the log has it.
func (d *Drafts) Commit() error {
	s := d.plan.sheet
	if err := d.savePrivate(); err != nil {
		return err
	}
	if s.LacksWorkspace && !d.plan.IsCompared {
		return nil
	}
	if err := d.saveMemory(); err != nil {
		return err
	}
	if err := saveStops(d); err != nil {
		return err
	}
	if !s.IsChosen && !s.isCorrectedByLog {
		return nil
	}
	return s.saveChoices()
}

// Abandon takes back what Commit has saved of the table's rows, for drafts that were not signed
// after all. The private rows and the choices stay.
func (d *Drafts) Abandon() error {
	return d.plan.sheet.folder.Write(update.MemoryFile, d.memoryBefore)
}

// NoteSigned remembers under which name the differences of an upload were signed.
func (s *Sheet) NoteSigned(signed SignedUpdate) error {
	s.Signed = signed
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

func (d *Drafts) saveMemory() error {
	s := d.plan.sheet
	if !d.plan.IsCompared {
		_ = d.noteImport() // The next update then only knows less of which rows are missing.
		return nil
	}
	var err error
	d.memoryBefore, err = s.memory()
	if err != nil {
		return err
	}
	return s.folder.Write(update.MemoryFile, d.Memory)
}

// noteImport remembers that the new drafts come from one table.
func (d *Drafts) noteImport() error {
	if len(d.New) == 0 {
		return nil
	}
	s := d.plan.sheet
	memory, err := s.memory()
	if err != nil {
		return err
	}
	memory, err = update.NoteImport(memory, d.New, s.In, d.plan.Report)
	if err != nil {
		return err
	}
	return s.folder.Write(update.MemoryFile, memory)
}

// memory returns the content of update.MemoryFile, or nil.
func (s *Sheet) memory() ([]byte, error) {
	data, err := userfile.Read(s.folder.Path(update.MemoryFile), update.MaxMemory)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return data, err
}
