package remote

import (
	"context"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/audit/network"
)

// nodeTimeout is how long a command waits for one file. It is short because other nodes may have
// the file.
const nodeTimeout = 15 * time.Second

// Nodes keeps one HTTP client for each server. It is safe for concurrent use. The zero value suits
// a command: it tries each file once, for 15 seconds, but waits for a server that asks it to.
type Nodes struct {
	// Cache keeps the registry between replays. Set it before the first use.
	Cache memory.Cache
	// Network is where connections are made; nil is the machine's. Set it before the first use.
	Network network.Network
	// Allowed, if set, says whether a server may be called. It gets what client.Server returns.
	Allowed func(server string) bool

	opts *client.HTTPOptions // nil in the zero value

	mu     sync.Mutex             // guards the following
	webs   map[string]*client.Web // by server
	recent map[string]*client.Web // by URL
}

// New returns Nodes whose clients have the given options.
func New(opts client.HTTPOptions) *Nodes { return &Nodes{Network: opts.Network, opts: &opts} }

// Clone returns Nodes with the same options and cache, and no clients yet.
func (n *Nodes) Clone() Nodes {
	return Nodes{Cache: n.Cache, Network: n.Network, Allowed: n.Allowed, opts: n.opts}
}

// Web returns a client for the files below a URL.
func (n *Nodes) Web(url string) (*client.Web, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if web := n.recent[url]; web != nil {
		return web, nil
	}
	server, err := client.Server(url)
	if err != nil {
		return nil, err
	}
	web := n.webs[server]
	if web == nil {
		if n.Allowed != nil && !n.Allowed(server) {
			return nil, fmt.Errorf("%s is not among the servers that this program may call", server)
		}
		if web, err = client.NewWeb(server, n.options()); err != nil {
			return nil, err
		}
		if n.webs == nil {
			n.webs = map[string]*client.Web{}
		}
		n.webs[server] = web
	}
	if n.recent == nil || len(n.recent) == maxRecent {
		n.recent = map[string]*client.Web{}
	}
	n.recent[url], err = web.Beside(url)
	return n.recent[url], err
}

// maxRecent bounds Nodes.recent. A mirror lists all places of a log several times for each head.
const maxRecent = 256

func (n *Nodes) options() client.HTTPOptions {
	opts := client.HTTPOptions{Tries: 1, Patient: true, Timeout: nodeTimeout}
	if n.opts != nil {
		opts = *n.opts
	}
	opts.Network = n.Network
	return opts
}

// Dial is client.Dial on the network of n. The caller closes the client.
func (n *Nodes) Dial(ctx context.Context, opts client.Options) (*client.Client, error) {
	opts.Network = n.Network
	return client.Dial(ctx, opts)
}

// Reader returns a reader of the log at a URL.
func (n *Nodes) Reader(url string) (*client.LogReader, error) {
	web, err := n.Web(url)
	if err != nil {
		return nil, err
	}
	return client.NewLogReader(web), nil
}

// Open is like Web, but takes the name of a folder as well. It is for places that a user names. A
// server must use Web, so that no address from the network leads to its own disk.
func (n *Nodes) Open(place string) (client.Getter, error) {
	if strings.Contains(place, "://") {
		return n.Web(place)
	}
	folder, err := os.OpenRoot(place) // Symbolic links cannot escape the folder.
	if err != nil {
		return nil, err
	}
	return client.NewDir(folder.FS(), place), nil
}

// Close ends the connections that are kept open.
func (n *Nodes) Close() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, web := range n.webs {
		web.Close()
	}
}
