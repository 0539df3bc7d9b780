// Package review says what an officer should read before she signs. The desk and the commands show its
// notes, and decide none of their own.
//
// [Notes] takes the numbered drafts, what they change, the city's records and the time. Its cost is linear
// in the drafts and in the records. It does not run the publication rules, which draft.Check does.
//
// To add a note, call add in a method that Notes runs, and write its message in every language.
//
// The package reads no files and no clock, so the desk reviews without a key and without its node.
package review
