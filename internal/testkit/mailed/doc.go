// Package mailed gives tests a text file as mail, git, shells and editors hand it on.
//
// Range over Forms, and expect the same result for each.
package mailed
