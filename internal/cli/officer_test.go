package cli_test

import (
	"crypto/rand"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// keepRequests gives a world a registry at which requests wait under their numbers.
func keepRequests(t *testing.T, w *world) {
	var waiting sync.Map
	server := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		kept, ok := waiting.Load(r.URL.Path)
		switch {
		case r.Method == http.MethodPost && strings.Contains(r.URL.Path, "/requests/"):
			request, _ := io.ReadAll(r.Body)
			waiting.Store(r.URL.Path, request)
			_, _ = io.WriteString(rw, "{}")
		case ok:
			_, _ = rw.Write(kept.([]byte)) //nolint:gosec // No browser reads it.
		default:
			w.ServeHTTP(rw, r)
		}
	}))
	t.Cleanup(server.Close)
	w.Next(func(d *root.Draft) { d.Terms.Registry.URL = server.URL + "/registry" })
}

func TestDeskAddsAnOfficerByTwoApprovals(t *testing.T) {
	const city = "nl-kanaalstad"
	w, ctx := newWorld(t), t.Context()
	keepRequests(t, w)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	a := &app.App{Now: func() time.Time { return w.Now }, Rand: rand.Reader, Getenv: func(string) string { return w.settings }}
	defer a.Nodes.Close()
	key := func(name string, role signingkey.Role) *signingkey.Key {
		k, err := signingkey.ReadFile(w.key(name, role), nil)
		must(t, err)
		return k
	}
	find := func(city string, n act.Number) (*membership.KeyChange, error) {
		return membership.FindKeyChange(ctx, a.Profile(), "", city, n)
	}
	refuses := func(city string, n act.Number, want string) {
		t.Helper()
		if _, err := find(city, n); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("FindKeyChange(%s) = %v, want %q", city, err, want)
		}
	}

	t.Chdir(w.dir) // The command writes its request there.
	// The desk's page shows only officers' keys, so it must not sign anything else.
	moved := w.do("member", "change", "--city", city, "--set", "grpc=elsewhere.example:9090", "--key", w.key(city+" officer-1", signingkey.Publisher))
	other, err := act.ReadNumber(regexp.MustCompile(`\d{5}(-\d{5}){5}`).FindString(moved.out))
	must(t, err)
	refuses(city, other, "more than the officers' keys")

	newcomer := key("a newcomer", signingkey.Publisher)
	number, err := membership.RequestKey(ctx, a.Profile(), "", city, newcomer, false)
	must(t, err)
	refuses("jp-minato", number, "more than the officers' keys")
	for i, signer := range []*signingkey.Key{newcomer, key(city+" officer-1", signingkey.Publisher), key(city+" recovery", signingkey.Recovery)} {
		change, err := find(city, number)
		must(t, err)
		if !slices.Equal(change.Adds, []string{"officer-3"}) || change.Retires != nil {
			t.Errorf("the request adds %v and retires %v", change.Adds, change.Retires)
		}
		if entered, err := change.Approve(ctx, a.Profile(), signer); err != nil || entered != (i == 2) {
			t.Fatalf("Approve with %s = %v, %v", signer.Label, entered, err)
		}
	}
	if !w.Roster.Member(city).Has(act.Key{Role: act.RolePublisher, Raw: newcomer.Public()}) {
		t.Error("the registry lacks the new key")
	}
	refuses(city, number, "have changed since")
}

// The desk calls package membership, and shows its warnings through App.Show.
func TestDeskAndCommandAskForAKeyAlike(t *testing.T) {
	testenv.Variant(t)
	const city = "nl-kanaalstad"
	for name, c := range map[string]struct {
		happen       func(*world)
		warns, fails bool
	}{
		"all is well":     {happen: func(*world) {}},
		"an expired root": {happen: func(w *world) { w.days = 3650 }, warns: true},
		"no connection": {fails: true, happen: func(w *world) {
			w.away = map[string]bool{"registry": true, "xx-secretariat": true, city: true, "jp-minato": true, "ke-mwambao": true}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			t.Chdir(w.dir)
			keepRequests(t, w)
			w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
			c.happen(w)
			file := w.key("a new officer-3", signingkey.Publisher)
			key, err := signingkey.ReadFile(file, nil)
			must(t, err)
			var shown []string
			desk := &app.App{Now: func() time.Time { return alliancetest.FoundedAt.AddDate(0, 0, w.days) }, Rand: rand.Reader, Getenv: func(string) string { return w.settings },
				Show: func(w profile.Warning) { shown = append(shown, w.Text) }}
			defer desk.Nodes.Close()
			number, err := membership.RequestKey(t.Context(), desk.Profile(), "", city, key, false)
			if (err != nil) != c.fails || (shown != nil) != c.warns {
				t.Fatalf("the desk gets %v and the warnings %q", err, shown)
			}
			if err != nil {
				shown = append(shown, strings.Split(err.Error(), ":")[0])
			}
			typed := w.do("key", "request", "--city", city, "--key", file, "--label", "officer-3", "--yes")
			for _, text := range shown {
				if all := strings.Join(strings.Fields(typed.out+typed.err), " "); !strings.Contains(all, text) {
					t.Errorf("only the desk says %q:\n%s", text, all)
				}
			}
			if c.fails {
				return
			}
			other, err := act.ReadNumber(regexp.MustCompile(`\d{5}(-\d{5}){5}`).FindString(typed.out))
			must(t, err)
			in, err := desk.Profile().ReadRegistry(t.Context(), "")
			must(t, err)
			signed := func(n act.Number) string {
				p, err := membership.GetRequest(t.Context(), desk.Profile(), in, in.Newest.Terms.Registry.URL, n, act.Change)
				must(t, err)
				return string(p.Signed.Format())
			}
			if got, want := signed(number), signed(other); got != want {
				t.Errorf("the desk signs\n%s\nand the command\n%s", got, want)
			}
		})
	}
}
