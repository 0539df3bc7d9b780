package alliance

import (
	"errors"
	"io"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func keyFromSheetCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "from-sheet FILE",
		Short: "Write the key of a recovery sheet into a file",
		Long: `Asks for the code on a sheet that the desk has printed, or reads it from the
input, and writes a key file for the commands. Name the file of a served key after
its label, such as served-1.key, so that the key keeps that label.`,
		Example: "  cityproof key from-sheet recovery.key\n  cityproof key from-sheet served-1.key",
		Args:    cobra.ExactArgs(1),
	}
	passphraseFile := cmd.Flags().String("passphrase-file", "", "read the new file's passphrase from this `file`")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		code, err := readSheetCode(a)
		if err != nil {
			return err
		}
		key, err := signingkey.FromSheet(code, signingkey.Publisher, profile.DefaultLabel(signingkey.Publisher, args[0]))
		if errors.Is(err, signingkey.ErrSheet) {
			key, err = signingkey.FromSheet(code, signingkey.Recovery, profile.DefaultLabel(signingkey.Recovery, args[0]))
		}
		if err != nil {
			return app.Usage(err, "check each character; nothing was written")
		}
		if err = profile.SaveKey(args[0], key, a.ChoosePassphrase(false, *passphraseFile)); err == nil {
			_ = a.Session().NoteSheet(args[0]) // That only improves a later hint.
			a.Say("Wrote the %s key %s to %s.", key.Role, declaration.KeyIDOf(key.Public()), args[0])
		}
		return err
	}
	return cmd
}

func readSheetCode(a *app.App) (string, error) {
	if a.Terminal {
		return a.AskSecret("Type the code in one line. It is not shown.\n")
	}
	code, err := io.ReadAll(io.LimitReader(a.Input(), 1<<10))
	return string(code), err
}
