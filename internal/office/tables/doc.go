// Package tables opens an officer's table, recalls what its columns mean, compares it with the
// published records, and saves what the folder remembers of it. The desk and the import command both
// begin with [New]. It asks nobody, and signs nothing.
package tables
