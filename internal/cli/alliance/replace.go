package alliance

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/rootsummary"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// replacing holds the flags of alliance replace.
type replacing struct {
	signing
	oldKey, newKey, out string
}

func allianceReplaceCommand(a *app.App) *cobra.Command {
	var f replacing
	cmd := &cobra.Command{
		Use:   "replace OLD NEW.join.json|NEW",
		Short: "Propose that a partner is replaced as member, witness and root holder",
		Long: `Writes one file that admits the new partner, gives it the old one's place as a
witness and as the holder of a root key, and removes the old one. Nothing is
needed from the old partner. Name a newcomer that is a member by its id.

The root holders and the secretariat compare the file's number, and each runs
cityproof alliance sign. With --key, you sign at once. Then anybody runs
cityproof alliance submit, while all other witnesses run.
See cityproof help partners.`,
		Example: `  cityproof alliance replace nl-college nl-archive.join.json --reason "The college has closed." --key admits.key`,
		Args:    cobra.ExactArgs(2),
		RunE:    func(cmd *cobra.Command, args []string) error { return f.run(cmd.Context(), a, args[0], args[1]) },
	}
	f.flags(cmd)
	flags := cmd.Flags()
	flags.StringVar(&f.oldKey, "old-root-key", "", "the old partner's public root `key`, if it is not on file")
	flags.StringVar(&f.newKey, "new-root-key", "", "the new partner's public root `key`, if its request has none")
	flags.StringVarP(&f.out, "out", "o", "replacement.json", "`file` to write")
	return cmd
}

func (f *replacing) run(ctx context.Context, a *app.App, old, newcomer string) error {
	if _, err := os.Lstat(f.out); !errors.Is(err, fs.ErrNotExist) {
		return app.Usage(fmt.Errorf("%s exists already", f.out), "somebody may have signed it: choose another file with --out")
	}
	p, err := f.proposal(old, newcomer)
	if err != nil {
		return err
	}
	in, err := a.Profile().ReadRegistry(ctx, f.root)
	if err != nil {
		return err
	}
	p.Holders = knownHolders(a, f.root, in.Roster)
	r, err := p.Propose(in, a.Now())
	if err != nil {
		return err
	}
	swap, err := r.Swap(in.Newest)
	if err != nil {
		return err
	}
	rootsummary.SayVersion(a, r.Root)
	if err := sayReplacement(a, r, in.Newest, swap, p.Holders); err != nil {
		return err
	}
	if _, err := a.Nodes.VerifiedFinalAt(ctx, r.Root.Witness(swap.New).URL, in.Newest, in.Newest.Terms.Registry.Origin); err != nil {
		a.Note("%s", a.Fit("warning: the node of "+swap.New+" must run and follow this alliance before the file is submitted: "+term.Line(err.Error())))
	}
	if len(f.keys) > 0 {
		if err := addSignatures(a, &f.signing, r, in.Newest, swap); err != nil {
			return err
		}
	}
	p.Holders.Set(swap.NewKey, swap.New)
	if err := p.Holders.Save(holdersFolder(f.root)); err != nil {
		return err
	}
	return writeReplacement(a, f.out, r, in.Newest)
}

func (f *replacing) proposal(old, newcomer string) (p membership.Proposal, err error) {
	p = membership.Proposal{Old: old, Member: newcomer, Reason: f.reason}
	if p.OldKey, err = optionalKey(f.oldKey); err != nil {
		return p, err
	}
	if p.NewKey, err = optionalKey(f.newKey); err != nil {
		return p, err
	}
	if !strings.ContainsAny(newcomer, `./\`) { // No id has these.
		return p, nil
	}
	request, err := readActFile(newcomer, act.Admit)
	if err != nil {
		return p, err
	}
	p.Request = request.Signed
	return p, nil
}

func optionalKey(text string) (ed25519.PublicKey, error) {
	if text == "" {
		return nil, nil
	}
	return publicKey(text)
}

// sayReplacement shows a signer all three parts.
func sayReplacement(a *app.App, r *membership.Replacement, prev *root.Root, swap membership.Swap, holders membership.Holders) error {
	if known := holders.Of(swap.OldKey); known != "" && known != swap.Old {
		return app.Refused(fmt.Errorf("it drops the root key that is on file for %s, and the partner that goes is %s", known, swap.Old),
			"do not sign it. If the note is wrong, correct it in "+membership.HoldersFile)
	}
	holders = maps.Clone(holders)
	holders.Set(swap.OldKey, swap.Old)
	holders.Set(swap.NewKey, swap.New)
	rootsummary.SayChanges(a, prev, r.Root, holders)
	if r.Admit != nil {
		if err := sayAct(a, r.Admit, nil); err != nil {
			return err
		}
	}
	if r.Remove != nil {
		a.Say("It also removes %s. Its texts stay public, and it can erase none afterwards.", swap.Old)
		if why := r.Remove.What.GetReason(); why != "" {
			a.Say("Reason: %s", term.Line(why))
		}
	}
	a.Say("%s takes the place of %s. Compare this number of the whole file by telephone:\n  %s", swap.New, swap.Old, r.Fingerprint())
	return nil
}

func signReplacement(ctx context.Context, a *app.App, s *signing, file string, r *membership.Replacement) error {
	rootsummary.SayVersion(a, r.Root)
	prev, err := shownBefore(ctx, a, s, file, r.Root)
	if err != nil {
		return err
	}
	swap, err := r.Swap(prev)
	if err != nil {
		return app.Refused(fmt.Errorf("%s: %w", file, err), "do not sign it; ask for the file that cityproof alliance replace has written")
	}
	if err := sayReplacement(a, r, prev, swap, knownHolders(a, s.root, nil)); err != nil {
		return err
	}
	if err := checkRules(ctx, r.Root); err != nil {
		return err
	}
	if err := addSignatures(a, s, r, prev, swap); err != nil {
		return err
	}
	return writeReplacement(a, file, r, prev)
}

// addSignatures stops a holder whose own key would go: the proposer may have mistaken it for the old partner's.
func addSignatures(a *app.App, s *signing, r *membership.Replacement, prev *root.Root, swap membership.Swap) error {
	keys, err := confirmKeys(a, s)
	if err != nil {
		return err
	}
	for _, key := range keys {
		if swap.OldKey.Equal(ed25519.PublicKey(key.Public())) && !s.leaving {
			return app.Refused(fmt.Errorf("nothing was signed: this file drops your own root key, as that of %s", swap.Old),
				"if you hold it for another partner, have the file written again with the right --old-root-key. If you are leaving, sign with cityproof alliance sign --leaving")
		}
		if err := r.Sign(prev, key); err != nil {
			return app.Refused(err, "sign with a root key of this alliance, or with a key of its secretariat")
		}
	}
	return nil
}

func writeReplacement(a *app.App, file string, r *membership.Replacement, prev *root.Root) error {
	text, err := r.Format()
	if err != nil {
		return err
	}
	if err := app.WriteFile(file, text); err != nil {
		return err
	}
	if missing := missingSigners(r, prev); missing != "" {
		a.Say("%s must still sign. Hand the file to the next, who runs\n  cityproof alliance sign %s --key KEY", missing, app.ShellWord(filepath.Base(file)))
		return nil
	}
	a.Say("All have signed. While the other witnesses and the newcomer run:\n  cityproof alliance submit %s", app.ShellWord(file))
	return nil
}

// missingSigners says who has yet to sign, or returns "".
func missingSigners(r *membership.Replacement, prev *root.Root) string {
	var all []string
	holders, secretariat := r.Missing(prev)
	if holders > 0 {
		all = append(all, term.Count(holders, "root holder", "root holders"))
	}
	if secretariat > 0 {
		all = append(all, term.Count(secretariat, "key", "keys")+" of the secretariat")
	}
	return strings.Join(all, " and ")
}

// submitReplacement enters nothing unless the registry would take all, and skips what it has. So it can be run again.
func submitReplacement(ctx context.Context, a *app.App, name, rootFile string, r *membership.Replacement) error {
	in, err := a.Profile().ReadRegistry(ctx, rootFile)
	if err != nil {
		return err
	}
	prev, err := r.VersionBefore(in)
	if err != nil {
		return app.Refused(fmt.Errorf("%s: %w", name, err), "nothing was entered; write it anew with cityproof alliance replace")
	}
	swap, err := r.Swap(prev)
	if err != nil {
		return app.Refused(fmt.Errorf("%s: %w", name, err), "nothing was entered")
	}
	if missing := missingSigners(r, prev); missing != "" {
		return app.Refused(fmt.Errorf("%s must still sign", missing), "nothing was entered; each runs cityproof alliance sign "+app.ShellWord(name)+" --key KEY")
	}
	admit, version, remove, err := r.Unentered(in.Roster)
	if err != nil {
		return err
	}
	if err := enterAct(ctx, a, in.Newest, admit); err != nil {
		return err
	}
	if version != nil {
		if err := submitVersion(ctx, a, name, r.Root, version); err != nil {
			return err
		}
		if in, err = awaitVersion(ctx, a, r.Root); err != nil {
			return app.Unknown(err, othersMustRun)
		}
	}
	if err := enterAct(ctx, a, in.Newest, remove); err != nil {
		return err
	}
	a.Say("%s has taken the place of %s as a member, a witness and a root holder.", swap.New, swap.Old)
	a.Say("%s", a.Fit("The rules take "+swap.New+" for a city. If it is none, its officer publishes observer/member.yaml, which cityproof-node follow has written in the copy's folder. That file names the command."))
	awaitBeginning(ctx, a, in.Newest)
	return nil
}

const othersMustRun = `all other witnesses must run; then run this again. If too few are left, see cityproof help root-json#new-witnesses`

// enterAct submits an act, if there is one, and waits until it is final.
func enterAct(ctx context.Context, a *app.App, v *root.Root, file []byte) error {
	if file == nil {
		return nil
	}
	done, err := membership.Submit(ctx, a.Profile(), v, file)
	if err != nil {
		return err
	}
	if _, err := a.Profile().AwaitRegistry(ctx, v, done.Index+1); err != nil {
		return app.Unknown(err, othersMustRun)
	}
	return nil
}
