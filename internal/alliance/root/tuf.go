package root

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"time"
)

// The types below are the part of TUF's root metadata that root.json uses. Their fields stand in the order in which
// the file has them.

const specVersion = "1.0.31"

type tufFile struct {
	Signatures []tufSignature `json:"signatures"`
	Signed     tufSigned      `json:"signed"`
}

type tufSignature struct {
	KeyID string `json:"keyid"`
	Sig   string `json:"sig"` // hexadecimal
}

type tufSigned struct {
	Type               string            `json:"_type"`
	Terms              Terms             `json:"cityproof"`
	ConsistentSnapshot bool              `json:"consistent_snapshot"`
	Expires            time.Time         `json:"expires"`
	Keys               map[string]tufKey `json:"keys"`
	Roles              struct {
		Root struct {
			KeyIDs    []string `json:"keyids"`
			Threshold int      `json:"threshold"`
		} `json:"root"`
	} `json:"roles"`
	SpecVersion string `json:"spec_version"`
	Version     int64  `json:"version"`
}

type tufKey struct {
	Type  string `json:"keytype"`
	Value struct {
		Public string `json:"public"` // hexadecimal
	} `json:"keyval"`
	Scheme string `json:"scheme"`
}

func newTUFKey(pub ed25519.PublicKey) tufKey {
	k := tufKey{Type: "ed25519", Scheme: "ed25519"}
	k.Value.Public = hex.EncodeToString(pub)
	return k
}

// keyID returns TUF's name of a key: the SHA-256 of its canonical JSON.
func keyID(pub ed25519.PublicKey) string {
	b, _ := json.Marshal(newTUFKey(pub)) // three ASCII strings: it can't fail, and the result is canonical
	return Hash(sha256.Sum256(b)).String()
}
