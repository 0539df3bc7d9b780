// Package cosigning is the log's side of c2sp.org/tlog-witness: it shows heads to
// witnesses or mirrors, all at once, and collects their cosignatures.
//
// A witness that stands elsewhere than the log thinks is sent the proof from where
// it stands; one that has seen a larger head than this log is an alarm, not a
// peer to catch up with: this log went back, or somebody else signs for it (T-20).
//
// It trusts no witness: a line counts if it is by that witness's key, for this
// very head, and verifies. It does not decide who the witnesses are and how many
// must sign (package root does), and keeps nothing on disk: a witness says itself
// where it stands.
package cosigning
