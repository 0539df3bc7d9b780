// Package shorthand turns an officer's short YAML files into drafts. One file is one batch;
// a camera network with its data use and assessment takes about fifty values. docs/shorthand.md is
// the officer's reference. Package draft has the long form.
//
// A file has only ordinary keys: the fields under their own names, and the short names of
// table.go. Schema describes them for editors. Package oneline rewrites the files of the first release.
//
// Invariants: nothing is guessed or cut. Scalars are read as text and parsed by the field's
// type. Defaults come only from the workspace file or the same record, and
// `validate --expand` shows them. All problems of a file are reported at once, each with its
// line and a remedy.
//
// The package reads files only through Files. Package publication checks whether a
// declaration is complete.
package shorthand
