// Package app holds what the commands share: the process's streams and clock, exit
// codes, key files, the user's saved root.json, and connections to nodes.
package app
