package card

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"strings"
	"testing"
)

const city = "nl-dorp"

func officer() ed25519.PrivateKey { return ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)) }

func seal(t testing.TB, replaced *Sealed, write byte) *Sealed {
	t.Helper()
	var head *Head
	if replaced != nil {
		head = &replaced.Head
	}

	s, err := Seal(city, "cameras", []byte(`{"public":"ask"}`), head, WriteID{write}, officer())
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestEveryChangedOrMissingByteIsDamage(t *testing.T) {
	s := seal(t, nil, 1)
	file := Stored{s, Current}.Format()

	for i := range file {
		changed := bytes.Clone(file)
		changed[i] ^= 1
		for _, damaged := range [][]byte{changed, file[:i]} {
			if _, err := ParseStored(city, s.ID(), damaged); !errors.As(err, new(*DamagedError)) {
				t.Fatalf("ParseStored(%q) = %v, want damage", damaged, err)
			}
		}
	}
}

func TestCardCountsOnlyForItsCityAndTable(t *testing.T) {
	s := seal(t, nil, 1)
	for _, place := range [][2]string{{city, "lamps"}, {"nl-stad", "cameras"}} {
		if _, err := Parse(place[0], IDOf(place[0], place[1]), s.Bytes()); err == nil {
			t.Errorf("Parse() takes the card for that of %q", place)
		}
	}
}

func TestNameIsAnyOneLine(t *testing.T) {
	for name, isValid := range map[string]bool{
		"../Camera's 2027 (final).xlsx": true, " caf\xe9 ": true, strings.Repeat("n", MaxName): true,
		"": false, "a\nversion 9": false, strings.Repeat("n", MaxName+1): false,
	} {
		s, err := Seal(city, name, nil, nil, WriteID{}, officer())
		if (err == nil) != isValid || isValid && s.Table != name {
			t.Errorf("Seal(%q) = %v, want valid: %v", name, err, isValid)
		}
	}
}

func TestFollowsTellsALaterCardFromOneThatHasParted(t *testing.T) {
	first := seal(t, nil, 1)
	lost := seal(t, first, 2)
	later := seal(t, first, 3)
	if later.Follows(&lost.Head) || first.Follows(&later.Head) || first.Follows(&first.Head) {
		t.Error("a card follows one of the same or a higher version")
	}

	for range keptWrites + 1 {
		later = seal(t, later, 4)
		isForgotten := later.Version-lost.Version >= keptWrites
		if !later.Follows(&first.Head) || later.Follows(&lost.Head) != isForgotten {
			t.Fatalf("version %d follows the first card: %v, and the lost one: %v", later.Version, later.Follows(&first.Head), later.Follows(&lost.Head))
		}
	}
}

func TestI8UnpackStopsAtTheSignedSize(t *testing.T) {
	packed := pack(make([]byte, 1<<20))
	head := seal(t, nil, 1).Head
	head.packedSum = sha256.Sum256(packed)

	for _, size := range []int{10, 2 << 20, MaxContent + 1} {
		head.ContentSize = size
		s, err := Parse(city, head.ID(), append(head.formatSigned(ed25519.Sign(officer(), head.format())), packed...))
		if err == nil {
			_, err = s.Unpack()
		}
		if !errors.As(err, new(*DamagedError)) {
			t.Errorf("1 MiB that is signed as %d bytes gives %v, want damage", size, err)
		}
	}
}

func TestI8UsageEndsAtEachBound(t *testing.T) {
	for want, s := range map[int]*Sealed{
		MaxCards:                    {},
		MaxCitySealed / (1 << 20):   {raw: make([]byte, 1<<20)},
		MaxCityContent / MaxContent: {Head: Head{ContentSize: MaxContent}},
	} {
		var usage Usage
		fitting := 0
		for usage.Add(s) {
			fitting++
		}
		if fitting != want {
			t.Errorf("%d cards fit, want %d", fitting, want)
		}
	}
}

func FuzzParseStored(f *testing.F) {
	first := seal(f, nil, 1)
	f.Add(Stored{first, Current}.Format())
	f.Add(Stored{seal(f, first, 2), Contested}.Format())
	f.Add([]byte("current\n" + firstLine))

	f.Fuzz(func(t *testing.T, file []byte) {
		s, err := ParseStored(city, first.ID(), file)
		if err != nil {
			return
		}
		if !bytes.Equal(s.Format(), file) {
			t.Errorf("Format(ParseStored(%q)) = %q", file, s.Format())
		}
		if c, err := s.Open(); err == nil && len(c.Content) != s.ContentSize {
			t.Errorf("Open() gives %d bytes, want %d", len(c.Content), s.ContentSize)
		}

		restored, err := ParseStored(city, first.ID(), AsRestored(file))
		if err != nil || restored.Mark == Current {
			t.Errorf("AsRestored(%q) has the mark %q, %v", file, restored.Mark, err)
		}
	})
}
