package publish

import (
	"encoding/base64"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/profile"
)

func keygenCommand(a *app.App) *cobra.Command {
	var role, label, algorithm, passphraseFile string
	var plain, public bool
	cmd := &cobra.Command{
		Use:   "keygen FILE",
		Short: "Make a key of your own, encrypted with a passphrase",
		Long: `Makes a new key and prints its public half, which the operator of your city's
node needs: cityproof-node publisher add KEY. In an alliance officers ask for
theirs with cityproof key request instead. The file stays on your machine and is
never shared. With --public and an existing file, only its public half is
printed.`,
		Example: "  cityproof keygen officer-2.key --label officer-2",
		Args:    cobra.ExactArgs(1),
	}
	cmd.Flags().StringVar(&role, "role", "publisher", "publisher, recovery, root or secretariat; or one that replaces a node's own: log, witness, mirror, node, tls")
	cmd.Flags().StringVar(&label, "label", "", "name of the office, never of a person (default: officer-N)")
	cmd.Flags().StringVar(&algorithm, "algorithm", string(signingkey.Ed25519), "ed25519, or ml-dsa-44 for the second key of a log")
	cmd.Flags().BoolVar(&plain, "plain", false, "do not encrypt the file")
	cmd.Flags().BoolVar(&public, "public", false, "print only the public key")
	cmd.Flags().StringVar(&passphraseFile, "passphrase-file", "", "read the passphrase from this `file`")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		path := args[0]
		if _, err := os.Lstat(path); err == nil {
			if !public {
				return app.Usage(fmt.Errorf("%s exists already", path), "choose another name: a key that is overwritten is lost")
			}
			key, err := signingkey.ReadFile(path, a.Passphrase(passphraseFile))
			if err != nil {
				return err
			}
			a.Say("%s", base64.StdEncoding.EncodeToString(key.Public()))
			return nil
		}
		if label == "" {
			label = profile.DefaultLabel(signingkey.Role(role), path)
		}
		key, err := a.MakeKey(path, signingkey.Role(role), label, signingkey.Algorithm(algorithm), a.ChoosePassphrase(plain, passphraseFile))
		if err != nil {
			return err
		}
		if !public {
			a.Note("Its public key, for your node's operator:")
		}
		a.Say("%s", base64.StdEncoding.EncodeToString(key.Public()))
		return nil
	}
	return cmd
}

// keyFlags name the officer's key.
type keyFlags struct {
	file, passphraseFile string
}

func (k *keyFlags) flags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&k.file, "key", "", "your key `file` (default: publisher.key in your settings folder)")
	cmd.Flags().StringVar(&k.passphraseFile, "passphrase-file", "", "read the key's passphrase from this `file`")
}

// openKey reads the officer's key.
func openKey(a *app.App, k keyFlags) (*signingkey.Key, error) {
	return a.Session().OpenKey(k.file, a.Passphrase(k.passphraseFile))
}
