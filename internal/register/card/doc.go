// Package card seals what a city has decided about one of its tables. FORMAT.md has the bytes.
//
// A [Card] is private, and never enters the log. An officer's key signs it for the city, so the host
// that keeps it can't widen it. [Seal] makes the signed form, and [Parse] checks it: one encoding
// (invariant I7), within bounds (I8). Whether the key is an officer's is for the reader to say.
//
// The package does not look into a card's content, and reads no files: see ledger/cardfile for
// those, and office for the exchange.
package card
