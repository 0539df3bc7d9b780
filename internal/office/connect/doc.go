// Package connect decides whom a user trusts, opens an officer's key, connects to a node, and reads
// the verified register. The commands and the desk both use it.
//
// Fill in a [Session], and call [Session.Dial] for a connection whose answers are checked, or
// [Register.UseLogs] for an index of verified logs. Neither shows as verified what was not (invariant I10).
// [NewOfficer] adds what a desk needs: her folder, her key, and the comparison of fingerprints.
//
// The package prints nothing and asks nothing: remarks and progress leave through the session's
// functions. [Explain] gives the way out of an error. Package remote decides how other nodes are asked,
// package local keeps the index, and package profile owns the user's settings.
package connect
