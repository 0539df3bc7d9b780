package listing

// Notices are sentences that limit a whole list. Each is empty unless it holds.
type Notices struct {
	// Incomplete says that rows may be missing.
	Incomplete string `json:"incomplete,omitempty"`
	// Stale says when the list's sources were last heard, if that is too long ago.
	Stale string `json:"stale,omitempty"`
}

// notice is the name of a key or a column, and its text.
type notice struct{ name, text string }

func (n Notices) holding() (all []notice) {
	for _, one := range []notice{{"incomplete", n.Incomplete}, {"stale", n.Stale}} {
		if one.text != "" {
			all = append(all, one)
		}
	}
	return all
}

// appendTo gives a table a last column for each notice. A table without rows has the text in that
// column's head, because programs would count a row that held it.
func (n Notices) appendTo(columns []string, rows [][]any) []string {
	for _, one := range n.holding() {
		if len(rows) == 0 {
			one.name += ": " + one.text
		}
		columns = append(columns, one.name)
		for i := range rows {
			rows[i] = append(rows[i], one.text)
		}
	}
	return columns
}
