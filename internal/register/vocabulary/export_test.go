package vocabulary

// Suggest returns up to 3 terms of a scheme that are close to a misspelled word, closest
// first.
func Suggest(scheme Scheme, wrong string) []Term {
	return suggest(builtin.table(scheme).terms, wrong)
}
