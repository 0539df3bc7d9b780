// Package tablelives is a test: it draws the lives of a town's tables, and brings them to a real node through
// scripts, a terminal, drafts and the desk. Rows and columns change, officers and folders come and go, words
// are erased, and the tray is lost or restored. People press every "Tick all".
//
// After each step, no signed byte has a word of a private or undecided cell, and no row has two standing
// records. After each run that leaves nothing open, each decided cell is what the register says.
//
//	go test ./internal/testkit/tablelives                         a few lives
//	go test ./internal/testkit/tablelives -seeds 200 -steps 30    more of them, for longer
//	go test ./internal/testkit/tablelives -first 77 -seeds 1 -v   one again, with all that the programs say
//
// The history follows from the seed. A failure names it, and lists the steps of that life.
package tablelives
