package alliancetest

import (
	"crypto"
	"crypto/ed25519"
	"crypto/mldsa"
	"crypto/sha256"
	"io"
	"sync"
	"testing"
)

// The tests of one program found the same cities again and again, so each key is derived once.
var edKeys, pqKeys sync.Map // by name

// remembered returns what a table holds for a key, or else computes and keeps it.
func remembered[V any](table *sync.Map, key any, compute func() (V, error)) (V, error) {
	found, _ := table.Load(key)
	if value, ok := found.(V); ok {
		return value, nil
	}
	value, err := compute()
	if err == nil {
		table.Store(key, value)
	}
	return value, err
}

// Key derives the Ed25519 key of a name: "nl-kanaalstad log", "root 1". Callers must not modify it.
func Key(name string) ed25519.PrivateKey {
	key, _ := remembered(&edKeys, name, func() (ed25519.PrivateKey, error) {
		seed := sha256.Sum256([]byte("cityproof test key " + name))
		return ed25519.NewKeyFromSeed(seed[:]), nil
	})
	return key
}

// Public returns the public side of Key.
func Public(name string) ed25519.PublicKey { return Key(name).Public().(ed25519.PublicKey) }

// repeatable signs without the random bytes of ML-DSA: what a test founds, and so its seeds, are the same in every run.
type repeatable struct{ *mldsa.PrivateKey }

func (r repeatable) Sign(_ io.Reader, msg []byte, opts crypto.SignerOpts) ([]byte, error) {
	return r.SignDeterministic(msg, opts)
}

func pqKey(t testing.TB, name string) crypto.Signer {
	t.Helper()
	key, err := remembered(&pqKeys, name, func() (*mldsa.PrivateKey, error) {
		seed := sha256.Sum256([]byte("cityproof test key " + name + " ml-dsa-44"))
		return mldsa.NewPrivateKey(mldsa.MLDSA44(), seed[:])
	})
	if err != nil {
		t.Fatal(err)
	}
	return repeatable{key}
}
