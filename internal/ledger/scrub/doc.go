// Package scrub continually checks what a node has stored. It hashes every entry, tile, body and attachment once per
// period, at an even and bounded pace, so that damage is found while good copies still exist elsewhere (incident 2).
// Readiness and metrics show the damage that it or ordinary reads have found.
//
// The comparing itself is logstore.Checker and bodystore.Check, which fsck --deep uses too: this package only decides what
// is next and when. All other keys are read without a look at what they mean: Pebble compares the checksums of their blocks.
//
// Decisions:
//
//   - A cycle goes over entries, then tiles, then keys, and its place is kept in the database: a node that is restarted
//     every day gets through all the same. So are the keys of what is damaged; they are looked at first after a start.
//   - What looks damaged is looked at twice before anybody hears of it: what passed over a bus wrongly once, or was being
//     erased at that moment, is whole the second time.
//   - Damage leaves the list when a later look finds the thing whole. What only a read has found, and for which no key is
//     known, leaves after the next whole cycle that did not find it.
//   - It holds no snapshot, and iterators only for a moment, so that erasures need not wait.
//
// It calls Options.Mend for each damaged part, checks the part again, and retries every minute. It reads through the
// kernel's and Pebble's caches, so it finds damage under a cached page only after that page is evicted.
package scrub
