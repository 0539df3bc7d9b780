// Package help is the command "help" of both programs. It prints the help of a command, a page of
// the embedded manual as wrapped text, or the results of a search in the manual.
package help
