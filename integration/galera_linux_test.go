package integration_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/trillianstore"
	"github.com/cityproof/cityproof/internal/testkit/galera"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// startGalera runs Trillian on three MariaDB servers, with the balancer and the user that docs/high-availability.md describes.
func startGalera(t testing.TB) (*engines, []*galera.Server) {
	t.Helper()
	const haproxy = "/usr/sbin/haproxy"
	cluster, front := galera.Start(t, freePorts(t, galera.Ports)), freePorts(t, 1)[0]
	_, err := os.Stat(haproxy)
	testenv.Require(t, "galera", err == nil, "haproxy")
	cluster[0].Exec(trillianSchema(t, "mysql"))
	cluster[0].Exec(`CREATE USER haproxy; CREATE DATABASE cityproof; CREATE USER cityproof IDENTIFIED BY 'invented';
		GRANT CREATE, SELECT, INSERT, UPDATE, DELETE ON cityproof.* TO cityproof`)
	config, password := filepath.Join(t.TempDir(), "haproxy.cfg"), filepath.Join(t.TempDir(), "password")
	here := strings.NewReplacer("127.0.0.1:3307", front, "db1.example:3306", cluster[0].Addr, "db2.example:3306", cluster[1].Addr, "db3.example:3306", cluster[2].Addr)
	noError(t, os.WriteFile(config, []byte(here.Replace(string(read(t, "../deploy/galera-haproxy.cfg")))), 0o600))
	noError(t, os.WriteFile(password, []byte("invented\n"), 0o600))
	startService(t, front, haproxy, "-n", "200", "-f", config)
	e := &engines{}
	e.startTrillian(t, "mariadb://cityproof@"+front+"/cityproof?password_file="+password,
		"--storage_system=mysql", "--mysql_uri=root@tcp("+front+")/test?wsrep_sync_wait=1&interpolateParams=true")
	return e, cluster
}

// The parts share one cluster, because it takes long to start. The last one kills a server.
// Three servers must commit a whole batch before the node's deadline, so no other test runs beside them.
func TestStoreOnGalera(t *testing.T) {
	testenv.Deep(t)
	e, cluster := startGalera(t)
	t.Run("there and back", func(t *testing.T) {
		movesThereAndBack(t, e, func(query string) { cluster[2].Await(strings.Replace(query, "FROM ", "FROM cityproof.", 1)) })
	})
	t.Run("I4 takeover on another server", func(t *testing.T) { takesOverOnAnotherServer(t, e, cluster) })
	t.Run("I1 anything is killed", func(t *testing.T) { losesNothing(t, e, cluster[0].Crash) })
}

// Galera's locks hold on one server only. One machine keeps writing on one server while another takes over on a second.
func takesOverOnAnotherServer(t *testing.T, e *engines, cluster []*galera.Server) {
	ctx := t.Context()
	var stores []*trillianstore.Store
	for _, server := range cluster[:2] {
		store, err := trillianstore.Open(trillianstore.Options{Database: galera.URL(server.Addr), Trillian: e.server.addr})
		noError(t, err)
		defer store.Close()
		stores = append(stores, store)
	}
	if yes, err := stores[0].IsReplicated(ctx); !yes {
		t.Errorf("a cluster is not replicated: %v", err)
	}
	writer, err := stores[0].Create(ctx, origin, "0")
	noError(t, err)
	noError(t, writer.Finish(ctx))
	for round := 1; round <= 300; round++ {
		stored, former := make(chan string), writer
		noError(t, former.Put(ctx, "head", []byte("first")))
		go func() {
			for n, last := 0, "first"; ; n++ {
				if err := former.Put(ctx, "head", fmt.Append(nil, n)); err != nil {
					stored <- last
					return
				}
				last = strconv.Itoa(n)
				time.Sleep(time.Millisecond)
			}
		}()
		var lease *trillianstore.Lease
		until(t, "the takeover commits", func() bool {
			lease, err = stores[round%2].Take(ctx, trillianstore.Claim{Origin: origin, Machine: strconv.Itoa(round), TakeOver: true})
			return err == nil
		})
		log, err := stores[round%2].Log(ctx, origin)
		noError(t, err)
		state, err := log.State(ctx)
		if last := <-stored; err != nil || string(state["head"]) != last {
			t.Fatalf("round %d: the former writer stored %s, and the new one reads %s (%v)", round, last, state["head"], err)
		}
		if err := former.Swap(ctx, []byte("a note")); !errors.Is(err, trillianstore.ErrFenced) {
			t.Fatalf("the former writer's Swap = %v", err)
		}
		writer, err = lease.Writer(ctx, origin)
		noError(t, err)
		noError(t, lease.Release(ctx))
	}
}
