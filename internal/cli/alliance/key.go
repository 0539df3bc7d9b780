package alliance

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/membership"
)

func keyCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "key",
		Short: "Request, approve, retire, check and protect officers' keys",
		Long: `Each officer makes a key on their own machine and never shares it. Adding or
retiring a key takes two signatures, by officers' keys or the recovery key.

  the new officer   cityproof key request --label officer-3
  two colleagues    cityproof key approve NUMBER

To retire a lost or stolen key, run cityproof key retire officer-3 and have a
colleague approve it.`,
	}
	var req, ret changing
	var label string
	var plain bool
	request := &cobra.Command{
		Use: "request --label LABEL", Short: "Make your key and ask colleagues to approve it", Args: cobra.NoArgs,
		Long: `Makes your key, unless the file is there already, and writes a request that
colleagues approve: your city's entry with your key in it, signed by your key.
Nothing in it is secret. The label names the office, never a person: officer-3.`,
		Example: "  cityproof key request --label officer-3 --city nl-kanaalstad",
		RunE:    func(cmd *cobra.Command, _ []string) error { return requestKey(cmd.Context(), a, &req, label, plain) },
	}
	req.flags(request)
	request.Flags().StringVar(&label, "label", "", "name of the office")
	request.Flags().StringArrayVar(&req.drop, "replaces", nil, "`label` of a key that this one replaces, and that is retired with the same act")
	request.Flags().BoolVar(&plain, "plain", false, "do not encrypt the file of a new key")
	_ = request.MarkFlagRequired("label")
	retire := &cobra.Command{
		Use: "retire LABEL", Short: "End an officer's key: it is lost or stolen, or the officer left", Args: cobra.ExactArgs(1),
		Long: `Ends the key of an officer of your city. What it signed so far stays true;
nothing that it signs from now on counts. It can't be undone: the officer asks
for a new key.`,
		Example: "  cityproof key retire officer-3 --reason \"a stolen laptop\" --misused",
		RunE: func(cmd *cobra.Command, args []string) error {
			ret.drop = args
			return changeEntry(cmd.Context(), a, &ret)
		},
	}
	ret.flags(retire)
	ret.misusedFlag(retire)
	cmd.AddCommand(request, keyApproveCommand(a), retire, keyDoctorCommand(a), keyProtectCommand(a), keyFromSheetCommand(a))
	return cmd
}

func requestKey(ctx context.Context, a *app.App, c *changing, label string, plain bool) (err error) {
	if len(c.keys) == 0 {
		if c.keys, err = a.Profile().DefaultKeys("publisher.key"); err != nil {
			return err
		}
	}
	_, m, err := ownCity(ctx, a, c)
	if err != nil {
		return err
	}
	key, err := a.ReadKey(c.keys[0], c.passphraseFile)
	if errors.Is(err, fs.ErrNotExist) {
		if slices.ContainsFunc(m.Entry.GetPublishers(), func(p *registryv1.PublisherKey) bool { return p.GetLabel() == label }) {
			return app.Usage(fmt.Errorf("%s has an officer %s already", m.ID(), label), "give --label "+membership.FreeLabel(m))
		}
		key, err = a.MakeKey(c.keys[0], signingkey.Publisher, label, signingkey.Ed25519, a.ChoosePassphrase(plain, c.passphraseFile))
	}
	if err != nil {
		return err
	}
	if has := membership.LabelIn(m.Entry, key); has != label {
		return app.Usage(fmt.Errorf("the key %s is labelled %s", c.keys[0], has), "give --label "+has+", or --key NEW-FILE for another key")
	}
	if old := m.Entry.GetPublishers(); len(old) == 1 && len(c.drop) == 0 {
		a.Note("%s", term.Hang("note: ", fmt.Sprintf("the key of %s stays valid. If it is lost, add --replaces %[1]s.", old[0].GetLabel()), a.Width()))
	}
	c.newKeys, c.file = c.keys[:1], m.ID()+"."+label+".json"
	return changeEntry(ctx, a, c)
}

func keyApproveCommand(a *app.App) *cobra.Command {
	var s signing
	cmd := &cobra.Command{
		Use:   "approve NUMBER|FILE…",
		Short: "Sign a colleague's request to change your city's entry",
		Long: `Shows what a colleague's request would change in your city's entry, and signs it
with your key. A stranger could have written the request, so take its number only
by telephone or in person. For a file, compare the new key's fingerprint in the
same way. The second signature submits the request to the registry.`,
		Example: "  cityproof key approve 41827-09356-72240-58113-96204-30771\n  cityproof key approve nl-kanaalstad.officer-3.json --key officer-1.key --key recovery.key",
		Args:    cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, files []string) error {
			if len(s.keys) == 0 {
				s.keys = []string{a.Profile().ConfigFile("publisher.key")}
			}
			return countersign(cmd.Context(), a, &s, files, act.Change, act.Leave)
		},
	}
	s.flags(cmd)
	s.misusedFlag(cmd)
	return cmd
}

func keyDoctorCommand(a *app.App) *cobra.Command {
	var rootFile, passphraseFile string
	var files []string
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "Check that your keys open and are in the registry",
		Long: `Opens the keys in your settings folder and those named with --key, and looks
them up in the alliance's registry. Test the recovery key once a year, where it
is stored. Exits with 0 only if all keys are valid.`,
		Example: "  cityproof key doctor --key /media/safe/recovery.key",
		Args:    cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			in, err := a.Profile().ReadRegistry(cmd.Context(), rootFile)
			if err != nil {
				return err
			}
			own, err := filepath.Glob(a.Profile().ConfigFile("*.key"))
			if err != nil {
				return err
			}
			if files = append(own, files...); len(files) == 0 {
				return app.Usage(errors.New("no key is here"), "cityproof key request --label officer-2 makes one; --key names one in another folder")
			}
			var worst error
			for _, file := range files {
				key, err := a.ReadKey(file, passphraseFile)
				if errors.Is(err, app.ErrInterrupted) {
					return err
				}
				is := ""
				if err == nil {
					if is = purpose(in, key); is == "" {
						err = app.Refused(fmt.Errorf("%s: the registry does not know this %s key, or it was retired", file, key.Role), "cityproof key request asks for an officer's key, cityproof member change --new enters another")
					}
				}
				if err != nil {
					a.Say("WRONG  %s", term.Line(err.Error()))
					worst = err
					continue
				}
				a.Say("good   %s\n       %s, %s", term.Line(file), term.Line(is), membership.KeyName(key.Public()))
			}
			return worst
		},
	}
	app.RootFlag(cmd, &rootFile)
	cmd.Flags().StringArrayVar(&files, "key", nil, "a further key `file` to check (repeat)")
	cmd.Flags().StringVar(&passphraseFile, "passphrase-file", "", "read the keys' passphrase from this `file`")
	return cmd
}

// purpose describes a key's current role in the alliance. It returns "" if the key has none.
func purpose(in *remote.Registry, key *signingkey.Key) string {
	own := func(raw []byte) bool { return bytes.Equal(raw, key.Public()) }
	switch v := in.Newest; {
	case slices.ContainsFunc(v.Keys, func(k ed25519.PublicKey) bool { return own(k) }):
		return "a root key of the alliance"
	case slices.ContainsFunc(v.Terms.Secretariat.Keys, own):
		return "a key of the secretariat"
	}
	for _, m := range in.Members() {
		if m.Has(act.Key{Role: act.Role(key.Role), Raw: key.Public()}) {
			return fmt.Sprintf("%s of %s, a %s key", key.Label, m.ID(), key.Role)
		}
	}
	return ""
}
