// Package coordinates reads the points in people's tables. [Lookup] finds a coordinate system, and
// [System.Point] turns two cells into a latitude and a longitude. [ParseShape] splits a cell that
// holds both, or a whole geometry.
//
// A table seldom names its system. [Grids] lists the likely ones of a country, and [InCountry]
// tells which of them put the points where they belong.
//
// Latitudes and longitudes are in 1e-7 degrees of WGS 84. Degrees are read from their digits,
// without floats. Grids are converted by the formulas of IOGP Guidance Note 7-2, which is right to
// a few metres, and rounded to 1e-6 degrees. Processors differ in the last bits of a float; the
// rounding hides that unless a point lies within nanometres of the middle between two results.
//
// The formulas are here and not in a library, because the best one in pure Go lacks the Dutch, Swiss,
// Korean and Japanese grids.
//
// The package is pure. What it reads may be signed for ever, so a cell that has two readings is
// refused. Errors are short reasons for a report, and do not repeat the cell.
package coordinates
