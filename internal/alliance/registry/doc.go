// Package registry follows an alliance's registry and keeps its roster of members and keys. A follower trusts no
// server. It replays all entries by the rules of package roster, and accepts them only if the witnesses in the newest
// root.json have signed the resulting head.
//
// Witnesses run the same replay before they sign a registry head, and so does the Door, which appends files to the
// registry.
package registry
