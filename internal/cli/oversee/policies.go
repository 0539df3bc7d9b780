package oversee

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/adoption"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
)

// shownPolicy is one policy as JSON.
type shownPolicy struct {
	Policy  string        `json:"policy"`
	Request string        `json:"request,omitempty"`
	DueOn   string        `json:"due_on,omitempty"`
	Members []shownMember `json:"members"`
}

type shownMember struct {
	City   string      `json:"city"`
	Stage  index.Stage `json:"stage"`
	Record string      `json:"record,omitempty"`
	DueOn  string      `json:"due_on,omitempty"`
	Late   bool        `json:"late"`
}

func policiesCommand(a *app.App) *cobra.Command {
	var source app.Register
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "policies [POLICY]",
		Short: "Show how far each model policy has got, or ask for one",
		Long: `Counts the members that have adopted each model policy with a document, have
promised it, or are late with it. With a POLICY, it lists the members.` + app.AboutIndex,
		Example: "  cityproof policies\n  cityproof policies open_data",
		Args:    cobra.MaximumNArgs(1),
	}
	source.Flags(cmd)
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return use(cmd.Context(), a, &source, func(r *register) error {
			all, err := r.survey(cmd.Context(), source.AsOf, cmp.Or(args...))
			switch {
			case err != nil:
				return err
			case asJSON:
				return a.PrintResult(map[string]any{"policies": shownPolicies(all)})
			case len(args) > 0:
				printStages(a, all[0])
			default:
				printPolicies(a, all)
			}
			return nil
		})
	}
	cmd.AddCommand(askCommand(a))
	return cmd
}

// survey returns the policy with a code, or all.
func (r *register) survey(ctx context.Context, day, code string) (all []adoption.Policy, _ error) {
	report, err := r.judge.Report(ctx, day, 0)
	if err != nil {
		return nil, err
	}
	err = r.index.Read(ctx, report.Day, func(v *index.View) (err error) {
		all, err = adoption.Survey(ctx, v, report, func(string) bool { return true })
		return err
	})
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(p adoption.Policy) bool { return code != "" && p.Code != code })
	if len(all) == 0 {
		return nil, noPolicy(code)
	}
	return all, nil
}

func noPolicy(code string) error {
	return app.Usage(fmt.Errorf("there is no model policy %q", code), "they are "+strings.Join(adoption.Codes(), ", "))
}

func shownPolicies(all []adoption.Policy) (out []shownPolicy) {
	for _, p := range all {
		request := cmp.Or(p.Request, &index.PolicyRequest{})
		shown := shownPolicy{p.Code, request.Key, request.DueOn, []shownMember{}}
		for _, m := range p.Members {
			shown.Members = append(shown.Members, shownMember{m.City, m.Stage, m.Key, m.Owed.DueOn, m.IsLate()})
		}
		out = append(out, shown)
	}
	return out
}

func printPolicies(a *app.App, all []adoption.Policy) {
	rows := [][]string{{"policy", "adopted", "promised", "due", "late"}}
	for _, p := range all {
		row := []string{term.Line(p.Code), fmt.Sprintf("%d of %d", p.Adopted(), len(p.Members)), strconv.Itoa(p.Count(index.Promised)), "", ""}
		if p.Request != nil {
			row[3], row[4] = p.Request.DueOn, strconv.Itoa(p.Late())
		}
		rows = append(rows, row)
	}
	term.Columns(a.Out, rows)
	for _, p := range all {
		if later := p.LaterDates(); later != nil {
			a.Say("New members have longer for %s, until %s at the latest.", term.Line(p.Code), slices.Max(later))
		}
	}
}

func printStages(a *app.App, p adoption.Policy) {
	rows := [][]string{{"member", "stage", "record", "due"}}
	for _, m := range p.Members {
		due := m.Owed.DueOn
		if m.IsLate() {
			due += " OVERDUE"
		}
		rows = append(rows, []string{m.City, words.English().Text("policy.stage." + string(m.Stage)), strings.TrimPrefix(m.Key, m.City+"/"), due})
	}
	term.Columns(a.Out, rows)
}

func askCommand(a *app.App) *cobra.Command {
	var p author
	var request adoption.Request
	cmd := &cobra.Command{
		Use:   "ask POLICY --by DAY",
		Short: "As the secretariat, ask all members to adopt a policy",
		Long: `Publishes a template and a decision. Each officer finds the request at her desk
and in her reminders, and answers with her document. It counts in the rank, by
rule O-34 of book 3. Amend the decision to move its date, or withdraw it.`,
		Example: "  cityproof policies ask community_engagement --by 2027-06-30",
		Args:    cobra.ExactArgs(1),
	}
	p.flags(cmd)
	cmd.Flags().StringVar(&request.DueOn, "by", "", "the last `day`, at least 30 days ahead")
	cmd.Flags().StringVar(&request.Text, "text", "", "your own `words` to the members")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx, earliest := cmd.Context(), publication.EarliestPolicyDay(a.Now())
		if !slices.Contains(adoption.Codes(), args[0]) {
			return noPolicy(args[0])
		}
		if !rulebook.IsDay(request.DueOn) || request.DueOn < earliest {
			return app.Usage(fmt.Errorf("--by %q is not a day at least %d days ahead", request.DueOn, publication.PolicyDays), "the earliest is "+earliest)
		}
		return p.use(ctx, a, func(r *register) error {
			request.Policy, request.Language = args[0], p.Language()
			if err := r.checkRequest(ctx, p.member, request.Policy); err != nil {
				return err
			}
			return p.send(ctx, a, "ask", request.Name(), request.Bodies()...)
		})
	}
	return cmd
}

// checkRequest refuses a request that would bind nobody, or that stands already.
func (r *register) checkRequest(ctx context.Context, member, policy string) error {
	book, _, err := r.judge.Book(ctx, "")
	if err != nil {
		return err
	}
	if !adoption.Binds(book) {
		return app.Refused(errors.New("the rule book in force knows no request for a policy"), "ask once book 3 has started; cityproof alliance next-root --book 3 brings it")
	}
	return r.index.Read(ctx, "", func(v *index.View) error {
		own, err := cityOf(ctx, v, member)
		if err != nil {
			return err
		}
		if !own.Secretariat {
			return app.Refused(fmt.Errorf("%s is not the secretariat", member), "nothing was published")
		}
		standing, err := v.PolicyRequests(ctx)
		for _, s := range standing {
			if s.Policy == policy {
				return app.Refused(fmt.Errorf("%s asks for that policy already, by %s", s.Key, s.DueOn), "amend its due_on, or withdraw it")
			}
		}
		return err
	})
}
