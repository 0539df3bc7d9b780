// Package importer turns tables into drafts of declarations, and accounts for every row, column
// and cell.
//
// [Open] reads a file with package table, and completes a mapping for it with package mapping. The
// caller shows that mapping, and lets a person answer the open questions. [Input.Apply] then makes
// the drafts and a [Report].
//
//	in, err := importer.Open(importer.Table, data, opt)
//	// If in.Questions is not empty: in.Mapping.Answer(q, value), and Open again with opt.Mapping.
//	drafts, report, err := in.Apply(opt)
//
// The format "table" takes any table. The other formats are known registers: a mapping in the
// folder registers, and Go code for what a mapping can't say. docs/reference/columns.md says of each what becomes
// of its columns.
//
// [Input.Trace] is Apply for package update. It also tells which rows each system was made of.
//
// A cell of which the fields don't say all is signed as it is written, in Body.words (words.go).
//
// A value that is blank, says "NA", or is not understood leaves its field absent. It is kept on
// the draft (draft.Unknown) and counted in the Report. Where words had to be chosen (a summary
// from a first sentence, a name cut to its limit) the draft says so with a reason that begins with
// Confirm, so that a person looks. Texts are cleaned in one defined way (clean in text.go), because
// a log can never forget an invisible character or a person's address.
//
// Invariants of this package:
//
//   - The same bytes and options give the same drafts and report, in the order of the file (I9).
//   - Time and memory grow in step with the file, which package table bounds (I8).
//   - A field is filled only with what the row, the register as a whole, or the workspace says. No
//     personal address gets into a body.
//   - The publication rules refuse no draft. It may be incomplete, and is then labelled as that.
//
// It does not fetch, write files, number, sign or publish.
package importer
