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

// Nodes keeps one HTTP client for each server that a command reads from. It is safe for concurrent use.
type Nodes struct {
	mu   sync.Mutex             // guards webs
	webs map[string]*client.Web // by server
}

// nodeTimeout limits the download of one file. It is short because other nodes may have the file.
const nodeTimeout = 15 * time.Second

// othersTimeout is how long to wait for the other witnesses after the first has answered.
const othersTimeout = 3 * time.Second

// Open returns a reader of the files below a URL or in a folder.
func (n *Nodes) Open(base string) (client.Getter, error) {
	if strings.Contains(base, "://") {
		return n.Web(base)
	}
	folder, err := os.OpenRoot(base) // symbolic links cannot escape the folder
	if err != nil {
		return nil, err
	}
	return client.NewDir(folder.FS(), base), nil
}

// Web returns a client for the files below a URL.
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

// AskWitnesses calls ask for all witnesses in parallel. It returns the results once a quorum has answered, because
// a quorum includes an honest, up-to-date witness, or once no more answers can come. "Not found" counts as an
// answer. It returns an error only if no witness answers.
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
	answered, up := 0, 0
	for range v.Witnesses {
		got := <-answers
		if got.err == nil || client.IsNotFound(got.err) { // a much slower witness is probably down
			time.AfterFunc(othersTimeout, cancel)
		}
		switch {
		case got.err == nil:
			out = append(out, got.value)
			answered++
		case client.IsNotFound(got.err):
			answered++
		default:
			if trouble = got.err; !client.IsAway(got.err) {
				up++
			}
		}
		if answered == v.Terms.Quorum {
			return out, nil
		}
	}
	if answered == 0 && up > 0 && up < v.Terms.Quorum {
		return nil, Unknown(fmt.Errorf("only %d of the %d witnesses can be reached, and %d are needed: %w", up, len(v.Witnesses), v.Terms.Quorum, trouble),
			"cityproof alliance status names those that are silent; call their operators")
	}
	if answered == 0 {
		return nil, Unknown(fmt.Errorf("none of the %d witnesses answers this question; the last one: %w", len(v.Witnesses), trouble),
			"check this machine's network, and that enough witnesses are up: cityproof alliance status. If all of them are gone for good, name a current member's node: cityproof use HOST")
	}
	return out, nil
}
