// Package userfile reads a file that a person names, and refuses one that is too large before it
// reads it.
//
// Call Read for bytes that count as they are, and ReadText for a text that package textfile
// normalises next. ReadFrom is the one function behind both; call it for a file that is open
// already, or for standard input. A pipe has no size, so it is read up to the limit. Each returns a
// *TooLargeError that names the size and the limit.
package userfile
