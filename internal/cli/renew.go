package cli

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

func (a *App) receipt() *cobra.Command {
	var rootFile, node string
	cmd := &cobra.Command{Use: "receipt", Short: "Renew receipts"}
	renew := &cobra.Command{
		Use:   "renew FILE.receipt…",
		Short: "Prove receipts anew, by the witnesses of today",
		Long: `Proves that what a receipt is about still stands in its log, at the same place,
and rewrites the file so that the newest root.json verifies it. Do it where
cityproof verify says so: the receipt is from before its head was final, or the
alliance has other witnesses by now. The city's node is asked first, then the
witnesses, who have copies of every log.`,
		Args:    cobra.MinimumNArgs(1),
		Example: "  cityproof receipt renew plaza-cameras.receipt",
	}
	rootFlag(renew, &rootFile)
	renew.Flags().StringVar(&node, "node", "", "`address` of the city's node (default: that of cityproof.yaml)")
	renew.RunE = func(cmd *cobra.Command, files []string) error {
		v, err := a.newestRoot(cmd.Context(), rootFile)
		if err != nil {
			return err
		}
		ws, err := findWorkspace("", ".")
		if err != nil {
			return err
		}
		places := slices.DeleteFunc([]string{node, ws.Node}, func(p string) bool { return p == "" })
		for _, w := range v.Witnesses {
			places = append(places, w.URL)
		}
		return a.renew(cmd.Context(), v, places, 0, files)
	}
	cmd.AddCommand(renew)
	return cmd
}

// renew rewrites receipts with a final head from the first place that proves them, and waits for one if there is time.
func (a *App) renew(ctx context.Context, v *root.Root, places []string, wait time.Duration, files []string) error {
	begun, seen := a.Now(), ""
	report, end := a.progress("waiting for the witnesses")
	defer end()
	for i, file := range files {
		b, err := readLimited(file, receipt.MaxFile)
		if err != nil {
			return err
		}
		old, err := receipt.Parse(b)
		if err != nil {
			return err
		}
		for {
			for _, place := range places {
				if b, seen, err = a.renewAt(ctx, place, v, old); err == nil {
					break
				}
			}
			if !client.IsNotFound(err) || a.Now().Sub(begun) >= wait || ctx.Err() != nil {
				break
			}
			time.Sleep(lookEach)
		}
		if err != nil {
			return unknown(fmt.Errorf("%s: %w", file, err), "the receipt is unchanged, and as good as it was; try again later: cityproof receipt renew "+file)
		}
		if err := writeFile(file, b); err != nil {
			return err
		}
		report(uint64(i+1), uint64(len(files)))
	}
	end()
	a.say("Final: %s.", line(seen))
	return nil
}

// renewAt proves the entry of a receipt into the newest final head that a node knows of its log. It returns the new file, and who
// signed the head.
func (a *App) renewAt(ctx context.Context, place string, v *root.Root, old *receipt.Receipt) (file []byte, seen string, err error) {
	was, err := checkpoint.Unverified(old.Proof.Checkpoint)
	if err != nil {
		return nil, "", err
	}
	now, err := a.finalAt(ctx, place, v, was.Origin)
	if err != nil {
		return nil, "", err
	}
	if old.Proof.Index >= now.Head.Size {
		return nil, "", &client.NotFoundError{From: place, Path: fmt.Sprintf("final head with entry %d", old.Proof.Index)}
	}
	log, _, err := client.LogAt(ctx, a.nodes.open, place, now.Head.Origin)
	if err != nil {
		return nil, "", err
	}
	path, err := tile.InclusionProof(ctx, log, old.Proof.Index, now.Head.Size)
	if err != nil {
		return nil, "", err
	}
	fresh := receipt.New(old.Statement, old.Body, old.Proof.Index, path, now.told.Checkpoint)
	fresh.Authority = now.told.Authority
	verdict, err := receipt.VerifyIn(fresh, v)
	if err != nil {
		return nil, "", err
	}
	for _, c := range verdict.Claims {
		if c.Name == receipt.ClaimWitness {
			seen = c.Text
		}
	}
	file, err = fresh.Format()
	return file, seen, err
}
