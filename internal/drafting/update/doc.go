// Package update holds a table that is brought again against the records that it declared, and
// makes the drafts of the difference. docs/importing.md is the guide for users.
//
//	result, err := update.Compare(in, opt, log, memory)
//	// Show result.Rows, ask for a reason, and ask about each missing row.
//	outcome, err := result.Drafts(choices)
//	// Save outcome.Memory, and have outcome.New and outcome.Changed signed.
//
// Package pairing finds the record of each row, changes.PairSites the site of each place, and
// changes.Explain says what an amendment changes.
//
// # Three sides
//
// A record says more than its row, because the officer has answered questions and made corrections.
// So a row is compared with what it said the last time, and only what differs from that goes into
// the record. The [MemoryFile] keeps what each table said, and which records are its own.
//
// Without that memory a record's first revision stands in for its row. If that revision was
// completed by hand, a value in it may never have been in the file, so no cell takes it away.
//
// A row is a system or a data use, and keeps the kind of its record. Names and comments here say
// "system" for both.
//
// # Invariants
//
//   - A file that is brought twice gives no draft the second time.
//   - Nothing is withdrawn, reinstated or taken off a list of places without a yes.
//   - With a person, a table that has published rows gains none without her yes for that row.
//   - No private row gets into a draft that is signed, and no erased one without a yes of its own.
//   - No cell replaces a field from which words were erased, with or without a yes.
//   - Neither an empty cell nor a lost column takes a value away.
//   - A cell that is not understood removes no code, and its row is not called unchanged.
//   - The cell of a withheld or corrected field is not restored.
//   - No withheld value gets into a draft, and no text or position into the memory.
//   - The memory counts a change as made only once the log has it.
//   - The same file, log and memory give the same result (I9).
//
// It does not read files, ask a node, number or sign.
package update
