// Package trillianstore keeps logs in an SQL database and Trillian, so that one of several machines can write them.
//
// One row for each log decides. A transaction moves it from one size to the next, together with the entries' files. Only
// then is Trillian told, because it writes parts of a batch. Trillian computes the root again, and the commit ends when both
// roots agree. The row keeps the last commit's entries, so the next writer can finish what a dead one had decided.
//
// The row also holds the lease. Taking it draws a new epoch, and every write names the epoch. So a former writer can store
// nothing, and therefore shows no new signature (invariants I2 and I4). The clock only decides when another machine may try.
//
// The database is PostgreSQL or MariaDB. A write counts once it is confirmed. With a synchronous standby or in a Galera
// cluster it then survives the loss of one server (I1). postgres.sql describes the tables.
//
// The package checks no signatures. Whoever can write to the database is trusted as much as the node's own disk.
package trillianstore
