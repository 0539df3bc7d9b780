// Package roster computes who is a member of an alliance, and with which keys, from
// the entries of its registry: a pure function, so that everybody computes the same.
// docs/spec/registry.md has the rules.
//
// The same code checks an entry at the registry's door, at each witness before it
// signs, and at every node and auditor that replays. An entry that breaks a rule is
// refused; a registry that holds one has no valid head from there on.
//
// The package does not prove that entries are the registry's: whoever feeds it
// checks the tree and the checkpoint (package registry).
package roster
