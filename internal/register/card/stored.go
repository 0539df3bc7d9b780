package card

import (
	"bytes"
	"slices"
)

// Mark is what the keeper of a card knows about it. No signature covers it.
type Mark string

const (
	// Current is the mark of a card against which nothing is known.
	Current Mark = "current"
	// Restored marks a card that came from a backup, so that a later one may have been lost.
	Restored Mark = "restored"
	// Foreign marks a folder's copy whose key was no officer's when it was last compared.
	Foreign Mark = "foreign"
	// Contested marks a folder's copy that has displaced a write of which it does not know.
	Contested Mark = "contested"
)

// MaxStored is the most bytes of a card's file.
const MaxStored = MaxSealed + len(Contested) + len("\n")

// Stored is a card in the tray, or a folder's copy.
type Stored struct {
	*Sealed
	Mark Mark
}

// Format returns the bytes of the card's file.
func (s Stored) Format() []byte { return slices.Concat([]byte(s.Mark+"\n"), s.raw) }

// ParseStored is Parse for a card's file.
func ParseStored(city string, id ID, file []byte) (Stored, error) {
	mark, raw, _ := bytes.Cut(file, []byte("\n"))
	sealed, err := Parse(city, id, raw)
	if err != nil {
		return Stored{}, err
	}

	if !slices.Contains([]Mark{Current, Restored, Foreign, Contested}, Mark(mark)) {
		return Stored{}, &DamagedError{Version: sealed.Version, reason: "its mark is unknown"}
	}
	return Stored{sealed, Mark(mark)}, nil
}

// Open returns the card, which is vouched if its mark is Current. Its error is a *DamagedError.
func (s Stored) Open() (*Card, error) {
	c, err := s.Unpack()
	if err != nil {
		return nil, err
	}

	c.IsVouched = s.Mark == Current
	c.MayBeOutdated = s.Mark == Restored || s.Mark == Contested
	return c, nil
}

// AsRestored returns a card's file as a backup holds it, so that it is marked however it is unpacked.
// What was damaged stays so.
func AsRestored(file []byte) []byte {
	mark, raw, _ := bytes.Cut(file, []byte("\n"))
	if Mark(mark) != Current && Mark(mark) != Foreign {
		return file
	}
	return slices.Concat([]byte(Restored+"\n"), raw)
}
