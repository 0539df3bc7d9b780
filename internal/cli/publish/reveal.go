package publish

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/durable"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/shorthand"
	"github.com/cityproof/cityproof/internal/register/withholding"
)

func revealCommand(a *app.App) *cobra.Command {
	var p publisher
	var reason, dir string
	cmd := &cobra.Command{
		Use:   "reveal SUBJECT FIELD… --reason TEXT",
		Short: "Publish a withheld value, with proof that it is unchanged",
		Long: `To withhold a value, write it in the declaration as usual, and add:

  withheld: {field_path: deployment.sites, reason: security}

cityproof publish then sends only a salted hash of the value, and saves value
and salt in a file withheld-….secret beside the declaration. This command reads
that file and amends the record. Anybody can then check that the value is the
one that was withheld.`,
		Example: `  cityproof reveal dep/17 deployment.sites --reason "The trial has ended."`,
		Args:    cobra.MinimumNArgs(2),
	}
	p.flags(cmd)
	cmd.Flags().StringVar(&reason, "reason", "", "why, in the workspace's language")
	cmd.Flags().StringVar(&dir, "dir", ".", "`folder` with the secret, and for the receipt")
	_ = cmd.MarkFlagRequired("reason")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return runPublish(cmd.Context(), a, &p, filepath.Join(dir, shorthand.WorkspaceFile), func(ws shorthand.Workspace) ([]*source, error) {
			d := &draft.Draft{
				Operation: declaration.Amend, Target: args[0], Provenance: declaration.CityOwn,
				Body: &declarationv1.Body{Language: new(languageOf(ws)), Reason: text(ws, reason)},
			}
			for _, path := range args[1:] {
				d.Set = append(d.Set, draft.Change{Action: draft.Reveal, Path: path})
			}
			return oneDraft(dir, "reveal", args[0], d), nil
		})
	}
	return cmd
}

// withhold returns a copy of d without the values that it withholds. It saves their secrets in dir first.
func withhold(a *app.App, dir string, d *draft.Draft, revision uint32) (*draft.Draft, error) {
	body, secrets, err := withholding.Hide(d.Body, d.Subject, revision, a.Rand)
	if err != nil {
		return nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(secrets)) {
		file := filepath.Join(dir, name)
		if err := durable.WriteFile(file, secrets[name], 0o600); err != nil {
			return nil, fmt.Errorf("saving a withheld value: %w", err)
		}
		a.Say("Saved a withheld value of %s in %s\nKeep that file private and back it up: cityproof reveal needs it.", d.Subject, file)
	}
	public := *d
	public.Body = body
	return &public, nil
}

// checkWithheld returns the reasons for which the door would refuse to reveal what d withholds. By then the values could
// not be corrected.
func checkWithheld(d *draft.Draft, city string, now time.Time) []publication.Result {
	if !slices.ContainsFunc(d.Body.GetWithheld(), withholding.Pending) {
		return nil
	}
	open := *d
	open.Body = proto.CloneOf(d.Body)
	open.Body.Withheld = slices.DeleteFunc(open.Body.Withheld, withholding.Pending)
	return slices.DeleteFunc(publication.CheckRecord(draft.Preview(&open, city, now), now), func(r publication.Result) bool { return !rejects(r) })
}

func rejects(r publication.Result) bool { return r.Level == publication.Reject }
