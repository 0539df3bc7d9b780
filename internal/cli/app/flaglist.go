package app

import (
	"fmt"
	"strings"
	"sync"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

var addListFlags = sync.OnceFunc(func() { cobra.AddTemplateFunc("listFlags", listFlags) })

// withFlagLists returns a usage template that prints its flags with listFlags.
func withFlagLists(template string, width int) string {
	addListFlags()
	for _, flags := range []string{".LocalFlags", ".InheritedFlags"} {
		template = strings.ReplaceAll(template, flags+".FlagUsages ", fmt.Sprintf("listFlags %s %d ", flags, width))
	}
	return template
}

// listFlags prints a switch by its name alone. Package pflag would add "[=true|false]" to each.
func listFlags(flags *pflag.FlagSet, width int) string {
	shown := pflag.NewFlagSet("", pflag.ContinueOnError)
	shown.SortFlags = flags.SortFlags
	flags.VisitAll(func(f *pflag.Flag) {
		copied := *f
		if f.Value.Type() == "bool" {
			copied.Value = bareSwitch{f.Value}
			copied.NoOptDefVal = ""
		}
		shown.AddFlag(&copied)
	})
	return shown.FlagUsagesWrapped(width)
}

// bareSwitch is a value for which the help names no argument.
type bareSwitch struct{ pflag.Value }

func (bareSwitch) Type() string { return "" }
