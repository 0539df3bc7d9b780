// Package draft holds declarations before they are signed: the record as far as it is
// known, nicknames instead of numbers, and the source line of each field. Drafts come from
// package shorthand, from package importer, and from the long form that this package reads
// and writes (docs/reference/drafts.md). Number and Seal turn them into submissions.
//
// Read turns YAML and JSON into nodes of text, also for package shorthand. It is the one
// place that bounds a hand-written file and checks it for invisible characters and repeated
// keys.
//
// Invariants: I7, what Format writes reads back the same; I8, a file's size, count and depth are bounded
// before any recursion. No value is silently cut, rounded or converted. Seal signs only
// bytes that package declaration parses.
//
// The package reads no files and calls no node: numbers, randomness, time and signers are
// arguments. Package publication checks whether a record is complete.
package draft
