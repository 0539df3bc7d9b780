// Package monitor keeps a watcher's state between runs, and delivers each of its events at least once.
//
// A round's events are stored in the same write as the position that it has reached, and are
// delivered only afterwards. So a kill or a failed write repeats a round or one delivery, and loses
// nothing. Proofs are kept byte for byte (I5).
//
// # Files
//
//	state               a line with the SHA-256 of the rest, which is JSON: watch.Saved and the waiting events
//	SHA256.statements   the audit.Position.Statements of one log
//	sent                a line "ID CHANNEL" for each delivery since state was written
//	ID.evidence         the proof of an event
//	lock                held by the run that has the folder open
//
// The caller keeps its memory of heads and its caches in folders beside them.
package monitor
