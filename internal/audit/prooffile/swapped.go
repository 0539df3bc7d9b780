package prooffile

import (
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/textfile"
)

// SwappedError means that a trust.json was given for a root.json, or the other way round. No program
// takes it anyway: whoever asks for an alliance's check must not get one without witnesses.
type SwappedError struct {
	problem string
	// Hint names the right flag.
	Hint string
}

func (e *SwappedError) Error() string { return e.problem }

// Swapped is for a file of keys that could not be read as what it was given for. It returns a
// *SwappedError if the file is of the other kind, and otherwise nil.
func Swapped(file string, content []byte, givenAsRoot bool) error {
	if _, err := receipt.ParseTrust(textfile.Lines(content)); err == nil && givenAsRoot {
		return &SwappedError{file + " is one city's trust file, and no root.json",
			"for a city in no alliance, give this file with --trust in place of --root. An alliance or a pilot needs its root.json"}
	}
	if _, err := root.Parse(textfile.Trim(content)); err == nil && !givenAsRoot {
		return &SwappedError{file + " is the root.json of an alliance or a pilot, and no trust file", "give this file with --root in place of --trust"}
	}
	return nil
}
