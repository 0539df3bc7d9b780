package alliance

import (
	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
)

func keyProtectCommand(a *app.App) *cobra.Command {
	var identity, oldFile, newFile string
	cmd := &cobra.Command{
		Use:   "protect FILE",
		Short: "Give a key file a new passphrase, or lock it with a hardware key",
		Long: `Encrypts a key file anew. The key stays the same, and so do copies of the old
file: if one may have been stolen, retire the key instead.

With --identity, an age plugin opens the file from now on, such as
age-plugin-yubikey or age-plugin-tpm. The plugin must be on your PATH, and its
PIN takes the place of the passphrase. The identity is stored in the key file,
so use only a plugin whose identities are no secret. If you lose the device, you
lose the key.`,
		Example: "  cityproof key protect officer-1.key\n  age-plugin-yubikey --identity > yubikey.txt\n  cityproof key protect officer-1.key --identity yubikey.txt",
		Args:    cobra.ExactArgs(1),
	}
	cmd.Flags().StringVar(&identity, "identity", "", "`file` with the identity of an age plugin")
	cmd.Flags().StringVar(&oldFile, "passphrase-file", "", "read the present passphrase from this `file`")
	cmd.Flags().StringVar(&newFile, "new-passphrase-file", "", "read the new passphrase or PIN from this `file`")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		key, err := a.ReadKey(args[0], oldFile)
		if err != nil {
			return err
		}
		content, err := protect(a, key, identity, newFile)
		if err != nil {
			return err
		}
		mayHaveSheet := a.Session().MayHaveSheet(args[0])
		if err := durable.WriteFile(args[0], content, 0o600); err != nil {
			return err
		}
		if mayHaveSheet {
			_ = a.Session().NoteSheet(args[0]) // That only improves a later hint.
		}
		a.Say("%s is encrypted anew. Replace your copies of it.", args[0])
		return nil
	}
	return cmd
}

// maxIdentity bounds the identity file of an age plugin, in bytes.
const maxIdentity = 8 << 10

func protect(a *app.App, key *signingkey.Key, identity, passphraseFile string) ([]byte, error) {
	if identity == "" {
		passphrase, err := a.ChoosePassphrase(false, passphraseFile)()
		if err != nil {
			return nil, err
		}
		return key.Encrypt(passphrase)
	}
	text, err := userfile.ReadText(identity, maxIdentity)
	if err != nil {
		return nil, err
	}
	content, err := key.EncryptTo(textfile.Lines(text), a.Passphrase(passphraseFile))
	if err != nil {
		return nil, app.Usage(err, "the key file is unchanged; check that the device is plugged in, and its plugin on your PATH")
	}
	return content, nil
}
