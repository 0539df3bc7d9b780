package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/userfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/peers/lone"
	"github.com/cityproof/cityproof/internal/register/textfile"
	"github.com/cityproof/cityproof/internal/tlog/policy"
)

// paceFile, in the state directory, remembers how often the outside witnesses were asked.
const paceFile = "witnesses-asked"

// Policy returns the outside witnesses of a member's log. It returns nil if there are none, or if the member is in an alliance.
func Policy(cfg *config.Config, m config.Member) (*policy.Policy, error) {
	if m.Root != "" {
		return nil, nil
	}
	trust, err := readTrust(m.Trust)
	if err != nil {
		return nil, err
	}
	file := cfg.Witnesses.Policy
	if file == "" && trust.Policy != nil { // Readers would wait in vain for final receipts.
		return nil, fmt.Errorf("%s names witnesses, but witnesses.policy is not set: set it, or remove witness_policy from that file", m.Trust)
	}
	if file == "" {
		return nil, nil
	}
	b, err := userfile.ReadText(file, policy.MaxFile)
	if err == nil {
		trust.Policy, err = policy.Parse(textfile.Decode(b))
	}
	if err == nil {
		err = checkPolicy(trust)
	}
	if err != nil {
		return nil, fmt.Errorf("witnesses.policy %s: %w", file, err)
	}
	return trust.Policy, nil
}

// checkPolicy checks that a log can get final heads by its policy.
func checkPolicy(t *receipt.Trust) error {
	p := t.Policy
	if len(p.Logs) > 0 && !slices.ContainsFunc(t.VKeys(), func(k string) bool { return slices.Contains(p.Logs, k) }) {
		return fmt.Errorf("no log line has a key of %s: add one, or remove all log lines", t.Origin)
	}
	for _, w := range p.Witnesses {
		if u, err := url.Parse(w.URL); w.URL != "" && (err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http") {
			return fmt.Errorf("%q is no address of a witness: want for example https://witness.example", w.URL)
		}
	}
	if !p.Met(func(w policy.Witness) bool { return w.URL != "" }) {
		return errors.New("the witnesses that have an address are no quorum")
	}
	_, err := t.Format()
	return err
}

// openOutside prepares the rounds with a lone log's outside witnesses, and writes their policy into trust.json.
func (m *member) openOutside(cfg *config.Config, logger *slog.Logger) error {
	logger = logger.With(slog.String("log", m.origin))
	if m.alliance != nil && cfg.Witnesses.Policy != "" {
		logger.Info("this log is in an alliance, so its outside witnesses are not asked")
	}
	p, err := Policy(cfg, m.cfg)
	if p == nil {
		return err
	}
	trust, err := readTrust(m.trust.path)
	if err != nil {
		return err
	}
	if trust.Policy == nil || !slices.Equal(trust.Policy.Lines(), p.Lines()) {
		trust.Policy = p
		if err := writeTrust(m.trust.path, trust); err != nil {
			// The folder may be read-only. Readers get the file from the node.
			logger.Warn("trust.json on the disk lacks the witnesses; hand out the one that the node serves", slog.Any("err", err))
		} else {
			logger.Info("trust.json names other witnesses now; hand it out again", slog.String("quorum", p.Rule()))
		}
	}
	m.trust.policy = p
	m.trust.now.Store(trust)
	m.outside, err = lone.New(lone.Options{
		Log: loneLog{tilesProver{m.ledger}, m.ledger}, Keys: trust.Log, Policy: p, PerDay: cfg.Witnesses.PerDay(),
		File: filepath.Join(m.cfg.State, paceFile), Transport: operatorTransport(), Logger: logger,
	})
	return err
}

// operatorTransport reaches addresses that the operator wrote down. Unlike those of other members, they may be private.
func operatorTransport() http.RoundTripper {
	return peerClient(config.Peers{AllowPrivate: true}).Transport
}

// loneLog implements lone.Log.
type loneLog struct {
	tilesProver
	ledger *ledger.Ledger
}

// Heads implements lone.Log.
func (l loneLog) Heads() (published, final []byte) {
	if p := l.ledger.Published(); p != nil {
		published = p.Note
	}
	if f := l.ledger.Final(); f != nil {
		final = f.Note
	}
	return published, final
}

// Finalize implements lone.Log.
func (l loneLog) Finalize(ctx context.Context, note []byte) error {
	return l.ledger.Finalize(ctx, note)
}

// LogKey returns the Ed25519 verifier key of a member's log, by which outside witnesses know it. It needs no private key.
func LogKey(m config.Member) (string, error) {
	trust, err := readTrust(m.Trust)
	if err != nil {
		return "", err
	}
	return trust.VKeys()[0], nil
}
