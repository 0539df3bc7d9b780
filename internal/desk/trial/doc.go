// Package trial shows drafts as the public site, without a key or a node. Call Open.
//
// It signs the drafts with keys that it throws away, holds them as a log in memory, and gives that
// log to the same index and pages as a node does. Only the index is on disk, in a temporary folder.
// It serves no receipt and no keys, so nothing can be shown as verified (I10).
//
// It makes no request and does not listen. The caller serves it on loopback.
package trial
