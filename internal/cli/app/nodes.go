package app

import (
	"context"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
)

// Nodes are the nodes that one run of the command reads from, and folders that are laid out like one. It is safe for concurrent use.
type Nodes struct {
	mu   sync.Mutex             // guards webs
	webs map[string]*client.Web // by server
}

// nodeTimeout is for one file of one node, of several that may have it.
const nodeTimeout = 15 * time.Second

// othersTimeout is how long other witnesses are waited for once one has answered.
const othersTimeout = 3 * time.Second

// Open returns the files below an address, or in a folder.
func (n *Nodes) Open(base string) (client.Getter, error) {
	if strings.Contains(base, "://") {
		return n.Web(base)
	}
	folder, err := os.OpenRoot(base) // no link leads out of it
	if err != nil {
		return nil, err
	}
	return client.NewDir(folder.FS(), base), nil
}

func (n *Nodes) Web(base string) (*client.Web, error) {
	server, err := client.Server(base)
	if err != nil {
		return nil, err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.webs == nil {
		n.webs = map[string]*client.Web{}
	}
	if n.webs[server] == nil {
		if n.webs[server], err = client.NewWeb(server, client.HTTPOptions{Tries: 1, Patient: true, Timeout: nodeTimeout}); err != nil {
			return nil, err
		}
	}
	return n.webs[server].Beside(base)
}

func (n *Nodes) close() {
	for _, w := range n.webs {
		w.Close()
	}
}

// AskWitnesses asks all witnesses at once. It returns what came when a quorum of them has answered, or when nobody is left who could:
// among a quorum is one who is honest and up to date. That a node has no such file is an answer, too. Errors: if nobody answers.
func AskWitnesses[T any](ctx context.Context, v *root.Root, ask func(ctx context.Context, node string) (T, error)) ([]T, error) {
	type answer struct {
		value T
		err   error
	}
	var g sync.WaitGroup
	defer g.Wait()
	ctx, cancel := context.WithTimeout(ctx, nodeTimeout)
	defer cancel()
	answers := make(chan answer, len(v.Witnesses))
	for _, w := range v.Witnesses {
		g.Go(func() {
			value, err := ask(ctx, w.URL)
			answers <- answer{value, err}
		})
	}
	var out []T
	var trouble error
	answered := 0
	for range v.Witnesses {
		got := <-answers
		if got.err == nil || client.IsNotFound(got.err) { // the others are no further away, or gone
			time.AfterFunc(othersTimeout, cancel)
		}
		switch {
		case got.err == nil:
			out = append(out, got.value)
			answered++
		case client.IsNotFound(got.err):
			answered++
		default:
			trouble = got.err
		}
		if answered == v.Terms.Quorum {
			return out, nil
		}
	}
	if answered == 0 {
		return nil, Unknown(fmt.Errorf("none of the %d witnesses answers; the last one: %w", len(v.Witnesses), trouble),
			"is this machine on the network? If all of them are gone for good, take a member's address of today: cityproof use HOST")
	}
	return out, nil
}
