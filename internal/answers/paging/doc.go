// Package paging lets a reader go through a list in parts while the list changes.
//
// A position can't do that, and neither can the last row's place in the order: an amendment, an
// anchor or a new day may move any row past it. So the next part is the first rows that the reader
// has not got. The reader carries a bookmark, which is the number of the rows so far and the sum
// of their keys. If the list still begins with those rows, nothing else is needed. Otherwise a
// bounded Memory (I8) says which they were.
//
// The package knows nothing of orders or of what a row is, and keeps no text.
package paging
