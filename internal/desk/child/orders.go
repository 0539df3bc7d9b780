package child

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"

	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/desk/gate"
)

// Command is the hidden command with which the node's program runs the gate.
const Command = "gate"

// Program names the running program, also after an upgrade has replaced its file. A gate and its desks
// therefore stay of the node's release.
const Program = "/proc/self/exe"

// listenerFD is the first file that a child inherits after its standard ones.
const listenerFD = 3

// Orders are all that the child is told. It reads them as JSON from its input, and ends with that input.
type Orders struct {
	gate.Settings
	Folder gate.Folder  // a whole path
	Mail   *notify.Mail // nil: it sends no links
}

// TakeOrders reads the orders, and confines this process. It returns the socket on which the node passes
// requests.
func TakeOrders(from io.Reader) (*Orders, net.Listener, error) {
	o := &Orders{}
	if err := json.NewDecoder(from).Decode(o); err != nil {
		return nil, nil, fmt.Errorf("reading the node's orders: %w", err)
	}
	inherited := os.NewFile(listenerFD, "the node's socket")
	defer func() { _ = inherited.Close() }() // The listener has its own copy, which no desk inherits.
	listener, err := net.FileListener(inherited)
	if err != nil {
		return nil, nil, fmt.Errorf("taking the node's socket: %w", err)
	}
	if err := confine(string(o.Folder), os.TempDir()); err != nil {
		return nil, nil, fmt.Errorf("confining the gate: %w", err)
	}
	return o, listener, nil
}

// BehindNode makes a gate believe the node's X-Forwarded-For, as it does that of a proxy on this machine.
// The peer of a Unix socket has no address, so all visitors would otherwise share one quota. It answers the
// node's own request, which has no such header, with mailTrouble.
func BehindNode(next http.Handler, mailTrouble func() error) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("X-Forwarded-For") == "" {
			if err := mailTrouble(); err != nil {
				http.Error(w, err.Error(), http.StatusBadGateway)
			}
			return
		}
		r.RemoteAddr = "127.0.0.1:0"
		next.ServeHTTP(w, r)
	})
}
