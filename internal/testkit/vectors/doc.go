// Package vectors runs the txtar test vectors of the parsers in tlog. It is for tests only, and defines their flag -update.
//
// Each file of an archive is one vector, named accept/… or reject/…. Lines that begin with a double quote are JSON
// strings: joined, they are the input. The others are "key: value": what the parser must find, or the Go parser's error.
package vectors
