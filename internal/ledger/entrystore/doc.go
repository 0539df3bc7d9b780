// Package entrystore keeps the entries of a log in append-only files of entry bundles (c2sp.org/tlog-tiles), beside the
// database: an entry's bytes are written once, and a bundle is read as one range of a file. In Pebble each byte would be
// written at least twice, to the write-ahead log and to a table, and again with every compaction.
//
// The database decides which entries exist: the caller's batch records where they end. After a crash, bytes past that
// end are ignored and overwritten (I1, I3). Append makes entries durable by syncing the file. For small commits it
// saves that sync by putting copies into the batch, which a later sync drops. Bytes before the end never change, except
// when Mend restores them. So readers need no lock, and a backup can link a full file.
//
// The package checks no hashes; package logstore compares entries with the tree. ../pebbledb/FORMAT.md describes the
// files and records.
package entrystore
