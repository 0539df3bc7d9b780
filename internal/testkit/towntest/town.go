package towntest

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"log/slog"
	"os"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/office"
)

// The town's id, and the origin of its log.
const (
	City   = "nl-kanaalstad"
	Origin = "kanaalstad.example/log"
)

// Officer returns the key of the town's officer. It is a test key; never a key of a city.
func Officer() ed25519.PrivateKey { return keyOf("cityproof test key of cli") }

// Colleague returns the key of a second officer, whom TwoSignatures adds.
func Colleague() ed25519.PrivateKey { return keyOf("cityproof test key of a colleague") }

func keyOf(words string) ed25519.PrivateKey {
	seed := sha256.Sum256([]byte(words))
	return ed25519.NewKeyFromSeed(seed[:])
}

// KeyFile returns an officer's key as an unencrypted key file.
func KeyFile(key ed25519.PrivateKey) []byte {
	const form = "cityproof-key 1\nrole publisher\nlabel officer-1\nalgorithm ed25519\nseed %s\n"
	return fmt.Appendf(nil, form, base64.StdEncoding.EncodeToString(key.Seed()))
}

// Town is a running node.
type Town struct {
	URL    string
	Trust  string // the path of its trust.json
	Client *client.Client
}

// Setup changes a node before it starts.
type Setup func(*config.Config, *node.Options)

// TwoSignatures makes a town ask for two signatures, and lets Colleague sign.
func TwoSignatures(t testing.TB) Setup {
	return func(cfg *config.Config, _ *node.Options) {
		cfg.Members[0].TwoSignatures = true
		_, err := admin.AddPublisher(cfg.Members[0], Colleague().Public().(ed25519.PublicKey))
		must(t, err)
	}
}

// Start starts a new town.
func Start(t testing.TB, setup ...Setup) *Town {
	t.Helper()
	made, err := admin.Init(admin.InitOptions{
		City: City, URL: "https://kanaalstad.example", Dir: t.TempDir(), HTTP: "127.0.0.1:0", GRPC: "127.0.0.1:0",
		Publishers: []ed25519.PublicKey{Officer().Public().(ed25519.PublicKey)},
	})
	must(t, err)
	c := &Town{Trust: made.Trust, URL: Run(t, made.Config, setup...)}
	file, err := os.ReadFile(made.Trust)
	must(t, err)
	trust, err := receipt.ParseTrust(file)
	must(t, err)
	c.Client, err = client.Dial(t.Context(), client.Options{Node: c.URL, Trust: trust})
	must(t, err)
	t.Cleanup(c.Client.Close)
	return c
}

// Office returns the office of the officer with a key. Its workspace is in English.
func (c *Town) Office(t testing.TB, officer ed25519.PrivateKey) *office.Office {
	t.Helper()
	key, err := signingkey.Parse(KeyFile(officer))
	must(t, err)
	web, err := client.NewWeb(c.URL, client.HTTPOptions{})
	must(t, err)
	t.Cleanup(web.Close)
	return &office.Office{
		Node:      c.Client,
		Key:       key,
		Workspace: shorthand.Workspace{Language: "en", Country: "NL"},
		Web:       func() (*client.Web, error) { return web, nil },
		Now:       time.Now,
		Rand:      rand.Reader,
	}
}

// Run runs the node of a configuration file until the test ends.
func Run(t testing.TB, file string, setup ...Setup) (url string) {
	t.Helper()
	cfg, err := config.Load(file)
	must(t, err)
	ctx, stop := context.WithCancel(context.Background())
	up, down := make(chan node.Addresses, 1), make(chan error, 1)
	opts := node.Options{
		Version: "test", Logger: slog.New(slog.DiscardHandler), Level: &slog.LevelVar{},
		Ready: func(a node.Addresses) error { up <- a; return nil },
	}
	for _, f := range setup {
		f(cfg, &opts)
	}
	go func() { down <- node.Run(ctx, cfg, opts) }()
	t.Cleanup(func() {
		stop()
		if err := <-down; err != nil {
			t.Errorf("stopping the node: %v", err)
		}
	})
	select {
	case a := <-up:
		url = "http://" + a.HTTP
	case err := <-down:
		down <- err
		t.Fatalf("starting the node: %v", err)
	}
	return url
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
