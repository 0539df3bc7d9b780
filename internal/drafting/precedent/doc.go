// Package precedent holds the guessed meanings of a table's columns against what the city has
// published of its rows. Only one folder knows which columns an officer kept private, but every
// folder can read the log, and a guess may not go beyond what that shows.
//
//	verdict := precedent.Judge(table, mapping, log, open)
//	verdict.Apply(mapping)
//
// Three rules decide each open column:
//
//  1. A column that has more than half of a published field's values gets that meaning, and the
//     header under which they were published. Of two such columns, the guessed one wins.
//  2. Otherwise a guess stands if the table filled that field before, and no other column has the
//     field's values.
//  3. Every other filled column stays private.
//
// Cells are compared row by row. Two columns of yes and no have the same values, and differ only in
// which rows have them.
//
// It does not pair rows with records, which package update does, and it reads no files.
package precedent
