// Package console runs a program at a pseudo-terminal of Linux, and types its answers. A test of a
// program's main package calls [Main] in its TestMain, and then [Interrupt].
package console
