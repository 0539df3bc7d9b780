package federation

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/node/reply"
	"github.com/cityproof/cityproof/internal/serve/streetmap"
)

// serveOwnHeads answers GET /own-heads from memory. It asks no witness.
func (a *Alliance) serveOwnHeads(w http.ResponseWriter, r *http.Request) {
	reply.OpenToAll(w)
	out := client.OwnHeads{Logs: []client.OwnHead{}, Alliance: a.stateHash()}
	for _, l := range a.local.All() {
		final := l.final.Load() // It is read first, so that the checkpoint is not the older one.
		if final == nil || final.Authority == nil {
			continue
		}
		published := l.ledger.Published()
		if published == nil {
			continue
		}
		head := client.OwnHead{Final: string(final.Checkpoint)}
		if !bytes.HasPrefix(final.Checkpoint, published.Note) {
			head.Newest = string(published.Note)
		}
		out.Logs = append(out.Logs, head)
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Add("Vary", "Accept-Encoding")
	// An error in writing means that the reader has gone.
	if !streetmap.AcceptsGzip(r.Header.Get("Accept-Encoding")) {
		_ = json.NewEncoder(w).Encode(out)
		return
	}
	w.Header().Set("Content-Encoding", "gzip")
	packed, _ := gzip.NewWriterLevel(w, gzip.HuffmanOnly) // The level is valid, and all that signatures in base64 need.
	_ = json.NewEncoder(packed).Encode(out)
	_ = packed.Close()
}

// stateHash returns client.OwnHeads.Alliance.
func (a *Alliance) stateHash() string {
	sum := sha256.New()
	_, _ = fmt.Fprintf(sum, "%d\n%s", a.follower.Root().Version, a.follower.State().Note) // A hash takes everything.
	for _, it := range a.evidence.Items() {
		_, _ = fmt.Fprintln(sum, it.Key)
	}
	return hex.EncodeToString(sum.Sum(nil))
}
