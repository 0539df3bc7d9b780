// Package act reads, writes and signs acts: decisions about one member of an
// alliance, which are files of its registry. docs/spec/registry.md shows the
// bytes, the proto package cityproof.registry.v1 the fields.
//
// It checks form, and which keys signed. Package roster decides whether an act
// may stand in the registry.
//
// Invariants kept here: I7 (one encoding per meaning; signed bytes are kept as
// received), I8 (an envelope has at most 65,535 bytes and 32 signatures).
package act
