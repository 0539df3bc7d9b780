// Package rootsummary prints a version of root.json for those who must sign or trust it. The commands
// of the secretariat and those of a node's operator show it alike.
//
// It verifies nothing: package root does.
package rootsummary
