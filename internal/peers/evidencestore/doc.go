// Package evidencestore keeps proofs of misbehaviour that a node has verified, byte
// for byte, in its state directory: they outlive restarts. FORMAT.md shows the files.
//
// Package evidence verifies the proofs, and the current roster decides whom they accuse.
package evidencestore
