package admin

import (
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/node/config"
)

// controlled returns a member whose socket has a short path.
func controlled(t *testing.T) config.Member {
	t.Chdir(t.TempDir())
	data, err := filepath.Abs("data")
	if err != nil {
		t.Fatal(err)
	}
	return config.Member{State: ".", Data: data}
}

func serveControl(t *testing.T, m config.Member, h http.Handler) {
	l, err := new(net.ListenConfig).Listen(t.Context(), "unix", controlSocket(m))
	if err != nil {
		t.Fatal(err)
	}
	s := &httptest.Server{Listener: l, Config: &http.Server{Handler: h, ReadHeaderTimeout: time.Minute}}
	s.Start()
	t.Cleanup(s.Close)
}

func TestControlSocketNeedsTheSecretInTheState(t *testing.T) {
	m := controlled(t)
	db, err := pebbledb.Open(m.Data, pebbledb.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	if err := os.WriteFile(controlSecretFile(m), nil, 0o644); err != nil { // as a crash may leave it
		t.Fatal(err)
	}
	h, err := NewControl(m, db, nil, slog.New(slog.DiscardHandler)).Handler(nil)
	if err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(controlSecretFile(m)); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the secret's file is %v, %v", info, err)
	}
	serveControl(t, m, h)
	_, done, _, err := borrowCheckpoint(t.Context(), nil, m)
	if err != nil {
		t.Fatal(err)
	}
	done()
	for _, shown := range []string{"", strings.Repeat("A", 26)} {
		if err := os.WriteFile(controlSecretFile(m), []byte(shown), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, _, _, err := borrowCheckpoint(t.Context(), nil, m); err == nil || !strings.Contains(err.Error(), "lacks the secret") {
			t.Fatalf("a call with the secret %q gets %v", shown, err)
		}
	}
}
