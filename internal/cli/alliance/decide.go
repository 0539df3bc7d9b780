package alliance

import (
	"cmp"
	"context"
	"crypto"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// signing holds the flags of the commands that sign acts.
type signing struct {
	noSubmit                     bool
	root, passphraseFile, reason string
	workspace                    string // only the commands about a city's own entry have a flag for it
	keys                         []string
	yes, acceptEnd, leaving      bool
	isMisused                    bool // see misusedFlag
}

func (s *signing) flags(cmd *cobra.Command) {
	app.RootFlag(cmd, &s.root)
	cmd.Flags().StringArrayVar(&s.keys, "key", nil, "key `file` that signs (repeat for more)")
	cmd.Flags().StringVar(&s.passphraseFile, "passphrase-file", "", "read the keys' passphrase from this `file`")
	cmd.Flags().StringVar(&s.reason, "reason", "", "why, for people to read")
	cmd.Flags().BoolVar(&s.yes, "yes", false, "sign without asking")
}

// endFlag adds the flag of the commands with which root holders sign a move.
func (s *signing) endFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&s.acceptEnd, "accept-end", false, "sign a move that names the log's end, and may drop final entries")
}

// checkEnd keeps a root holder from signing a named end unawares. The city writes the request, and no rule can tell whether
// its end keeps all that is final: the log may grow until the act is entered, and the city may hide its newest head.
func (s *signing) checkEnd(p *membership.Paper) error {
	if p.What.GetEnd() == nil || len(s.keys) == 0 || s.acceptEnd {
		return nil
	}
	return app.Refused(errors.New("nothing was signed: this move names where the log ends, so it can drop or replace final entries"),
		"an ordinary move names no end and loses nothing, so ask the city why this one must. After a fork or a theft, or if the log never started, "+
			"compare the end with your own cityproof audit "+term.Line(p.What.GetMember().GetId())+", and then add --accept-end")
}

// openKeys reads key files.
func openKeys(a *app.App, files []string, passphraseFile string) (out []*signingkey.Key, err error) {
	for _, f := range files {
		k, err := a.ReadKey(f, passphraseFile)
		if err != nil {
			return nil, err
		}
		out = append(out, k)
	}
	return out, nil
}

// confirmSigners asks for confirmation if there is a terminal, then opens the signing keys.
func confirmSigners(a *app.App, s *signing) ([]crypto.Signer, error) {
	keys, err := confirmKeys(a, s)
	return membership.Signers(keys), err
}

func confirmKeys(a *app.App, s *signing) ([]*signingkey.Key, error) {
	if err := a.Confirm(s.yes || !a.Terminal, "Sign this?", "", "nothing was signed"); err != nil {
		return nil, err
	}
	return openKeys(a, s.keys, s.passphraseFile)
}

// readActFile reads an act. If kinds are given, the act must be one of them.
func readActFile(file string, kinds ...act.Kind) (*membership.Paper, error) {
	b, err := app.ReadSigned(file, declaration.MaxEntry, textfile.Trim)
	if err != nil {
		return nil, err
	}
	signed, err := act.Parse(b)
	if err == nil && len(kinds) > 0 && !slices.Contains(kinds, signed.Kind()) {
		err = fmt.Errorf("it would %s", membership.Headline(signed.Message))
	}
	if err != nil {
		return nil, app.Refused(fmt.Errorf("%s: %w", file, err), "check that this is the file that the previous command wrote")
	}
	return &membership.Paper{File: file, What: signed.Message, Signed: signed}, nil
}

// decide shows and signs acts. It submits those that have enough signatures to the registry and writes the others
// to files for the next signer.
func decide(ctx context.Context, a *app.App, s *signing, in *remote.Registry, papers ...*membership.Paper) error {
	for _, p := range papers {
		if err := sayAct(a, p, in.Member(p.What.GetMember().GetId())); err != nil {
			return err
		}
		p.Warn(a.Profile(), in)
		if fault := p.FaultOfLog(ctx, a.Profile()); fault != "" {
			a.Say("%s", a.Fit("WARNING: "+words.English().Text("office.admit.unsound")+" ("+term.Line(fault)+")"))
		}
		if end := p.What.GetEnd(); end != nil {
			compareEnd(ctx, a, in, end)
		}
		if err := s.checkEnd(p); err != nil {
			return err
		}
	}
	keys, err := confirmKeys(a, s)
	if err != nil {
		return err
	}
	if err := signAndSubmit(ctx, a, s, in, membership.Signers(keys), papers); err != nil {
		return err
	}

	retiresKey := false
	for _, p := range papers {
		m := in.Member(p.What.GetMember().GetId())
		retiresKey = retiresKey || len(retiredBy(p, m)) > 0
		sayFateOfCards(ctx, a, s, m, p, keys)
	}
	if !retiresKey {
		a.NoEffect("misused", "no officer's key is retired")
	}
	return nil
}

func signAndSubmit(ctx context.Context, a *app.App, s *signing, in *remote.Registry, signers []crypto.Signer, papers []*membership.Paper) (err error) {
	after, size := in.Clone(), uint64(0)
	for _, p := range papers {
		if err := p.Sign(signers); err != nil {
			return err
		}
		file := p.Signed.Format()
		missing, err := membership.Try(after, file)
		if err != nil {
			return err
		}
		if missing != nil {
			if err := passOn(ctx, a, s, in, p, missing); err != nil {
				return err
			}
			if m := in.Member(p.What.GetMember().GetId()); p.Signed.Kind() == act.Change && m != nil && len(m.Officers()) < 2 {
				if err := app.WriteFile(p.File, file); err != nil { // The holders work offline, so a number is of no use to them.
					return err
				}
				a.Say("If no other key of %s can sign, holders of the root keys sign instead:\n  cityproof alliance sign %s --key ROOT.key", m.ID(), p.File)
			}
			continue
		}
		if s.noSubmit {
			a.Say("Signed %s. It has no effect before\n  cityproof alliance submit %[1]s", p.File)
			return app.WriteFile(p.File, file)
		}
		done, err := membership.Submit(ctx, a.Profile(), in.Newest, file)
		if err != nil {
			return err
		}
		size = done.Index + 1
		a.Say("Done, as entry %d of the registry: %s.", done.Index, membership.Headline(p.What))
	}
	if size > 0 { // wait, so that the next command sees the acts
		_, err = a.Profile().AwaitRegistry(ctx, in.Newest, size)
	}
	return err
}

// passOn leaves an act for its next signer.
func passOn(ctx context.Context, a *app.App, s *signing, in *remote.Registry, p *membership.Paper, missing error) error {
	why, _, _ := strings.Cut(missing.Error(), "\n")
	next := map[act.Kind]string{
		act.Admit: "cityproof alliance admit %s --key SECRETARIAT.key", act.Change: "cityproof key approve %s", act.Leave: "cityproof key approve %s",
	}[p.Signed.Kind()]
	if next != "" && s.root != "" { // At a founding, the next signer has no saved root.json either.
		next += " --root " + strings.ReplaceAll(app.ShellWord(filepath.Base(s.root)), "%", "%%")
	}
	if next != "" && (p.Post || p.Number != "") {
		err := p.Leave(ctx, a.Profile(), in.Newest)
		if err == nil {
			a.Say("Signed. It has no effect yet: %s.\nTell the next signer this number, by telephone or in person:\n  "+next, term.Line(why), p.Number)
			if !p.Post {
				return nil
			}
			a.Say("The file %s can stand in for the number.", p.File)
			return app.WriteFile(p.File, p.Signed.Format())
		}
		a.Note("%s", a.Fit("warning: the request must travel as a file: "+term.Line(err.Error())))
	}
	a.Say("Signed %s. It has no effect yet: %s.", p.File, term.Line(why))
	a.Say("Hand it to the next signer:\n  "+cmp.Or(next, "cityproof alliance sign %s --key ROOT.key"), p.File)
	if next == "" {
		a.Say("When enough have signed:\n  cityproof alliance submit %s", p.File)
	}
	return app.WriteFile(p.File, p.Signed.Format())
}

// sayAct shows an act to its signer: the changes if the member is known, else the whole entry.
func sayAct(a *app.App, p *membership.Paper, known *roster.Member) error {
	m, err := act.NewMember(p.What.GetMember())
	if err != nil {
		return app.Usage(err, "fix this and run the command again")
	}
	a.Say("This would %s (%s):", membership.Headline(p.What), term.Line(m.Entry.GetName()))
	rows, newKeys := membership.Rows(membership.Facts(m)), p.What.GetKind() != act.Remove && p.What.GetKind() != act.Leave
	if known != nil {
		rows, newKeys = membership.Differences(membership.Rows(membership.Facts(known.Member)), rows), len(m.NewKeys(known.Member)) > 0
	}
	for _, row := range rows {
		row[len(row)-1] = term.Line(row[len(row)-1])
	}
	term.Table(a.Out, rows, a.Width())
	rows = nil // The rest has other columns.
	if end := p.What.GetEnd(); end != nil {
		rows = append(rows, []string{"  ends", fmt.Sprintf("%s at size %d. ALL OTHER ENTRIES ARE DROPPED.", end.GetOrigin(), end.GetSize())},
			[]string{"  its root", proof.Hash(end.GetRoot()).String()})
	}
	for _, sum := range p.What.GetSettled() {
		rows = append(rows, []string{"  proof", fmt.Sprintf("%x", sum)})
	}
	if why := p.What.GetReason(); why != "" {
		rows = append(rows, []string{"  reason", term.Line(why)})
	}
	term.Table(a.Out, rows, a.Width())
	if known == nil && p.What.GetKind() == act.Change {
		a.Say("Afterwards only the keys above count. Any other officer's key is retired.")
	}
	if p.Number != "" {
		a.Say("The number matches. Sign only if you know who read it to you: call them back.")
	} else if p.Signed != nil && newKeys {
		a.Say("Ask the city, by telephone or face to face, whether the new keys are theirs.")
	}
	return nil
}
