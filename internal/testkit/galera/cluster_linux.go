package galera

import (
	"context"
	"database/sql"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	_ "github.com/go-sql-driver/mysql" // the driver

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	// Ports is how many addresses Start needs: each of three servers has one for SQL, and three for the cluster.
	Ports = 12

	program, provider = "/usr/sbin/mariadbd", "/usr/lib/galera/libgalera_smm.so"
	// patience bounds every wait, so that a failure is no hang.
	patience = 2 * time.Minute
)

// Server is one server of a cluster. It ends with the test. Its user root has no password, and its database test is empty.
type Server struct {
	Addr string

	t   testing.TB
	log string
	db  *sql.DB
	run *exec.Cmd
}

// Start starts three servers on free addresses.
func Start(t testing.TB, addrs []string) (servers []*Server) {
	t.Helper()
	testenv.Long(t)
	_, noProgram := os.Stat(program)
	_, noProvider := os.Stat(provider)
	testenv.Require(t, "galera", noProgram == nil && noProvider == nil, "MariaDB's server with Galera")
	for i := range 3 {
		dir, owner := testenv.ServerDir(t)
		s := &Server{Addr: addrs[i], t: t, log: filepath.Join(dir, "error.log")}
		command := func(program string, flags ...string) *exec.Cmd {
			common := []string{"--no-defaults", "--innodb-log-file-size=32M", "--datadir=" + dir, "--tmpdir=" + dir, "--log-error=" + s.log}
			cmd := exec.Command(program, append(common, flags...)...) //nolint:gosec // MariaDB's own
			cmd.Dir, cmd.SysProcAttr = dir, &syscall.SysProcAttr{Credential: owner}
			return cmd
		}
		if i == 0 { // The others copy its data.
			s.check(command("mariadb-install-db", "--auth-root-authentication-method=normal").Run())
		}
		host, port, _ := strings.Cut(s.Addr, ":")
		s.start(command(program, "--socket="+filepath.Join(dir, "socket"), "--bind-address="+host, "--port="+port,
			"--skip-name-resolve", "--max-allowed-packet=256M", "--binlog-format=row", "--innodb-autoinc-lock-mode=2",
			"--wsrep-on", "--wsrep-provider="+provider, "--wsrep-node-name="+port, "--wsrep-node-address="+addrs[3+i],
			"--wsrep-cluster-address=gcomm://"+strings.Join(addrs[3:3+i], ","), "--wsrep-sst-receive-address="+addrs[9+i],
			"--wsrep-provider-options=gcache.size=16M;gmcast.listen_addr=tcp://"+addrs[3+i]+";ist.recv_addr="+addrs[6+i]))
		servers = append(servers, s)
	}
	return servers
}

func (s *Server) start(run *exec.Cmd) {
	s.t.Helper()
	var err error
	s.db, err = sql.Open("mysql", "root@tcp("+s.Addr+")/test?multiStatements=true&wsrep_sync_wait=7&time_zone=%27%2B00:00%27")
	s.check(err)
	s.run = run
	s.check(s.run.Start())
	s.t.Cleanup(func() {
		_ = s.db.Close()
		s.Crash()
	})
	s.Await("SELECT variable_value = 'Synced' FROM information_schema.global_status WHERE variable_name = 'wsrep_local_state_comment'")
}

func (s *Server) check(err error) {
	s.t.Helper()
	if err != nil {
		log, _ := os.ReadFile(s.log)
		s.t.Fatalf("%v\n%s", err, log[max(0, len(log)-3000):])
	}
}

// Crash ends the server without writing anything.
func (s *Server) Crash() {
	_ = s.run.Process.Kill() // It may have ended.
	_ = s.run.Wait()
}

// URL returns a node's setting for the server or balancer at an address.
func URL(addr string) string { return "mariadb://root@" + addr + "/test" }

// Exec runs statements.
func (s *Server) Exec(statements string) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), patience)
	defer cancel()
	_, err := s.db.ExecContext(ctx, statements)
	s.check(err)
}

// Await waits until a query answers true.
func (s *Server) Await(query string) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), patience)
	defer cancel()
	for holds := false; !holds; time.Sleep(50 * time.Millisecond) {
		if err := s.db.QueryRowContext(ctx, query).Scan(&holds); ctx.Err() != nil {
			s.t.Log(query)
			s.check(err)
		}
	}
}
