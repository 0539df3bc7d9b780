package admin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/wake"
)

// The control socket is in the member's state directory, which only the node's user can enter. The
// backup command uses it to get a checkpoint of the database from a running node, and status to get a fresh list
// of conditions. A caller must show the
// secret that lies beside it: a confined desk of the same user can't read that, but may reach the socket.

// maxSocketPath is the longest path of a Unix socket.
const maxSocketPath = 107

func controlSocket(m config.Member) string { return filepath.Join(m.State, "control.sock") }

// Control is a running node's end of the control socket. It makes one checkpoint of a member's
// database at a time.
type Control struct {
	cfg    config.Member
	db     *pebbledb.DB
	logger *slog.Logger
	behind func() bool
	ended  wake.Signal // says that a backup has ended
	mu     sync.Mutex  // held while a checkpoint exists
}

// NewControl lends checkpoints of db to Backup. On a standby, behind reports whether its copy may
// be old. On a writer it is nil.
func NewControl(m config.Member, db *pebbledb.DB, behind func() bool, logger *slog.Logger) *Control {
	return &Control{cfg: m, db: db, logger: logger, behind: behind, ended: wake.New()}
}

// Socket returns the path at which to serve Handler, and whether a socket can have so long a path.
func (c *Control) Socket() (path string, usable bool) {
	path = controlSocket(c.cfg)
	return path, len(path) <= maxSocketPath
}

// Handler answers the calls on the control socket that show its secret. It makes one if there is none.
// refresh does what [Refresh] asks for.
func (c *Control) Handler(refresh func(context.Context)) (http.Handler, error) {
	secret, err := ensureControlSecret(c.cfg)
	if err != nil {
		return nil, fmt.Errorf("making the secret of the control socket: %w", err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /checkpoint", c.serve)
	mux.HandleFunc("POST /refresh", func(_ http.ResponseWriter, r *http.Request) { refresh(r.Context()) })
	return requireSecret(secret, mux), nil
}

// checkpointed is the answer: where the checkpoint is.
type checkpointed struct {
	Dir string `json:"dir"`
}

// serve makes a checkpoint, answers with its path, and removes it when the caller disconnects.
func (c *Control) serve(w http.ResponseWriter, r *http.Request) {
	if c.behind != nil && c.behind() {
		http.Error(w, "this standby does not follow its store now, so its copy may be old. To back that up anyway, stop it", http.StatusServiceUnavailable)
		return
	}
	if !c.mu.TryLock() {
		http.Error(w, "another backup of this log is running", http.StatusConflict)
		return
	}
	defer c.mu.Unlock()
	dir, remove, err := makeCheckpoint(c.cfg, c.db)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	defer func() {
		if err := remove(); err != nil {
			c.logger.Error("removing a checkpoint: erased bodies stay on the disk until it is removed", slog.Any("err", err))
		}
		c.ended.Tell()
	}()
	if err := json.NewEncoder(w).Encode(checkpointed{dir}); err != nil {
		return
	}
	if err := http.NewResponseController(w).Flush(); err != nil {
		return
	}
	<-r.Context().Done()
}

// PurgeAfter finishes the erasures that a backup has held up, until ctx ends. Later backups would
// copy their texts otherwise.
func (c *Control) PurgeAfter(ctx context.Context, l *ledger.Ledger) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-c.ended:
		}
		if l.ReadOnly() != "" {
			continue
		}
		if err := l.FinishErasures(ctx); err != nil && ctx.Err() == nil {
			c.logger.Warn("a body can't be erased now", slog.Any("err", err))
		}
	}
}

// makeCheckpoint makes a checkpoint of db. Until remove is called no erasure takes anything off the
// disk.
func makeCheckpoint(m config.Member, db *pebbledb.DB) (dir string, remove func() error, err error) {
	dir = folder.CheckpointDir(m)
	release := db.HoldPurges()
	remove = func() error {
		defer release()
		return os.RemoveAll(dir)
	}
	if err = os.RemoveAll(dir); err == nil { // A killed process may have left one.
		if err = os.Mkdir(dir, 0o700); err == nil {
			err = db.Checkpoint(filepath.Join(dir, "data"))
		}
	}
	if err != nil {
		return "", nil, errors.Join(fmt.Errorf("making a checkpoint to copy: %w", err), remove())
	}
	return dir, remove, nil
}

// borrowCheckpoint asks the running node for a checkpoint. running is false if there is no such
// node; then the database is free to be opened. The caller must call done when it has copied what
// it wants.
func borrowCheckpoint(ctx context.Context, on network.Network, m config.Member) (dir string, done func(), running bool, err error) {
	path := controlSocket(m)
	if len(path) > maxSocketPath {
		return "", nil, false, nil
	}
	conn, err := network.Dial(ctx, on, "unix", path)
	if err != nil { // nobody listens: no node, or a socket that a killed one left behind
		return "", nil, false, ctx.Err()
	}
	client := &http.Client{Transport: &http.Transport{DialContext: func(context.Context, string, string) (net.Conn, error) { return conn, nil }}}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://localhost/checkpoint", nil)
	if err != nil {
		return "", nil, true, errors.Join(err, conn.Close())
	}
	if err := showSecret(req, m); err != nil {
		return "", nil, true, errors.Join(err, conn.Close())
	}
	resp, err := client.Do(req) //nolint:bodyclose // done closes the connection: the body lasts as long as the checkpoint
	if err != nil {
		return "", nil, true, fmt.Errorf("asking the running node for a checkpoint: %w", errors.Join(err, conn.Close()))
	}
	var answer checkpointed
	if resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("the running node refused: %s", firstLine(resp))
	} else if derr := json.NewDecoder(resp.Body).Decode(&answer); derr != nil {
		err = fmt.Errorf("asking the running node for a checkpoint: %w", derr)
	}
	if err != nil {
		return "", nil, true, errors.Join(err, conn.Close())
	}
	return answer.Dir, func() { _ = conn.Close() }, true, nil
}

func firstLine(resp *http.Response) string {
	var buf [512]byte
	n, _ := resp.Body.Read(buf[:])
	line, _, _ := strings.Cut(string(buf[:n]), "\n")
	return line
}
