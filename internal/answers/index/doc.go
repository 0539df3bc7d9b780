// Package index derives a SQLite database from logs, and answers questions about any day from it. docs/reference/sql.md describes
// the tables and the decisions.
//
// Step and Update follow the logs. They take only what an audit accepts: entries under a signed head, signed by a key
// that is valid at their index, in their subject's chain, with the body that they commit to. Read gives a View for typed
// queries, Query runs a reader's own SQL, and Export and Download make a copy for other programs.
//
// Invariants: I6 (nothing that is signed depends on the index: it may be deleted at any time), I8, I10.
//
// It does not run the publication rules, judge obligations, or decide whether a head is final.
package index
