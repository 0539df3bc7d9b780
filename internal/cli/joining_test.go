package cli_test

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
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
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

var readAloud = regexp.MustCompile(`(\d{5}\s+){6}`)

// A node that adds an officer's key of its own could publish in the city's name.
func TestOfficerSignsOnlyTheirOwnRequest(t *testing.T) {
	t.Parallel()
	f := towntest.StartFounder(t)
	cfg, err := config.Load(f.Config)
	must(t, err)
	n, err := joining.Open(cfg, cfg.Members[0], func(file string) (*signingkey.Key, error) { return signingkey.ReadFile(file, nil) })
	must(t, err)
	for lie, code := range map[string]int{"none": 0, "officer": 1, "origin": 1, "checkpoint": 1} {
		node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.HasSuffix(r.URL.Path, "/invitation") {
				_ = json.NewEncoder(w).Encode(client.Invited{State: client.InvitationOpen, City: n.City})
				return
			}
			var in client.Application
			wish := &registryv1.Member{}
			if json.NewDecoder(r.Body).Decode(&in) != nil || protojson.Unmarshal(in.Entry, wish) != nil {
				http.NotFound(w, r)
				return
			}
			n.URL, n.Origin = "http://"+r.Host, r.Host+"/log"
			switch lie {
			case "officer":
				wish.Publishers = append(wish.Publishers, &registryv1.PublisherKey{Label: new("officer-2"), Key: towntest.Officer()[32:]})
			case "origin":
				n.Origin = "host.example/skarhaven/log"
			}
			request, err := n.Request("secretariat.example/registry/log", wish, time.Now())
			if err == nil && lie == "checkpoint" {
				request.Message.Checkpoint = append(request.Message.Checkpoint, "— hidden-words AAAAAAAA\n"...)
				signers, _, _ := membership.Possession(n.Origin, n.Keys, time.Now())
				request, err = act.Sign(request.Message, signers...)
			}
			if err == nil {
				_ = json.NewEncoder(w).Encode(client.Countersigned{Request: request.Format(), Registry: f.URL + "/registry"})
			}
		}))
		defer node.Close()
		got := run(t, "join-request", node.URL+"/#aaaaaaaaaaaaaaaa", "--name", "Skarhaven", "--plain", "--out", filepath.Join(t.TempDir(), "request.json"))
		got.exit(t, code, []string{"asks to join", "the node has changed your request"}[code])
	}
}

func TestNumberFindsOnlyItsOwnRequest(t *testing.T) {
	t.Parallel()
	f := towntest.StartFounder(t)
	var numbers []act.Number
	for _, name := range []string{"Skarhaven", "An impostor"} {
		n, err := act.ReadNumber(strings.Join(strings.Fields(readAloud.FindString(run(t, "join-request", f.Invitation, "--name", name, "--plain").out)), ""))
		must(t, err)
		numbers = append(numbers, n)
	}
	held := func(n act.Number) string {
		return filepath.Join(filepath.Dir(f.Config), "registry", "data-tray", "strangers", string(n))
	}
	impostor := read(t, held(numbers[1]))
	answer, err := http.Post(f.URL+"/registry/requests/"+string(numbers[0]), "", bytes.NewReader(impostor))
	must(t, err)
	why, _ := io.ReadAll(answer.Body)
	if must(t, answer.Body.Close()); answer.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("a stranger replaces a request: %s %s", answer.Status, why)
	}
	write(t, filepath.Dir(held(numbers[0])), string(numbers[0]), impostor) // The node's operator can.
	run(t, "alliance", "init", "--config", f.Config, "--name", "Harbour", numbers[0].String()).exit(t, 1, "does not have this number", "the new number")
}

func TestInitRefusesToJoinWhereNobodyCanReachIt(t *testing.T) {
	t.Parallel()
	opts := admin.InitOptions{City: "no-skarhaven", URL: "https://skarhaven.example", Dir: t.TempDir(), Join: "https://secretariat.example"}
	if _, err := admin.Init(opts); err == nil || !strings.Contains(err.Error(), "--grpc") {
		t.Fatalf("Init without a gRPC address: got %v, want an error that names --grpc", err)
	}
	opts.GRPC = ":9090"
	made, err := admin.Init(opts)
	if err != nil {
		t.Fatal(err)
	}
	if text, err := os.ReadFile(made.Config); err != nil || !strings.Contains(string(text), "public: skarhaven.example:9090") {
		t.Errorf("the node does not name its public host for gRPC: %v\n%s", err, text)
	}
}
