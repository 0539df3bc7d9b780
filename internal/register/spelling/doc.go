// Package spelling says which spellings people mean as the same word, and how they sort names.
//
// To search, index each text as its [Tokens], and keep the [Words] of all texts in a [List]. [Parse]
// cuts what a reader typed into terms, and [List.Readings] says for which tokens each term stands.
// [List.Near] offers words for a term that finds nothing. A [Label] is a short text that is
// searched without an index, and a [Text] is a long one. A [Finder] says whether a word itself stands
// in a text, which is what a proof of absence denies.
//
// Sort names with [Compare], or with [SortKey] if the list is long or lies in a database.
//
// The package has no dictionary and does not know a text's language. So it can't tell a part of a
// compound from a chance match, and goes by the number of letters; see [List.Readings].
package spelling
