package alliance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// changing holds the flags of the commands with which a city changes its own entry.
type changing struct {
	signing
	config, city, end, out string
	set, newKeys, drop     []string
	file                   string // the default of out
}

func (c *changing) flags(cmd *cobra.Command) {
	c.signing.flags(cmd)
	cmd.Flags().StringVar(&c.city, "city", "", "member `id` of your city (default: that of cityproof.yaml)")
	cmd.Flags().StringVar(&c.workspace, "workspace", "", "workspace `file` (default: cityproof.yaml here or above)")
	cmd.Flags().StringVarP(&c.out, "out", "o", "", "pass the request on only as this `file`, not through the registry's node")
}

func memberCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "member",
		Short: "Change your own city's entry in the alliance, or leave",
		Long: `Changing a city's entry takes two of its keys: two officers' keys, or one and
the recovery key. With only one, the command prints a number, and the second
signer runs cityproof key approve NUMBER.`,
	}
	var c, l changing
	change := &cobra.Command{
		Use:   "change [--set FIELD=VALUE…] [--new KEY…] [--drop OFFICER…]",
		Short: "Change your city's addresses or keys, or move its log",
		Long: `Changes your city's entry in the alliance's registry. An officer's key is added;
any other new key replaces the one with the same role. A replaced key can no
longer sign, but its earlier signatures stay valid. A new witness or mirror key
takes effect with the next root.json.

To replace the log's keys, such as after it has signed two histories:
  1. cityproof keygen ed.key --role log --plain
     cityproof keygen pq.key --role log --plain --algorithm ml-dsa-44
  2. In node.yaml, name the two files under the member's keys: as
     next_log_ed25519 and next_log_mldsa44. Restart the node.
  3. cityproof member change --city YOUR-ID --new ed.key --new pq.key \
       --key A.key --key B.key
     A and B are two officers' keys, or one and the recovery key.
  4. After two histories, the root key holders run cityproof alliance restore.

Move the log only if it needs another name, or if a witness has signed the other
history. Create the new log with cityproof-node init and publish nothing there:
it will start with all entries of the old one. Then give its node.yaml as
--config, and no --key: only the root key holders sign a move.`,
		Example: `  cityproof member change --set address=https://log.kanaalstad.example --key officer-1.key --key officer-2.key
  cityproof member change --new tls-2.key --drop officer-3 --key officer-1.key --key recovery.key
  cityproof member change --config new/node.yaml`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return changeEntry(cmd.Context(), a, &c) },
	}
	c.flags(change)
	c.misusedFlag(change)
	f := change.Flags()
	f.StringVar(&c.config, "config", "", "your node's configuration `file`: it says which city, and which log")
	f.StringArrayVar(&c.set, "set", nil, "`field=value`: name, address, grpc, operator, region (repeat)")
	f.StringArrayVar(&c.newKeys, "new", nil, "`file` of a new key (repeat)")
	f.StringArrayVar(&c.drop, "drop", nil, "`label` of an officer whose key is retired (repeat)")
	f.StringVar(&c.end, "end", "", "`file` with the old log's last head that counts, for a move after two histories or a theft")
	f.BoolVar(&c.noSubmit, "no-submit", false, "only write the signed file")
	leave := &cobra.Command{
		Use: "leave", Short: "End your city's membership", Args: cobra.NoArgs,
		Long: `Ends your city's membership. What it declared stays, and stays true.

When you switch your node off, delete its folders mirror and data-index. They hold
the other members' texts, and no later erasure would reach them. Keep all the rest.`,
		Example: "  cityproof member leave --reason \"the council decided so on 3 May\" --key officer-1.key --key officer-2.key",
		RunE: func(cmd *cobra.Command, _ []string) error {
			in, m, err := ownCity(cmd.Context(), a, &l)
			if err != nil {
				return err
			}
			return decideOwn(cmd.Context(), a, &l, in, m, membership.ActOn(a.Now(), in.Roster, m, act.Leave, m.Entry, l.reason), nil)
		},
	}
	l.flags(leave)
	cmd.AddCommand(change, leave)
	return cmd
}

// ownCity finds the city in the registry.
func ownCity(ctx context.Context, a *app.App, c *changing) (*remote.Registry, *roster.Member, error) {
	if c.city == "" {
		ws, err := app.FindWorkspace(c.workspace, ".")
		if err != nil {
			return nil, nil, err
		}
		if c.city = ws.City; c.city == "" {
			return nil, nil, app.Usage(errors.New("which city?"), "give --city ID, or write city: ID into cityproof.yaml")
		}
	}
	return membership.FindMember(ctx, a.Profile(), c.root, c.city)
}

// changeEntry builds and signs an act that changes a city's entry or moves its log.
func changeEntry(ctx context.Context, a *app.App, c *changing) error {
	var node *nodeFile
	if c.config != "" {
		var err error
		if node, err = readNode(c.config, c.city); err != nil {
			return err
		}
		c.city = node.City
	}
	in, m, err := ownCity(ctx, a, c)
	if err != nil {
		return err
	}
	e, kind := proto.CloneOf(m.Entry), act.Change
	keys, err := openKeys(a, c.newKeys, c.passphraseFile)
	if err == nil {
		err = membership.PutKeys(e, keys...)
	}
	if err != nil {
		return err
	}
	var end *registryv1.LogHead
	if node != nil && node.origin != m.Origin() {
		var own []*signingkey.Key
		if own, end, err = node.moveHere(ctx, a, e); err != nil {
			return err
		}
		kind, keys = act.Move, append(keys, own...)
	}
	for _, label := range c.drop {
		n := len(e.Publishers)
		e.Publishers = slices.DeleteFunc(e.Publishers, func(p *registryv1.PublisherKey) bool { return p.GetLabel() == label })
		if len(e.Publishers) == n {
			return app.Usage(fmt.Errorf("%s has no officer %q", m.ID(), label), "cityproof alliance show "+m.ID()+" lists them")
		}
	}
	if len(e.Publishers) == 0 {
		return app.Usage(fmt.Errorf("this is the only officer's key of %s", m.ID()),
			fmt.Sprintf("replace it in one step: cityproof key request --label %s --replaces %s --city %s. Where no officer's key is left, the holders of the root keys sign for the city. If it was stolen, stop the city's node until they have signed: nobody can publish while it is off", membership.FreeLabel(m), strings.Join(c.drop, " --replaces "), m.ID()))
	}
	if err := membership.SetFields(e, c.set); err != nil {
		return err
	}
	if err := checkChange(m, e); err != nil {
		return err
	}
	what := membership.ActOn(a.Now(), in.Roster, m, kind, e, c.reason)
	if c.end != "" {
		note, err := app.ReadSigned(c.end, checkpoint.MaxNoteSize, textfile.Lines)
		if err != nil {
			return err
		}
		head, err := checkpoint.Unverified(note)
		if err != nil {
			return app.Refused(fmt.Errorf("%s: %w", c.end, err), "want a file that the old log served as its checkpoint")
		}
		if from := m.From(m.Origin()); from != nil && from.End != nil && head.Size <= from.End.Size {
			head.Origin = m.Origin() // This log begins with the same entries, and may never have signed a head.
		}
		what.End = &registryv1.LogHead{Origin: &head.Origin, Size: &head.Size, Root: head.Root[:]}
	} else if kind == act.Move {
		what.End = cmp.Or(end, unbegunEnd(ctx, a, in, m))
	}
	if err := checkMove(in, c, m, what); err != nil {
		return err
	}
	if err := decideOwn(ctx, a, c, in, m, what, keys); err != nil || kind == act.Move {
		return err
	}
	for i, k := range keys {
		if slices.Contains([]signingkey.Role{signingkey.Node, signingkey.TLS, signingkey.Witness, signingkey.Mirror}, k.Role) {
			a.Say("When the registry has it, put %s\ninto the place of the %s key that node.yaml names, unless it is there.\nThen restart the node.", c.newKeys[i], k.Role)
		}
	}
	return nil
}

// checkChange refuses a new entry that has another kind, or no change at all.
func checkChange(m *roster.Member, e *registryv1.Member) error {
	if e.GetKind() != m.Entry.GetKind() {
		return app.Refused(fmt.Errorf("no act can change the kind of %s, because past scores rest on it", m.ID()), "to name a secretariat, "+namingGuide)
	}
	if proto.Equal(e, m.Entry) {
		return app.Usage(errors.New("this would change nothing"), "name a change: cityproof member change --help")
	}
	return nil
}

// checkMove refuses a request to move that the registry would refuse only after the root key holders have signed it.
func checkMove(in *remote.Registry, c *changing, m *roster.Member, what *registryv1.Act) error {
	switch {
	case what.GetKind() != act.Move:
	case what.End == nil && slices.ContainsFunc(m.Doubts, func(d roster.Doubt) bool { return d.Key.Name == m.Origin() }):
		witness := in.Newest.Witnesses[max(0, slices.IndexFunc(in.Newest.Witnesses, func(w root.Witness) bool { return w.Member != m.ID() }))] // A pilot has no other.
		return app.Usage(fmt.Errorf("%s signed two histories, so a move must name the head at which it ends", m.Origin()),
			"new log keys are usually enough: see --help. To move anyway, save the head that a witness signed last and give it as --end FILE: "+
				client.WitnessURL(witness.URL, m.Origin())+"/checkpoint")
	case len(c.keys) > 0:
		return app.Usage(errors.New("a city's own keys don't sign a move"), "leave out --key, and hand the request to the root key holders")
	}
	return nil
}

// unbegunEnd returns the end of a moved log of which a quorum of witnesses has signed nothing. That is where it was to begin.
// Otherwise it returns nil. The witnesses can't end such a log, because it has nothing for them to sign.
func unbegunEnd(ctx context.Context, a *app.App, in *remote.Registry, m *roster.Member) *registryv1.LogHead {
	from := m.From(m.Origin())
	if from == nil || from.End == nil {
		return nil
	}
	heads := a.Nodes.Witnessed(ctx, in.Newest, m, m.Origin())
	if len(heads) < in.Newest.Terms.Quorum || slices.ContainsFunc(heads, func(h checkpoint.Checkpoint) bool { return h.Size > 0 }) {
		return nil
	}
	return &registryv1.LogHead{Origin: new(m.Origin()), Size: &from.End.Size, Root: from.End.Root[:]}
}

// decideOwn signs a city's act about itself. The keys that the act adds sign it too.
func decideOwn(ctx context.Context, a *app.App, c *changing, in *remote.Registry, m *roster.Member, what *registryv1.Act, keys []*signingkey.Key) (err error) {
	if len(c.keys) == 0 && what.GetKind() != act.Move { // only the root keys decide a move
		c.keys = []string{a.Profile().ConfigFile("publisher.key")}
	}
	keys = slices.DeleteFunc(keys, func(k *signingkey.Key) bool { return m.Has(act.Key{Role: act.Role(k.Role), Raw: k.Public()}) })
	p := &membership.Paper{File: cmp.Or(c.out, c.file, m.ID()+"."+act.Word(what.GetKind())+".json"), Post: c.out == "" && !c.noSubmit, What: what}
	if p.New, what.Checkpoint, err = membership.Possession(what.GetMember().GetOrigin(), keys, a.Now()); err != nil {
		return app.Usage(err, "name both files with --new")
	}
	return decide(ctx, a, &c.signing, in, p)
}
