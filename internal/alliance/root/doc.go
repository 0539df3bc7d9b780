// Package root parses, writes, signs and verifies root.json, the one file that a verifier must get from a trusted
// source. The file names the registry, the witnesses and their quorum, and the secretariat's keys. It is the root
// metadata of The Update Framework (theupdateframework.github.io/specification) without the other roles, and the tests
// compare it with go-tuf. docs/spec/README.md describes the subset and the added field "cityproof".
//
// Thresholds count distinct public keys and are never below 2 (T-11). A new
// version is signed by thresholds of the old keys and of its own.
//
// The package also checks whether a head is final, because that depends only on root.json. It reads no clock and no
// registry.
package root
