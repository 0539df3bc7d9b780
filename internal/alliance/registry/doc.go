// Package registry follows an alliance's registry and keeps its roster: who is a
// member, and whose keys count. A follower believes no server: it replays all entries
// by the rules of package roster, and takes them only where the witnesses that the
// newest root.json names have signed the head that they lead to.
//
// The same replay serves a witness before it signs a head of the registry, and the
// door by which files come into it.
package registry
