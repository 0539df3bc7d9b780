package backup

import (
	"bytes"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"filippo.io/age"

	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestDamagedOrForgedCopyIsRefused(t *testing.T) {
	s := newSite(t)
	older := contents(t, s.folder)
	write(t, filepath.Join(pilot.Workspace(s.dir), "invited.csv"), "nl-dorp\n")
	s.draft("second")
	s.want(s.save())
	whole := contents(t, s.folder)
	names := slices.Sorted(maps.Keys(whole))
	var forged bytes.Buffer
	w, err := age.Encrypt(&forged, s.sheet.identity.Recipient())
	must(t, err)
	must(t, w.Close())

	for seed := range uint64(testenv.Pick(40, 2000)) {
		random := rand.New(rand.NewPCG(seed, 0))
		name := names[random.IntN(len(names))]
		text, at := []byte(whole[name]), random.IntN(len(whole[name]))
		switch random.IntN(7) {
		case 0:
			text[at] ^= 1 << random.IntN(8)
		case 1:
			text = text[:at]
		case 2:
			text = append(text, byte(at))
		case 3:
			text = []byte(whole[names[random.IntN(len(names))]])
		case 4:
			text = forged.Bytes()
		case 5:
			for old, content := range older {
				if old[:4] == name[:4] {
					text = []byte(content)
				}
			}
		case 6:
			text = nil
		}
		if string(text) == whole[name] {
			continue
		}
		harmed, dir := t.TempDir(), filepath.Join(t.TempDir(), "new")
		must(t, os.CopyFS(harmed, os.DirFS(s.folder)))
		must(t, os.Remove(filepath.Join(harmed, name)))
		if text != nil {
			write(t, filepath.Join(harmed, name), string(text))
		}
		_, err := Restore(t.Context(), Restoring{Folder: harmed, Dir: dir, Sheet: s.sheet, Desks: s.desks()})
		if err == nil || !strings.Contains(err.Error(), name) || exists(dir) {
			t.Fatalf("seed %d: with damage in %s, Restore = %v, and its folder exists: %v", seed, name, err, exists(dir))
		}
	}
}

func TestEveryTypingErrorInASheetIsFound(t *testing.T) {
	s := newSite(t)
	secret, signer := s.sheet.identity.String(), s.sheet.signer
	sloppy := strings.ToLower(strings.NewReplacer("0", "O", "Q", " Q-").Replace(secret + "\r\nsigned by " + signer))
	got, err := ParseSheet([]byte(sloppy))
	if err != nil || got.recipient() != s.sheet.recipient() || got.signer != signer {
		t.Fatalf("a sheet that is typed in another way: %v", err)
	}
	if _, err := age.ParseIdentities(strings.NewReader(s.text)); err != nil {
		t.Errorf("the program age can't read the sheet: %v", err)
	}
	for line, set := range map[string]func(string) error{secret[len(secretPrefix):]: got.SetSecret, signer: got.SetSigner} {
		must(t, set(line))
		for i := range line {
			other := "2"
			if line[i] == '2' {
				other = "3"
			}
			wantError(t, set(line[:i]+other+line[i+1:]), "mistyped")
			wantError(t, set(line[:i]+line[i+1:]), "mistyped")
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add([]byte(secretPrefix + "QQ\n# Signed by: 00"))
	f.Add([]byte("keys-2027-01-04-1.tar.age"))
	f.Fuzz(func(t *testing.T, text []byte) {
		_, _ = ParseSheet(text)
		if _, err := parseList(text, ""); err == nil {
			t.Error("a list was taken that nobody has signed")
		}
		if _, isCopy := serialOf(string(text)); isCopy && bytes.ContainsAny(text, `/\`) {
			t.Errorf("%q is taken for the name of a copy", text)
		}
	})
}
