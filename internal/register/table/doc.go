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
package table
