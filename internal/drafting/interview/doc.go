// Package interview holds the questions that the desk asks an officer, and turns the answers into drafts.
//
// The drafts are the only state. A question names a field, or has options that each stand for a few fields, so the same
// questions show a new draft, a file that somebody edited by hand, and a published record that is to be changed.
//
// Four rules decide about every field:
//
//   - The interview asks what residents ask, in the order of the public page.
//   - No promise is answered in advance. Only facts about the office are filled in.
//   - What is filled in or derived is shown before signing, unless it is the stricter reading.
//   - Every other field can be reached under "all details", where the questions come from the schema.
//
// A [Table] is a file of many systems. Its rows share questions, as shape.go describes.
//
// To add a question, write it into the fitting page and add the message "desk.q.ID". The messages "desk.q.ID.hint" and
// "desk.q.ID.OPTION" are used if they exist.
//
// The package reads no files and no clock, and signs nothing.
package interview
