// Package profile owns a user's settings folder: the versions of root.json and the trust files that
// they have confirmed, and their keys.
//
// Call [Profile.ReadRegistry] for an alliance as it is now, or [Profile.KnownRoot] to stay offline. A
// version is saved only if the user has confirmed it, or the one before has signed it (invariant I10).
// The package prints nothing and asks nothing. Its errors with a way out are *office.Error.
package profile
