package admin

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/node/config"
)

// controlled returns a member whose socket has a short path.
func controlled(t *testing.T) config.Member {
	t.Chdir(t.TempDir())
	return config.Member{State: "."}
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
	if err := os.WriteFile(controlSecretFile(m), nil, 0o644); err != nil { // as a crash may leave it
		t.Fatal(err)
	}
	var calls atomic.Int32
	h, err := ControlHandler(m, func(context.Context) { calls.Add(1) })
	if err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(controlSecretFile(m)); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the secret's file is %v, %v", info, err)
	}
	serveControl(t, m, h)
	if err := Refresh(t.Context(), nil, m); err != nil || calls.Load() != 1 {
		t.Fatalf("Refresh = %v after %d calls, want one", err, calls.Load())
	}
	for _, shown := range []string{"", strings.Repeat("A", 26)} {
		if err := os.WriteFile(controlSecretFile(m), []byte(shown), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := Refresh(t.Context(), nil, m); calls.Load() != 1 {
			t.Fatalf("a call with the secret %q is served: %v", shown, err)
		}
	}
}
