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
// # Saying more
//
// A term that an imported purpose or legal basis gets beside its words is neutral, and marked as
// Stated. So is each empty field that is filled when an import with gaps becomes the city's own. A
// value that gets worse still weakens, and so do new recipients, access and capabilities. Rules read
// [AsRuled], which knows none of this. Nor does it know that a harder target strengthens, or
// that a revision whose earlier text is gone is not compared.
//
// # What it does not do
//
// It does not understand prose. Otherwise, if one revision would weaken, then of two revisions with
// the same result one weakens too; a test tries this for each group of related fields.
// docs/reference/weakenings.md lists those detours, and every known exception.
package changes
