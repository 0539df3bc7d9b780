// Package watch follows an alliance live from any reachable nodes. It reports declarations and what they weaken,
// changes of members and keys, new versions of root.json, silent logs, unreachable nodes, and proofs of misbehaviour.
//
// It reports only verified and final facts. It checks every entry against a final head that extends the previous one
// (audit.Live), every body against its hash, and every change of members by replaying the registry. It verifies every
// proof. It follows an unreachable city through the witnesses' mirrors.
//
// With Options.Lone it follows one log outside any alliance, by the keys of its trust file. A head of
// such a log is final only if that file names witnesses.
//
// Invariants: I8 (every read is bounded, and each place has a deadline), I10.
//
// It holds every head against the reader's memory. With Options.Saved it goes on where an earlier process stopped; the
// caller stores that. It does not check publication rules; an audit does.
package watch
