package vocabulary

// Suggest returns up to 3 terms of a scheme that are close to a misspelled word, closest
// first.
func Suggest(scheme Scheme, wrong string) []Term {
	return suggest(builtin.table(scheme).terms, wrong)
}

// Aliases returns the other words that [Resolve] takes for this code. The slice is the caller's.
func (t Term) Aliases() []string {
	if t.row == nil || len(t.row.aliases) == 0 {
		return nil
	}
	return append([]string(nil), t.row.aliases...)
}
