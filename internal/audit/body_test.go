package audit_test

import (
	"encoding/json"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// auditBundled audits a city whose node serves bundles of bodies, and counts the requests.
func (c *city) auditBundled(edit func([]byte) []byte) (*audit.Report, int64) {
	files := c.clone()
	for path, data := range c.files {
		if name, ok := strings.CutPrefix(path, "tile/entries/"); ok {
			id, err := tile.ParsePath(path)
			must(c.t, err)
			entries, err := tile.ParseBundle(data, id.Width)
			must(c.t, err)
			files["bodies/bundle/"+name] = edit(entry.Bundled(entries, func(f entry.File) []byte { return c.files[bodyPath(f.Sum)] }))
		}
	}
	var requests atomic.Int64
	counted := brokenLine{files, func(string) bool { return requests.Add(1) > 0 }}
	r := run(c.t, audit.Options{Trust: c.trust, Sources: []*client.LogReader{client.NewLogReader(counted)}})
	return r, requests.Load()
}

func TestAuditAsksForBodiesInBundles(t *testing.T) {
	testenv.Variant(t)
	c := newCity(t)
	c.squares(1, 667)
	c.sign()
	r, requests := c.auditBundled(func(b []byte) []byte { return b })
	wantVerdict(t, r, audit.True)
	if t.Log(requests, "requests"); r.Bodies.Verified != 2001 || requests > 100 {
		t.Errorf("%d bodies took %d requests, want 2001 in at most 100", r.Bodies.Verified, requests)
	}
}

func TestI9BundlesOfBodiesChangeNoReport(t *testing.T) {
	c := newCity(t)
	c.squares(1, 4)
	path := func(n uint32) string {
		return bodyPath(c.bodies[declaration.Subject{Kind: declaration.Deployment, Number: n}])
	}
	c.publish("not/1", declaration.Publish, c.erasure("dep/1"))
	delete(c.files, path(1))
	delete(c.files, path(2))
	c.files[path(3)][9] ^= 1
	understated := c.statement("com/1", declaration.Publish, []byte(`{"language":"nl"}`))
	understated.BodySize--
	c.append(c.entry(understated, 1))
	c.sign()
	want, err := json.Marshal(run(t, c.options()))
	must(t, err)
	for name, edit := range map[string]func([]byte) []byte{
		"whole":     func(b []byte) []byte { return b },
		"empty":     func([]byte) []byte { return nil },
		"cut short": func(b []byte) []byte { return b[:len(b)-1] },
		"changed":   func(b []byte) []byte { b[20] ^= 1; return b },
		"a page":    func([]byte) []byte { return []byte("<html>") },
	} {
		r, _ := c.auditBundled(edit)
		if got, err := json.Marshal(r); err != nil || string(got) != string(want) {
			t.Errorf("with a bundle that is %s: %v\n%s\nwant\n%s", name, err, got, want)
		}
	}
}
