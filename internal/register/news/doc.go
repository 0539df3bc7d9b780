// Package news tells an update of a table as one item: what it adds, drops and changes, with its
// most telling rows first. The officer's preview, the update's notice, the pages, the feed and the
// monitor all take their counts and their order from here.
//
// [Weigh] sums up one revision and its changes. [Of] makes an [Item] of those of one update, and
// needs no body, so a caller loads only the records of the lines that it shows. [Line.Tell] words
// such a line.
//
// An order of erasure is one item too. [ErasureFinder] decides which entries belong to it, for the
// index and for the monitor.
//
// The same revisions always give the same item (I9). Readers count from the revisions, and never
// from the text of a notice.
//
// # What it does not do
//
// It judges no prose. A wider purpose of a system without a watched technology ranks as any other
// rewording, and an expansion that only a newly filled column admits is only counted.
package news
