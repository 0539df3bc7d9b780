// Package observing is an observer's loop: it reads each version of a register, compares it with the
// observer's log, publishes the differences, and notes that they are published.
//
// Fill in a [Run], call [Run.Recall] to learn what the log has, and then [Run.Replay]. Package
// observatory decides what differs and what is held. This package prints nothing.
package observing
