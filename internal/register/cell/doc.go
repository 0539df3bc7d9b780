// Package cell reads single cells of people's tables: ask [Said] whether a cell holds anything,
// then read it with [Count], [YesNo], [Date], [Duration] or [Retention]. [Items] divides a list.
// [TypedDate] reads a date that a person has typed, by the habit of a country.
//
// It knows Arabic, Chinese, Dutch, English, French, German, Japanese, Korean, Portuguese and
// Spanish, by the words in words.txt. What it reads may be signed for ever, so a cell that has two
// readings is refused. Errors are short reasons for a report, and do not repeat the cell.
//
// Dates are read here and not by a library, because a cell may name only a year or a month, in any of
// those languages, and because nothing may choose between the two readings of 03/04/2023.
//
// The package is pure, and sees one cell at a time. What only a whole column can tell, such as the
// order of day and month, is the caller's to collect with [OrderOf] and [UnitIn].
package cell
