// Package crowd bounds what strangers can make a public port hold: connections, unfinished requests and unread
// answers (invariant I8).
//
// A fixed limit would let one client take all of it and shut the others out. So when a limit is reached, the listener
// closes a connection of the address that uses the most.
package crowd
