package oversee

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/publish"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/invitees"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// author holds the flags of a command that publishes, and then the member that it publishes for.
type author struct {
	publish.Publisher
	dir    string
	member string
}

func (p *author) flags(cmd *cobra.Command) {
	p.Flags(cmd)
	cmd.Flags().StringVar(&p.dir, "dir", ".", "`folder` for the receipts")
}

// use connects to the member's node, and calls f with the register. If f published, gaps in other logs are only a warning.
func (p *author) use(ctx context.Context, a *app.App, f func(*register) error) error {
	source, err := app.AllianceRegister(a, p.Root)
	if err != nil {
		return err
	}
	o, err := p.Open(ctx, a)
	if err != nil {
		return err
	}
	defer p.Close()
	p.member = o.Node.Known().City
	done := false
	err = use(ctx, a, source, func(r *register) error {
		err := f(r)
		done = err == nil
		return err
	})
	if err != nil && done {
		a.Note("%s", a.Fit("warning: "+term.Printable(err.Error())))
		return nil
	}
	return err
}

// send publishes new records, all or none. Their receipts are named after the verb and the name.
func (p *author) send(ctx context.Context, a *app.App, verb, name string, bodies ...*declarationv1.Body) error {
	var drafts []*draft.Draft
	for _, b := range bodies {
		drafts = append(drafts, p.Draft(b))
	}
	return p.Publish(ctx, a, office.Composed(p.dir, verb, name, drafts...))
}

// caseOf returns what a member holds against a city, after checking the names that the user gave.
func (r *register) caseOf(ctx context.Context, by, city, rule string) (*finding.Case, error) {
	report, err := r.judge.Report(ctx, "", 0)
	if err != nil {
		return nil, err
	}
	return &finding.Case{Index: r.index, Judge: r.judge, By: by, City: city, Rule: rule},
		cmp.Or(r.checkCity(ctx, "", city), checkRule(report.Book, rule), unjudged(report, city))
}

func ruleFlag(cmd *cobra.Command, rule *string) {
	cmd.Flags().StringVar(rule, "rule", "", "all that fails the rule with this `id` (default: all that is overdue)")
}

func tellCommand(a *app.App) *cobra.Command {
	var source app.Register
	var rule, all string
	cmd := &cobra.Command{
		Use:   "tell [CITY]",
		Short: "Write the letter that tells a city what is overdue",
		Long: `Prints a letter for you to send to the city. It sends and publishes nothing.
A finding is void unless the city was told in time, so keep the date. The
secretariat's desk writes the same letter, and keeps the date for you.

The letter has the address and language of the city's invitation, from
invited.csv or invitations.csv in your workspace, or else those of its records.`,
		Example: "  cityproof findings tell za-port-amaryllis > letter.txt\n  cityproof findings tell --all letters",
		Args:    cobra.MaximumNArgs(1),
	}
	source.SourceFlags(cmd)
	ruleFlag(cmd, &rule)
	cmd.Flags().StringVar(&all, "all", "", "write the letters to all late cities into this `folder`, with a table for a mail merge")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if (all == "") == (len(args) == 0) {
			return app.Usage(errors.New("whom do you want to tell?"), "name one city, or give --all FOLDER")
		}
		if all != "" {
			return use(cmd.Context(), a, &source, func(r *register) error { return r.writeLetters(cmd.Context(), all, rule) })
		}
		source.Narrow(args[0], local.Marks)
		return use(cmd.Context(), a, &source, func(r *register) error { return r.writeLetter(cmd.Context(), args[0], rule) })
	}
	return cmd
}

// letterWriter is shared, with the invitations in the user's workspace, or else in this folder.
func (r *register) letterWriter() (writer *finding.Register, err error) {
	writer = r.shared()
	if writer.Invited, err = invitees.Recall(filepath.Dir(app.NearestWorkspace("."))); err != nil {
		return nil, app.Usage(err, "the letters take their addresses from it")
	}
	return writer, nil
}

// nameUnaddressed warns of the letters that have no address.
func (r *register) nameUnaddressed(letters ...*finding.Letter) {
	var cities []string
	for _, l := range finding.Unaddressed(letters) {
		cities = append(cities, l.City)
	}
	if cities != nil {
		r.Note("%s", r.Fit(fmt.Sprintf("warning: there is no address for %s. Add each to %s in your workspace, which has the columns id, mail and language.",
			term.Line(strings.Join(cities, ", ")), invitees.MemoryFile)))
	}
}

func (r *register) writeLetter(ctx context.Context, city, rule string) error {
	c, err := r.caseOf(ctx, "", city, rule)
	if err != nil {
		return err
	}
	writer, err := r.letterWriter()
	if err != nil {
		return err
	}
	l, err := writer.Letter(ctx, c, nil)
	if err != nil {
		return err
	}
	if l == nil {
		r.Note("There is nothing to tell %s. cityproof findings --show failed lists more.", city)
		return nil
	}
	r.Say("To: %s\nDate: %s\nSubject: %s\n", strings.TrimSpace(term.Line(l.To+" "+l.Address())), l.Day, term.Line(l.Subject))
	for _, line := range l.Lines {
		if item, ok := strings.CutPrefix(line, "- "); ok {
			hang(r.App, "- ", term.Line(item))
		} else {
			say(r.App, "%s", term.Line(line))
		}
	}
	r.nameUnaddressed(l)
	if l.PublishFrom != "" {
		r.Note("\nKeep a copy as %s.", finding.LetterFile(finding.Topic(city, rule), l.Day))
		r.Note("Send this today. From %s on, publish what is still open with\n  cityproof findings publish %s --told %s", l.PublishFrom, strings.TrimSpace(city+" "+flagIf("--rule", rule)), l.Day)
	}
	return nil
}

func (r *register) writeLetters(ctx context.Context, dir, rule string) error {
	report, err := r.judge.Report(ctx, "", 0)
	if err != nil {
		return err
	}
	if err := checkRule(report.Book, rule); err != nil {
		return err
	}
	writer, err := r.letterWriter()
	if err != nil {
		return err
	}
	letters, err := writer.Letters(ctx, "", rule)
	if err != nil {
		return err
	}
	if len(letters) == 0 {
		r.Note("There is no letter to write. cityproof findings --show failed lists more.")
		return unjudged(report, "")
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	for _, l := range letters {
		if err := app.WriteFile(filepath.Join(dir, finding.LetterFile(finding.Topic(l.City, rule), l.Day)), l.Copy()); err != nil {
			return err
		}
	}
	table, err := finding.MailMerge(letters)
	if err != nil {
		return err
	}
	file := filepath.Join(dir, "letters-"+finding.Topic(report.Day, rule)+".csv")
	if err := app.WriteFile(file, table); err != nil {
		return err
	}
	say(r.App, "Wrote %s, and %s for a mail merge. Send them today. After the cities' time to reply, publish what is still open with", term.Count(len(letters), "letter", "letters"), file)
	r.Say("  cityproof findings publish %s --told %s --dir %s", strings.TrimSpace("CITY "+flagIf("--rule", rule)), report.Day, app.ShellWord(dir))
	r.nameUnaddressed(letters...)
	return unjudged(report, "")
}

func flagIf(flag, value string) string {
	if value == "" {
		return ""
	}
	return flag + " " + value
}

func cityOf(ctx context.Context, v *index.View, id string) (index.City, error) {
	cities, err := v.Cities(ctx)
	if i := slices.IndexFunc(cities, func(c index.City) bool { return c.ID == id }); i >= 0 {
		return cities[i], err
	}
	return index.City{}, cmp.Or(err, app.Usage(fmt.Errorf("the register has no member %q on %s", id, v.Day),
		"cityproof alliance status lists the members; one that joined today can be judged from tomorrow"))
}

func publishCommand(a *app.App) *cobra.Command {
	var p author
	var rule, told string
	cmd := &cobra.Command{
		Use:   "publish CITY --told DAY",
		Short: "Put findings about a city into your own log",
		Long: `Signs and publishes one finding for each of the city's duties that was overdue
when you told it, and still is. It leaves out what you have published before.
Any member may do this; the pages say whose finding it is. It warns if your
folder has no copy of a letter of that day, as letter-CITY-DAY.txt.`,
		Example: "  cityproof findings publish za-port-amaryllis --told 2026-10-30",
		Args:    cobra.ExactArgs(1),
	}
	p.flags(cmd)
	ruleFlag(cmd, &rule)
	cmd.Flags().StringVar(&told, "told", "", "the `day` on which you told the city")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx, city := cmd.Context(), args[0]
		return p.use(ctx, a, func(r *register) error {
			c, err := r.caseOf(ctx, p.member, city, rule)
			if err == nil {
				err = p.checkTold(ctx, r, city, finding.Topic(city, rule), told)
			}
			if err != nil {
				return err
			}
			bodies, err := c.Findings(ctx, told, yesterday(a))
			if err != nil {
				return err
			}
			if len(bodies) == 0 {
				say(a, "Nothing new to publish. A finding must have been open on %s, and be open still.", told)
				return nil
			}
			return p.send(ctx, a, "findings", strings.TrimSuffix(city+"-"+today(a)+"-"+rule, "-"), bodies...)
		})
	}
	return cmd
}

// checkTold refuses a finding that would be void, and warns of a day of which there is no letter
// with the topic. The desk keeps its copies in the workspace's folder.
func (p *author) checkTold(ctx context.Context, r *register, city, topic, told string) error {
	wait, err := r.judge.TellDays(ctx, "")
	if err != nil {
		return err
	}
	letters, _ := finding.ToldOn(p.dir, topic) // A folder that can't be read has no letters.
	if workspace := cmp.Or(p.Workspace, app.NearestWorkspace(".")); workspace != "" {
		more, _ := finding.ToldOn(filepath.Dir(workspace), topic)
		letters = append(letters, more...)
	}
	err = finding.CheckTold(told, today(r.App), wait, letters)
	if early, ok := errors.AsType[*finding.EarlyError](err); ok {
		return app.Refused(err, "run this again on "+early.From)
	}
	if errors.Is(err, finding.ErrUnrecorded) {
		r.Note("%s", r.Fit(fmt.Sprintf("warning: there is no copy of a letter to %s of %s (%s). A wrong day takes away the city's time to reply. "+
			"Go on only if you told the city on that day, and can show it.", city, told, finding.LetterFile(topic, told))))
		return nil
	}
	if err != nil {
		return app.Usage(err, "give --told, like 2026-10-30; cityproof findings tell "+city+" writes the letter")
	}
	return nil
}

// recordOf returns the newest revision of a record of a kind.
func recordOf(ctx context.Context, v *index.View, key string, kind declaration.Kind) (*index.Record, error) {
	rec, err := v.Record(ctx, key)
	if errors.Is(err, index.ErrNotFound) || err == nil && (rec.Subject.Kind != kind || rec.Body == nil) {
		return nil, app.Usage(fmt.Errorf("the register has no readable %s %q", kind, key), "cityproof findings list shows findings and disputes, named like xx-secretariat/fin/3")
	}
	return rec, err
}
