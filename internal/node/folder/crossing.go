package folder

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/node/config"
)

// Crossing names the files by which commands and a running node agree on the end of a pilot. They lie
// in the state of the node's first member, so a restored pilot has none.
type Crossing struct {
	// Closing asks a pilot to seal its logs. As long as it is there, nothing more becomes final.
	Closing string
	// Seal is the pilot's answer: JSON of a Seal.
	Seal string
	// Draft is the crossing that was handed to the partners, and Signed the one that came back.
	Draft, Signed string
	// Vouched has the fingerprint of the one crossing that a follower takes.
	Vouched string
	// Plan is what the draft was made from.
	Plan string
	// Probe is JSON of a Probe, which a running pilot removes. It answers with JSON of Findings.
	Probe, Findings string
}

// CrossingOf returns the files of a node's first member.
func CrossingOf(m config.Member) Crossing {
	stem := filepath.Join(m.State, "crossing.")
	return Crossing{stem + "closing", stem + "seal", stem + "draft", stem + "signed", stem + "vouched", stem + "plan", stem + "probe", stem + "findings"}
}

// Seal says where a pilot's logs ended.
type Seal struct {
	At    time.Time   `json:"at"`
	Heads []root.Head `json:"heads"`
}

// Stage is how far a pilot is on its way to the crossing.
type Stage int32

// The stages.
const (
	Open Stage = iota
	Closing
	Sealed
)

// Stage reads the stage from the disk.
func (c Crossing) Stage() Stage {
	switch {
	case isMissing(c.Closing):
		return Open
	case isMissing(c.Seal):
		return Closing
	}
	return Sealed
}

// IsTaken reports whether the signed crossing has come back, after which there is no thaw.
func (c Crossing) IsTaken() bool { return !isMissing(c.Signed) }

func isMissing(file string) bool {
	_, err := os.Lstat(file)
	return errors.Is(err, fs.ErrNotExist)
}

// IsVouched reports whether the operator has vouched for a crossing.
func (c Crossing) IsVouched(v *root.Root) bool {
	text, _ := userfile.Read(c.Vouched, 1<<10) // Most nodes have none.
	return string(text) == v.ID.String()
}
