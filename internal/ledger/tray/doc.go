// Package tray keeps the complaints that a city's node has taken, and hands their daily lists to the log.
//
// Each complaint is one file that holds only its text:
//
//	2026-11-14/dep-17-<hash>
//
// The names alone make a day's list, so the same day always gives the same entry, also after a text was erased. The log
// ignores a repeated entry. The tray therefore stores nothing about what it has listed: after a start it offers every day again.
//
// A ticket is given only for a durable file (I1), and quotas bound the files (I8). Salts and the senders' networks stay in
// memory, until their day ends. The package does not check who may read.
//
// A Box holds what waits for a second signature: an act at the registry's node, or a batch at a city's.
package tray
