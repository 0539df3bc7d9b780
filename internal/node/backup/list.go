package backup

import (
	"bytes"
	"crypto"
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/rescue"
)

// The parts of a backup. All but the logs are encrypted copies.
const (
	partLogs     = "logs"
	partKeys     = "keys"
	partRootKeys = "root-keys"
	partDesks    = "desks"

	partComplaints = "complaints"
)

// allParts returns them in the order in which a round saves them.
func allParts() []string {
	return []string{partLogs, partKeys, partRootKeys, partComplaints, partDesks}
}

// listContext precedes what a list's signature covers.
const listContext = "cityproof backup list 1\n"

// list says what a folder holds. Whatever it does not name does not count.
type list struct {
	Version int `json:"version"` // 1
	// Serial is that of the newest copy.
	Serial int `json:"serial"`
	// Logs is nil before their first backup.
	Logs *rescue.Saved `json:"logs,omitempty"`
	// ReplacesEarlier says that the folder still has a backup of a release up to 0.9.0, which goes once this one is whole.
	ReplacesEarlier bool `json:"replaces_earlier,omitempty"`
	// DesksSeen is when the desks last were as their newest copy has them.
	DesksSeen time.Time `json:"desks_seen,omitzero"`
	Copies    []saved   `json:"copies"` // the oldest first
}

// saved describes one encrypted copy.
type saved struct {
	Part      string    `json:"part"`
	File      string    `json:"file"`
	Size      int64     `json:"size"`
	SHA256    string    `json:"sha256"`
	Made      time.Time `json:"made"`
	Recipient string    `json:"recipient"`
	// Registry is the origin of the registry of the pilot or grown host that wrote it. Each restore of a pilot changes
	// that. It is empty for any other node.
	Registry string `json:"registry"`
	// Of tells whether the node has changed since: see FORMAT.md.
	Of string `json:"of"`
	// Keys maps each file in a copy of root keys to its hash.
	Keys map[string]string `json:"keys,omitempty"`
	// Cities are those in a copy of the desks, and LeftOut the first few files that it lacks.
	Cities  []string `json:"cities,omitempty"`
	LeftOut []string `json:"left_out,omitempty"`
	// Lacks names the files and folders that were damaged. Earlier copies stand in for them.
	Lacks []string `json:"lacks,omitempty"`
}

// format returns a line with the public key and the signature, and then the JSON.
func (l list) format(signer *signingkey.Key) ([]byte, error) {
	body, err := json.MarshalIndent(l, "", " ")
	if err != nil {
		return nil, err
	}
	signature, err := signer.Signer().Sign(nil, append([]byte(listContext), body...), crypto.Hash(0))
	if err != nil {
		return nil, err
	}
	return fmt.Appendf(nil, "%s\n%s", base64.StdEncoding.EncodeToString(slices.Concat(signer.Public(), signature)), body), nil
}

var (
	errListDamaged = errors.New("its signed list is damaged or was altered")
	errOtherSigner = errors.New("its list is signed by another key")
)

// parseList verifies a list. signer is the name of the key that must have signed it.
func parseList(text []byte, signer string) (l list, _ error) {
	line, body, _ := bytes.Cut(text, []byte("\n"))
	head, err := base64.StdEncoding.Strict().DecodeString(string(line))
	if err != nil || len(head) != ed25519.PublicKeySize+ed25519.SignatureSize {
		return l, errListDamaged
	}
	key, signature := head[:ed25519.PublicKeySize], head[ed25519.PublicKeySize:]
	if !ed25519.Verify(key, append([]byte(listContext), body...), signature) {
		return l, errListDamaged
	}
	if nameOf(key) != signer {
		return l, errOtherSigner
	}
	if json.Unmarshal(body, &l) != nil || l.Version != 1 {
		return l, errors.New("its list needs a newer program")
	}
	for _, c := range l.Copies {
		if _, isCopy := serialOf(c.File); !isCopy {
			return l, errListDamaged
		}
	}
	return l, nil
}

// newest returns the last copy of a part, or nil.
func (l list) newest(part string) *saved {
	for i, c := range slices.Backward(l.Copies) {
		if c.Part == part {
			return &l.Copies[i]
		}
	}
	return nil
}

// holderOf returns the last copy of root keys that has a file, or nil.
func (l list) holderOf(name string) *saved {
	for i, c := range slices.Backward(l.Copies) {
		if c.Keys[name] != "" {
			return &l.Copies[i]
		}
	}
	return nil
}

// isNeeded reports whether a copy has the newest good state of anything.
func (l list) isNeeded(c saved) bool {
	return l.isNewest(c) || slices.ContainsFunc(l.standIns(*l.newest(c.Part)), func(s standIn) bool { return s.File == c.File })
}

// isNewest reports whether a restore unpacks all of a copy.
func (l list) isNewest(c saved) bool {
	for name := range c.Keys {
		if l.holderOf(name).File == c.File {
			return true
		}
	}
	return c.Part != partRootKeys && l.newest(c.Part).File == c.File
}

// without returns the list without the copies that are not needed and that drop chooses.
func (l list) without(drop func(saved) bool) list {
	whole := l
	l.Copies = slices.DeleteFunc(slices.Clone(l.Copies), func(c saved) bool { return !whole.isNeeded(c) && drop(c) })
	return l
}
