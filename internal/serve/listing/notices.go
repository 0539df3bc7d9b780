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

// columns returns the heads of a table's last columns, one for each notice, and the cells that every
// row has in them. A table without rows has the text in the head, because programs would count a
// row that held it.
func (n Notices) columns(hasRows bool) (heads []string, cells []any) {
	for _, one := range n.holding() {
		if !hasRows {
			one.name += ": " + one.text
		}
		heads, cells = append(heads, one.name), append(cells, one.text)
	}
	return heads, cells
}
