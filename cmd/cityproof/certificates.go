package main

import (
	"crypto/x509"
	"os"
	"runtime"

	"golang.org/x/crypto/x509roots/fallback/bundle"
)

// bringCertificates gives Mozilla's to a machine that has none, such as our container. Importing package
// fallback would parse them at the start of every command and of every served desk.
func bringCertificates() {
	if _, err := os.Stat("/etc/ssl/certs"); err == nil || runtime.GOOS != "linux" {
		return
	}
	pool := x509.NewCertPool()
	for root := range bundle.Roots() {
		if cert, err := x509.ParseCertificate(root.Certificate); err == nil {
			pool.AddCertWithConstraint(cert, root.Constraint)
		}
	}
	x509.SetFallbackRoots(pool) // Any that the system has elsewhere still come first.
}
