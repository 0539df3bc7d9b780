// Package finding is the work of a member that holds others to account. The commands and the desk
// both use it, so both say and refuse the same. It prints and signs nothing.
//
// A Case is a city's failed marks, and becomes findings to publish. A Register writes the letter that
// tells the city first, checks a city's node, and verifies a published finding or scorecard.
// Scorecard drafts a day's scores.
//
// The day on which a city was told is the author's own word. No log can prove that a letter
// arrived, so CheckTold can only compare that day with the author's own copies.
package finding
