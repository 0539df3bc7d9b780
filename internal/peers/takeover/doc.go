// Package takeover lets new witnesses resume a log from their predecessors' last head.
//
// A version of root.json with other witnesses or witness keys starts a new group. Before a new witness signs its first
// head of a log, it asks a quorum of the old group for their last heads. It accepts a head that extends enough of them
// to include an honest signer of the last final head. If too few of the old group know the log, it also asks the group
// before. An old witness stops signing once it has been asked. So no final head is forgotten, and nobody can choose
// where a log continues.
//
// A moved registry keeps its witnesses. They compare its first head in the same way
// with the heads that they signed for the old one.
//
// The package opens no sockets. The caller supplies functions to ask others and to compare histories.
package takeover
