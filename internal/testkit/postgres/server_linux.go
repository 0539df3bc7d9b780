package postgres

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// patience bounds every wait, so that a failure is no hang.
const patience = time.Minute

// Server is one server. It listens only on a socket in its own folder, and ends with the test.
type Server struct {
	t        testing.TB
	bin, dir string
	owner    *syscall.Credential // PostgreSQL refuses to run as root
	run      *exec.Cmd
}

// Start starts an empty server.
func Start(t testing.TB) *Server {
	t.Helper()
	s := newServer(t)
	s.must("initdb", "--auth=trust", "--no-sync", "--username=postgres", "--no-locale", s.data())
	s.Restart()
	return s
}

func newServer(t testing.TB) *Server {
	t.Helper()
	testenv.Long(t)
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	if path, err := exec.LookPath("initdb"); err == nil && found == nil {
		found = append(found, path)
	}
	testenv.Require(t, "postgres", len(found) > 0, "PostgreSQL's server")
	s := &Server{t: t, bin: filepath.Dir(found[len(found)-1])}
	s.dir, s.owner = testenv.ServerDir(t)
	t.Cleanup(s.Crash)
	return s
}

func (s *Server) data() string { return filepath.Join(s.dir, "data") }

func (s *Server) command(program string, args ...string) *exec.Cmd {
	cmd := exec.Command(filepath.Join(s.bin, program), args...) //nolint:gosec // PostgreSQL's own
	cmd.Dir, cmd.SysProcAttr = s.dir, &syscall.SysProcAttr{Credential: s.owner}
	return cmd
}

func (s *Server) must(program string, args ...string) {
	s.t.Helper()
	if out, err := s.command(program, args...).CombinedOutput(); err != nil {
		s.t.Fatalf("%s: %v\n%s", program, err, out)
	}
}

// Restart starts a server that does not run.
func (s *Server) Restart() {
	s.t.Helper()
	s.run = s.command("postgres", "-D", s.data(), "-k", s.dir, "-c", "listen_addresses=", "-c", "wal_retrieve_retry_interval=100ms")
	if err := s.run.Start(); err != nil {
		s.t.Fatal(err)
	}
	s.Await("SELECT true")
}

// Crash ends the server without writing anything.
func (s *Server) Crash() {
	if s.run != nil {
		_ = s.run.Process.Signal(syscall.SIGQUIT) // It may have ended.
		_ = s.run.Wait()
		s.run = nil
	}
}

// Standby starts a standby of s. If it is synchronous, s waits for it from now on.
func (s *Server) Standby(synchronous bool) *Server {
	s.t.Helper()
	standby := newServer(s.t)
	standby.must("pg_basebackup", "--checkpoint=fast", "--no-sync", "--write-recovery-conf", "--dbname", "user=postgres host="+s.dir, "--pgdata", standby.data())
	standby.Restart()
	if synchronous {
		s.Exec("ALTER SYSTEM SET synchronous_standby_names = '*'")
		s.Exec("SELECT pg_reload_conf()")
		s.Await("SELECT count(*) = 1 FROM pg_stat_replication WHERE sync_state = 'sync'")
	}
	return standby
}

// Promote makes a standby a primary.
func (s *Server) Promote() {
	s.t.Helper()
	s.Exec("SELECT pg_promote()")
}

// URL returns a connection string for whichever of the servers takes writes.
func URL(servers ...*Server) string {
	var hosts []string
	for _, s := range servers {
		hosts = append(hosts, s.dir)
	}
	return "postgresql:///postgres?user=postgres&target_session_attrs=read-write&host=" + strings.Join(hosts, ",")
}

func (s *Server) connect(use func(context.Context, *pgx.Conn) error) error {
	ctx, cancel := context.WithTimeout(s.t.Context(), patience)
	defer cancel()
	conn, err := pgx.Connect(ctx, "user=postgres host="+s.dir)
	if err != nil {
		return err
	}
	defer func() { _ = conn.Close(ctx) }()
	return use(ctx, conn)
}

// Exec runs statements.
func (s *Server) Exec(sql string) {
	s.t.Helper()
	if err := s.connect(func(ctx context.Context, conn *pgx.Conn) error {
		_, err := conn.Exec(ctx, sql)
		return err
	}); err != nil {
		s.t.Fatalf("%.80s: %v", sql, err)
	}
}

// Await waits until a query answers true.
func (s *Server) Await(sql string) {
	s.t.Helper()
	for end := time.Now().Add(patience); ; time.Sleep(20 * time.Millisecond) {
		var holds bool
		err := s.connect(func(ctx context.Context, conn *pgx.Conn) error { return conn.QueryRow(ctx, sql).Scan(&holds) })
		if holds {
			return
		}
		if time.Now().After(end) {
			s.t.Fatal(fmt.Errorf("not so after %v: %s (%w)", patience, sql, err))
		}
	}
}
