package node

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/ground/longlock"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// health answers /healthz (the process lives) and /readyz (a visitor can read the
// pages and a log that verifies, and a publisher can publish). Readiness asks the node's own
// public port, as a visitor would: what only works inside is not ready.
type health struct {
	members *members
	pages   *pagesTrial
	peers   config.Peers
	client  *http.Client
	base    string // of the node's own public port, "http://127.0.0.1:8080"

	mu      longlock.Mutex // held while it is asked; guards the following
	asked   time.Time
	trouble error // that was found then
}

// readyFor is how long a result is cached, so that strangers can't cause more work.
const readyFor = time.Second

func newHealth(n *node, addr net.Addr) *health {
	own := newOwnPort(n.members.network, addr, n.tls.Config != nil)
	return &health{members: n.members, pages: &n.tried, peers: n.cfg.Peers, base: own.url.String(), client: &http.Client{Timeout: 5 * time.Second, Transport: own.transport}}
}

// ownPort is how a node reaches its own web port.
type ownPort struct {
	url       url.URL
	transport *http.Transport
	public    string // the host by which others know it
}

func newOwnPort(on network.Network, addr net.Addr, encrypted bool) *ownPort {
	host, port, _ := net.SplitHostPort(addr.String())
	if ip, err := netip.ParseAddr(host); err != nil || ip.IsUnspecified() {
		host = "127.0.0.1"
	}
	scheme := "http"
	if encrypted {
		scheme = "https"
	}
	return &ownPort{url: url.URL{Scheme: scheme, Host: net.JoinHostPort(host, port)}, transport: &http.Transport{
		DialContext: network.Dialer(on, new(net.Dialer)),
		// The node calls itself by IP address, which no certificate covers. The log's
		// signatures protect the answer.
		TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // see above
	}}
}

func (h *health) routes(mux *http.ServeMux) {
	mux.HandleFunc("GET /healthz", serveAlive)
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		if err := h.ready(r.Context()); err != nil {
			http.Error(w, "not ready: "+err.Error(), http.StatusServiceUnavailable)
			return
		}
		fmt.Fprintln(w, "ready")
	})
}

func serveAlive(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") }

func (h *health) ready(ctx context.Context) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if time.Since(h.asked) >= readyFor {
		h.trouble = h.look(context.WithoutCancel(ctx)) // others wait for the answer, too
		h.asked = time.Now()
	}
	return h.trouble
}

func (h *health) look(ctx context.Context) error {
	for _, a := range h.members.alliances {
		if !h.peers.AllowPrivate && !a.Root().IsPilot() && client.QuorumIsPrivate(a.Root()) {
			return errors.New("the witnesses have private addresses: set peers.allow_private in node.yaml and restart the node")
		}
	}
	for _, m := range h.members.all.All() {
		if m.cfg.Folder != "" { // The trouble of one of a pilot's cities is its own, and has its own alert.
			continue
		}
		// Report this first: it usually explains why reads fail.
		if why := m.ledger.ReadOnly(); why != "" {
			return fmt.Errorf("%s: %w", m.origin, &ledger.ReadOnlyError{Reason: why})
		}
		if m.storesHalt() != nil { // The cause names files, and this text is public.
			return fmt.Errorf("%s: the storage of its witness or its copies has failed, so they take no news and obey no erasure: the operator must run cityproof-node status", m.origin)
		}
		if err := h.readable(ctx, m); err != nil {
			return fmt.Errorf("%s: %w", m.origin, err)
		}
	}
	if _, free := fullest(h.members.sharedFolders()); free < roomProbe {
		return errors.New("a disk of the node is full: the operator must make room, and the node then goes on by itself")
	}
	for _, a := range h.members.alliances {
		if err := a.Trouble(); err != nil {
			return err
		}
	}
	return h.pages.trouble()
}

// readable reads the checkpoint and the last entry through the public port and
// checks both.
func (h *health) readable(ctx context.Context, m *member) error {
	note, err := h.get(ctx, m.cfg.BasePath+"/log/checkpoint")
	if err != nil {
		return err
	}
	var keys []*checkpoint.Verifier
	for _, vkey := range m.ledger.VKeys() {
		key, kerr := checkpoint.ParseVerifier(vkey)
		if kerr != nil {
			return kerr
		}
		keys = append(keys, key)
	}
	v, err := checkpoint.Verify(note, keys, nil)
	if err != nil || v.Checkpoint.Size == 0 {
		return err
	}
	last := v.Checkpoint.Size - 1
	id, ok := tile.At(0, last/tile.FullWidth, v.Checkpoint.Size)
	if !ok {
		return errors.New("the last tile is out of range")
	}
	hashes, err := h.get(ctx, m.cfg.BasePath+"/log/"+id.Path())
	if err != nil {
		return err
	}
	id.Entries = true
	bundle, err := h.get(ctx, m.cfg.BasePath+"/log/"+id.Path())
	if err != nil {
		return err
	}
	entries, err := tile.ParseBundle(bundle, id.Width)
	if err != nil {
		return err
	}
	want := proof.LeafHash(entries[len(entries)-1])
	if !bytes.HasSuffix(hashes, want[:]) {
		return errors.New("the last entry and its tile disagree: run cityproof-node fsck --deep")
	}
	return nil
}

// maxRead bounds what readiness reads: a full entry bundle of the largest
// entries.
const maxRead = 17 << 20

func (h *health) get(ctx context.Context, path string) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, h.base+path, nil)
	if err != nil {
		return nil, err
	}
	resp, err := h.client.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s answers %s", path, resp.Status)
	}
	return io.ReadAll(io.LimitReader(resp.Body, maxRead))
}
