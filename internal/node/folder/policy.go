package folder

import (
	"errors"
	"fmt"
	"net/url"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/tlog/policy"
)

// Policy returns the outside witnesses of a member's log. It returns nil if there are none, or if
// the member is in an alliance.
func Policy(cfg *config.Config, m config.Member) (*policy.Policy, error) {
	if m.Root != "" {
		return nil, nil
	}
	trust, err := ReadTrust(m.Trust)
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
