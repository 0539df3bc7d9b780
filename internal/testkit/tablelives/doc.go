// Package tablelives is a test: it draws the lives of a town's tables, and brings them to a real node through
// scripts, a terminal, saved drafts, typed records and the desk.
//
// Each cell and each point has a canary, which is a value that no other was given. The keeper adds, removes,
// renames, pastes, hides, colours and sorts, and a file may be cut or have shifted cells. People change folders,
// correct records by hand, and give old codes. The tray is lost or restored. No edit knows what the product checks.
//
// After each run the test holds three statements:
//
//  1. Each canary that the run has signed was in a published column of a public file, or was shown as going out in
//     a review that was approved. A working file's review has also shown each one that a record has lost.
//  2. A row that is marked or kept out is signed only by its own tick.
//  3. If the run has ended with 0, the register equals the file, but for rows that are kept out, have got no tick
//     or can't be read, and for corrections by hand. The first such run after the loss of a card is exempt.
//
// It does not draw erasures, withheld values, second signatures or changes of the answer under "public".
//
//	go test ./internal/testkit/tablelives                         a few lives
//	go test ./internal/testkit/tablelives -seeds 200 -steps 30    more of them, for longer
//	go test ./internal/testkit/tablelives -first 77 -seeds 1 -v   one again, with all that the programs say
//
// The history follows from the seed. A failure names it, and lists the steps of that life.
package tablelives
