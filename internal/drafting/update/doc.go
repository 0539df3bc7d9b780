// Package update holds a table against its card and its records, and makes the drafts of the
// difference and the next card. docs/importing.md is the guide for users.
//
//	err := update.Link(log)
//	result, err := update.Compare(in, opt, log, memory)
//	review, err := result.Review(language, choices)
//	// Show the review unless result.WhyReview(choices) is empty, and ask for ticks and a reason.
//	outcome, err := result.Drafts(choices)
//	outcome.Conclude(name, isNamed, decisions)
//	err = outcome.NoteDrafted()
//	// Save outcome.Memory, and number outcome.New and outcome.Changed.
//	next, err := outcome.Run.Apply(log.Card, drafts, files, now)
//	// Store next, and then have the drafts signed.
//
// Package pairing finds the record of each row, changes.PairSites the site of each place, and
// changes.Explain says what an amendment changes.
//
// # Cards
//
// A [Card] has what a town has decided about one table: its mapping, its records and its declined
// rows. A [Run] is what one reading of the table adds to that. CARD.md has the format of both.
// The [MemoryFile] has only the rows for filings, the folder's noes, and what releases up
// to 0.8.0 noted.
//
// # Three sides
//
// A record says more than its row, because the officer has answered questions and made corrections.
// So a row is compared with what it said the last time, and only what differs from that goes into
// the record. The card names the revision that the table last wrote, and has the row only where it
// said something else.
//
// A table's first card adopts the records that an earlier release has imported. Unless the memory
// knows such a row, the record's first revision stands in for it. If that revision was completed by
// hand, a value in it may never have been in the file, so no cell takes it away.
//
// A row is a system or a data use, and keeps the kind of its record. Names and comments here say
// "system" for both.
//
// # Invariants
//
//   - A file that is brought twice gives no draft the second time.
//   - A [Review] has every value that the drafts add or remove. The drafts of a run that needs one are marked
//     as unreviewed until the choices say that it was read.
//   - Only a whole public file withdraws without a yes, and only what a run has withdrawn comes back without one.
//   - A row with a [Doubt] gets into no draft until the choices settle that doubt.
//   - No private row gets into a draft that is signed, and no declined or erased one without a yes of its own.
//   - No cell replaces a field from which words were erased, with or without a yes.
//   - An emptied cell takes its value away, and a lost column does not.
//   - A changed cell that is not understood replaces its old code by its words. If the record needs a
//     code, the change waits.
//   - The cell of a withheld or corrected field is not restored.
//   - No withheld value gets into a draft or a card's rows, and no cell into a card or the memory.
//   - A card's noes count at once. A yes or a change that comes with drafts counts once the log has them.
//   - The same file, log, cards and memory give the same result (I9).
//
// It does not read files, ask a node, number or sign.
package update
