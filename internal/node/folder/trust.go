package folder

import (
	"crypto/ed25519"
	"fmt"
	"math"
	"slices"
	"sync/atomic"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/policy"
)

// TrustFile lists who may publish until the city is in a registry. SIGHUP reloads it.
type TrustFile struct {
	path   string
	origin string
	vkeys  [][]string     // the log's current and next keys; the file must name one set
	policy *policy.Policy // the outside witnesses that the node asks, whatever the file says
	now    atomic.Pointer[receipt.Trust]
}

// OpenTrust reads the trust file of a log, which must name one of these sets of log keys.
func OpenTrust(path, origin string, vkeys ...[]string) (*TrustFile, error) {
	t := &TrustFile{path: path, origin: origin, vkeys: vkeys}
	return t, t.Reload()
}

// ReadTrust reads a trust file.
func ReadTrust(path string) (*receipt.Trust, error) {
	b, err := userfile.ReadText(path, receipt.MaxTrust)
	if err != nil {
		return nil, fmt.Errorf("reading trust: %w", err)
	}
	t, err := receipt.ParseTrust(textfile.Lines(b))
	if err != nil {
		return nil, fmt.Errorf("reading trust %s: %w", path, err)
	}
	return t, nil
}

// Reload reads the file again. After an error the old content stays in force.
func (t *TrustFile) Reload() error {
	trust, err := ReadTrust(t.path)
	if err != nil {
		return err
	}
	switch {
	case trust.Origin != t.origin:
		return fmt.Errorf("reading trust %s: it is for the log %s, this node runs %s", t.path, trust.Origin, t.origin)
	case !slices.ContainsFunc(t.vkeys, func(v []string) bool { return slices.Equal(trust.VKeys(), v) }):
		return fmt.Errorf("reading trust %s: its log_vkeys are not the keys that this node signs with: %q", t.path, t.vkeys)
	}
	trust.Policy = t.policy
	t.now.Store(trust)
	return nil
}

// Current returns the content that is in force. The caller must not change it.
func (t *TrustFile) Current() *receipt.Trust { return t.now.Load() }

// SetPolicy puts trust in force, and keeps its outside witnesses through every Reload. Call it
// before the file is shared between goroutines.
func (t *TrustFile) SetPolicy(trust *receipt.Trust) {
	t.policy = trust.Policy
	t.now.Store(trust)
}

// Policy returns the outside witnesses that the node asks, or nil.
func (t *TrustFile) Policy() *policy.Policy { return t.policy }

// Publisher returns the key with this id if it may sign the entry at index.
func (t *TrustFile) Publisher(id declaration.KeyID, index uint64) (ed25519.PublicKey, bool) {
	return t.now.Load().Publisher(id, index)
}

// Publishers are the keys that may sign the next leaf.
func (t *TrustFile) Publishers(size uint64) []ed25519.PublicKey {
	var out []ed25519.PublicKey
	for _, p := range t.now.Load().Publishers {
		if end := p.ToSize; p.FromSize <= size && (end == nil && size < math.MaxUint64 || end != nil && size < *end) {
			out = append(out, p.Key)
		}
	}
	return out
}

// WriteTrust replaces trust.json.
func WriteTrust(path string, t *receipt.Trust) error {
	b, err := t.Format()
	if err == nil {
		err = durable.WriteFile(path, b, 0o644) // it is meant to be handed out
	}
	if err != nil {
		return fmt.Errorf("writing trust: %w", err)
	}
	return nil
}
