// Package pairing finds which row of a table continues which record. An observer's reading of a
// register and a city's update of its own spreadsheet both ask it.
//
// A row goes by its id. Without one that a record has, it goes by what it says: by all its cells, by
// a name or a description that no other row of its organisation has, or by most of its cells. The
// order of the rows decides only between rows that nothing else tells apart. Time grows in step with
// the rows (I8).
//
// It does not compare what it has paired, and it does not pair places. Package changes does both.
package pairing
