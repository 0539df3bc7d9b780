// Package verifier holds the program that checks receipts in a reader's browser, and the markup that starts it: the
// proof line of a record, the form of the verify page, and the standalone verifier.
//
// The markup always says "not checked yet". Only the script says more, after computing it (invariant I10). The script's
// source is in src, and README.md says how it is built and tested. This package verifies nothing itself and serves
// nothing: package web serves Files.
package verifier
