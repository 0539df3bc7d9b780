package rescue

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/ledger/cardfile"
)

func TestAFolderWithCardsNeedsNoReceipt(t *testing.T) {
	o := Options{Receipts: []string{t.TempDir()}}
	if _, err := o.readReceipts(nil, nil); err == nil {
		t.Error("an empty folder is taken")
	}

	if err := os.Mkdir(filepath.Join(o.Receipts[0], cardfile.FolderPrefix+"nl-kanaalstad"), 0o700); err != nil {
		t.Fatal(err)
	}
	if _, err := o.readReceipts(nil, nil); err != nil {
		t.Errorf("a folder with cards is refused: %v", err)
	}
}
