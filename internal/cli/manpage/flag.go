package manpage

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// Flag is an option as a reference shows it.
type Flag struct {
	Spelling string // such as "-o, --out file"
	Meaning  string // with the default, unless that is empty
}

// Flags lists a command's own and inherited flags, without --help.
func Flags(c *cobra.Command) []Flag {
	var flags []Flag
	add := func(f *pflag.Flag) {
		if f.Name == "help" {
			return
		}
		value, meaning := pflag.UnquoteUsage(f)
		spelling := strings.TrimSpace("--" + f.Name + " " + value)
		if f.Shorthand != "" {
			spelling = "-" + f.Shorthand + ", " + spelling
		}
		if !slices.Contains([]string{"", "false", "0", "0s", "[]"}, f.DefValue) {
			meaning += " (default " + f.DefValue + ")"
		}
		flags = append(flags, Flag{spelling, meaning})
	}
	c.LocalFlags().VisitAll(add)
	c.InheritedFlags().VisitAll(add)
	return flags
}

// Usage returns the line that shows how a command is typed.
func Usage(c *cobra.Command) string {
	if !c.Runnable() && c.HasAvailableSubCommands() {
		return c.CommandPath() + " COMMAND"
	}
	return c.UseLine()
}
