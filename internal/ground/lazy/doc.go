// Package lazy compiles a regular expression when it is first used.
//
//	var word = lazy.Regexp(`^[a-z]+$`)
//
// takes the place of regexp.MustCompile at package level. That runs at the start of every command,
// although most commands use none of the expressions. A wrong expression panics at its first use,
// so each needs a test that reaches it.
package lazy
