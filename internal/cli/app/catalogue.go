package app

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// section is a heading of the help, and the names of its commands.
type section struct{ title, names string }

// catalogue lists a program's commands. Both programs know both catalogues, so that each can name the other's.
type catalogue struct {
	other string
	// first is what --help shows, by task. all has each command once, by who types it.
	first, all []section
}

func catalogueOf(program string) catalogue {
	if program == "cityproof-node" {
		return catalogue{
			other: "cityproof",
			first: []section{
				{"trying it out", "demo"},
				{"running a pilot of several cities", "pilot invite follow grow"},
				{"running one city's node", "init run publisher host"},
				{"looking after either", "status check test-alerts set-backup restore"},
			},
			all: []section{
				{"newcomers", "demo"},
				{"a node's operator", "init run status check keys publisher witnesses host test-alerts fsck set-backup check-backups restore adopt move-store"},
				{"a pilot's operator", "pilot invite move-pilot leave-pilot grow recover-host"},
				{"the keeper of a copy", "follow vouch"},
			},
		}
	}
	return catalogue{
		other: "cityproof-node",
		first: []section{
			{"publishing and filing", "desk try import new publish approve filing"},
			{"changing what is published", "amend withdraw reveal erase"},
			{"reading and checking", "use search show verify audit"},
		},
		all: []section{
			{"a city's officers", "try desk keygen key new codes validate publish amend withdraw reinstate approve reveal erase erasures resend import filing"},
			{"residents, journalists and auditors", "use show history verify receipt audit watch search changes diff query export dossier complaint commitments"},
			{"an alliance's members and secretariat", "join-request member alliance evidence findings scores policies rules archive"},
			{"operators and developers", "desks observe schema fmt"},
		},
	}
}

func (c catalogue) has(name string) bool {
	return slices.ContainsFunc(c.all, func(s section) bool { return slices.Contains(strings.Fields(s.names), name) })
}

// ListCommands groups a program's commands, shortens its help to the usual ones, and adds the
// command that lists all. It hides none, so completion and the man pages keep them.
func (a *App) ListCommands(program *cobra.Command) {
	listed := catalogueOf(program.Name())
	for _, s := range listed.all {
		Group(program, s.title, s.names)
	}
	program.AddCommand(&cobra.Command{
		Use: "commands", Short: "List all commands", Args: cobra.NoArgs,
		Run: func(*cobra.Command, []string) {
			a.Say("%s%s COMMAND --help explains one.\nThe other program has its own list: %s commands", allCommands(program), program.Name(), listed.other)
		},
	})
	var usual strings.Builder
	for _, s := range listed.first {
		usual.WriteString("\nCommands for " + s.title + ":\n")
		for name := range strings.FieldsSeq(s.names) {
			i := slices.IndexFunc(program.Commands(), func(c *cobra.Command) bool { return c.Name() == name })
			if i >= 0 { // A program may be built without the demo.
				usual.WriteString(commandLine(program.Commands()[i]))
			}
		}
	}
	// The commands below inherit the template.
	program.SetUsageTemplate("{{if .HasParent}}" + program.UsageTemplate() + "{{else}}" + fmt.Sprintf(firstScreen, &usual) + "{{end}}")
}

const firstScreen = `Usage:
  {{.Name}} [command]

Examples:
{{.Example}}
%s
Flags:
{{.LocalFlags.FlagUsages | trimTrailingWhitespaces}}

These are the usual commands. "{{.Name}} commands" lists all, and
"{{.Name}} COMMAND --help" explains one.
`

func allCommands(program *cobra.Command) string {
	var all strings.Builder
	for _, group := range append(slices.Clip(program.Groups()), &cobra.Group{Title: "Additional Commands:"}) {
		var lines strings.Builder
		for _, c := range program.Commands() {
			if c.GroupID == group.ID && !c.Hidden {
				lines.WriteString(commandLine(c))
			}
		}
		if lines.Len() > 0 {
			fmt.Fprintf(&all, "%s\n%s\n", group.Title, &lines)
		}
	}
	return all.String()
}

func commandLine(c *cobra.Command) string { return fmt.Sprintf("  %-13s %s\n", c.Name(), c.Short) }
