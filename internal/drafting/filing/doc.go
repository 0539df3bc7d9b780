// Package filing writes what a city must file elsewhere, such as its record of processing
// activities, from the records that it has declared.
//
// A [Kind] is data: one file of items and the fields that fill them, as docs/reference/filing-format.md describes.
// [Kind.Fill] gives a [Filing], which has the rows and lists its gaps, each with the fields that
// would close it.
//
// # What it does not do
//
// It invents nothing: a value that was not said, or that has no exact counterpart, is a gap. It
// cuts nothing that is too long. It reads no files and no clock, verifies no record, and sends
// nothing to an authority.
package filing
