package oversee

import (
	"cmp"
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
)

func probeCommand(a *app.App) *cobra.Command {
	var p author
	var told string
	var record bool
	cmd := &cobra.Command{
		Use:   "check CITY",
		Short: "Ask a city's own node for its texts, reports and open data",
		Long: `Three rules are about what a city's node serves: O-22, O-28 and O-29. No log
shows that, so they apply only after the secretariat has asked the node and
published the result with --publish. That counts for a year. A bad result is
published only with --told, like any finding against a city.`,
		Example: "  cityproof findings check nl-kanaalstad --publish",
		Args:    cobra.ExactArgs(1),
	}
	p.flags(cmd)
	cmd.Flags().BoolVar(&record, "publish", false, "put the results into your own log")
	cmd.Flags().StringVar(&told, "told", "", "the `day` on which you told the city of a bad result")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx, city := cmd.Context(), args[0]
		run := func(r *register) error {
			check, err := r.probe(ctx, city)
			if err != nil {
				return err
			}
			if !record {
				r.Say("Nothing was published. It counts once the secretariat adds --publish.")
				return nil
			}
			if check.Failed() {
				if err := p.checkTold(ctx, r, city, finding.NodeTopic(city), told); err != nil {
					return err
				}
			}
			return p.send(ctx, a, "checks", city+"-"+today(a), check.Findings(told)...)
		}
		if record {
			return p.use(ctx, a, run)
		}
		source, err := app.AllianceRegister(a, p.Root)
		if err != nil {
			return err
		}
		source.Narrow(city, local.Marks)
		return use(ctx, a, source, run)
	}
	return cmd
}

// probe checks a city's node, and prints the results.
func (r *register) probe(ctx context.Context, city string) (*finding.Check, error) {
	report, err := r.judge.Report(ctx, yesterday(r.App), 0, city)
	if err != nil {
		return nil, err
	}
	err = r.index.Read(ctx, report.Day, func(v *index.View) error {
		_, err := cityOf(ctx, v, city)
		return cmp.Or(err, unjudged(report, city))
	})
	if err != nil {
		return nil, err
	}
	check, err := r.shared().Check(ctx, city)
	if errors.Is(err, finding.ErrUnasked) {
		return nil, app.Unknown(err, "try again later; rule O-20 covers nodes that do not answer")
	} else if err != nil {
		return nil, err
	}
	for _, result := range check.Results {
		r.Say("%-9s %s (%s)", verdictWords(result.Verdict()), report.Book.Rule(result.Rule).Title, result.Rule)
		for _, fault := range result.Faults[:min(len(result.Faults), 10)] {
			r.Say("%-9s %s", "", term.Line(term.Clip(fault.String(), 70)))
		}
	}
	return check, nil
}
