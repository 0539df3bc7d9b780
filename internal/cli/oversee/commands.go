package oversee

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Commands returns the commands of this package, except for ReportCommand.
func Commands(a *app.App) []*cobra.Command {
	return []*cobra.Command{commitmentsCommand(a), findingsCommand(a), scoresCommand(a), policiesCommand(a), rulesCommand(a)}
}

// register is the verified register with its judge.
type register struct {
	*app.App
	found *local.Logs
	index *index.Index
	judge *rulebook.Judge
}

// shared returns the register for the work that the desk does too.
func (r *register) shared() *finding.Register {
	return &finding.Register{Index: r.index, Judge: r.judge, Logs: r.found, Open: r.Nodes.Open, Now: r.Now}
}

// use updates the local index, and calls f with it.
func use(ctx context.Context, a *app.App, source *app.Register, f func(*register) error) error {
	return source.UseLogs(ctx, a, func(x *index.Index, found *local.Logs) error {
		var report func(done, total uint64)
		var end func()
		progress := func(done, total uint64) {
			if done == 1 {
				report, end = a.Progress("running the rules")
			}
			if report(done, total); done == total {
				end()
			}
		}
		err := f(&register{a, found, x, rulebook.New(x, rulebook.Options{Progress: progress, Workers: runtime.GOMAXPROCS(0)})})
		if errors.Is(err, rulebook.ErrBook) {
			return app.Unknown(err, "the holders of the root keys replace it with cityproof alliance next-root --rules")
		}
		return err
	})
}

func today(a *app.App) string { return a.Now().UTC().Format(time.DateOnly) }

func yesterday(a *app.App) string { return rulebook.AddDays(today(a), -1) }

// checkCity returns an error unless a city is empty or was a member on a day.
func (r *register) checkCity(ctx context.Context, day, city string) error {
	return r.index.Read(ctx, day, func(v *index.View) error {
		_, err := app.CityNames(ctx, v, words.English(), city)
		return err
	})
}

// checkRule returns an error unless an id is empty or names a rule of a book.
func checkRule(book *rulebook.Book, id string) error {
	if id != "" && book.Rule(id) == nil {
		return app.Usage(fmt.Errorf("there is no rule %q", id), "cityproof rules lists them")
	}
	return nil
}

// unjudged returns an error that names the members without marks, or nil. An empty city stands for all.
func unjudged(report *rulebook.Report, city string) error {
	var names []string
	for _, account := range report.Accounts {
		if !account.Judged() && (city == "" || account.City == city) {
			names = append(names, account.City)
			if account.Failure != nil {
				names[len(names)-1] += " (" + term.Line(account.Failure.Error()) + ")"
			}
		}
	}
	if names == nil {
		return nil
	}
	return app.Unknown(fmt.Errorf("nothing is known about what %s owes", term.Clip(strings.Join(names, ", "), 300)),
		"its log could not be read or judged in full; cityproof alliance status says whether it has one. For a city that has just joined, try again in a minute")
}

// say prints a paragraph.
func say(a *app.App, format string, args ...any) { hang(a, "", fmt.Sprintf(format, args...)) }

// hang prints a paragraph to the right of a head.
func hang(a *app.App, head, text string) {
	a.Say("%s", strings.TrimSuffix(term.Hang(head, text, a.Width()), "\n"))
}
