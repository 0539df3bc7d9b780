// Package takeover lets new witnesses go on with a log where those before them ended.
//
// A version of root.json that names other witnesses, or other keys of them, begins a
// new group. Before one of these signs a first head of a log, it asks a quorum of the
// old group for the heads that they signed last. The head will do if it holds so many
// of these that an honest signer of the last final head is among them. Where too few of
// the old group know the log, the group before it is asked too. An old witness that was
// asked has seen the new version, and signs nothing more by an older one. So no head
// that was final is forgotten, and nobody chooses where a log goes on.
//
// A registry that goes on elsewhere keeps its witnesses, and these judge its first head
// in the same way by what they signed of the old one.
//
// The package opens no socket: how others are asked and histories compared is given
// to it.
package takeover
