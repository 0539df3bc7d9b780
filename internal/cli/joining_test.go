package cli_test

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protojson"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/demo"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// founder is a secretariat's node that waits for its alliance to be founded.
type founder struct{ url, config, invitation string }

func startFounder(t *testing.T) founder {
	t.Helper()
	ports, release, err := demo.FreePorts(1)
	must(t, err)
	t.Cleanup(release)
	f := founder{url: "http://" + ports[0]}
	made, err := node.Init(node.InitOptions{City: "no-skarhaven", URL: f.url, Dir: t.TempDir(), Registry: true, Join: f.url})
	must(t, err)
	cfg, err := config.Load(made.Config)
	must(t, err)
	f.config = made.Config
	f.invitation, err = node.Invitation(cfg, cfg.Members[0])
	must(t, err)
	ctx, stop := context.WithCancel(context.Background())
	down := make(chan error, 1)
	go func() { down <- node.Run(ctx, cfg, node.Options{Logger: slog.New(slog.DiscardHandler)}) }()
	t.Cleanup(func() { stop(); must(t, <-down) })
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		answer, err := http.Get(f.url + "/" + client.FoundingPath)
		if err == nil || time.Now().After(deadline) {
			must(t, err)
			must(t, answer.Body.Close())
			return f
		}
	}
}

var readAloud = regexp.MustCompile(`(\d{5}\s+){6}`)

func TestDeskAsksToJoin(t *testing.T) {
	testenv.Long(t)
	f, dir, settings := startFounder(t), t.TempDir(), t.TempDir()
	b := (&tab{t: t, url: &url.URL{}}).visit(openDesk(t, settings, dir)).shows("Join an alliance")
	ask := func(invitation, again string) *tab {
		return b.fill("Your invitation", invitation, "What is your city called?", "Skarhaven", "In which language", "nb", "Passphrase", passphrase, "Once more", again).press("Ask to join")
	}
	ask(f.invitation, "other words").shows("the same passphrase twice")
	ask(f.url+"/#aaaaaaaaaaaaaaaa", passphrase).shows("not the node's invitation")
	ask(f.invitation, passphrase).shows("read this number aloud", "no-skarhaven (Norway)", "recovery.key", "cityproof use "+f.url)
	number := readAloud.FindString(b.text())

	// The secretariat finds the request by that number, and by no other.
	found := []string{"alliance", "init", "--config", f.config, "--name", "Harbour"}
	run(t, append(found, number)...).exit(t, 1, "at least 4 founders, not 1")
	run(t, append(found, strings.Repeat("1", act.NumberDigits))...).exit(t, 1, "no request has the number")
	run(t, append(found, number[:29])...).exit(t, 2, "30 digits")

	b.press("They found our request").shows("My desk")
	if got := string(read(t, filepath.Join(dir, "cityproof.yaml"))); !strings.Contains(got, "city: no-skarhaven") || !strings.Contains(got, `language: "nb"`) {
		t.Errorf("the workspace is\n%s", got)
	}
	if !signingkey.IsEncrypted(filepath.Join(settings, "cityproof", "publisher.key")) {
		t.Error("the officer's key has no passphrase")
	}
}

// A node that adds an officer's key of its own could publish in the city's name.
func TestOfficerSignsOnlyTheirOwnRequest(t *testing.T) {
	f := startFounder(t)
	cfg, err := config.Load(f.config)
	must(t, err)
	n, err := joining.Open(cfg, cfg.Members[0], func(file string) (*signingkey.Key, error) { return signingkey.ReadFile(file, nil) })
	must(t, err)
	for lie, code := range map[string]int{"none": 0, "officer": 1, "origin": 1, "checkpoint": 1} {
		node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			var in client.Application
			wish := &registryv1.Member{}
			if json.NewDecoder(r.Body).Decode(&in) != nil || protojson.Unmarshal(in.Entry, wish) != nil {
				http.NotFound(w, r)
				return
			}
			n.URL, n.Origin = "http://"+r.Host, r.Host+"/log"
			switch lie {
			case "officer":
				wish.Publishers = append(wish.Publishers, &registryv1.PublisherKey{Label: new("officer-2"), Key: officer()[32:]})
			case "origin":
				n.Origin = "host.example/skarhaven/log"
			}
			request, err := n.Request("secretariat.example/registry/log", wish, time.Now())
			if err == nil && lie == "checkpoint" {
				request.Message.Checkpoint = append(request.Message.Checkpoint, "— hidden-words AAAAAAAA\n"...)
				signers, _, _ := joining.Possession(n.Origin, n.Keys, time.Now())
				request, err = act.Sign(request.Message, signers...)
			}
			if err == nil {
				_ = json.NewEncoder(w).Encode(client.Countersigned{Request: request.Format(), Registry: f.url + "/registry"})
			}
		}))
		defer node.Close()
		got := run(t, "join-request", node.URL+"/#aaaaaaaaaaaaaaaa", "--name", "Skarhaven", "--plain", "--out", filepath.Join(t.TempDir(), "request.json"))
		got.exit(t, code, []string{"asks to join", "the node has changed your request"}[code])
	}
}

func TestNumberFindsOnlyItsOwnRequest(t *testing.T) {
	f := startFounder(t)
	var numbers []act.Number
	for _, name := range []string{"Skarhaven", "An impostor"} {
		n, err := act.ReadNumber(strings.Join(strings.Fields(readAloud.FindString(run(t, "join-request", f.invitation, "--name", name, "--plain").out)), ""))
		must(t, err)
		numbers = append(numbers, n)
	}
	held := func(n act.Number) string {
		return filepath.Join(filepath.Dir(f.config), "registry", "data-tray", "strangers", string(n))
	}
	impostor := read(t, held(numbers[1]))
	answer, err := http.Post(f.url+"/registry/requests/"+string(numbers[0]), "", bytes.NewReader(impostor))
	must(t, err)
	why, _ := io.ReadAll(answer.Body)
	if must(t, answer.Body.Close()); answer.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("a stranger replaces a request: %s %s", answer.Status, why)
	}
	write(t, filepath.Dir(held(numbers[0])), string(numbers[0]), impostor) // The node's operator can.
	run(t, "alliance", "init", "--config", f.config, "--name", "Harbour", numbers[0].String()).exit(t, 1, "does not have this number", "the new number")
}

func TestInitRefusesToJoinWhereNobodyCanReachIt(t *testing.T) {
	opts := node.InitOptions{City: "no-skarhaven", URL: "https://skarhaven.example", Dir: t.TempDir(), Join: "https://secretariat.example"}
	if _, err := node.Init(opts); err == nil || !strings.Contains(err.Error(), "--grpc") {
		t.Fatalf("Init without a gRPC address: got %v, want an error that names --grpc", err)
	}
	opts.GRPC = ":9090"
	made, err := node.Init(opts)
	if err != nil {
		t.Fatal(err)
	}
	if text, err := os.ReadFile(made.Config); err != nil || !strings.Contains(string(text), "public: skarhaven.example:9090") {
		t.Errorf("the node does not name its public host for gRPC: %v\n%s", err, text)
	}
}
