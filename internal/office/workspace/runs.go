package workspace

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/card"
)

// ExtRun ends the name of the file that has an update.Run. It lies beside the drafts of that run.
const ExtRun = ".card"

// ExtReview ends the name of the file into which a script writes its review.
const ExtReview = ".review.txt"

// RunFile returns the name of a run's file.
func RunFile(id string) string { return "table-" + id + ExtRun }

// WriteRun saves a run beside its drafts. Only its owner may read it, because it has the margins of their rows.
func (f Folder) WriteRun(r *update.Run) error {
	if err := durable.WriteFile(f.Path(RunFile(r.ID)), r.Format(), 0o600); err != nil {
		return WriteError{err}
	}
	return nil
}

// ReadRun reads what WriteRun has saved.
func (f Folder) ReadRun(id string) (*update.Run, error) {
	content, err := f.Read(RunFile(id), update.MaxMemory)
	if err != nil {
		return nil, err
	}
	r, err := update.ParseRun(content)
	if err == nil && r.ID != id {
		err = fmt.Errorf("%w: it is damaged", update.ErrCard)
	}
	return r, err
}

// TableMemory returns the content of the folder's update.MemoryFile, or nil if it has none.
func (f Folder) TableMemory() ([]byte, error) {
	data, err := userfile.Read(f.Path(update.MemoryFile), update.MaxMemory)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return data, err
}

// Tables returns what the folder's copies of a city's cards say.
func (f Folder) Tables(city string) ([]*update.Card, error) {
	cards, err := f.Cards(city)
	if err != nil {
		return nil, err
	}
	return TablesOf(cards)
}

// TablesOf reads the content of some cards. They are not linked yet.
func TablesOf(cards []*card.Card) (all []*update.Card, _ error) {
	for _, c := range cards {
		t, err := update.ParseCard(c.Content)
		if err != nil {
			return nil, fmt.Errorf("the table %q: %w", c.Table, err)
		}
		t.Name, t.Version, t.IsVouched = c.Table, c.Version, c.IsVouched
		t.MayBeOutdated = c.MayBeOutdated
		all = append(all, t)
	}
	return all, nil
}
