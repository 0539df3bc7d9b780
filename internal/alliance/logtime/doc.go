// Package logtime tells when the leaves of a log were seen, from the anchors that stand in the log itself, and how long a log has
// been silent. A checkpoint carries no time, and cosignatures differ between observers; an anchor is a leaf like others, so that
// everybody computes the same. A Schedule says when a node writes them.
//
// The caller checks each anchor's signatures, quorum and root first (packages roster and audit). The package never
// reads the system clock: the current time is an argument.
package logtime
