package retired

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/cli/app"
)

// command is a row of the table. Paths lack the program's name.
type command struct {
	path    string
	runs    string            // the successor's path
	presets map[string]string // the successor's flags that had another default
	answer  string            // if nothing runs
}

type value struct{ on, flag, was, is string }

type flag struct {
	on, spelled string
	fate        fate
}

// A fate acts on one use of a flag. It is called while the command line is read, so an error comes
// before the command does anything.
type fate func(u use) error

// use is a flag as somebody typed it. The value of a flag that takes none is "true".
type use struct {
	app         *app.App
	cmd         *cobra.Command
	name, value string
}

// becomes passes the value on to another flag, behind a prefix.
func becomes(name, prefix string) fate {
	return func(u use) error { return u.cmd.Flags().Set(name, prefix+u.value) }
}

// givesReason sets --reason, unless the user gives one.
func givesReason(text string) fate {
	return func(u use) error {
		if u.cmd.Flags().Changed("reason") {
			return nil
		}
		return u.cmd.Flags().Set("reason", text)
	}
}

// namesAlliance sets --alliance from a root.json.
func namesAlliance(u use) error {
	v, err := u.app.Profile().KnownRoot(u.value)
	if err != nil {
		return err
	}
	return u.cmd.Flags().Set("alliance", v.Terms.Alliance)
}

func needless(why string) fate {
	return func(u use) error {
		u.app.NoteIdle(u.name, why)
		return nil
	}
}

func answered(sentence string) fate {
	return func(u use) error { return answer("--"+u.name, sentence) }
}

func answer(what, sentence string) error {
	return app.Usage(fmt.Errorf("%s is retired: %s", what, sentence), "nothing was done")
}

// Apply adds the table's commands and flags to the tree of cityproof, hidden from help. It panics
// if the table names a command or flag that the tree lacks.
func Apply(a *app.App, program *cobra.Command) {
	for _, c := range commands {
		c.add(program)
	}
	for path, name := range arguments {
		takeArgument(find(program, path), name)
	}
	for _, v := range values {
		f := find(program, v.on).Flags().Lookup(v.flag)
		f.Value = renamed{f.Value, v.was, v.is}
	}
	for _, f := range flags {
		for path := range strings.SplitSeq(f.on, ", ") {
			for spelled := range strings.FieldsSeq(f.spelled) {
				addFlag(a, find(program, path), spelled, f.fate)
			}
		}
	}
	// A command shares its successor's flags, and so sets the same variables. This comes last,
	// because a flag from the table must take the place of one with the same name.
	for _, c := range commands {
		if c.runs != "" {
			find(program, c.path).Flags().AddFlagSet(find(program, c.runs).Flags())
		}
	}
}

func find(program *cobra.Command, path string) *cobra.Command {
	cmd := program
	for name := range strings.FieldsSeq(path) {
		below := cmd.Commands()
		i := slices.IndexFunc(below, func(c *cobra.Command) bool { return c.Name() == name })
		if i < 0 {
			panic("retired: there is no command " + path)
		}
		cmd = below[i]
	}
	return cmd
}

func (c command) add(program *cobra.Command) {
	i := strings.LastIndex(c.path, " ") + 1
	cmd := &cobra.Command{Use: c.path[i:], Hidden: true}
	find(program, c.path[:i]).AddCommand(cmd)
	if c.runs == "" {
		cmd.DisableFlagParsing = true // The answer is the same whatever follows.
		cmd.RunE = func(*cobra.Command, []string) error { return answer(cmd.CommandPath(), c.answer) }
		return
	}
	successor := find(program, c.runs)
	cmd.Short = "The former name of " + successor.CommandPath()
	cmd.Args = successor.Args
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		for name, preset := range c.presets {
			if cmd.Flags().Changed(name) {
				continue
			}
			if err := cmd.Flags().Set(name, preset); err != nil {
				return err
			}
		}
		return successor.RunE(cmd, args)
	}
}

// takeArgument lets a command without arguments take one, as the value of a flag.
func takeArgument(cmd *cobra.Command, name string) {
	cmd.Args = func(_ *cobra.Command, args []string) error {
		if len(args) != 1 {
			return cobra.NoArgs(cmd, args)
		}
		return cmd.Flags().Set(name, args[0])
	}
}

func addFlag(a *app.App, cmd *cobra.Command, spelled string, does fate) {
	spelled, takesValue := strings.CutSuffix(spelled, "=")
	name, short, _ := strings.Cut(spelled, "/")
	f := &pflag.Flag{Name: name, Shorthand: short, Hidden: true}
	if !takesValue {
		f.NoOptDefVal = "true"
	}
	f.Value = setter(func(text string) error {
		if !takesValue {
			if on, err := strconv.ParseBool(text); !on {
				return err
			}
		}
		if err := does(use{a, cmd, name, text}); err != nil {
			// Cobra checks the arguments next. An error from here would be wrapped as an invalid value.
			cmd.Args = func(*cobra.Command, []string) error { return err }
		}
		return nil
	})
	cmd.Flags().AddFlag(f)
}

// setter is a flag that keeps no value.
type setter func(string) error

func (s setter) Set(text string) error { return s(text) }
func (setter) String() string          { return "" }
func (setter) Type() string            { return "string" }

// renamed is a flag that also takes a value's former name.
type renamed struct {
	pflag.Value
	was, is string
}

func (r renamed) Set(text string) error {
	if text == r.was {
		text = r.is
	}
	return r.Value.Set(text)
}
