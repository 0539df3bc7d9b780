// Package erasure works out an order to erase, for the command and the desk. It prints nothing, asks
// nothing and signs nothing.
//
// Call [Find] first. It returns the revisions that the officer may choose from, what quotes the chosen
// ones, and the duties that rest on each. [FindColumn] does that for a table's column. [Plan] makes her choice into
// drafts, which go to office.Prepare as the source of an office.ErasureAct. It reads nothing, so call it again whenever she changes her choice.
// Afterwards, [Traces.Search] names the files of her folder that still have the text.
//
// Damage in another record must not hold up a court's order. So whatever could not be searched is a
// [Warning], and no error.
package erasure
