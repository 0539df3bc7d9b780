// Package hosting makes the node of a city that another member runs, as docs/hosting.md describes.
//
// The node gets the root.json that the host's own node trusts, ports that no other node of the host
// has, and the folder in which the packaged service cityproof-node@NAME looks for it. The package
// also writes what a proxy and the city's DNS need.
//
// Take does that for a member of an alliance. Invite makes only the folder, for a pilot, which
// serves its cities in its own process.
//
// The package asks no other machine, starts nothing, and changes no proxy. It never sees an
// officer's key.
package hosting
