// Package network lets a node or a command get its network as an argument, so that a test can run
// a whole alliance in memory. A nil Network is the machine's own.
//
// It carries what passes between nodes, their readers and their operators' commands. Mail, ACME,
// databases, served desks and the observer's fetches always use the machine's network.
package network
