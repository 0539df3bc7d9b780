// Package watch follows an alliance live, from whatever nodes answer, and tells what happens: declarations and what they weaken,
// changes of members and of their keys, new versions of root.json, silence, absence, and proofs of misbehaviour.
//
// Nothing is told that was not verified first, and nothing that could be taken back: every entry is proven into a head that is
// final and continues the one before (audit.Live), every body by its hash, every change of members by replaying the registry, every
// proof by itself. A city that is away is followed from the copies that the witnesses keep.
//
// Invariants: I8 (every read is bounded, and each place has a deadline), I10.
//
// It keeps nothing on disk: what happened before it was started is state, and no news. Whether all publication rules are kept,
// an audit tells.
package watch
