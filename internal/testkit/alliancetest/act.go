package alliancetest

import "crypto"

// Named returns the private keys of these names.
func Named(names ...string) []crypto.Signer {
	var keys []crypto.Signer
	for _, n := range names {
		keys = append(keys, Key(n))
	}
	return keys
}

// Secretariat and Holders are as many keys as must sign for the secretariat and for the root holders.
func Secretariat() []crypto.Signer { return Named("secretariat 1", "secretariat 2") }

// Holders are the root keys that are enough.
func Holders() []crypto.Signer { return Named("root 1", "root 2", "root 3") }
