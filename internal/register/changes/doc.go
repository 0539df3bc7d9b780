// Package changes says what a revision changes, whether that weakens or strengthens people's
// protection, and tells it in plain sentences.
//
// Call [Explain] with a statement, its body and the [History] of its log, or [ExplainBatch] for
// statements that are not in the log yet. An [Overlay] does that for one batch after another.
// [Group] and [Line.Sentence] then tell the changes, and [Change.Edits] shows a changed text word
// by word. No page or command has an effect or a sentence of its own for a change.
//
// Changes hold no words of ours, so they can be stored once and told in any language. [Table]
// decides their effect. The same bodies always give the same changes (I9), and their number and
// size are bounded whatever a body holds (I8).
//
// # Readers and rules
//
// For readers a change weakens only if the city now does more to people, or promises them less, than
// it had said. Saying more is not doing more. So the first answer of an import is marked as Stated, and
// does not weaken. Nor does a corrected start, a term that another implies, or an assessment that goes
// after its system. Readers also get every list of places paired by [PairSites], and counted for
// [CountPlaces].
//
// Rules read [AsRuled], which knows none of this, because published scores must reproduce.
//
// # What it does not do
//
// It does not understand prose. Otherwise, if one revision would weaken, then of two revisions with
// the same result one weakens too; a test tries this for each group of related fields.
// docs/reference/weakenings.md lists those detours, and every known exception.
package changes
