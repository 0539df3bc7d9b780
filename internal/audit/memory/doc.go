// Package memory keeps what a reader has verified from one command to the next.
//
// Heads holds the largest head of each log, and the proofs of forks (invariant I5). That is evidence,
// so damage to it is an error. Cache holds the replayed registry, which only saves time.
//
// The package compares no heads and verifies no signatures: audit.Recall does.
//
// # Files
//
//	NAME/IDENTITY/LOG/SHA256.head     a Head as JSON, named by the hash of its bytes
//	NAME/IDENTITY/LOG/KEY.evidence    the first proof against a key, as package evidence writes it
//	NAME/IDENTITY/LOG/KEY.note        the contradicting head, with all its signatures
//	registry-HASH.cache               a SHA-256, and the roster.Roster.Snapshot that it is of
//
// There are no locks. A head's file never changes, and is removed only once its successor is
// durable. So two commands at once, or a kill, may leave several heads of one log, and the next
// command compares with them all.
package memory
