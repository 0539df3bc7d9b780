// Package root reads, writes, signs and verifies root.json: the one file that a
// verifier of an alliance must have from elsewhere. It names the registry, the
// witnesses and their quorum, and the secretariat's keys. It is root metadata of
// The Update Framework (theupdateframework.github.io/specification), held narrower
// and compared with go-tuf in the tests. FORMAT.md in this folder says how, and what the field
// "cityproof" adds.
//
// Thresholds count distinct public keys and are never below 2 (T-11). A new
// version is signed by thresholds of the old keys and of its own.
//
// The package also says whether a head is final, for that depends on root.json
// alone. It knows no clock and no registry.
package root
