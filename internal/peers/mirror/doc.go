// Package mirror keeps full, checked copies of other cities' logs, and cosigns what it durably holds. Package
// tileserver serves them.
//
// It believes no source. Entries count once they are proven into a head that the log
// signed; a body, once it has the hash that a signed statement commits to. A body that
// no source gives keeps a head from being cosigned, unless a notice in the log itself
// says that it was erased. Such a body is kept for 14 days by the log's own time, so
// that nobody hides anything in a hurry, and then taken off the disk (T-36). An urgent order
// does not wait, and neither does one by a town that has left a pilot.
//
// Damaged data is never served. Readers and the scrub find it, and it is mended by hash from other nodes.
// Each log is limited in bytes and time (T-45), so a slow source delays no other log.
package mirror
