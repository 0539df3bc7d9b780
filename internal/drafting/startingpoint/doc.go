// Package startingpoint makes a draft from a record that exists: another city's, a template, or the
// city's own.
//
// What the draft takes over is decided by the lists in kept.go. A field that is on no list is
// dropped, so a new field of the schema is dropped until somebody decides otherwise. Of another
// city's record the lists keep the method, and none of its facts, results or verdicts.
//
// A list can't see what a free text says. So [Texts] gives the texts to an officer to read, and
// [Named] finds the other city and its organisations in them. A text is never marked as being in a
// language that it is not in: the publication rules refuse the draft until it is translated.
//
// The package reads no files and no clock, and does not verify the original.
package startingpoint
