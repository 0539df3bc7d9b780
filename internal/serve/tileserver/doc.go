// Package tileserver serves a node's own logs and its copies of others as C2SP tlog-tiles, with the
// bodies and attachments beside them: static files as far as a reader or a cache can
// tell. One path has one answer; queries are ignored, so a cache that drops them
// can't mix answers (threat T-39). A mirror may still drop entries that it has not signed, so
// caches keep their tiles for two seconds only.
//
// It serves only what a published checkpoint covers (invariant I3) and checks
// nothing for the reader: a reader checks against the checkpoint. The exception is
// files/BODY/FILE, which joins a file that is stored in parts and checks its hashes.
package tileserver
