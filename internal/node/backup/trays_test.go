package backup

import (
	"bytes"
	"crypto/rand"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/register/card"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// fillTray gives the secretariat's tray a complaint, a stop list and a card of random bytes.
func (s *site) fillTray(size int) card.Stored {
	m := s.config().Members[0]
	write(s.t, filepath.Join(m.Tray, "2027-01-04", "dep-1-complaint"), "A resident objects.")
	words, _ := stoplist.WordsEntry(m.City, "dep/1", "Berta Quillfeather")
	file := stopfile.InTray(m.Tray, m.City)
	list, err := file.Read()
	must(s.t, err)
	must(s.t, file.Merge(stopfile.Stamp(list, []stoplist.Entry{words}, s.now)))

	content := make([]byte, size)
	_, _ = rand.Read(content)
	sealed, err := card.Seal(m.City, "cameras", content, nil, card.WriteID{}, alliancetest.Key("officer"))
	must(s.t, err)
	stored := card.Stored{Sealed: sealed, Mark: card.Current}
	must(s.t, cardfile.InTray(m.Tray, m.City).Write(stored))
	return stored
}

// wantTray fails unless a restore gives the secretariat the stop list and that card, marked.
func (s *site) wantTray(want card.Stored) {
	s.t.Helper()
	cfg, err := config.LoadFile(pilot.ConfigFile(s.unpacked()))
	must(s.t, err)
	m := cfg.Members[0]

	got, err := cardfile.InTray(m.Tray, m.City).Read(want.ID())
	must(s.t, err)
	list, err := stopfile.InTray(m.Tray, m.City).Read()
	must(s.t, err)
	if files := contents(s.t, m.Tray); !bytes.Equal(got.Bytes(), want.Bytes()) || got.Mark != card.Restored || list.Len() != 1 || len(files) != 2 {
		s.t.Errorf("the restored tray has %d files, %d entries, and the card %s, marked %s", len(files), list.Len(), got.Digest(), got.Mark)
	}
}

func TestCardsAndTheStopListAreSavedWhateverTheirSize(t *testing.T) {
	s := newSite(t)
	s.want(s.save())
	for _, size := range []int{10, maxLoose + 1} {
		stored := s.fillTray(size)
		s.want(s.save())
		s.wantTray(stored)
	}

	for name, text := range contents(t, s.folder) {
		if strings.Contains(text, "table cameras") || strings.Contains(text, "cityproof-stop-list") {
			t.Errorf("anybody can read the tray in %s", name)
		}
	}
}

func TestDamagedTrayReplacesNoCopy(t *testing.T) {
	s := newSite(t)
	stored := s.fillTray(10)
	s.want(s.save())

	m := s.config().Members[0]
	for _, file := range []string{cardfile.InTray(m.Tray, m.City).File(stored.ID()), stopfile.InTray(m.Tray, m.City).Path} {
		whole := read(t, file)
		write(t, file, whole[:len(whole)/2])
		s.want(s.save(), "backup-failed keys", filepath.Base(file))
		s.wantTray(stored)
		write(t, file, whole)
	}
}

func TestTrayThatLayElsewhereIsRestored(t *testing.T) {
	s := newSite(t)
	elsewhere := filepath.Join(t.TempDir(), "tray")
	must(t, config.Edit(pilot.ConfigFile(s.dir), map[string]any{"members.0.tray": elsewhere}))
	stored := s.fillTray(10)
	s.want(s.save())

	must(t, os.RemoveAll(elsewhere))
	s.wantTray(stored)
	s.want(s.warnings, elsewhere)
}

func TestFileThatIsTooLargeToSaveIsNamed(t *testing.T) {
	s := foundSite(t)
	write(t, filepath.Join(s.dir, "node", "streets.pmtiles"), strings.Repeat("x", maxLoose+1))
	all, _, err := keysAndSettings(s.dir, s.config(), nil)
	must(t, err)

	if got := tooLarge(s.dir, s.config(), all); !slices.Equal(got, []string{"node/streets.pmtiles"}) {
		t.Errorf("tooLarge() = %q", got)
	}
}
