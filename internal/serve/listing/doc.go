// Package listing holds the rows of a page as data. [Fetch] takes the [Part] that a reader asks for,
// and [Rows] does so without holding a whole long list in memory.
// An [Export] writes a [List] as CSV, JSON, a
// workbook, a feed (RFC 4287) or a calendar (RFC 5545). A list with a [Tally] can be counted, and an
// [Axis] turns the counts into a [Chart].
//
// It knows no list's columns. To add one, append its name to List.Later and its value to Item.Cells
// where that list is made, and every table format has it.
package listing
