package alliance

import (
	"bytes"
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/office/profile"
)

func allianceCommand(a *app.App, more []*cobra.Command) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "alliance",
		Short: "Found an alliance, manage its members, see its status",
		Long: `An alliance consists of root.json, which names its witnesses, and a public
registry of its members. The secretariat can only admit members. The root key
holders, who come from different cities, can together change anything. Each
signer signs a file on their own machine and passes it to the next.`,
	}
	cmd.AddCommand(allianceInitCommand(a), allianceNextRootCommand(a), allianceReplaceCommand(a), allianceSignCommand(a), allianceSubmitCommand(a),
		countersignCommand(a, "admit NUMBER|FILE…", "Admit cities, with the secretariat's keys",
			"  cityproof alliance admit 41827 09356 72240 58113 96204 30771 --key secretariat-1.key\n  cityproof alliance admit nl-kanaalstad.join.json --key secretariat-1.key --key secretariat-2.key", act.Admit),
		countersignCommand(a, "move FILE", "Approve the move of a city's log, with root keys", "  cityproof alliance move nl-kanaalstad.move.json --key root-1.key", act.Move),
		decideCommand(a, "remove MEMBER", "End a membership, with root keys", "  cityproof alliance remove ca-riviere --reason \"no city any more\" --key root-1.key", act.Remove),
		decideCommand(a, "restore MEMBER", "Readmit a member or settle proofs against it, with root keys",
			"  cityproof alliance show ca-riviere\n  cityproof alliance restore ca-riviere --reason \"a copied machine\" --key root-1.key", act.Restore),
		allianceShowCommand(a), allianceStatusCommand(a))
	cmd.AddCommand(more...)
	return cmd
}

// countersignCommand returns a command that signs a city's request.
func countersignCommand(a *app.App, use, short, example string, kind act.Kind) *cobra.Command {
	var s signing
	cmd := &cobra.Command{
		Use: use, Short: short, Example: example, Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, files []string) error { return countersign(cmd.Context(), a, &s, files, kind) },
	}
	if s.flags(cmd); kind == act.Move {
		s.endFlag(cmd)
	}
	_ = cmd.MarkFlagRequired("key")
	return cmd
}

// countersign signs acts of the given kinds and submits those that have enough signatures.
func countersign(ctx context.Context, a *app.App, s *signing, args []string, kinds ...act.Kind) error {
	if s.reason != "" {
		return app.Usage(errors.New("the reason is part of the request, which is signed already"), "the city writes the request again, with --reason")
	}
	in, err := a.Profile().ReadRegistry(ctx, s.root)
	if err != nil {
		return err
	}
	papers, err := readActs(ctx, a, in, in.Newest.Terms.Registry.URL, args, kinds...)
	if err != nil {
		return err
	}
	return decide(ctx, a, s, in, papers...)
}

// decideCommand returns a command with which the root key holders decide about a member.
func decideCommand(a *app.App, use, short, example string, kind act.Kind) *cobra.Command {
	var s signing
	var settles []string
	cmd := &cobra.Command{Use: use, Short: short, Example: example, Args: cobra.ExactArgs(1)}
	s.flags(cmd)
	_ = cmd.MarkFlagRequired("key")
	if kind == act.Restore {
		cmd.Flags().StringArrayVar(&settles, "settles", nil, "settle only this `proof`, as alliance show names it (repeat)")
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		in, m, err := membership.FindMember(cmd.Context(), a.Profile(), s.root, args[0])
		if err != nil {
			return err
		}
		what := membership.ActOn(a.Now(), in.Roster, m, kind, m.Entry, s.reason)
		if kind == act.Restore {
			if what.Settled, err = toSettle(m, settles); err != nil {
				return err
			}
		}
		return decide(cmd.Context(), a, &s, in, &membership.Paper{File: fmt.Sprintf("%s.%s.json", m.ID(), act.Word(kind)), What: what})
	}
	return cmd
}

// toSettle returns the sorted hashes of the named proofs. Without names it returns all open ones, unless the act
// readmits the member. It refuses what the registry would refuse only after all holders have signed.
func toSettle(m *roster.Member, names []string) (proofs [][]byte, err error) {
	if len(names) == 0 && !m.Left {
		if names = []string{""}; len(m.Doubts) == 0 {
			return nil, app.Usage(fmt.Errorf("%s is a member, and there is no open proof against it", m.ID()), "there is nothing to restore")
		}
	}
	for _, name := range names {
		n := len(proofs)
		for _, d := range m.Doubts {
			if !strings.HasPrefix(hex.EncodeToString(d.Proof[:]), name) {
				continue
			}
			if slices.ContainsFunc(m.Log[:], d.Key.Equal) && !m.Left {
				return nil, app.Refused(fmt.Errorf("the node of %s still has the key that signed two histories", m.ID()), "that node first needs new log keys; cityproof member change --help lists the steps")
			}
			proofs = append(proofs, d.Proof[:])
		}
		if len(proofs) == n {
			return nil, app.Usage(fmt.Errorf("no open proof against %s is called %q", m.ID(), name), "leave --settles out, or see cityproof alliance show "+m.ID())
		}
	}
	slices.SortFunc(proofs, bytes.Compare)
	return proofs, nil
}

func allianceSignCommand(a *app.App) *cobra.Command {
	var s signing
	cmd := &cobra.Command{
		Use:   "sign FILE --key KEY",
		Short: "Sign a root.json or a decision that others sign too, offline",
		Long: `Shows what a file would do, signs it, and saves it for the next signer. It works
offline, because root keys belong on machines without a network. A later version
of root.json is compared with the one before. The command fetches that if it
must, starting from what cityproof use has saved, or from --root. Without a
network, name the previous version with --root.`,
		Example: "  cityproof alliance sign root.json --key root-2.key",
		Args:    cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if batch, err := readBatch(args[0]); err != nil {
				return err
			} else if batch != nil {
				return signBatch(cmd.Context(), a, &s, args[0], batch)
			}
			if r, err := readReplacement(args[0]); err != nil {
				return err
			} else if r != nil {
				return signReplacement(cmd.Context(), a, &s, args[0], r)
			}
			if v, err := profile.ReadRoot(args[0]); err == nil {
				return signRoot(cmd.Context(), a, &s, args[0], v)
			}
			p, err := readActFile(args[0])
			if err != nil {
				return err
			}
			if err := cmp.Or(sayAct(a, p, nil), s.checkEnd(p)); err != nil {
				return err
			}
			signers, err := confirmSigners(a, &s)
			if err == nil {
				err = p.Sign(signers)
			}
			if err != nil {
				return err
			}
			a.Say("Signed. If more signatures are needed, hand the file to the next\nsigner. This command enters it, or else says how many are missing:\n  cityproof alliance submit %s", p.File)
			return app.WriteFile(p.File, p.Signed.Format())
		},
	}
	s.flags(cmd)
	s.endFlag(cmd)
	cmd.Flags().BoolVar(&s.leaving, "leaving", false, "sign a partner's replacement that drops your own root key")
	_ = cmd.MarkFlagRequired("key")
	return cmd
}

// submittedForm returns a file as the registry takes it. Versions of root.json and decisions are
// JSON without a final newline, and proofs are lines of text.
func submittedForm(file []byte) []byte {
	if text := textfile.Trim(file); bytes.HasPrefix(text, []byte("{")) {
		return text
	}
	return textfile.Lines(file)
}

func allianceSubmitCommand(a *app.App) *cobra.Command {
	var rootFile string
	cmd := &cobra.Command{
		Use:   "submit FILE",
		Short: "Send a root.json, a signed decision or a proof to the registry",
		Long: `Sends the registry a version of root.json, a decision with enough signatures, or
a proof of misbehaviour. Anybody may submit: the registry accepts any file that
follows the alliance's rules. A root.json goes to its witnesses too.`,
		Example: "  cityproof alliance submit root.json",
		Args:    cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if batch, err := readBatch(args[0]); err != nil {
				return err
			} else if batch != nil {
				return submitBatch(cmd.Context(), a, args[0], batch)
			}
			if r, err := readReplacement(args[0]); err != nil {
				return err
			} else if r != nil {
				return submitReplacement(cmd.Context(), a, args[0], rootFile, r)
			}
			b, err := app.ReadSigned(args[0], root.MaxFile, submittedForm)
			if err != nil {
				return err
			}
			if v, err := root.Parse(b); err == nil { // It names its own registry.
				return submitVersion(cmd.Context(), a, args[0], v, b)
			}
			v, err := a.Profile().NewestRoot(cmd.Context(), rootFile)
			if err != nil {
				return err
			}
			return submitAndSay(cmd.Context(), a, v, b)
		},
	}
	app.RootFlag(cmd, &rootFile)
	return cmd
}
