package audit_test

import (
	"context"
	"strings"
	"sync"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
)

// interrupted calls meanwhile before each request for evidence.
type interrupted struct {
	client.Getter
	meanwhile func()
}

func (g interrupted) Get(ctx context.Context, path string, limit int) ([]byte, error) {
	if strings.HasSuffix(path, "/evidence") {
		g.meanwhile()
	}
	return g.Getter.Get(ctx, path, limit)
}

// A slow node holds the reader between the registry and the heads. A city adds an officer meanwhile, whose entry the
// reader's roster would call void.
func TestHeadsAreNeverNewerThanTheirKeys(t *testing.T) {
	n := newInternet(t)
	for _, log := range n.Logs {
		log.Declare(1, "officer-1")
	}
	change := sync.OnceFunc(func() {
		n.Do(n.Cities[minato].WithOfficer("officer-1", "officer-3"), act.Change, minato+" officer-2", minato+" recovery", minato+" officer-3")
		n.Logs[minato].Declare(1, "officer-3")
	})
	heads, err := audit.Heads(t.Context(), audit.AllianceOptions{Root: n.Root, AsOf: n.Now, Open: func(base string) (client.Getter, error) {
		get, err := n.Open(base)
		return interrupted{get, change}, err
	}})
	must(t, err)
	for _, h := range heads.Members {
		if changed := h.Member.ID() == minato; (h.Checkpoint == nil) != changed || h.Empty {
			t.Errorf("%s has the head %q, and is empty: %v", h.Member.ID(), h.Checkpoint, h.Empty)
		}
	}
	if len(heads.Members) != len(n.Logs) {
		t.Errorf("%d members, want %d", len(heads.Members), len(n.Logs))
	}
}
