// Package inbox is a mail server for tests. [Start] runs one on a loopback port until the test ends.
// It speaks no TLS, and passes nothing on.
package inbox
