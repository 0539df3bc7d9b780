// Package receipt reads, writes and verifies receipts: files that prove offline
// that a declaration is in a city's log. It also reads and writes trust files,
// which say whose keys a verifier believes. docs/spec/README.md shows both.
//
// It is part of the trust root. No key is trusted merely because a receipt contains
// it: Verify judges by a trust file, VerifyIn by an alliance's root.json. Neither
// looks at a network, clock or file. Every claim is listed with what it rests on, and
// what could not be told is listed as such (invariant I10).
//
// Invariants kept here: I7 for receipt files (Parse and Format are inverse in both
// directions, so a changed byte is a changed receipt), I8 (MaxFile, MaxTrust).
//
// The package proves only that a declaration is in a log under certain keys. It does not check that the declaration is
// true, complete or still in force.
package receipt
