// Package limits holds only a test, which compares each number in docs/limits.md with the constant
// that its row names. To add a limit, add a row there.
package limits
