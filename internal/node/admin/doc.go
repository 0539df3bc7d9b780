// Package admin is what an operator does to a node's folder.
//
// [Init] makes the folder, and [Check] says whether a node would start from it. [Restore], [Fsck], [EndPublisher] and,
// without a store, [Adopt] need the node stopped. Restore reads the backups of releases up to 0.9.0; package backup has
// today's.
//
// No backup holds the state, because a restored one would let a log sign a second history (invariant I2). The package
// prints nothing: package cli/operate does.
package admin
