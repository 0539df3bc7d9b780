package node

import (
	"crypto/ed25519"
	"fmt"
	"math"
	"net/http"
	"slices"
	"sync/atomic"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger/userfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/textfile"
	"github.com/cityproof/cityproof/internal/tlog/policy"
)

// trustFile lists who may publish until the city is in a registry. SIGHUP reloads it.
type trustFile struct {
	path   string
	origin string
	vkeys  [][]string     // the log's current and next keys; the file must name one set
	policy *policy.Policy // the outside witnesses that the node asks, whatever the file says
	now    atomic.Pointer[receipt.Trust]
}

func openTrust(path, origin string, vkeys ...[]string) (*trustFile, error) {
	t := &trustFile{path: path, origin: origin, vkeys: vkeys}
	return t, t.reload()
}

// readTrust reads a trust file.
func readTrust(path string) (*receipt.Trust, error) {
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

// reload reads the file again. After an error the old content stays in force.
func (t *trustFile) reload() error {
	trust, err := readTrust(t.path)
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

// ServeHTTP answers GET /trust.json, by which a browser checks the receipts of a lone log.
func (t *trustFile) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	b, err := t.now.Load().Format()
	if err != nil {
		http.Error(w, "trust.json can't be written", http.StatusInternalServerError)
		return
	}
	openToAll(w)
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(b)
}

func (t *trustFile) publisher(id declaration.KeyID, index uint64) (ed25519.PublicKey, bool) {
	return t.now.Load().Publisher(id, index)
}

// publishers are the keys that may sign the next leaf.
func (t *trustFile) publishers(size uint64) []ed25519.PublicKey {
	var out []ed25519.PublicKey
	for _, p := range t.now.Load().Publishers {
		if end := p.ToSize; p.FromSize <= size && (end == nil && size < math.MaxUint64 || end != nil && size < *end) {
			out = append(out, p.Key)
		}
	}
	return out
}
