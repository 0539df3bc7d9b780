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
// [AsRuled], which knows none of this.
//
// # Detours that hide nothing
//
// If one revision would weaken, then of two revisions with the same result one weakens too.
// A test tries this for each group of related fields, and the next section lists the exceptions.
//
//   - A record that points to another data use or assessment is compared through the link.
//   - A new record is compared with those that it replaces, and with the last withdrawn record of
//     the same name (see [NameKey]). So is a record that gets such a name by an amendment.
//   - A renamed retention item is compared with the one that went, and so is the precision of a
//     site that takes another's place in the list.
//   - Leaving out a ranked value, a deadline or a retention period weakens, so a city can't reach
//     a weaker value in two neutral steps.
//   - Calling a record of one's own a copy weakens, and all of the record is still compared.
//   - Naming a source for a record that had none weakens, because an import may fill in its blanks.
//   - A revision with more to compare than the limits allow weakens.
//   - Withdrawals and reinstatements are compared like amendments.
//   - A cell of the city's own table that comes, goes or differs is a change. If its field could
//     weaken, its effect is [NotCompared]. Cells don't count towards the limits.
//   - An imported purpose or term without a code that is rewritten is one change, which weakens.
//
// # What it does not do
//
// It does not understand prose. A reworded text is neutral, unless the words are a promise: then
// any change weakens, even one that mends a typing error. It does not connect a new
// record to an old one that has another name or still stands, unless a link or "replaces" does.
// Only a withdrawn record's last name counts, and only in that record's own language.
// Withdrawing a system is neutral, even if the city goes on using it or publishes it as a copy.
// Filling in an empty list is neutral for as long as a record names a source.
// Giving a scope to a commitment that had none is neutral.
// An item of a list is compared with one that goes only if both happen in the same revision. So an
// item that leaves or is renamed, and comes back later, counts as new.
// A list of sites in attachments weakens only by its number of places, which the body states. What
// its files say is counted, with the names of the first places, and is neutral.
// A yearly report promises nothing, so its changes are neutral. A city that corrects its account
// downwards must not look worse than one that leaves it wrong.
// The number of devices that identify nobody is neutral.
// Narrowing access to some public bodies and then banning those strengthens twice, although the
// record then says nothing of the others.
// A data use that was called a copy from the start is told as another body's, even if one of the
// city's own systems names it.
// A revision that breaks a rule of publication may hide a weakening; an audit reports that rule.
// A value that is shown again after it was withheld is not compared with the one before.
// A weakening is marked when it is announced. Bringing it forward is not marked again if that
// happens through a link or a reinstatement, or together with a strengthening. Whether its day
// had come is judged by the city's own clock.
// It can't compare with an erased body, and says so. It can't tell whether a fixed period is
// shorter than "until" a date or an event, and lists that step as neutral.
package changes
