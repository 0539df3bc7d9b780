package oversee

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// reply publishes a notice about a record in another member's log. allowed says whether the user's member may.
func reply(a *app.App, cmd *cobra.Command, kind declaration.Kind, what declarationv1.NoticeType,
	allowed func(ctx context.Context, v *index.View, member string, to *index.Record) error,
) *cobra.Command {
	var p author
	var text string
	p.flags(cmd)
	cmd.Flags().StringVar(&text, "text", "", "your words, in the workspace's language; they are public for good")
	_ = cmd.MarkFlagRequired("text")
	cmd.Args = cobra.ExactArgs(1)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx := cmd.Context()
		key, revision, _ := strings.Cut(args[0], "@")
		return p.use(ctx, a, func(r *register) error {
			n := &declarationv1.Notice{Type: &what, Text: p.Text(text)}
			err := r.index.Read(ctx, "", func(v *index.View) error {
				to, err := recordOf(ctx, v, key, kind)
				if err != nil {
					return err
				}
				if to.Operation == declaration.Withdraw {
					return app.Refused(fmt.Errorf("%s is withdrawn", to.Key()), "it needs no reply any more")
				}
				// Its author may have changed it since the user read it, to get a reply under other words.
				a.Say("Revision %d of %s says:", to.Revision, key)
				hang(a, "  ", term.Line(words.English().Every(cmp.Or(to.Body.GetNotice().GetText(), to.Body.GetFinding().GetNote())).String()))
				if f := to.Body.GetFinding(); f.GetAbout() != nil {
					hang(a, "  ", term.Line(fmt.Sprintf("Rule %s, record %s, %s", f.GetRuleId(), cmp.Or(f.GetAbout().GetSubject(), "none"), words.English().Enum(f.GetVerdict()))))
				}
				if cmp.Or(revision, "1") != fmt.Sprint(to.Revision) {
					return app.Refused(fmt.Errorf("%s has been changed", key), fmt.Sprintf("read it again with cityproof findings list, and then reply to %s@%d", key, to.Revision))
				}
				c, err := cityOf(ctx, v, to.City)
				n.AboutRef = &declarationv1.LeafRef{Origin: &c.Origin, Leaf: to.Leaf[:]}
				return cmp.Or(err, allowed(ctx, v, p.member, to))
			})
			if err != nil {
				return err
			}
			return p.send(ctx, a, cmd.Name(), key, &declarationv1.Body{Record: &declarationv1.Body_Notice{Notice: n}})
		})
	}
	return cmd
}

func disputeCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "dispute MEMBER/fin/N --text TEXT",
		Short: "Object in public to a finding about your city, or to a scorecard",
		Long: `Publishes a notice of the type DISPUTE in your own log. The secretariat must
answer within 30 days, and the board shows it if it does not. Nothing is
translated, so repeat your words in a language that the secretariat reads.

If the finding is right but your records are out of date, amend them instead.
cityproof findings verify says whether it follows from them.`,
		Example: `  cityproof findings dispute xx-secretariat/fin/3 --text "It was never used."`,
	}
	return reply(a, cmd, declaration.Finding, declarationv1.NoticeType_NOTICE_TYPE_DISPUTE, func(ctx context.Context, v *index.View, member string, to *index.Record) error {
		if about := to.Body.GetFinding().GetAbout().GetCity(); about != "" && about != member || to.City == member {
			return app.Refused(fmt.Errorf("%s is not a finding about %s", to.Key(), member), "only the city that it names can dispute it; withdraw your own with cityproof withdraw")
		}
		earlier, err := v.Replies(ctx, to, member, "DISPUTE")
		if len(earlier) > 0 {
			return app.Refused(fmt.Errorf("you have disputed it in %s", earlier[0].Subject), "to say more, amend that notice")
		}
		return err
	})
}

func answerCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "answer CITY/not/N --text TEXT",
		Short: "Answer a dispute of your finding",
		Long: `Publishes a notice of the type DECISION. The finding stays. If the city is right,
withdraw the finding instead, which is an answer too:
  cityproof withdraw fin/3 --reason TEXT`,
		Example: `  cityproof findings answer gb-saltmere/not/4 --text "The finding stands."`,
	}
	return reply(a, cmd, declaration.Notice, declarationv1.NoticeType_NOTICE_TYPE_DECISION, func(ctx context.Context, v *index.View, member string, to *index.Record) error {
		disputed := false
		err := finding.Each(ctx, v, index.FindingQuery{By: member}, func(own *index.Record) error {
			for number := range int(own.Revision) {
				r, err := v.Revision(ctx, own.Key(), number+1)
				if err != nil {
					return err
				}
				disputes, err := v.Replies(ctx, r, to.City, "DISPUTE")
				if err != nil {
					return err
				}
				disputed = disputed || slices.ContainsFunc(disputes, func(d *index.Record) bool { return d.ID == to.ID })
			}
			return nil
		})
		if err == nil && !disputed {
			return app.Refused(errors.New(to.Key()+" is no dispute of a finding of "+member), "cityproof findings list shows the disputes")
		}
		return err
	})
}

// listed is a published finding.
type listed struct {
	Finding   string    `json:"finding"`
	Published string    `json:"published_on"`
	Finds     string    `json:"finds"`
	Note      string    `json:"note,omitempty"` // its author's own words, which verify does not check
	AsOf      string    `json:"as_of"`
	Told      string    `json:"told_on,omitempty"`
	Withdrawn bool      `json:"withdrawn"`
	Disputes  []*answer `json:"disputes"`
}

// answer is a dispute or a decision.
type answer struct {
	Notice  string    `json:"notice"`
	Text    string    `json:"text"`
	Answers []*answer `json:"answers,omitempty"`
	// Revision is set if a dispute is about an earlier revision of the finding.
	Revision int `json:"of_revision,omitempty"`
}

func listCommand(a *app.App) *cobra.Command {
	var source app.Register
	q := index.FindingQuery{WithPassed: true}
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "list",
		Short: "List the published findings, with disputes and answers",
		Long:  "Each is the word of the member that published it. findings verify checks one." + app.AboutIndex,
		Args:  cobra.NoArgs,
	}
	source.Flags(cmd)
	cmd.Flags().StringVar(&q.About, "city", "", "only those about the member with this `id`")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		ctx, all := cmd.Context(), []*listed{}
		return use(ctx, a, &source, func(r *register) error {
			book, _, err := r.judge.Book(ctx, source.AsOf)
			if err != nil {
				return err
			}
			err = cmp.Or(r.checkCity(ctx, source.AsOf, q.About), r.index.Read(ctx, source.AsOf, func(v *index.View) error {
				return finding.Each(ctx, v, q, func(rec *index.Record) error {
					l, err := listFinding(ctx, v, book, rec)
					all = append(all, l)
					return err
				})
			}))
			if err != nil {
				return err
			}
			if asJSON {
				return a.PrintResult(all)
			}
			for _, l := range all {
				l.print(a)
			}
			a.Say("%s.", term.Count(len(all), "published finding", "published findings"))
			return nil
		})
	}
	return cmd
}

func listFinding(ctx context.Context, v *index.View, book *rulebook.Book, rec *index.Record) (*listed, error) {
	said, err := finding.LastSaid(ctx, v, rec)
	if err != nil {
		return nil, err
	}
	f := said.Body.GetFinding()
	l := &listed{rec.Key(), rec.LoggedAt.Format(time.DateOnly), finding.Claim(book, f), finding.OwnNote(book, f), f.GetAsOf(), f.GetNotifiedOn(), rec.Operation == declaration.Withdraw, []*answer{}}
	told := func(n *index.Record) *answer {
		return &answer{Notice: n.Key(), Text: words.English().Own(n.Body.GetNotice().GetText()).String()}
	}
	exchanges, err := v.Exchanges(ctx, rec)
	for _, e := range exchanges {
		dispute := told(e.Dispute)
		if e.Finding.ID != rec.ID {
			dispute.Revision = int(e.Finding.Revision)
		}
		for _, n := range e.Answers {
			dispute.Answers = append(dispute.Answers, told(n))
		}
		l.Disputes = append(l.Disputes, dispute)
	}
	return l, err
}

func (l *listed) print(a *app.App) {
	line := func(head, text string) { hang(a, term.Padded("  "+head, 13), term.Line(text)) }
	a.Say("%s, %s", l.Finding, l.Published)
	line(map[bool]string{false: "finds", true: "WITHDRAWN"}[l.Withdrawn], l.Finds)
	if l.Note != "" {
		line("its note", l.Note)
	}
	for _, d := range l.Disputes {
		if d.Revision > 0 {
			line("earlier", fmt.Sprintf("What follows is about revision %d, which may have said something else.", d.Revision))
		}
		line("disputed", d.Notice+": "+d.Text)
		for _, n := range d.Answers {
			line("answered", n.Notice+": "+n.Text)
		}
		if len(d.Answers) == 0 && !l.Withdrawn {
			line("", "No answer yet.")
		}
	}
	a.Say("")
}
