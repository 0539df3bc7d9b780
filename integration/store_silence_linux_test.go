package integration_test

import (
	"cmp"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/postgres"
)

// forgetfulRelay passes connections on, as a firewall does that may lose its table. It then drops all
// bytes of the earlier connections, and closes none of them.
type forgetfulRelay struct {
	addr   string
	losses atomic.Int64
}

func startForgetfulRelay(t *testing.T, kind, target string) *forgetfulRelay {
	t.Helper()
	l, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	noError(t, err)
	r := &forgetfulRelay{addr: l.Addr().String()}

	var accepting, copying sync.WaitGroup
	var open []net.Conn
	accepting.Go(func() {
		for near, err := l.Accept(); err == nil; near, err = l.Accept() {
			open = append(open, near)
			if far, err := new(net.Dialer).DialContext(t.Context(), kind, target); err == nil {
				open = append(open, far)
				born := r.losses.Load()
				copying.Go(func() { r.pass(near, far, born) })
				copying.Go(func() { r.pass(far, near, born) })
			}
		}
	})
	t.Cleanup(func() {
		_ = l.Close()
		accepting.Wait()
		for _, conn := range open {
			_ = conn.Close()
		}
		copying.Wait()
	})
	return r
}

func (r *forgetfulRelay) pass(from, to net.Conn, born int64) {
	buffer := make([]byte, 32<<10)
	for {
		n, err := from.Read(buffer)
		if r.losses.Load() != born {
			return
		}
		if _, unsent := to.Write(buffer[:n]); cmp.Or(err, unsent) != nil {
			_ = to.Close()
			return
		}
	}
}

func TestStorePublishesAgainAfterItsConnectionsFellSilent(t *testing.T) {
	t.Parallel()
	e := startEngines(t, noStandby)
	direct, err := url.Parse(postgres.URL(e.primary))
	noError(t, err)
	toDatabase := startForgetfulRelay(t, "unix", filepath.Join(direct.Query().Get("host"), ".s.PGSQL.5432"))
	toTrillian := startForgetfulRelay(t, "tcp", e.server.addr)
	e.settings = fmt.Sprintf("store:\n  database: postgresql://postgres@%s/postgres?sslmode=disable\n  trillian: %s\n", toDatabase.addr, toTrillian.addr)

	m := lone(t)
	m.moveInto(e)
	h, o := newHistory(t), m.loneOfficer(1)
	if !h.publish(o, o.notices(3)) {
		t.Fatal("the node takes nothing")
	}

	for _, silent := range []struct {
		name  string
		relay *forgetfulRelay
	}{{"Trillian", toTrillian}, {"the database", toDatabase}} {
		silent.relay.losses.Add(1)
		batch := o.notices(2)
		var isPublished atomic.Bool
		var officer sync.WaitGroup
		t.Cleanup(officer.Wait)
		officer.Go(func() {
			for t.Context().Err() == nil && !isPublished.Load() {
				isPublished.Store(h.publish(o, batch))
			}
		})

		until(t, "the officer publishes after the silence of "+silent.name, func() bool {
			for _, path := range []string{"/log/checkpoint", "/en/records.json"} {
				if _, code, err := m.get(m, path); code != http.StatusOK {
					t.Fatalf("while %s is silent, %s answers %d, %v", silent.name, path, code, err)
				}
			}
			return isPublished.Load()
		})
	}

	if h.isIn(m); h.count() != 7 {
		t.Errorf("%d entries were acknowledged, want 7", h.count())
	}
	m.auditsClean()
}
