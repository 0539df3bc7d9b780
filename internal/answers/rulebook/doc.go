// Package rulebook says what the members of an alliance owe, and how well they keep it. docs/reference/rule-book.md describes the rules' format.
//
// A Book is data: one file for each rule, with a sentence, a query of the index and test cases. A Judge runs the book that is
// in force on a day. That gives Marks, an Account for each member, and the Scorecard.
//
// Invariants: I6 (nothing that is signed depends on it), I8, I9 (the same logs give the same marks on any machine).
//
// It does not verify logs, which the index has done, and it publishes nothing.
package rulebook
