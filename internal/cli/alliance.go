package cli

import (
	"bytes"
	"context"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
)

func (a *App) alliance() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "alliance",
		Short: "Found an alliance, decide about its members, see how it is",
		Long: `An alliance is one file, root.json, which names its witnesses, and a public
registry of its members. The secretariat admits members: that is all it can do.
The holders of the root keys, people of different cities, can change everything
together. Who decides signs a file, with a key that never leaves their machine,
and hands it to the next signer.`,
	}
	cmd.AddCommand(a.allianceInit(), a.allianceNextRoot(), a.allianceSign(), a.allianceSubmit(),
		a.countersigning("admit FILE.join.json…", "Admit cities, with the secretariat's keys", "  cityproof alliance admit nl-kanaalstad.join.json --key secretariat-1.key --key secretariat-2.key", act.Admit),
		a.countersigning("move FILE", "Let a city's log go on elsewhere, as cityproof member change asks, with root keys", "  cityproof alliance move nl-kanaalstad.move.json --key root-1.key", act.Move),
		a.deciding("remove MEMBER", "End a membership, with root keys", "  cityproof alliance remove ca-riviere --reason \"no city any more\" --key root-1.key", act.Remove),
		a.deciding("restore MEMBER", "Take a former member back, or settle proofs against one, with root keys",
			"  cityproof alliance show ca-riviere\n  cityproof alliance restore ca-riviere --settles 3e0961163b12a75d --key root-1.key", act.Restore),
		a.allianceShow(), a.allianceStatus())
	return cmd
}

// countersigning makes a verb that signs what a city asks for.
func (a *App) countersigning(use, short, example string, kind act.Kind) *cobra.Command {
	var s signing
	cmd := &cobra.Command{
		Use: use, Short: short, Example: example, Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, files []string) error { return a.countersign(cmd.Context(), &s, files, kind) },
	}
	s.flags(cmd)
	_ = cmd.MarkFlagRequired("key")
	return cmd
}

// countersign signs acts of these kinds that others wrote, and enters those that enough have signed.
func (a *App) countersign(ctx context.Context, s *signing, files []string, kinds ...act.Kind) error {
	var papers []*paper
	for _, file := range files {
		p, err := readPaper(file, kinds...)
		if err != nil {
			return err
		}
		papers = append(papers, p)
	}
	in, err := a.follow(ctx, s.root)
	if err != nil {
		return err
	}
	return a.decide(ctx, s, in, papers...)
}

// deciding makes a verb by which the root holders decide about a member.
func (a *App) deciding(use, short, example string, kind act.Kind) *cobra.Command {
	var s signing
	var settles []string
	cmd := &cobra.Command{Use: use, Short: short, Example: example, Args: cobra.ExactArgs(1)}
	s.flags(cmd)
	_ = cmd.MarkFlagRequired("key")
	if kind == act.Restore {
		cmd.Flags().StringArrayVar(&settles, "settles", nil, "a `proof` that is dealt with, as alliance show names it (repeat)")
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		in, m, err := a.followMember(cmd.Context(), s.root, args[0])
		if err != nil {
			return err
		}
		what := a.actOn(in, m, kind, m.Entry, s.reason)
		for _, name := range settles {
			n := len(what.Settled)
			for _, d := range m.Doubts {
				if strings.HasPrefix(hex.EncodeToString(d.Proof[:]), name) {
					what.Settled = append(what.Settled, d.Proof[:])
				}
			}
			if len(what.Settled) == n {
				return usage(fmt.Errorf("no open proof against %s is called %q", m.ID(), name), "cityproof alliance show "+m.ID()+" lists them")
			}
		}
		slices.SortFunc(what.Settled, bytes.Compare)
		return a.decide(cmd.Context(), &s, in, &paper{file: fmt.Sprintf("%s.%s.json", m.ID(), act.Word(kind)), what: what})
	}
	return cmd
}

func (a *App) allianceSign() *cobra.Command {
	var s signing
	cmd := &cobra.Command{
		Use:   "sign FILE --key KEY",
		Short: "Sign a root.json or a decision that others sign too, offline",
		Long: `Says what a file would do, signs it, and writes it back for the next signer. It
asks nobody: root keys belong on machines that are never on a network. Of a
later version of root.json, --root names the version before.`,
		Example: "  cityproof alliance sign root.json --key root-2.key",
		Args:    cobra.ExactArgs(1),
		RunE: func(_ *cobra.Command, args []string) error {
			if v, err := readRoot(args[0]); err == nil {
				return a.signRoot(&s, args[0], v)
			}
			p, err := readPaper(args[0])
			if err != nil {
				return err
			}
			if err := a.sayAct(p, nil); err != nil {
				return err
			}
			signers, err := a.signers(&s)
			if err == nil {
				err = p.sign(signers)
			}
			if err != nil {
				return err
			}
			a.say("Signed by %d keys. Hand it to the next signer, or when enough have signed:\n  cityproof alliance submit %s", len(p.signed.Envelope.Signatures), p.file)
			return writeFile(p.file, p.signed.Format())
		},
	}
	s.flags(cmd)
	_ = cmd.MarkFlagRequired("key")
	return cmd
}

func (a *App) allianceSubmit() *cobra.Command {
	var rootFile string
	cmd := &cobra.Command{
		Use:   "submit FILE",
		Short: "Hand a file to the registry: root.json, a decision that enough have signed, a proof",
		Long: `Hands a file to the registry, which takes whatever keeps the alliance's rules: a
version of root.json, a decision that enough have signed, a proof of
misbehaviour. Anybody may do it.`,
		Example: "  cityproof alliance submit root.json",
		Args:    cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			b, err := readLimited(args[0], root.MaxFile)
			if err != nil {
				return err
			}
			v, err := root.Parse(b) // it names the registry that takes it
			if err != nil {
				if v, err = a.newestRoot(cmd.Context(), rootFile); err != nil {
					return err
				}
			}
			done, err := a.submit(cmd.Context(), v, b)
			if err == nil {
				a.say("The registry has it, as entry %d.", done.Index)
			}
			return err
		},
	}
	rootFlag(cmd, &rootFile)
	return cmd
}
