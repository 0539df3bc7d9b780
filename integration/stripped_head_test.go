package integration_test

import (
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// answersFirst lets a liar serve a final head at a path, before the honest nodes can.
func answersFirst(liar *member, hooks *sync.Map, path string, f *client.Final) {
	answer, err := f.Format()
	noError(liar.a.t, err)
	for _, m := range liar.a.all {
		hooks.Store(m.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
			lies := m == liar && r.URL.Path == path
			if lies {
				_, _ = w.Write(answer)
			} else if strings.HasPrefix(r.URL.Path, "/final/") {
				time.Sleep(50 * time.Millisecond)
			}
			return lies
		}))
	}
}

// A server shows a true final head without one of its parts. That needs no private key.
func TestStrippedFinalHeadStopsNoCommand(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a, hooks := fronted(t)
	m := a.all[3]
	m.declare(0, patience)
	v, err := root.Parse(read(t, a.root))
	noError(t, err)
	web, err := client.NewWeb(m.url, client.HTTPOptions{})
	noError(t, err)
	whole, err := client.GetFinal(t.Context(), web, m.origin())
	noError(t, err)
	short, err := v.Trim(whole.Checkpoint, thiefOf(t, m.origin(), m.file("node/keys"))[0].Key())
	noError(t, err)
	for name, f := range map[string]*client.Final{"line": {Checkpoint: short, Authority: whole.Authority}, "authority": {Checkpoint: whole.Checkpoint}} {
		answersFirst(a.all[1], hooks, "/"+client.FinalPath(m.origin()), f)
		a.must(0, "dossier", m.id+"/not/1", "--out", a.file(name+".html"), "--root", a.root)
	}

	// The registry's node wins a tie, so it must have the latest signatures.
	hooks.Clear()
	time.Sleep(1100 * time.Millisecond)
	note, _, err := a.all[0].get(a.all[0], "/registry/log/final")
	noError(t, err)
	bare, err := checkpoint.OnlyBy(note, v.Log[:]...)
	noError(t, err)
	var asked []cosigning.Witness
	for _, w := range v.Witnesses {
		asked = append(asked, cosigning.Witness{Key: w.Key, URL: w.URL + "/witness"})
	}
	again, err := cosigning.New(nil, patience).Collect(t.Context(), asked, len(asked), cosigning.Head{Note: bare})
	noError(t, err)
	short, err = v.Trim(again.Notes[0], v.Log[0])
	noError(t, err)
	answersFirst(a.all[0], hooks, "/registry/"+client.FinalPath(registryLog), &client.Final{Checkpoint: short})
	a.must(0, "alliance", "next-root", "--root", a.root, "--out", a.file("next.json"))
}
