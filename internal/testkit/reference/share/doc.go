// Share writes the programs' man pages and completions, laid out as in /usr/local/share.
// deploy/release.sh runs it on the machine that builds, whatever the targets are.
//
//	go run ./internal/testkit/reference/share FOLDER
package main
