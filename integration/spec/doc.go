// Package spec writes the generated files of docs/spec, and runs the audit and the index on the vectors of logs. It also
// draws logs and doctored dossiers, and holds each true verdict against a plain list of what was published.
//
// It signs and hashes with the standard library and with another project's Merkle tree, so that a mistake of
// our verifier can't get into the vectors. To rewrite them:
//
//	go test ./integration/spec -update
package spec
