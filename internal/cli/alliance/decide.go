package alliance

import (
	"cmp"
	"context"
	"crypto"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/textfile"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// signing holds the flags of the commands that sign acts.
type signing struct {
	noSubmit                     bool
	root, passphraseFile, reason string
	keys                         []string
	yes, acceptEnd               bool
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
func (s *signing) checkEnd(p *actFile) error {
	if p.what.GetEnd() == nil || len(s.keys) == 0 || s.acceptEnd {
		return nil
	}
	return app.Refused(errors.New("nothing was signed: this move names where the log ends, so it can drop or replace final entries"),
		"an ordinary move names no end and loses nothing, so ask the city why this one must. After a fork or a theft, or if the log never started, "+
			"compare the end with your own cityproof audit "+term.Line(p.what.GetMember().GetId())+", and then add --accept-end")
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
	if err := a.Confirm(s.yes || !a.Terminal, "Sign this?", "", "nothing was signed"); err != nil {
		return nil, err
	}
	keys, err := openKeys(a, s.keys, s.passphraseFile)
	return signersOf(keys), err
}

// actFile is an act that passes from signer to signer, as a file or through the registry's node.
type actFile struct {
	file   string
	number act.Number // set if the act came from the registry's node
	salt   [16]byte   // of that number
	post   bool       // leave a new act there, as well as in the file
	what   *registryv1.Act
	signed *act.Act        // nil before the first signature
	new    []crypto.Signer // keys that the act adds, which must also sign
}

// readActFile reads an act. If kinds are given, the act must be one of them.
func readActFile(file string, kinds ...act.Kind) (*actFile, error) {
	b, err := app.ReadSigned(file, declaration.MaxEntry, textfile.Trim)
	if err != nil {
		return nil, err
	}
	signed, err := act.Parse(b)
	if err == nil && len(kinds) > 0 && !slices.Contains(kinds, signed.Kind()) {
		err = fmt.Errorf("it would %s", headline(signed.Message))
	}
	if err != nil {
		return nil, app.Refused(fmt.Errorf("%s: %w", file, err), "check that this is the file that the previous command wrote")
	}
	return &actFile{file: file, what: signed.Message, signed: signed}, nil
}

// sign adds the signatures of keys that have not signed yet.
func (p *actFile) sign(signers []crypto.Signer) (err error) {
	for _, s := range append(signers, p.new...) {
		pub, ok := s.Public().(ed25519.PublicKey)
		switch {
		case p.signed == nil:
			p.signed, err = act.Sign(p.what, s)
		case !ok || !p.signed.SignedBy(pub):
			p.signed, err = p.signed.Countersign(s)
		}
		if err != nil {
			return app.Usage(err, "fix this and run the command again")
		}
	}
	return nil
}

// actOn returns an unsigned act about a member.
func actOn(a *app.App, in *remote.Registry, m *roster.Member, kind act.Kind, entry *registryv1.Member, reason string) *registryv1.Act {
	what := act.New(kind, in.Root().Terms.Alliance, entry, a.Now())
	if what.Previous = m.LastAct[:]; reason != "" {
		what.Reason = &reason
	}
	return what
}

// decide shows and signs acts. It submits those that have enough signatures to the registry and writes the others
// to files for the next signer.
func decide(ctx context.Context, a *app.App, s *signing, in *remote.Registry, papers ...*actFile) error {
	for _, p := range papers {
		if err := sayAct(a, p, in.Member(p.what.GetMember().GetId())); err != nil {
			return err
		}
		if p.what.GetKind() == act.Admit {
			warnOfNamesake(a, in.Members(), p.what.GetMember())
		}
		if end := p.what.GetEnd(); end != nil {
			compareEnd(ctx, a, in, end)
		}
		if err := s.checkEnd(p); err != nil {
			return err
		}
	}
	signers, err := confirmSigners(a, s)
	if err != nil {
		return err
	}
	after, size := in.Clone(), uint64(0)
	for _, p := range papers {
		if err := p.sign(signers); err != nil {
			return err
		}
		file := p.signed.Format()
		missing, err := tryAct(after, file)
		if err != nil {
			return err
		}
		if missing != nil {
			if err := passOn(ctx, a, s, in, p, missing); err != nil {
				return err
			}
			if m := in.Member(p.what.GetMember().GetId()); p.signed.Kind() == act.Change && m != nil && len(m.Officers()) < 2 {
				if err := app.WriteFile(p.file, file); err != nil { // The holders work offline, so a number is of no use to them.
					return err
				}
				a.Say("If no other key of %s can sign, holders of the root keys sign instead:\n  cityproof alliance sign %s --key ROOT.key", m.ID(), p.file)
			}
			continue
		}
		if s.noSubmit {
			a.Say("Signed %s. It has no effect before\n  cityproof alliance submit %[1]s", p.file)
			return app.WriteFile(p.file, file)
		}
		done, err := submit(ctx, a, in.Newest, file)
		if err != nil {
			return err
		}
		size = done.Index + 1
		a.Say("Done, as entry %d of the registry: %s.", done.Index, headline(p.what))
	}
	if size > 0 { // wait, so that the next command sees the acts
		_, err = a.AwaitRegistry(ctx, in.Newest, size)
	}
	return err
}

// tryAct enters a signed act into a copy of the roster. If the act only lacks signatures, missing
// says which.
func tryAct(after *roster.Roster, file []byte) (missing, err error) {
	entry, _, err := after.Entry(file)
	switch {
	case err == nil:
		_, err = after.Apply(entry, file)
	case errors.Is(err, declaration.ErrUnknownKey):
		return nil, app.Refused(err, "nothing was signed: one of these keys may not sign this")
	case errors.Is(err, roster.ErrTooFew), errors.Is(err, act.ErrNotSigned):
		return err, nil
	}
	if err != nil {
		return nil, app.Refused(fmt.Errorf("the alliance's rules forbid this: %w", err), "nothing was entered")
	}
	return nil, nil
}

// submit hands a file to the registry.
func submit(ctx context.Context, a *app.App, v *root.Root, file []byte) (*client.Submitted, error) {
	registry, err := a.Nodes.Web(v.Terms.Registry.URL)
	if err != nil {
		return nil, err
	}
	return client.Submit(ctx, registry, file)
}

// passOn leaves an act for its next signer.
func passOn(ctx context.Context, a *app.App, s *signing, in *remote.Registry, p *actFile, missing error) error {
	why, _, _ := strings.Cut(missing.Error(), "\n")
	next := map[act.Kind]string{
		act.Admit: "cityproof alliance admit %s --key SECRETARIAT.key", act.Change: "cityproof key approve %s", act.Leave: "cityproof key approve %s",
	}[p.signed.Kind()]
	if next != "" && s.root != "" { // At a founding, the next signer has no saved root.json either.
		next += " --root root.json"
	}
	if next != "" && (p.post || p.number != "") {
		request, number := &act.Request{Act: p.signed, Salt: p.salt}, p.number
		if number == "" {
			if _, err := io.ReadFull(a.Rand, request.Salt[:]); err != nil {
				return err
			}
			number = request.Number(in.Newest.ID)
		}
		err := putRequest(ctx, a, in.Newest.Terms.Registry.URL, number, request)
		if err == nil {
			a.Say("Signed. It has no effect yet: %s.\nTell the next signer this number, by telephone or in person:\n  "+next, term.Line(why), number)
			if !p.post {
				return nil
			}
			a.Say("The file %s can stand in for the number.", p.file)
			return app.WriteFile(p.file, p.signed.Format())
		}
		a.Note("%s", a.Fit("warning: the request must travel as a file: "+term.Line(err.Error())))
	}
	a.Say("Signed %s. It has no effect yet: %s.", p.file, term.Line(why))
	a.Say("Hand it to the next signer:\n  "+cmp.Or(next, "cityproof alliance sign %s --key ROOT.key"), p.file)
	if next == "" {
		a.Say("When enough have signed:\n  cityproof alliance submit %s", p.file)
	}
	return app.WriteFile(p.file, p.signed.Format())
}

// headline says what an act does.
func headline(what *registryv1.Act) string {
	text := map[act.Kind]string{
		act.Admit: "admit %s", act.Change: "change the entry of %s", act.Leave: "end the membership of %s, as it wishes",
		act.Remove: "remove %s from the alliance", act.Restore: "take %s back", act.Move: "let the log of %s go on elsewhere",
	}[what.GetKind()]
	if len(what.GetSettled()) > 0 {
		text = "settle proofs against %s"
	}
	return fmt.Sprintf(text, term.Line(what.GetMember().GetId()))
}

// sayAct shows an act to its signer: the changes if the member is known, else the whole entry.
func sayAct(a *app.App, p *actFile, known *roster.Member) error {
	m, err := act.NewMember(p.what.GetMember())
	if err != nil {
		return app.Usage(err, "fix this and run the command again")
	}
	a.Say("This would %s (%s):", headline(p.what), term.Line(m.Entry.GetName()))
	rows, newKeys := facts(m), p.what.GetKind() != act.Remove && p.what.GetKind() != act.Leave
	if known != nil {
		rows, newKeys = differences(facts(known.Member), rows), len(m.NewKeys(known.Member)) > 0
	}
	term.Table(a.Out, rows, a.Width())
	rows = nil // The rest has other columns.
	if end := p.what.GetEnd(); end != nil {
		rows = append(rows, []string{"  ends", fmt.Sprintf("%s at size %d. ALL OTHER ENTRIES ARE DROPPED.", end.GetOrigin(), end.GetSize())},
			[]string{"  its root", proof.Hash(end.GetRoot()).String()})
	}
	for _, sum := range p.what.GetSettled() {
		rows = append(rows, []string{"  proof", fmt.Sprintf("%x", sum)})
	}
	if why := p.what.GetReason(); why != "" {
		rows = append(rows, []string{"  reason", term.Line(why)})
	}
	term.Table(a.Out, rows, a.Width())
	if known == nil && p.what.GetKind() == act.Change {
		a.Say("Afterwards only the keys above count. Any other officer's key is retired.")
	}
	if p.number != "" {
		a.Say("The number matches. Sign only if you know who read it to you: call them back.")
	} else if p.signed != nil && newKeys {
		a.Say("Ask the city, by telephone or face to face, whether the new keys are theirs.")
	}
	return nil
}

// facts returns a member's entry as table rows.
func facts(m *act.Member) (rows [][]string) {
	e := m.Entry
	for _, f := range [][2]string{{"name", e.GetName()}, {"country", e.GetCountry()}, {"region", e.GetRegion()}, {"run by", e.GetOperator()}, {"log", e.GetOrigin()}, {"address", e.GetHttp()}, {"grpc", e.GetGrpc()}} {
		if f[1] != "" {
			rows = append(rows, []string{"  " + f[0], term.Line(f[1])})
		}
	}
	rows = append(rows, []string{"  kind", kindOf(m)})
	for _, p := range e.GetPublishers() {
		rows = append(rows, []string{"  officer", fmt.Sprintf("%s, key %s", p.GetLabel(), keyName(p.GetKey()))})
	}
	for _, k := range m.Keys() {
		if k.Role != act.RolePublisher {
			rows = append(rows, []string{fmt.Sprintf("  %s key", k.Role), keyName(k.Raw)})
		}
	}
	return rows
}

// keyName returns a public key's fingerprint: the first 80 bits of its SHA-256.
func keyName(raw []byte) string {
	id := declaration.KeyIDOf(raw).String()
	return strings.Join([]string{id[:4], id[4:8], id[8:12], id[12:16], id[16:20]}, "-")
}

// differences returns the rows that were removed and the rows that were added.
func differences(was, now [][]string) (rows [][]string) {
	for _, d := range []struct {
		what      string
		rows, not [][]string
	}{{"  until now", was, now}, {"  from now on", now, was}} {
		for _, row := range d.rows {
			if !slices.ContainsFunc(d.not, func(o []string) bool { return slices.Equal(o, row) }) {
				rows = append(rows, []string{d.what, strings.TrimSpace(row[0]), row[1]})
			}
		}
	}
	return rows
}
