package entry_test

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func TestKindsOfEntries(t *testing.T) {
	city := alliancetest.NewCity(t, "nl-kanaalstad")
	log := alliancetest.NewLog(t, city)
	body := log.Declare(1, "officer-1")
	file := sha256.Sum256([]byte("a file"))
	for _, c := range []struct {
		b     []byte
		kind  entry.Kind
		files [][32]byte
	}{
		{log.Entries[0], entry.Statement, [][32]byte{body}},
		{city.Note(t, 3, proof.LeafHash(nil), alliancetest.FoundedAt), entry.Anchor, nil},
		{(&entry.Registry{File: file}).Format(), entry.Registered, [][32]byte{file}},
	} {
		e, err := entry.Parse(c.b)
		if err != nil {
			t.Fatalf("%v: %v", c.kind, err)
		}
		var files [][32]byte
		for _, f := range e.Files {
			files = append(files, f.Sum)
		}
		id, err := entry.Identity(c.b)
		if err != nil || e.Kind != c.kind || !cmp.Equal(files, c.files) || e.Identity != id {
			t.Errorf("%v with the files %x, want %v with %x; identities %x and %x, %v", e.Kind, files, c.kind, c.files, e.Identity, id, err)
		}
		if got := entry.IsAnchor(c.b); got != (c.kind == entry.Anchor) {
			t.Errorf("IsAnchor of a %v = %v", c.kind, got)
		}
	}
}

// The same payload is the same entry, whoever signed it so far; an anchor with other cosignatures is another.
func TestIdentity(t *testing.T) {
	one, err := declaration.Sign(declaration.PayloadType, []byte(`{"x":1}`), alliancetest.Named("a")...)
	if err != nil {
		t.Fatal(err)
	}
	two, err := one.Countersign(alliancetest.Named("b")...)
	if err != nil {
		t.Fatal(err)
	}
	a, _ := entry.Identity(one.Format())
	b, err := entry.Identity(two.Format())
	if err != nil || a != b {
		t.Errorf("identities %x and %x, %v", a, b, err)
	}
	city, other := alliancetest.NewCity(t, "nl-kanaalstad"), alliancetest.NewCity(t, "jp-minato")
	a, _ = entry.Identity(city.Note(t, 3, proof.LeafHash(nil), alliancetest.FoundedAt))
	if b, _ = entry.Identity(city.Note(t, 3, proof.LeafHash(nil), alliancetest.FoundedAt, other)); a == b {
		t.Error("two anchors have one identity")
	}
}

func TestWhatIsNoEntry(t *testing.T) {
	for _, typ := range []string{"application/x+json", act.PayloadType} { // an act is a file of the registry
		e, err := declaration.Sign(typ, []byte(`{}`), alliancetest.Named("a")...)
		if err != nil {
			t.Fatal(err)
		}
		var other *declaration.PayloadTypeError
		if _, err := entry.Parse(e.Format()); !errors.As(err, &other) {
			t.Errorf("Parse of type %s = %v, want a PayloadTypeError", typ, err)
		}
	}
	for _, b := range []string{"", "{", "x", "a.example/log\n1\n", "cityproof/registry/v1\n"} {
		if e, err := entry.Parse([]byte(b)); err == nil {
			t.Errorf("Parse(%q) = %v, want an error", b, e.Kind)
		}
	}
}

func TestRegistryEntryHasOneForm(t *testing.T) {
	want := &entry.Registry{File: sha256.Sum256([]byte("a file")), Roster: proof.LeafHash([]byte("a roster"))}
	good := string(want.Format())
	if got, err := entry.ParseRegistry([]byte(good)); err != nil || *got != *want {
		t.Errorf("ParseRegistry(%q) = %v, %v, want %v", good, got, err, want)
	}
	lines := strings.SplitAfter(good, "\n")
	for name, bad := range map[string]string{
		"one hash":            lines[0] + lines[1],
		"three hashes":        good + lines[2],
		"no newline at last":  strings.TrimSuffix(good, "\n"),
		"no header":           lines[1] + lines[2],
		"the header twice":    lines[0] + good,
		"a space":             strings.Replace(good, "\n", " \n", 1),
		"a later version":     strings.Replace(good, "/v1", "/v2", 1),
		"a hash too short":    lines[0] + lines[1] + lines[2][4:],
		"base64 with a slack": lines[0] + strings.Repeat("A", 42) + "B=\n" + lines[2],
	} {
		if got, err := entry.ParseRegistry([]byte(bad)); err == nil {
			t.Errorf("%s: ParseRegistry(%q) = %v, want an error", name, bad, got)
		}
	}
}

func TestFilesTravelInABundle(t *testing.T) {
	log := alliancetest.NewLog(t, alliancetest.NewCity(t, "nl-kanaalstad"))
	log.Declare(1, "officer-1")
	log.Append(log.City.Note(t, 1, proof.LeafHash(log.Entries[0]), alliancetest.FoundedAt)) // has no file
	log.Declare(2, "officer-1")
	delete(log.Files, sha256.Sum256(log.FileOf(2))) // was erased
	bundle := entry.Bundled(log.Entries, func(f entry.File) []byte { return log.Files[f.Sum] })
	got, err := entry.ParseFiles(bundle, 4)
	if err != nil {
		t.Fatal(err)
	}
	if want := [][]byte{log.FileOf(0), nil, nil, log.FileOf(3)}; !cmp.Equal(got, want) {
		t.Errorf("ParseFiles = %q, want %q", got, want)
	}
	for name, c := range map[string]struct {
		b     []byte
		width int
	}{
		"more files than entries": {bundle, 3},
		"cut in a file":           {bundle[:len(bundle)-1], 4},
		"cut in a length":         {bundle[:6+len(got[0])], 4},
	} {
		if files, err := entry.ParseFiles(c.b, c.width); err == nil {
			t.Errorf("%s: ParseFiles = %q, want an error", name, files)
		}
	}
}

func FuzzParse(f *testing.F) {
	log := alliancetest.NewLog(f, alliancetest.NewCity(f, "nl-kanaalstad"))
	log.Declare(1, "officer-1")
	f.Add(log.Entries[0])
	f.Add((&entry.Registry{}).Format())
	f.Add(log.City.Note(f, 0, proof.EmptyRoot(), alliancetest.FoundedAt))
	f.Fuzz(func(t *testing.T, b []byte) {
		e, err := entry.Parse(b)
		if err != nil {
			return
		}
		if id, err := entry.Identity(b); err != nil || id != e.Identity {
			t.Errorf("Identity(%q) = %x, %v, want %x", b, id, err, e.Identity)
		}
		if e.Kind == entry.Registered && !bytes.Equal(e.Registry.Format(), b) {
			t.Errorf("Format(Parse(%q)) = %q", b, e.Registry.Format())
		}
	})
}
