// Package https encrypts a node's public ports, with certificates from files or from an authority that
// speaks ACME (RFC 8555). Without either the ports stay plain, for a proxy in front.
//
// A node calls [Open] once, and runs [Certificates.Keep] while it serves. The founding of a pilot calls
// [Try] before it writes anything.
//
// The package does not encrypt gossip, which uses the key that the registry names.
package https
