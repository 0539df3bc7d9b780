// Package stoplist holds what a city must not publish: erased words, erased records, and rows that
// an officer has left out. It has fingerprints, and never the words. FORMAT.md has the bytes.
//
// A [List] only grows. An [Entry] is never edited, and is deleted by an empty one with its ID, which
// drives it out of every list that it reaches. So lists can be merged in any order, and as often as
// need be, and need no versions.
//
// Whoever has a list can test a guess against it, so it is personal data and is never published.
// The package reads no files: see ledger/stopfile for those, and office for the exchange.
package stoplist
