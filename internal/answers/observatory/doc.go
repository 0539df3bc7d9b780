// Package observatory follows public registers that others keep, and decides what an observer
// publishes of them. docs/observing.md is the guide for users.
//
// A [Store] fetches the files of one source, and joins the pages of a register that answers in
// parts. [Source.Read] turns a file into rows.
// [State.Compare] holds the rows against the records in the observer's log and returns drafts.
// The log is the only account of what was published, so an interrupted run can be repeated.
//
// # Rules
//
// Most differences between two files come from whoever scraped the register.
// docs/reference/observed-sources.md has the numbered rules that hold them back.
//
// A row with a held cell is not published until a person decides, and then has the day of its
// [Sighting]. Every read is bounded (I8).
// A reading that publishes no row leaves its day in one notice; see [Source.ReadNotice].
//
// # What it does not do
//
// It does not sign or send. It can't tell a scraper's mistake in one or two rows from an act.
package observatory
