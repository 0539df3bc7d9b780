package lazy

import (
	"regexp"
	"sync"
)

// Pattern is a regular expression that is compiled at its first use. It is safe for concurrent use.
// Calling it returns the compiled expression, for the methods that it lacks.
type Pattern func() *regexp.Regexp

// Regexp returns the Pattern of an expression.
func Regexp(expression string) Pattern {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expression) })
}

// Match is that method of regexp.Regexp.
func (p Pattern) Match(b []byte) bool {
	return p().Match(b)
}

// MatchString is that method of regexp.Regexp.
func (p Pattern) MatchString(s string) bool {
	return p().MatchString(s)
}

// FindString is that method of regexp.Regexp.
func (p Pattern) FindString(s string) string {
	return p().FindString(s)
}

// FindSubmatch is that method of regexp.Regexp.
func (p Pattern) FindSubmatch(b []byte) [][]byte {
	return p().FindSubmatch(b)
}

// FindStringSubmatch is that method of regexp.Regexp.
func (p Pattern) FindStringSubmatch(s string) []string {
	return p().FindStringSubmatch(s)
}

// Find is that method of regexp.Regexp.
func (p Pattern) Find(b []byte) []byte {
	return p().Find(b)
}

// FindAllString is that method of regexp.Regexp.
func (p Pattern) FindAllString(s string, n int) []string {
	return p().FindAllString(s, n)
}

// ReplaceAll is that method of regexp.Regexp.
func (p Pattern) ReplaceAll(b, with []byte) []byte {
	return p().ReplaceAll(b, with)
}

// ReplaceAllFunc is that method of regexp.Regexp.
func (p Pattern) ReplaceAllFunc(b []byte, with func([]byte) []byte) []byte {
	return p().ReplaceAllFunc(b, with)
}

// ReplaceAllString is that method of regexp.Regexp.
func (p Pattern) ReplaceAllString(s, with string) string {
	return p().ReplaceAllString(s, with)
}

// ReplaceAllStringFunc is that method of regexp.Regexp.
func (p Pattern) ReplaceAllStringFunc(s string, with func(string) string) string {
	return p().ReplaceAllStringFunc(s, with)
}
