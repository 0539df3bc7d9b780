// Package withholding lets a city commit to a value now and reveal it later (T-37).
//
// A revision leaves the field out, and lists it in Body.withheld with the SHA-256 of these six lines. Each ends in a newline:
//
//	cityproof-withheld/v1
//	000102030405060708090a0b0c0d0e0f     16 random bytes, the salt
//	dep/17                               the subject
//	1                                    the revision that first has this hash
//	deployment.units                     the field's path
//	{"deployment":{"units":12}}          a canonical body with only that field
//
// A list on the path keeps only the item that the path names. The officer keeps the six lines as a file, so sha256sum
// checks it. Later revisions repeat the hash, until one shows the value and gives salt and revision in Body.revealed.
//
// A match proves that the city committed to this value then. It does not prove that the value was true, and nothing here
// forces a city to reveal it. The package checks no signatures.
package withholding
