// Package policy reads c2sp.org/tlog-policy: which witnesses a log has, and how many of them make a head final.
//
// github.com/transparency-dev/formats parses the text. This package adds the limits of a receipt, and counts only the
// cosignatures that package checkpoint has verified (I10). The lines in a trust file have one spelling (I7).
//
// It is stricter than the specification. A policy has at most MaxWitnesses witnesses, whose keys are of type 0x04 and
// have different names. Names are printable ASCII, and "quorum none" is refused.
package policy
