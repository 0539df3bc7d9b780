// Package app holds what the commands share: the process's streams and clock, exit codes, key
// files, the user's settings, and the flags that name a node or a register.
//
// It adds flags and printing to package connect, which [App.Session] hands to a command.
package app
