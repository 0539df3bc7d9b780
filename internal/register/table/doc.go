// Package table turns the bytes of a file into heads and cells. Call [Read], find a column with
// [Table.Column], and ask each [Row] for its cell:
//
//	t, err := table.Read(data, table.Options{Country: "KR"})
//	if err != nil {
//		return err
//	}
//	name := t.Column("name")
//	for _, row := range t.Rows {
//		fmt.Println(row.Line, row.Cell(name))
//	}
//
// Read knows a container by its content. Every line is the header, a row, or listed in
// [Table.Left] with a reason. Where two readings fit, Read returns an [AmbiguousError] and does not
// guess, because a garbled name that was signed can't be taken back.
//
// The package is pure. It knows nothing of cities, and gives no meaning to a cell. docs/reference/table-files.md has
// the rules and the limits.
//
// x/text decodes texts, and package geopackage reads the files that need a database. Two readers
// are our own, because the libraries lose rows without a word:
//
//   - Workbooks. The row iterator of excelize returns half of a cut sheet without an error, and gives
//     no cell's type or style. Its calls for styles, merges and hidden columns build the whole sheet
//     in memory.
//   - CSV. Once encoding/csv allows a quote inside a cell, as in 5" pole, it also lets an open quote
//     swallow the rest of a file. It knows no line that ends in a lone CR.
package table
