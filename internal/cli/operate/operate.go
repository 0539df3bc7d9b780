package operate

import (
	"crypto/ed25519"
	"encoding/base64"
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/office/connect"
)

func checkCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "check [--config FILE]",
		Short: "Check configuration, keys, trust, logo and street map, and exit",
		Args:  cobra.NoArgs,
	}
	file := guessedConfigFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		cfg, err := config.Load(*file)
		if err != nil {
			return err
		}
		if err := admin.Check(cfg); err != nil {
			return err
		}
		for _, m := range cfg.Members {
			if _, err := os.Stat(m.State); err != nil {
				return app.Unknown(fmt.Errorf("the state of %s: %w", m.City, err), "mount its disk; if the state is lost, see cityproof-node help runbook#when-something-is-lost before you start the node")
			}
		}
		for _, warning := range cfg.Warnings() {
			a.Note("%s", term.Hang("warning: ", warning, a.Width()))
		}
		if cfg.Witnesses.Policy != "" && cfg.Members[0].Root != "" {
			a.Note("%s", term.Hang("warning: ", "witnesses.policy has no effect on the logs of a pilot or an alliance: only root.json names their witnesses. See cityproof-node help pilot-to-alliance.", a.Width()))
		}
		if err := checkLogos(cfg); err != nil {
			return err
		}
		if err := checkStreets(cmd.Context(), a, cfg); err != nil {
			return err
		}
		a.Say("%s is good: %d member(s)", *file, len(cfg.Members))
		return nil
	}
	return cmd
}

func parsePublisher(s string) (ed25519.PublicKey, error) {
	b, err := base64.StdEncoding.Strict().DecodeString(s)
	if err != nil || len(b) != ed25519.PublicKeySize {
		return nil, app.Usage(fmt.Errorf("%q is not a public key", s), "cityproof keygen prints it: 44 characters of base64")
	}
	return b, nil
}

// memberOf loads the configuration and returns the member that --city names, or
// the only one.
func memberOf(file, city string) (config.Member, error) {
	cfg, err := config.Load(file)
	if err != nil {
		return config.Member{}, err
	}
	return memberIn(cfg, city)
}

func memberIn(cfg *config.Config, city string) (config.Member, error) {
	var cities []config.Member
	for _, m := range cfg.Members {
		if m.Registry && city == "registry" || !m.Registry && m.City == city {
			return m, nil
		}
		if !m.Registry {
			cities = append(cities, m)
		}
	}
	if city == "" && len(cities) == 1 {
		return cities[0], nil
	}
	if city != "" {
		return config.Member{}, app.Usage(fmt.Errorf("this node has no member %q", city), "correct --city")
	}
	return config.Member{}, app.Usage(errors.New("which member?"), "name it with --city")
}

func cityFlag(cmd *cobra.Command) *string {
	return cmd.Flags().String("city", "", "member id, if the node hosts several; or the word registry")
}

// maxShownVKey is the length in bytes above which a verifier key is abbreviated. An ML-DSA-44 key would fill the
// screen.
const maxShownVKey = 400

func keysCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "keys [--config FILE]",
		Short: "List the node's keys, their uses, and what to do if one is lost",
		Args:  cobra.NoArgs,
	}
	file, city := guessedConfigFlag(cmd), cityFlag(cmd)
	asJSON := cmd.Flags().Bool("json", false, "print JSON")
	cmd.RunE = func(_ *cobra.Command, _ []string) error {
		m, err := memberOf(*file, *city)
		if err != nil {
			return err
		}
		keys, err := admin.Keys(m)
		if err != nil {
			return err
		}
		if *asJSON {
			return term.PrintJSON(a.Out, keys)
		}
		for _, k := range keys {
			vkey := k.VKey
			if len(vkey) > maxShownVKey {
				vkey = vkey[:60] + "… (whole with --json)"
			}
			a.Say("%s\n  vkey: %s\n%s", k.File, vkey, term.Hang("  ", "It "+k.For+" "+k.IfLost, a.Width()))
		}
		if err := sayFingerprint(a, m); err != nil {
			return err
		}
		cfg, err := config.Load(*file)
		if err != nil || m.Join == "" {
			return err
		}
		return sayInvitation(a, cfg, m)
	}
	return cmd
}

// sayFingerprint tells the operator of a lone log what an officer's desk will ask her to compare. It
// writes to standard error, so that the output which programs read stays as it is.
func sayFingerprint(a *app.App, m config.Member) error {
	if m.Root != "" {
		return nil
	}
	trust, err := folder.ReadTrust(m.Trust)
	if err != nil {
		return err
	}
	fingerprint, err := trust.Fingerprint()
	if err != nil {
		return err
	}
	a.Note("Officers compare this fingerprint at their desk:\n  %s", fingerprint)
	return nil
}

func publisherCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "publisher",
		Short: "Add or end the keys that may publish",
	}
	cmd.AddCommand(
		publisherAction(a, "add KEY", "Let a key publish from now on (then: kill -HUP the node)",
			func(m config.Member, key ed25519.PublicKey) (string, error) {
				from, err := admin.AddPublisher(m, key)
				return fmt.Sprintf("It may publish from entry %d on. Send SIGHUP to a running node to apply this.", from), err
			}),
		publisherAction(a, "end KEY", "End a key; what it signed before stays valid (the node must be stopped)",
			func(m config.Member, key ed25519.PublicKey) (string, error) {
				to, err := admin.EndPublisher(m, key)
				if err == nil {
					a.Note("%s", term.Hang("note: ", connect.CardsOfRetiredKey, a.Width()))
				}
				return fmt.Sprintf("It may publish no more: its last entry is before %d.", to), err
			}))
	return cmd
}

func publisherAction(a *app.App, use, short string, do func(config.Member, ed25519.PublicKey) (string, error)) *cobra.Command {
	cmd := &cobra.Command{Use: use, Short: short, Args: cobra.ExactArgs(1)}
	file, city := configFlag(cmd), cityFlag(cmd)
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		key, err := parsePublisher(args[0])
		if err != nil {
			return err
		}
		m, err := memberOf(*file, *city)
		if err != nil {
			return err
		}
		said, err := do(m, key)
		if err != nil {
			return err
		}
		fmt.Fprintln(a.Out, said)
		return sayFingerprint(a, m)
	}
	return cmd
}
