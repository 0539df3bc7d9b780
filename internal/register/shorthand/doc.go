// Package shorthand turns an officer's short YAML files into drafts. One file is one batch;
// a camera network with its data use and assessment takes about fifty values. FORMAT.md is
// the officer's reference. Package draft has the long form.
//
// Short names and one-line forms are tables (table.go, forms.go). Every field can also be
// written in a structured form.
//
// Invariants: nothing is guessed or cut. Scalars are read as text and parsed by the field's
// type. An ambiguous one-line form is an error. Defaults come only from the workspace file
// or the same record, and `validate --expand` shows them. All problems of a file are
// reported at once, each with its line and a remedy.
//
// The package reads files only through Files. Package publication checks whether a
// declaration is complete.
package shorthand
