// Package hostname gives a host name the one spelling in which it is compared. Call [Spell].
//
// People write Werkplek.Súdwâl.example.:443 where a browser sends werkplek.xn--sdwl-doa5l.example in
// Host, Origin and the TLS handshake (UTS 46, as the WHATWG's URL standard applies it). The package
// looks nothing up. The origin of a log is signed, and is never spelled anew.
package hostname
