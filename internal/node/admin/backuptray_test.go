package admin

import (
	"crypto/ed25519"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/register/card"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

func TestRefillTakesTheLatestCardAndAllErasedWords(t *testing.T) {
	m := config.Member{City: "nl-kanaalstad", Tray: t.TempDir()}
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	tray, folders := cardfile.InTray(m.Tray, m.City), []string{t.TempDir(), t.TempDir()}
	inFolder := func(i int) cardfile.Dir {
		return cardfile.Dir{Path: filepath.Join(folders[i], cardfile.FolderPrefix+m.City), City: m.City}
	}

	var last *card.Head
	var id card.ID
	for i, dir := range []cardfile.Dir{tray, inFolder(1), inFolder(0)} {
		sealed, err := card.Seal(m.City, "list", []byte("{}"), last, card.WriteID{byte(i)}, key)
		if err == nil {
			err = dir.Write(card.Stored{Sealed: sealed, Mark: card.Current})
		}
		if err != nil {
			t.Fatal(err)
		}
		last, id = &sealed.Head, sealed.ID()
	}
	words, _ := stoplist.WordsEntry(m.City, "dep/1", "Berta Quillfeather")
	copied := stopfile.File{Path: filepath.Join(folders[1], stopfile.FolderPrefix+m.City), City: m.City}
	if err := copied.Merge(stopfile.Stamp(stoplist.New(m.City), []stoplist.Entry{words}, time.Now())); err != nil {
		t.Fatal(err)
	}

	troubles, err := RefillTray(m, append(folders, os.DevNull, t.TempDir()))
	if len(troubles) > 0 || err != nil {
		t.Fatalf("RefillTray = %v, %v", troubles, err)
	}
	if got, err := tray.Read(id); err != nil || got.Version != last.Version || got.Mark != card.Restored {
		t.Errorf("the tray has the card %+v, %v; want version %d, marked as restored", got, err, last.Version)
	}
	if list, err := stopfile.InTray(m.Tray, m.City).Read(); err != nil || len(list.All()) != 1 {
		t.Errorf("the tray has the entries %v, %v; want the erased words", list.All(), err)
	}
}
