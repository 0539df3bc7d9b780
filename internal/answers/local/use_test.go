package local_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const busan = "kr-busan"

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// declared returns an alliance in which one city has declared two records, and the hash of the
// last one's body.
func declared(t *testing.T) (*alliancetest.Internet, [sha256.Size]byte) {
	t.Helper()
	n := alliancetest.NewInternet(t)
	sum := n.Logs[busan].Declare(2, "officer-1")
	n.Beat(time.Hour)
	return n, sum
}

// read indexes an alliance, and returns the gaps.
func read(t *testing.T, n *alliancetest.Internet, only string, opts local.Options) (gaps string, err error) {
	t.Helper()
	logs, err := local.OfAlliance(t.Context(), audit.AllianceOptions{Root: n.Root, Open: n.Open, AsOf: n.Now}, only)
	if err != nil {
		return "", err
	}
	opts.Now = func() time.Time { return n.Now }
	_, want := n.Logs[busan].Head()
	err = logs.Use(t.Context(), opts, func(x *index.Index) error {
		return x.Read(t.Context(), "", func(v *index.View) error {
			cities, err := v.Cities(t.Context())
			if !slices.ContainsFunc(cities, func(c index.City) bool { return c.ID == busan && c.Root == want }) {
				t.Errorf("the index does not stand at the head of %s: %+v", busan, cities)
			}
			return err
		})
	})
	if len(logs.Gaps) > 0 {
		gaps = errors.Join(logs.Gaps...).Error()
	}
	return gaps, err
}

func TestI10AnswerNamesItsGaps(t *testing.T) {
	n, sum := declared(t)
	city := n.Cities[busan]
	own, body := city.Entry.GetHttp(), fmt.Sprintf("/bodies/%x", sum)
	withhold := func() {
		n.Instead[own+"/log"+body] = nil
		n.Instead[own+"/log/bodies/bundle/000.p/3"] = nil
	}
	lose := func() {
		withhold()
		for _, w := range n.Root.Witnesses {
			n.Instead[client.MirrorURL(w.URL, city.Origin)+body] = nil
		}
	}
	for _, tc := range []struct {
		name  string
		fault func()
		only  string
		want  string
	}{
		{"all is well", func() {}, "", ""},
		{"a mirror stands in for a node that is away", func() { n.Away[own] = true }, "", ""},
		{"a mirror stands in for false entries", func() { n.Instead[own+"/log/tile/entries/000.p/3"] = []byte("\x00\x01a\x00\x01b\x00\x01c") }, "", ""},
		{"a mirror has the body that the city withholds", withhold, "", ""},
		{"a body that nobody has is a gap", lose, "", "no node has 1 body of kr-busan"},
		{"another city's gap does not count", lose, "jp-minato", ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			clear(n.Away)
			clear(n.Instead)
			tc.fault()
			gaps, err := read(t, n, tc.only, local.Options{NoSearch: true})
			if err != nil || gaps != tc.want {
				t.Errorf("gaps %q and error %v, want %q", gaps, err, tc.want)
			}
		})
	}
}

func TestKeptIndexNoticesARewrittenLog(t *testing.T) {
	testenv.Variant(t)
	n, _ := declared(t)
	opts := local.Options{Dir: t.TempDir(), Unkept: func() { t.Error("the index is not kept") }}
	_, err := read(t, n, "", opts)
	must(t, err)
	n.Logs[busan] = alliancetest.NewLog(t, n.Cities[busan])
	n.Logs[busan].Declare(5, "officer-2")
	if _, err := read(t, n, "", opts); !errors.As(err, new(*local.FalseDataError)) {
		t.Errorf("Use = %v, want a *FalseDataError", err)
	}
}

func TestUnwritableFolderGivesWayToATemporaryOne(t *testing.T) {
	n, _ := declared(t)
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	told := 0
	gaps, err := read(t, n, "", local.Options{Dir: filepath.Join(os.DevNull, "index"), Unkept: func() { told++ }})
	must(t, err)
	left, err := os.ReadDir(temporary)
	must(t, err)
	if gaps != "" || told != 1 || len(left) > 0 {
		t.Errorf("gaps %q, told %d times, left behind %v; want none, once, nothing", gaps, told, left)
	}
}

func TestAllianceThatIsAwayHasNoLogs(t *testing.T) {
	n := alliancetest.NewInternet(t)
	n.Away[alliancetest.RegistryURL] = true
	for _, w := range n.Root.Witnesses {
		n.Away[w.URL] = true
	}
	_, err := read(t, n, "", local.Options{})
	if got, ok := errors.AsType[*local.RegistryError](err); !ok || got.False || got.Error() == "" {
		t.Errorf("OfAlliance = %v, want a *RegistryError that accuses nobody", err)
	}
}

func TestUnreadRegistryNamesTheCertificateInItsWay(t *testing.T) {
	n := alliancetest.NewInternet(t)
	server := httptest.NewTLSServer(http.NotFoundHandler())
	defer server.Close()
	open := func(string) (client.Getter, error) { return client.NewWeb(server.URL, client.HTTPOptions{}) }
	_, err := local.OfAlliance(t.Context(), audit.AllianceOptions{Root: n.Root, Open: open, AsOf: n.Now}, "")
	if !errors.As(err, new(*local.RegistryError)) || client.ObstacleOf(err) != client.Certificate {
		t.Errorf("OfAlliance = %v, want a *RegistryError and the unknown certificate", err)
	}
}
