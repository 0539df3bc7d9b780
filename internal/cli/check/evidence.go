package check

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

func evidenceCommand(a *app.App) *cobra.Command {
	var rootFile, trustFile, node, out string
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "evidence",
		Short: "List and check proofs that a log or a witness misbehaved",
	}
	list := &cobra.Command{
		Use: "list", Short: "List and verify the proofs that the witnesses keep", Args: cobra.NoArgs,
		Example: "  cityproof evidence list --node https://minato.example",
		RunE: func(cmd *cobra.Command, _ []string) error {
			kept, err := findEvidence(cmd.Context(), a, rootFile, node)
			if err != nil {
				return err
			}
			_, err = checkEvidence(cmd.Context(), a, rootFile, nil, kept, asJSON)
			return err
		},
	}
	show := &cobra.Command{
		Use: "show NAME", Short: "Print or save a proof", Args: cobra.ExactArgs(1),
		Example: "  cityproof evidence show 3e09 --node https://minato.example --out fork.evidence",
		RunE: func(cmd *cobra.Command, args []string) error {
			kept, err := findEvidence(cmd.Context(), a, rootFile, node)
			if err != nil {
				return err
			}
			for _, k := range kept {
				switch {
				case !strings.HasPrefix(k.Key, args[0]) && !strings.HasPrefix(fmt.Sprintf("%x", sha256.Sum256(k.Evidence)), args[0]): // as the registry names it
				case out != "":
					return app.WriteFile(out, k.Evidence)
				default:
					return a.Exact(k.Evidence)
				}
			}
			return app.Unknown(fmt.Errorf("%s keeps no proof %s", cmp.Or(node, "the alliance"), args[0]), "cityproof evidence list shows what there is")
		},
	}
	verify := &cobra.Command{
		Use: "verify FILE…", Short: "Check proofs, and say in plain words what they show", Args: cobra.MinimumNArgs(1),
		Long:    "Checks proofs of misbehaviour against the registry's current and former keys,\nor with --trust against the keys of a log in no alliance.\nA file holds one proof, or all that were saved from a city's page.",
		Example: "  cityproof evidence verify 3e0961163b12a75d.evidence",
		RunE: func(cmd *cobra.Command, files []string) error {
			return verifyEvidence(cmd.Context(), a, rootFile, trustFile, files, asJSON)
		},
	}
	for _, c := range []*cobra.Command{list, show} {
		c.Flags().StringVar(&node, "node", "", "`address` of a node to ask instead of the witnesses")
	}
	for _, c := range []*cobra.Command{list, verify} {
		c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	}
	for _, c := range []*cobra.Command{list, show, verify} {
		app.RootFlag(c, &rootFile)
	}
	verify.Flags().StringVar(&trustFile, "trust", "", "trust `file` of a city in no alliance")
	show.Flags().StringVarP(&out, "out", "o", "", "`file` to write it to")
	cmd.AddCommand(list, show, verify)
	return cmd
}

// findEvidence gets the proofs that one node keeps, or without an address the valid ones of all witnesses.
func findEvidence(ctx context.Context, a *app.App, rootFile, address string) (all []client.KnownEvidence, err error) {
	if address != "" {
		return nodeEvidence(ctx, a, address)
	}
	in, err := a.Profile().ReadRegistry(ctx, rootFile)
	if err != nil {
		return nil, err
	}
	seen, answered := map[string]bool{}, 0
	for _, w := range in.Newest.Witnesses {
		kept, err := nodeEvidence(ctx, a, w.URL)
		if err == nil {
			answered++
		}
		for _, k := range kept {
			e, err := evidence.Parse(k.Evidence)
			if err != nil {
				continue
			}
			// The name is computed here, or one witness could put other bytes under it.
			if f, err := e.Verify(in.EvidenceKeys()); err == nil && !seen[f.Key()] {
				all, seen[f.Key()] = append(all, client.KnownEvidence{Key: f.Key(), Evidence: k.Evidence}), true
			}
		}
	}
	if len(all) == 0 && answered < in.Newest.Terms.Quorum {
		return nil, app.Unknown(errors.New("too few witnesses answered"), "try again, or ask one node with --node")
	}
	return all, nil
}

// nodeEvidence gets the proofs that a node keeps.
func nodeEvidence(ctx context.Context, a *app.App, address string) ([]client.KnownEvidence, error) {
	node, err := a.Nodes.Open(address)
	if err != nil {
		return nil, app.Usage(err, "give the address of a member's node")
	}
	kept, err := client.Evidence(ctx, node)
	if err != nil {
		return nil, app.Unknown(err, "is this a member's node?")
	}
	return kept, nil
}

// loneKeys are the keys of a log in no alliance.
type loneKeys []*checkpoint.Verifier

// LogKey implements evidence.Keys.
func (keys loneKeys) LogKey(key checkpoint.VKey) (evidence.LogKey, bool) {
	for _, v := range keys {
		if v.Key().Equal(key) {
			return evidence.LogKey{Verifier: v}, true
		}
	}
	return evidence.LogKey{}, false
}

// WitnessKey implements evidence.Keys.
func (loneKeys) WitnessKey(checkpoint.VKey) (evidence.WitnessKey, bool) {
	return evidence.WitnessKey{}, false
}

func verifyEvidence(ctx context.Context, a *app.App, rootFile, trustFile string, files []string, asJSON bool) error {
	var keys evidence.Keys
	if a.Profile().UsesAlliance(rootFile, trustFile) {
		a.NoEffect("trust", "root.json names the logs and keys of an alliance")
	} else if trust, err := a.Profile().NeedTrust(trustFile); err == nil {
		keys = loneKeys(trust.Log)
	} else if !errors.Is(err, profile.ErrNoTrust) {
		return err
	}
	var proofs []client.KnownEvidence
	for _, file := range files {
		b, err := app.ReadSigned(file, client.MaxEvidenceList, textfile.Lines)
		if err != nil {
			return err
		}
		list, _ := client.ParseEvidenceList(b)
		if len(list) == 0 { // It is one proof, or its check will say what is wrong with it.
			list = []client.KnownEvidence{{Evidence: b}}
		}
		for _, k := range list {
			proofs = append(proofs, client.KnownEvidence{Key: file, Evidence: k.Evidence})
		}
	}
	worst, err := checkEvidence(ctx, a, rootFile, keys, proofs, asJSON)
	switch {
	case err != nil || worst == app.ExitTrue:
		return err
	case worst == app.ExitUnknown:
		return app.Unknown(errors.New("could not tell"), "is the proof about this alliance or log, and this program as new as the proof?")
	}
	return app.Refused(errors.New("not everything is proven"), "ignore the proofs that fail")
}

// checkedProof is the result of verifying one proof.
type checkedProof struct {
	Name    string `json:"name"`
	Verdict string `json:"verdict"` // "proven", "not proven" or "could not tell"
	Accused string `json:"accused,omitempty"`
	Says    string `json:"says"` // what it shows, or why nothing
}

// checkEvidence verifies proofs against keys, or if that is nil against the registry's current and former ones, and
// prints the results. It returns the most serious exit code.
func checkEvidence(ctx context.Context, a *app.App, rootFile string, keys evidence.Keys, proofs []client.KnownEvidence, asJSON bool) (worst int, err error) {
	var in *roster.Roster
	if keys == nil {
		registry, err := a.Profile().ReadRegistry(ctx, rootFile)
		if err != nil {
			return app.ExitUnknown, err
		}
		in, keys = registry.Roster, registry.EvidenceKeys()
	}
	all := []checkedProof{}
	for _, p := range proofs {
		e, err := evidence.Parse(p.Evidence)
		var f *evidence.Finding
		if err == nil {
			f, err = e.Verify(keys)
		}
		j, code := checkedProof{Name: p.Key}, app.ExitTrue
		switch {
		case errors.Is(err, evidence.ErrUnknownKey), errors.Is(err, evidence.ErrLaterVersion):
			j.Verdict, j.Says, code = "could not tell", err.Error(), app.ExitUnknown
		case err != nil:
			j.Verdict, j.Says, code = "not proven", err.Error(), app.ExitFalse
		case in == nil: // The advice of Explain is for the members of an alliance.
			j.Verdict, j.Says, j.Accused = "proven", "Proven: "+f.String(), f.Accused.String()
		case f.Accused == evidence.AccusedKey && in.Recorded(f):
			if f.Accused = evidence.AccusedLog; f.Kind == evidence.WitnessFault {
				f.Accused = evidence.AccusedWitness
			}
			j.Verdict, j.Accused = "proven", f.Accused.String()
			j.Says = "Proven: " + f.String() + "\nThe registry recorded this while the key was in force. The key has been stopped since; cityproof alliance show MEMBER says how the matter stands.\n"
		default:
			j.Verdict, j.Says, j.Accused = "proven", f.Explain(), f.Accused.String()
			if m := in.ByOrigin(f.Origin); m != nil && f.Accused == evidence.AccusedLog && len(m.Doubts) > 0 {
				j.Says += fmt.Sprintf("\nThe registry lists this matter under its own number: cityproof alliance show %s", m.ID())
			}
		}
		if all = append(all, j); graver(code, worst) {
			worst = code
		}
	}
	if asJSON {
		return worst, a.PrintResult(all)
	}
	for _, j := range all {
		a.Say("%s: %s", strings.ToUpper(j.Verdict), term.Line(j.Name))
		for p := range strings.Lines(j.Says) {
			a.Say("%s", term.Hang("  ", term.Line(p), a.Width()))
		}
	}
	if len(all) == 0 {
		a.Say("This node knows of no proof against anybody.")
	}
	return worst, nil
}

// graver reports whether exit code a is more serious than b. "False" outranks "could not tell".
func graver(a, b int) bool {
	weight := map[int]int{app.ExitTrue: 0, app.ExitUnknown: 1, app.ExitUsage: 2, app.ExitFalse: 3}
	return weight[a] > weight[b]
}
