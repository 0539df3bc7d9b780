// Package evidence parses, builds and verifies proofs that a log, the registry or a witness signed two contradicting
// heads. docs/reference/evidence.md defines the four kinds, E1 to E4. A proof is one text of at most MaxSize bytes.
// Verifying it needs only trusted keys and works offline.
//
// It is part of the trust root: on a finding, cities stop vouching for another city. So nothing counts but what is
// signed and shown: a proof that fails, an answer that does not come or an index that nobody signed is never evidence
// (T-26). docs/reference/evidence.md shows why an honest log or witness can't be accused with any bytes whatever.
//
// Invariants kept here: I5 (the bytes that a key signed are kept as they were made), I7 (Parse and Evidence.Format are
// inverse in both directions, and the builders give one encoding to one contradiction), I8 (MaxSize, MaxText).
//
// The caller decides which keys to trust, through Keys. The package stores and sends nothing, and does not act on a
// finding. It does not search for contradictions either: a caller that holds two heads calls a builder.
package evidence
