package operate

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/rootsummary"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/crossing"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

type growFlags struct {
	dir, grpc, out, finish, passphraseFile string
	rootKeys, secretariatKeys              []string
	check, thaw, yes, asJSON               bool
}

func growCommand(a *app.App) *cobra.Command {
	var g growFlags
	cmd := &cobra.Command{
		Use:   "grow [PARTNER.join.json…] --dir DIR",
		Short: "Make a pilot an alliance, with three partners who follow it",
		Long: `Makes the running pilot an alliance in place. Its records, links, dates, keys and
scores all stay, and its towns sign nothing.
cityproof-node help pilot-to-alliance has the whole way.

 1. With --check, it says what is still missing, and changes nothing.
 2. Without, it seals the pilot and writes the next root.json. Towns can still
    publish, but nothing becomes final, so do the rest on the same day.
 3. Each partner checks and signs that file with cityproof-node vouch.
 4. Give the signed file as --finish, which checks all again. Restart the pilot.

--thaw gives up before step 4. An interrupted step can be run again.`,
		Example: `  cityproof-node grow --dir pilot --check
  cityproof-node grow *.join.json --dir pilot --grpc pilot.example:9090 --root-key KEY --secretariat-key KEY,KEY
  cityproof-node grow --dir pilot --finish crossing.json`,
		RunE: func(cmd *cobra.Command, args []string) error { return g.run(cmd.Context(), a, args) },
	}
	f := cmd.Flags()
	f.StringVar(&g.dir, "dir", "", "the pilot's `folder`")
	f.StringVar(&g.grpc, "grpc", "", "`host:port` at which the partners will reach this node, without a proxy")
	f.StringSliceVar(&g.rootKeys, "root-key", nil, "new public root `keys`: yours, and those that the requests don't carry")
	f.StringSliceVar(&g.secretariatKeys, "secretariat-key", nil, "new public `keys` of at least two people who admit members")
	f.StringVarP(&g.out, "out", "o", "crossing.json", "`file` to write")
	f.StringVar(&g.passphraseFile, "passphrase-file", "", "read the passphrase of the pilot's root keys from this `file`")
	f.BoolVar(&g.yes, "yes", false, "seal without asking")
	f.BoolVar(&g.check, "check", false, "only say what is missing")
	f.BoolVar(&g.asJSON, "json", false, "with --check: print JSON")
	f.StringVar(&g.finish, "finish", "", "take this signed `file`")
	f.BoolVar(&g.thaw, "thaw", false, "abandon the draft, and go on as a pilot")
	_ = cmd.MarkFlagRequired("dir")
	cmd.MarkFlagsMutuallyExclusive("check", "finish", "thaw")
	return cmd
}

func (g *growFlags) run(ctx context.Context, a *app.App, partners []string) error {
	host, err := crossing.OpenHost(g.dir, a.Profile(), node.Prober(a.Network))
	switch {
	case err != nil:
		return err
	case len(partners) > 0 && (g.thaw || g.finish != ""):
		return app.Usage(errors.New("--finish and --thaw take no partners"), "leave out the requests")
	case g.finish != "":
		return g.takeSigned(ctx, a, host)
	case !host.Root.IsPilot():
		return app.Refused(errors.New("the pilot has become an alliance already"), "restart it if you have not. cityproof alliance next-root changes its witnesses")
	case g.thaw:
		if err := host.Thaw(); err != nil {
			return err
		}
		a.Say("The pilot goes on, and any draft is void. Tell the partners.")
		return nil
	}
	plan, err := g.plan(partners)
	if err != nil {
		return err
	}
	if err := g.sayNeeds(ctx, a, host, plan); err != nil || g.check {
		return err
	}
	return g.writeDraft(ctx, a, host, plan)
}

func (g *growFlags) plan(partners []string) (p crossing.Plan, err error) {
	p.GRPC = g.grpc
	for _, file := range partners {
		request, err := readRequest(file)
		if err != nil {
			return p, err
		}
		p.Partners = append(p.Partners, request)
	}
	if p.RootKeys, err = parsePublicKeys(g.rootKeys); err != nil {
		return p, err
	}
	p.AddCarriedKeys()
	p.SecretariatKeys, err = parsePublicKeys(g.secretariatKeys)
	return p, err
}

func readRequest(file string) (*act.Act, error) {
	b, err := app.ReadSigned(file, declaration.MaxEntry, textfile.Trim)
	if err != nil {
		return nil, err
	}
	request, err := act.Parse(b)
	if err != nil {
		return nil, app.Usage(fmt.Errorf("%s: %w", file, err), "give the files that cityproof-node follow --name has written")
	}
	return request, nil
}

func parsePublicKeys(texts []string) (keys []ed25519.PublicKey, err error) {
	for _, text := range texts {
		key, err := parsePublisher(text)
		if err != nil {
			return nil, err
		}
		keys = append(keys, key)
	}
	return keys, nil
}

func (g *growFlags) sayNeeds(ctx context.Context, a *app.App, host *crossing.Host, plan crossing.Plan) error {
	needs, err := host.Check(ctx, plan, func(log string) (func(uint64, uint64), func()) { return a.Progress("auditing " + log) })
	if err != nil {
		return err
	}
	var rows [][]string
	var missing error
	for _, n := range needs {
		state := "ready"
		if n.Missing != "" {
			state = "MISSING: " + term.Line(n.Missing)
			missing = app.Refused(errors.New("the pilot can't grow yet"), "nothing was changed; cityproof-node help pilot-to-alliance has the steps")
		}
		rows = append(rows, []string{n.What, state})
	}
	if g.asJSON && g.check {
		return cmp.Or(term.PrintJSON(a.Out, needs), missing)
	}
	term.Table(a.Out, rows, a.Width())
	return missing
}

func (g *growFlags) writeDraft(ctx context.Context, a *app.App, host *crossing.Host, plan crossing.Plan) error {
	earlier, err := profile.ReadRoot(g.out)
	if !errors.Is(err, fs.ErrNotExist) && (err != nil || !earlier.IsCrossing()) {
		return app.Usage(fmt.Errorf("%s exists already", g.out), "choose another file with --out")
	}
	holders, err := rootKeys(g.dir, a.SharedPassphrase(g.passphraseFile))
	if err != nil {
		return err
	}
	if err := a.Confirm(g.yes, "Seal the pilot?", "nothing becomes final until the partners have signed", "nothing was changed"); err != nil {
		return err
	}
	a.Note("Anchoring and sealing all logs.")
	draft, err := host.Draft(ctx, plan, holders)
	if err != nil {
		return err
	}
	if earlier == nil || !earlier.Same(draft) { // Otherwise it may have signatures.
		if err := folder.WriteRoot(g.out, draft); err != nil {
			return err
		}
	}
	rootsummary.SayVersion(a, draft)
	rootsummary.SayHolders(a, draft, host.Holders(plan))
	if err := g.saveHolders(a, host.Holders(plan)); err != nil {
		return err
	}
	a.Say(`The pilot is sealed. Hand %[1]s from partner to partner. Each runs
  cityproof-node vouch %[1]s --dir COPY --key ROOT.key
When it comes back:
  cityproof-node grow --dir %[2]s --finish %[1]s`, app.ShellWord(g.out), app.ShellWord(g.dir))
	return nil
}

func (g *growFlags) saveHolders(a *app.App, holders membership.Holders) error {
	if len(holders) == 0 {
		return nil
	}
	if _, err := os.Lstat(pilot.Workspace(g.dir)); err == nil {
		return holders.Save(pilot.Workspace(g.dir))
	}
	beside := filepath.Dir(g.out)
	if err := holders.Save(beside); err != nil {
		return err
	}
	a.Say("Put %s into the secretariat's folder.", filepath.Join(beside, membership.HoldersFile))
	return nil
}

func (g *growFlags) takeSigned(ctx context.Context, a *app.App, host *crossing.Host) error {
	signed, err := profile.ReadRoot(g.finish)
	if err != nil {
		return err
	}
	if err := host.Finish(ctx, signed); err != nil {
		return err
	}
	a.Say(`Restart the pilot now: it then runs as the alliance's host. After that:
- Two people admit the partners, one after the other:
    cityproof alliance admit *.join.json --root %s --key SECRETARIAT.key
- Tell officers and readers to ask two partners for the new fingerprint. They
  confirm it at their desk, or with cityproof use.`, app.ShellWord(g.finish))
	return nil
}
