package admin

import (
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// InitOptions say which node to make.
type InitOptions struct {
	City, URL, Dir string
	// LogName is the last part of the log's origin; empty: log.
	LogName string
	// Origin and FirstNumber set origin and first_number.
	Origin      string
	FirstNumber uint32
	// HTTP and GRPC are the addresses to listen on; empty: the defaults, or for an URL on this
	// machine those that follow from its port.
	HTTP, GRPC string
	// Publishers are the officers' public keys that may publish from the start.
	Publishers []ed25519.PublicKey
	// Alliance says that the node is for a member of an alliance: it starts once root.json lies
	// beside its configuration.
	Alliance bool
	// Join is the address of the secretariat's node, if the city asks to join there. It implies
	// Alliance.
	Join string
	// Follow says that the node keeps a copy of an alliance or a pilot. It implies Alliance.
	Follow bool
	// PublicGRPC sets grpc.public.
	PublicGRPC string
	// Gossip sets grpc.gossip, and HostedBy sets hosted_by.
	Gossip, HostedBy string
	// Remind sets remind.
	Remind config.Remind
	// Registry says that it keeps the alliance's registry too.
	Registry bool
	// Pilot says that it also serves the cities in ../cities.
	Pilot bool
	// AllowPrivate sets peers.allow_private. A URL on this machine implies it.
	AllowPrivate bool
}

// Initialised is what Init has made.
type Initialised struct {
	Config string // path of the configuration file
	Trust  string // path of trust.json
	Origin string
	VKeys  []string
	// Registry is the origin of the registry that the node keeps; empty: none.
	Registry string
}

// Init makes a node's folder: log keys, state, trust.json and a configuration. It never
// overwrites: a log's key or name that is replaced is another log.
func Init(opts InitOptions) (*Initialised, error) {
	m := config.Member{City: opts.City, URL: opts.URL, LogName: opts.LogName, FixedOrigin: opts.Origin}
	origin, err := m.Origin()
	if err != nil {
		return nil, err
	}
	out := &Initialised{Config: filepath.Join(opts.Dir, "node.yaml"), Trust: filepath.Join(opts.Dir, "trust.json"), Origin: origin}
	local := opts.listenLocally()
	if opts.Join != "" && !local && opts.PublicGRPC == "" {
		if err := opts.announceGRPC(); err != nil {
			return nil, err
		}
	}
	text := configText(opts)
	if local || opts.AllowPrivate {
		text += "peers:\n  allow_private: true\n"
	}
	cfg, err := config.Parse([]byte(text), opts.Dir)
	if err != nil {
		return nil, err
	}
	if _, err = os.Lstat(out.Config); !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s exists already: choose another folder; nothing was changed", out.Config)
	}
	if err = os.MkdirAll(filepath.Join(opts.Dir, "keys"), 0o700); err != nil {
		return nil, fmt.Errorf("making the node's folder: %w", err)
	}
	if out.VKeys, err = makeLogKeys(origin, filepath.Join(opts.Dir, "keys")); err != nil {
		return nil, err
	}
	if err := makeNodeKeys(filepath.Join(opts.Dir, "keys")); err != nil {
		return nil, err
	}
	trust := &receipt.Trust{Origin: origin, City: opts.City}
	for _, vkey := range out.VKeys {
		v, err := checkpoint.ParseVerifier(vkey)
		if err != nil {
			return nil, err
		}
		trust.Log = append(trust.Log, v)
	}
	for _, key := range opts.Publishers {
		trust.Publishers = append(trust.Publishers, receipt.Publisher{Key: key})
	}
	if err := folder.WriteTrust(out.Trust, trust); err != nil {
		return nil, err
	}
	if opts.Registry {
		if out.Registry, err = makeRegistryKeys(cfg.Members[1]); err != nil {
			return nil, err
		}
	}
	// Creating the state now binds it to this machine, so a copy of the folder can't sign.
	for _, m := range cfg.Members {
		key, _, err := folder.LogKeys(m.Keys)
		if err != nil {
			return nil, err
		}
		state, err := signingkey.MakeState(m.State)
		if err != nil {
			return nil, err
		}
		if err := errors.Join(state.MadeFor(key), state.Close()); err != nil {
			return nil, fmt.Errorf("making the node's state: %w", err)
		}
	}
	// Write the configuration last, so that its presence means the folder is complete.
	if err := durable.WriteFile(out.Config, []byte(text), 0o600); err != nil {
		return nil, fmt.Errorf("writing configuration: %w", err)
	}
	return out, nil
}

// announceGRPC chooses the gRPC address that the request to join names. Other members must be able
// to dial it.
func (o *InitOptions) announceGRPC() error {
	if o.GRPC == "" {
		return errors.New("no other member could reach this node's gRPC on 127.0.0.1: give --grpc :9090, and also --grpc-public HOST:PORT if others reach it under another name or port")
	}
	u, err := url.Parse(o.URL)
	if err != nil {
		return err
	}
	host, port, err := net.SplitHostPort(o.GRPC)
	if err == nil && (host == "" || net.ParseIP(host).IsUnspecified()) {
		o.PublicGRPC = net.JoinHostPort(u.Hostname(), port)
	}
	return err
}

// listenLocally chooses addresses for a node whose URL is on this machine, where others can be
// beside it. It reports whether it is.
func (o *InitOptions) listenLocally() bool {
	u, err := url.Parse(o.URL)
	if err != nil {
		return false
	}
	host := u.Hostname()
	if host == "localhost" {
		host = "127.0.0.1"
	}
	if !net.ParseIP(host).IsLoopback() {
		return false
	}
	port, err := strconv.Atoi(u.Port())
	if err != nil {
		return true
	}
	if o.HTTP == "" {
		o.HTTP = net.JoinHostPort(host, strconv.Itoa(port))
	}
	if o.GRPC == "" {
		o.GRPC = net.JoinHostPort(host, strconv.Itoa(port+1010))
	}
	return true
}

// LocalListener returns where a node listens whose URL names a port of this machine, or "" for any other.
func LocalListener(address string) string {
	o := InitOptions{URL: address}
	o.listenLocally()
	return o.HTTP
}

// makeRegistryKeys makes the log keys of a registry, in the folder where its configuration expects
// them.
func makeRegistryKeys(m config.Member) (origin string, err error) {
	if origin, err = m.Origin(); err != nil {
		return "", err
	}
	dir := filepath.Dir(m.Keys.LogEd25519)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", fmt.Errorf("making the registry's folder: %w", err)
	}
	_, err = makeLogKeys(origin, dir)
	return origin, err
}

func makeLogKeys(origin, dir string) (vkeys []string, err error) {
	for _, k := range []struct {
		file string
		alg  signingkey.Algorithm
		typ  checkpoint.KeyType
	}{
		{"log-ed25519.key", signingkey.Ed25519, checkpoint.TypeEd25519},
		{"log-mldsa44.key", signingkey.MLDSA44, checkpoint.TypeMLDSA44},
	} {
		key, err := signingkey.Generate(signingkey.Log, "log", k.alg)
		if err != nil {
			return nil, err
		}
		vkey, err := checkpoint.NewVKey(origin, k.typ, key.Public())
		if err != nil {
			return nil, err
		}
		if err := signingkey.WriteFile(filepath.Join(dir, k.file), key.Format()); err != nil {
			return nil, err
		}
		vkeys = append(vkeys, checkpoint.FormatVKey(vkey))
	}
	return vkeys, nil
}

// makeNodeKeys makes the keys with which the node takes part in an alliance, each with its role's
// name.
func makeNodeKeys(dir string) error {
	for _, role := range []signingkey.Role{signingkey.Witness, signingkey.Mirror, signingkey.Node, signingkey.TLS} {
		key, err := signingkey.Generate(role, string(role), signingkey.Ed25519)
		if err != nil {
			return err
		}
		if err := signingkey.WriteFile(filepath.Join(dir, string(role)+".key"), key.Format()); err != nil {
			return err
		}
	}
	return nil
}

// yamlAddress quotes an address like [::1]:8080, which YAML would take for the start of a list.
func yamlAddress(address string) string {
	if strings.HasPrefix(address, "[") {
		return strconv.Quote(address)
	}
	return address
}

func configText(opts InitOptions) string {
	text := "# A Cityproof node. Every field: deploy/node.example.yaml in the source.\n" + config.Opening
	text += fmt.Sprintf("  - city: %s\n    url: %s\n", opts.City, opts.URL)
	if opts.LogName != "" {
		text += "    log_name: " + opts.LogName + "\n"
	}
	if opts.Origin != "" {
		text += fmt.Sprintf("    origin: %q\n    first_number: %d\n", opts.Origin, opts.FirstNumber)
	}
	if opts.Alliance || opts.Follow || opts.Registry || opts.Join != "" {
		text += "    root: root.json\n"
	}
	if opts.Join != "" {
		text += fmt.Sprintf("    join: %q\n", opts.Join)
	}
	if opts.Follow {
		text += "    follow: true\n"
	}
	if opts.HostedBy != "" {
		text += "    hosted_by: " + opts.HostedBy + "\n"
	}
	if len(opts.Remind.To) > 0 || opts.Remind.Language != "" {
		to, _ := json.Marshal(append([]string{}, opts.Remind.To...)) // They are strings.
		text += fmt.Sprintf("    remind:\n      to: %s\n      language: %q\n", to, opts.Remind.Language)
	}
	if opts.Registry {
		text += fmt.Sprintf(`  - city: %s
    registry: true
    url: %s/registry
    root: root.json
`, opts.City, strings.TrimSuffix(opts.URL, "/"))
	}
	if opts.Pilot {
		text += "cities: ../cities\nlog:\n  level: warn\n"
	}
	if opts.HTTP != "" {
		text += "http:\n  listen: " + yamlAddress(opts.HTTP) + "\n"
	}
	if opts.GRPC != "" || opts.PublicGRPC != "" {
		text += "grpc:\n"
	}
	if opts.GRPC != "" {
		text += "  listen: " + yamlAddress(opts.GRPC) + "\n"
	}
	if opts.PublicGRPC != "" {
		text += "  public: " + yamlAddress(opts.PublicGRPC) + "\n"
	}
	if opts.Gossip != "" {
		text += "  gossip: " + yamlAddress(opts.Gossip) + "\n"
	}
	return text
}
