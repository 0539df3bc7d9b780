package integration_test

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/postgres"
)

// buildTrillian builds the programs of the module in engines/, once, beside ours. It returns the folder of Trillian's source.
var buildTrillian = sync.OnceValues(func() (string, error) {
	build := exec.Command("go", "build", "-C", "engines", "-tags=postgresql,mysql,etcd", "-ldflags=-w", "-o", filepath.Dir(cityproof)+string(filepath.Separator), "tool")
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("building Trillian: %w\n%s", err, out)
	}
	dir, err := exec.Command("go", "list", "-C", "engines", "-m", "-f", "{{.Dir}}", "github.com/google/trillian").Output()
	return strings.TrimSpace(string(dir)), err
})

func trillianSchema(t testing.TB, storage string) string {
	t.Helper()
	source, err := buildTrillian()
	if err != nil {
		t.Fatal(err)
	}
	return string(read(t, filepath.Join(source, "storage", storage, "schema/storage.sql")))
}

// engines are a real database with a real Trillian on it.
type engines struct {
	primary, standby *postgres.Server // nil on Galera
	server, signer   *service
	settings         string // for a node's configuration
}

// service is a process that a test kills and starts again.
type service struct {
	t       testing.TB
	command []string
	addr    string
	run     *exec.Cmd
}

func (s *service) start() {
	s.t.Helper()
	s.run = exec.Command(s.command[0], s.command[1:]...)
	log, err := os.CreateTemp(s.t.TempDir(), "")
	noError(s.t, err)
	s.t.Cleanup(func() {
		if b := read(s.t, log.Name()); log.Close() == nil && s.t.Failed() {
			s.t.Logf("%s:\n%s", s.command[0], b[max(0, len(b)-2000):])
		}
	})
	s.run.Stdout, s.run.Stderr = log, log
	if err := s.run.Start(); err != nil {
		s.t.Fatal(err)
	}
	until(s.t, filepath.Base(s.command[0])+" listens", func() bool { return listens(s.t.Context(), s.addr) })
}

func listens(ctx context.Context, addr string) bool {
	c, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
	return err == nil && c.Close() == nil
}

func (s *service) kill() {
	if s.run != nil {
		_ = s.run.Process.Kill()
		_ = s.run.Wait()
		s.run = nil
	}
}

func startService(t testing.TB, addr string, command ...string) *service {
	t.Helper()
	s := &service{t: t, addr: addr, command: command}
	t.Cleanup(s.kill)
	s.start()
	return s
}

// Kinds of a database's standby.
const (
	noStandby = iota
	synchronous
	asynchronous
)

func startEngines(t testing.TB, standby int) *engines {
	t.Helper()
	e := &engines{primary: postgres.Start(t)}
	e.primary.Exec(trillianSchema(t, "postgresql"))
	url := postgres.URL(e.primary)
	if standby != noStandby {
		e.standby = e.primary.Standby(standby == synchronous)
		url = postgres.URL(e.primary, e.standby)
	}
	e.startTrillian(t, url, "--storage_system=postgresql", "--postgresql_uri="+url)
	return e
}

func (e *engines) startTrillian(t testing.TB, url string, storage ...string) {
	t.Helper()
	ports := freePorts(t, 2)
	trillian := func(program, addr string, flags ...string) *service {
		command := []string{filepath.Join(filepath.Dir(cityproof), program), "--quota_system=noop", "--http_endpoint=", "--rpc_endpoint=" + addr}
		return startService(t, addr, slices.Concat(command, storage, flags)...)
	}
	e.server = trillian("trillian_log_server", ports[0])
	e.signer = trillian("trillian_log_signer", ports[1], "--force_master", "--sequencer_interval=20ms")
	e.settings = fmt.Sprintf("store:\n  database: %q\n  trillian: %s\n", url, ports[0])
}

// failOver crashes the primary and promotes the standby.
func (e *engines) failOver() {
	e.primary.Crash()
	e.standby.Promote()
}

// fallBehind stops the standby. The returned function loses the primary, and all that it has committed meanwhile.
func (e *engines) fallBehind() (failOver func()) {
	e.primary.Await("SELECT bool_and(flush_lsn >= pg_current_wal_flush_lsn()) IS TRUE FROM pg_stat_replication")
	e.standby.Crash()
	return func() {
		e.primary.Crash()
		e.standby.Restart()
		e.standby.Promote()
	}
}
