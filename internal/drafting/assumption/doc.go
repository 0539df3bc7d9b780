// Package assumption carries the questions that nobody has answered about a table from its import to
// the signature.
//
// [Note] writes them into the drafts' unsigned notes, so that they outlast a draft's file being
// moved or split. [Of] reads them again, for office.Prepare. It also finds the watched technologies
// that a row's words name, and gives a system the code of one that a person has confirmed.
// [NoteOrigin] adds the note by which a new draft names its table and its run.
//
// It touches only records that are not published yet: a later code is a weakening, and stays one.
// It asks nobody, and reads no files.
package assumption
