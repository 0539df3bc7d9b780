// Package evidencestore keeps proofs of misbehaviour that a node has verified, byte
// for byte, in its state directory: they outlive restarts. FORMAT.md shows the files.
//
// It decides nothing about evidence: package evidence has verified what comes in, and
// whom a proof accuses today the roster of today says.
package evidencestore
