// Package cosigning is the log's side of c2sp.org/tlog-witness: it shows heads to
// witnesses or mirrors, all at once, and collects their cosignatures.
//
// If a witness is at another size than expected, it gets a proof from that size. If it has seen a larger head than the
// log has, that is an alarm: the log was rolled back, or somebody else signs for it (T-20).
//
// It trusts no witness: a line counts if it is by that witness's key, for this
// very head, and verifies. It does not decide who the witnesses are and how many
// must sign (package root does), and keeps nothing on disk: each witness reports the size
// that it last signed.
package cosigning
