package admin

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/node/config"
)

// The control socket is in the member's state directory, which only the node's user can enter. The command status uses
// it to get a fresh list of conditions. A caller must show the secret that lies beside it: a confined desk of the same
// user can't read that, but may reach the socket.

// maxSocketPath is the longest path of a Unix socket.
const maxSocketPath = 107

func controlSocket(m config.Member) string { return filepath.Join(m.State, "control.sock") }

// ControlSocket returns the path at which to serve ControlHandler, and whether a socket can have so long a path.
func ControlSocket(m config.Member) (path string, usable bool) {
	path = controlSocket(m)
	return path, len(path) <= maxSocketPath
}

// ControlHandler answers the calls on the control socket that show its secret. It makes one if there is none.
// refresh does what [Refresh] asks for.
func ControlHandler(m config.Member, refresh func(context.Context)) (http.Handler, error) {
	secret, err := ensureControlSecret(m)
	if err != nil {
		return nil, fmt.Errorf("making the secret of the control socket: %w", err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /refresh", func(_ http.ResponseWriter, r *http.Request) { refresh(r.Context()) })
	return requireSecret(secret, mux), nil
}
