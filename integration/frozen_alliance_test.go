package integration_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// freezeAlliance makes TestFrozenAlliance first write a new directory. See testdata/frozen/README.md.
var freezeAlliance = flag.String("freeze-alliance", "", "write an alliance of this program's formats to this new `folder`")

// frozenAlliance is expected.json: what an audit must find, as of a moment.
type frozenAlliance struct {
	AsOf     string                  `json:"as_of"`
	Registry uint64                  `json:"registry_size"`
	Members  map[string]frozenMember `json:"members"`
}

type frozenMember struct {
	Origin     string   `json:"origin"`
	Left       bool     `json:"left"`
	GoesOnFrom []string `json:"goes_on_from"`
	Size       uint64   `json:"size"`
	Final      uint64   `json:"final"`
	Evidence   int      `json:"evidence"`
}

// TestFrozenAlliance audits what an alliance of an earlier program published, and verifies its receipts, from files alone.
func TestFrozenAlliance(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	if *freezeAlliance != "" {
		newFrozenAlliance(t)
	}
	dirs, err := filepath.Glob(filepath.Join(frozenDir, "alliance-*"))
	if err != nil || len(dirs) == 0 {
		t.Fatalf("no frozen alliances: %v", err)
	}
	for _, found := range dirs {
		t.Run(filepath.Base(found), func(t *testing.T) {
			dir := mustAbs(t, found)
			var want frozenAlliance
			if err := json.Unmarshal(read(t, filepath.Join(dir, "expected.json")), &want); err != nil {
				t.Fatal(err)
			}
			a := onThisMachine(t, quick)
			first, last := filepath.Join(dir, "root.1.json"), filepath.Join(dir, "root.2.json")
			if got := a.auditFrozen(last, filepath.Join(dir, "site"), want.AsOf); !reflect.DeepEqual(got, want) {
				t.Errorf("the audit finds\n%+v\nwant\n%+v", got, want)
			}
			a.must(0, "verify", "--root", first, filepath.Join(dir, "first.receipt"))
			a.must(0, "verify", "--root", last, filepath.Join(dir, "renewed.receipt"), filepath.Join(dir, "last.receipt"))
		})
	}
}

// auditFrozen audits an alliance from a copy of what one of its nodes served.
func (a *alliance) auditFrozen(root, from, asOf string) frozenAlliance {
	a.t.Helper()
	var r audit.AllianceReport
	if err := json.Unmarshal([]byte(a.must(0, "audit", "--root", root, "--from", from, "--as-of", asOf, "--json")), &r); err != nil {
		a.t.Fatal(err)
	}
	out := frozenAlliance{AsOf: asOf, Registry: r.Registry.Size, Members: map[string]frozenMember{}}
	for _, m := range r.Members {
		out.Members[m.ID] = frozenMember{m.Origin, m.Left, m.GoesOnFrom, m.Log.Size, m.Final, len(m.Evidence)}
	}
	return out
}

// newFrozenAlliance has an alliance do everything that its registry knows, and writes what stays of it.
func newFrozenAlliance(t *testing.T) {
	t.Helper()
	if _, err := os.Lstat(*freezeAlliance); err == nil {
		t.Fatalf("%s exists: what is frozen stays as it is", *freezeAlliance)
	}
	a := newAlliance(t, 5)
	m, firstRoot := a.all[1], a.root
	first := m.declare(0, patience)
	a.changeKeys(m)
	a.settleFork(a.all[2])
	a.holders(0, "remove", a.all[3].id, "--reason", "to have a removal in the frozen registry")
	a.holders(0, "restore", a.all[3].id)
	a.all[3].awaitReady()
	a.all[4].declare(0, patience)
	moved := a.move(a.all[4])
	a.all[5].own(0, "member", "leave")
	a.all[5].says("the city has left the alliance")
	a.nextRoot("--witness", a.all[0].id, "--witness", m.id, "--witness", a.all[2].id, "--witness", a.all[3].id)
	a.must(0, "alliance", "submit", a.root)
	a.all = append(a.all[:4], moved)
	a.takeOver()
	last := m.declare(0, patience)

	if err := os.MkdirAll(*freezeAlliance, 0o755); err != nil {
		t.Fatal(err)
	}
	for to, from := range map[string]string{"root.1.json": firstRoot, "root.2.json": a.root, "first.receipt": first, "last.receipt": last} {
		copyAll(t, from, filepath.Join(*freezeAlliance, to))
	}
	a.renew(first)
	copyAll(t, first, filepath.Join(*freezeAlliance, "renewed.receipt"))
	asOf := time.Now().UTC().Format(time.RFC3339)
	b, err := json.MarshalIndent(a.auditFrozen(a.root, a.copying(a.all[0], filepath.Join(*freezeAlliance, "site")), asOf), "", "  ")
	if err == nil {
		err = os.WriteFile(filepath.Join(*freezeAlliance, "expected.json"), append(b, '\n'), 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// changeKeys gives a member a new officer, whom it retires, and new log keys.
func (a *alliance) changeKeys(m *member) {
	a.t.Helper()
	second := m.file("officer-2.key")
	m.must(0, cityproof, "keygen", second, "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", second)
	until(a.t, "the node takes the new officer's declarations", func() bool { return m.takes(second) })
	m.own(0, "key", "retire", "officer-2")
	ed, pq := m.newLogKeys()
	m.stop()
	m.start()
	m.own(0, "member", "change", "--new", ed, "--new", pq)
	until(a.t, "the registry says where the old keys end", func() bool {
		s := m.standing()
		return strings.Contains(s, "it counts for entries below") && strings.Contains(s, "it counts up to size")
	})
}

// settleFork has a thief fork a member's log. The member gets new keys, and the holders of the root keys settle it.
func (a *alliance) settleFork(m *member) {
	a.t.Helper()
	m.declare(0, patience)
	thiefOf(a.t, m.origin(), m.file("node/keys")).fork(a.all[3], func() checkpoint.Checkpoint { return a.all[3].signed(m) })
	until(a.t, "the registry has the proof", func() bool { return strings.Contains(m.standing(), "IN DOUBT") })
	proof := regexp.MustCompile(`proof ([0-9a-f]{16})`).FindStringSubmatch(m.standing())[1]
	ed, pq := m.newLogKeys()
	m.stop()
	m.launch()
	m.own(0, "member", "change", "--new", ed, "--new", pq)
	a.holders(0, "restore", m.id, "--settles", proof)
	m.awaitReady()
}

// copying is the address of a server that hands out what a member's node does, and keeps a copy of each file in a folder.
func (a *alliance) copying(m *member, dir string) (address string) {
	node, err := url.Parse(m.url)
	if err != nil {
		a.t.Fatal(err)
	}
	front := httptest.NewServer(&httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(node)
			r.Out.Header.Del("Accept-Encoding") // what is kept is not compressed
		},
		ModifyResponse: func(r *http.Response) error {
			b, err := io.ReadAll(r.Body)
			r.Body = io.NopCloser(bytes.NewReader(b))
			if err != nil || r.StatusCode != http.StatusOK {
				return err
			}
			file := filepath.Join(dir, filepath.FromSlash(r.Request.URL.Path))
			return errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, b, 0o644))
		},
	})
	a.t.Cleanup(front.Close)
	return front.URL
}
