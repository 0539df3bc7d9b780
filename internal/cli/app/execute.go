package app

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/cli/version"
	"github.com/cityproof/cityproof/internal/ledger/owner"
	"github.com/cityproof/cityproof/internal/office/connect"
)

// Program returns the root command that Execute ran last, with the commands that it added, or nil.
func (a *App) Program() *cobra.Command { return a.program }

// Execute runs a program's root command with args and returns the exit code. It adds the
// version command and prints any error. explain maps an error to its exit code and hint, and
// modes say where flags do nothing.
func (a *App) Execute(ctx context.Context, program *cobra.Command, args []string, explain func(error) (code int, hint string), modes ...Mode) int {
	a.call, a.Nodes.Cache = nil, memory.Cache(a.Profile().CacheFile(""))
	a.Nodes.Network = a.Network
	defer a.handBack()
	defer a.Nodes.Close()
	a.program = program
	a.interrupt = ctx.Done()
	program.SilenceErrors, program.SilenceUsage, program.Version = true, true, version.Number()
	program.AddCommand(&cobra.Command{
		Use: "version", Short: "Print the version", Args: cobra.NoArgs,
		Run: func(*cobra.Command, []string) { a.Say("%s %s", program.Name(), program.Version) },
	})
	const everybody = "everybody"
	Group(program, everybody, "commands version")
	program.SetHelpCommandGroupID(everybody)
	program.SetCompletionCommandGroupID(everybody)
	program.SetFlagErrorFunc(func(c *cobra.Command, err error) error {
		return Usage(err, flagHint(c, err))
	})
	program.SetUsageTemplate(withFlagLists(program.UsageTemplate(), a.Width()))
	program.SetArgs(args)
	program.SetIn(a.In)
	program.SetOut(a.Out)
	program.SetErr(a.Err)
	understood := false // whether the command line is valid
	program.PersistentPreRun = func(c *cobra.Command, rest []string) {
		if understood = c.ValidateRequiredFlags() == nil; understood {
			a.begin(c, rest, args)
			a.noteModes(modes, false)
		}
	}
	cmd, err := program.ExecuteContextC(ctx)
	if err == nil && !cmd.Runnable() && cmd.Flags().NArg() > 0 { // Cobra has printed the group's help.
		err = fmt.Errorf("unknown command %q for %q", cmd.Flags().Arg(0), cmd.CommandPath())
	}
	if err == nil {
		a.noteModes(modes, true)
		return ExitTrue
	}
	err = a.blameSwappedKeys(err)
	code, hint := explain(a.Session().AdviseTrust(err))
	if a.Session().SheetHelps(err) {
		hint = connect.SheetHint
	}
	if remedy := owner.Remedy(err); remedy != "" {
		hint = term.Printable(remedy)
	}
	if !understood {
		code = ExitUsage
		hint = cmp.Or(hint, misuseHint(cmd, args))
	}
	if msg := err.Error(); msg != "" {
		fmt.Fprintln(a.Err, a.Fit("error: "+term.Printable(msg)))
	}
	if hint != "" {
		fmt.Fprintln(a.Err, a.FitProse("hint: "+hint))
	}
	return code
}

// AboutManual ends the description of a program.
const AboutManual = `

The manual is built in: "help topics" lists its pages, "help TOPIC" prints one,
and "help WORDS" searches them. Every node and desk also shows it at /help.`

// Group lists some of a program's commands, as in "show verify", under those who type them.
func Group(program *cobra.Command, who, names string) {
	program.AddGroup(&cobra.Group{ID: who, Title: "Commands for " + who + ":"})
	listed := strings.Fields(names)
	for _, c := range program.Commands() {
		if slices.Contains(listed, c.Name()) {
			c.GroupID = who
		}
	}
}
