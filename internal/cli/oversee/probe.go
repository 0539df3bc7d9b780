package oversee

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
)

func probeCommand(a *app.App) *cobra.Command {
	var p author
	var told string
	var record, all bool
	cmd := &cobra.Command{
		Use:   "check [CITY]",
		Short: "Ask a city's own node for its texts, reports and open data",
		Long: `Three rules are about what a city's node serves: O-22, O-28 and O-29. No log
shows that, so they apply only after the secretariat has asked the node and
published the result with --publish. That counts for a year. A bad result is
published only with --told, like any finding against a city.

--all checks every city, as on a pilot's one server. It publishes the good
results with one signature, and names the other cities.`,
		Example: "  cityproof findings check nl-kanaalstad --publish\n  cityproof findings check --all --publish",
		Args:    cobra.MaximumNArgs(1),
	}
	p.flags(cmd)
	cmd.Flags().BoolVar(&record, "publish", false, "put the results into your own log")
	cmd.Flags().StringVar(&told, "told", "", "the `day` on which you told the city of a bad result")
	cmd.Flags().BoolVar(&all, "all", false, "check every city")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if all == (len(args) == 1) {
			return app.Usage(errors.New("whose node do you want to check?"), "name one city, or give --all")
		}
		if all && told != "" {
			return app.Usage(errors.New("--told does not go with --all"), "publish a bad result for one city at a time")
		}
		ctx, city := cmd.Context(), cmp.Or(args...)
		run := func(r *register) error {
			if all {
				return p.probeAll(ctx, r, record)
			}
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

// probeAll checks all cities, and names those that did not pass. With record, it publishes the
// results of the others.
func (p *author) probeAll(ctx context.Context, r *register, record bool) error {
	var cities []index.City
	err := r.index.Read(ctx, yesterday(r.App), func(v *index.View) (err error) {
		cities, err = v.Cities(ctx)
		return err
	})
	if err != nil {
		return err
	}
	cities = finding.Checkable(cities, p.member)
	var bodies []*declarationv1.Body
	var passed, unasked int
	gaps := r.found.GapsByCity()
	for _, c := range cities {
		var check *finding.Check
		err := errors.Join(gaps[c.ID]...) // Its answers would be held against a part of its log.
		if err == nil {
			check, err = r.shared().Check(ctx, c.ID)
		}
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case err != nil:
			unasked++
			say(r.App, "%s could not be checked: %s", c.ID, term.Line(err.Error()))
		case check.Failed():
			say(r.App, "%s lacks something. cityproof findings check %[1]s says what.", c.ID)
		default:
			passed++
			bodies = append(bodies, check.Findings("")...)
		}
	}
	r.Say("Cities that passed: %d of %d.", passed, len(cities))
	if !record {
		r.Say("Nothing was published. It counts once the secretariat adds --publish.")
	} else if bodies != nil {
		if err := p.send(ctx, r.App, "checks", today(r.App), bodies...); err != nil {
			return err
		}
	}
	if unasked > 0 {
		return app.Unknown(fmt.Errorf("%s could not be checked", term.Count(unasked, "city", "cities")), "try each again later, with cityproof findings check CITY")
	}
	return nil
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
