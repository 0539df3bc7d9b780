package integration_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/bodystore"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// lawless is the operator of the registry, who has its keys and its disk and enters what they like. The member's node, which refuses that,
// has stopped.
type lawless struct{ *member }

func (m lawless) folder(s string) string { return m.file("node/registry/" + s) }

// enter appends a file to the registry, serves that, and shows the head over it to mirrors and witnesses, none of whom may sign it.
func (m lawless) enter(file []byte) {
	t := m.a.t
	t.Helper()
	note, err := m.append(t.Context(), file)
	if err != nil {
		t.Fatal(err)
	}
	m.serve()
	web, err := client.NewWeb(m.url+"/registry/log", client.HTTPOptions{Network: networkOf(m.machine)})
	if err != nil {
		t.Fatal(err)
	}
	v, err := root.Parse(read(t, m.a.root))
	if err != nil {
		t.Fatal(err)
	}
	var mirrors, witnesses []cosigning.Witness
	for _, w := range v.Witnesses {
		if w.Member != m.id {
			mirrors = append(mirrors, cosigning.Witness{Key: w.MirrorKey, URL: client.MirrorURL(w.URL, registryLog)})
			witnesses = append(witnesses, cosigning.Witness{Key: w.Key, URL: w.URL + "/witness"})
		}
	}
	head, c := cosigning.Head{Note: note, Prover: tiles{client.NewLogReader(web)}}, cosigning.New(m.client, patience)
	held, err := c.Collect(t.Context(), mirrors, v.Terms.Quorum, head)
	if err != nil || held.Signed < v.Terms.Quorum {
		t.Fatalf("mirrors hold whatever the registry's keys have signed: %+v, %v", held, err)
	}
	head.Held = held.Notes[0]
	signed, err := c.Collect(t.Context(), witnesses, len(witnesses), head)
	if err != nil || signed.Signed > 0 {
		t.Fatalf("%d witnesses signed what breaks a rule: %v", signed.Signed, err)
	}
	for name, why := range signed.Missing {
		if !strings.Contains(why.Error(), "status 403") || !strings.Contains(why.Error(), "breaks a rule") {
			t.Errorf("%s: %v", name, why)
		}
	}
}

// append appends a file to the registry's log with its own keys, and returns the signed head.
func (m lawless) append(ctx context.Context, file []byte) (note []byte, err error) {
	state, err := signingkey.OpenState(m.folder("state"))
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, state.Close()) }()
	var keys [2]*signingkey.Key
	for i, name := range []string{"log-ed25519.key", "log-mldsa44.key"} {
		if keys[i], err = signingkey.ReadFile(filepath.Join(m.folder("keys"), name), nil); err != nil {
			return nil, err
		}
	}
	signer, err := signingkey.NewTurningLogSigner(registryLog, keys[0], keys[1], nil, nil, state)
	if err != nil {
		return nil, err
	}
	db, err := pebbledb.Open(m.folder("data"), pebbledb.Options{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	log, err := logstore.Open(db, logstore.Options{PureIdentity: true})
	if err != nil {
		return nil, err
	}
	defer log.Close()
	l, err := ledger.Open(ctx, ledger.Options{City: m.id, DB: db, Log: log, Bodies: bodystore.New(db), Signer: signer})
	if err != nil {
		return nil, err
	}
	e := entry.Registry{File: sha256.Sum256(file)}
	if _, err := l.Append(ctx, e.Format(), [][]byte{file}); err != nil {
		return nil, err
	}
	return l.Published().Note, nil
}

// serve runs the registry as a log in no alliance, which has no rules to keep.
func (m lawless) serve() {
	t := m.a.t
	t.Helper()
	trust := &receipt.Trust{Origin: registryLog, City: m.id}
	for _, s := range thiefOf(t, registryLog, m.folder("keys")) {
		v, err := checkpoint.NewVerifier(s.Key())
		if err != nil {
			t.Fatal(err)
		}
		trust.Log = append(trust.Log, v)
	}
	b, err := trust.Format()
	if err == nil {
		err = os.WriteFile(m.folder("trust.json"), b, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	m.configure(func(string) string {
		return fmt.Sprintf(`members:
  - city: %s
    url: https://secretariat.example/registry
    base_path: /registry
    data: registry/data
    state: registry/state
    trust: registry/trust.json
    keys: {log_ed25519: registry/keys/log-ed25519.key, log_mldsa44: registry/keys/log-mldsa44.key, witness: none}
http: {listen: "%s"}
grpc: {listen: "%s"}
`, m.id, m.http, m.grpc)
	})
	m.start()
}

// tiles prove that a log only grew.
type tiles struct{ tile.Source }

// ConsistencyProof implements cosigning.Prover.
func (s tiles) ConsistencyProof(ctx context.Context, old, size uint64) ([]proof.Hash, error) {
	return tile.ConsistencyProof(ctx, s.Source, old, size)
}
