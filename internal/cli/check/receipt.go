package check

import (
	"slices"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
)

func receiptCommand(a *app.App) *cobra.Command {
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
	app.RootFlag(renew, &rootFile)
	renew.Flags().StringVar(&node, "node", "", "`address` of the city's node (default: that of cityproof.yaml)")
	renew.RunE = func(cmd *cobra.Command, files []string) error {
		v, err := a.NewestRoot(cmd.Context(), rootFile)
		if err != nil {
			return err
		}
		ws, err := app.FindWorkspace("", ".")
		if err != nil {
			return err
		}
		places := slices.DeleteFunc([]string{node, ws.Node}, func(p string) bool { return p == "" })
		for _, w := range v.Witnesses {
			places = append(places, w.URL)
		}
		return a.Renew(cmd.Context(), v, places, 0, files)
	}
	cmd.AddCommand(renew)
	return cmd
}
