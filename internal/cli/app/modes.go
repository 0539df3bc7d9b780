package app

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/connect"
)

// Mode is a way to use a command in which some of its flags do nothing. Execute says so on standard
// error, before the command runs.
type Mode struct {
	// On lists commands without the program's name, as in "show, receipt renew". Empty means all.
	On   string
	When func(*Call) bool
	// Idle lists the flags, as in "out pdf", and Why ends the note.
	Idle, Why string
	// After puts the question off until the command has succeeded, so that When can ask Call.Used.
	After bool
}

// Call is the command line that is being run.
type Call struct {
	App  *App
	Path string // without the program's name
	Args []string

	program     string
	line        []string // as it was typed, without the program
	flags       *pflag.FlagSet
	used, noted sync.Map // by the flags' names

	trust   connect.TrustChecks
	replica client.Replica

	pilot atomic.Bool            // see NotePilot
	grown atomic.Pointer[string] // see noteGrown

	city   string // see Expect
	visits bool
}

// Value returns the value of a flag, or "" if the command has no such flag.
func (c *Call) Value(name string) string {
	if f := c.flags.Lookup(name); f != nil {
		return f.Value.String()
	}
	return ""
}

// Has reports whether the user gave any of the listed flags, other than empty or switched off.
func (c *Call) Has(names string) bool {
	return slices.ContainsFunc(strings.Fields(names), func(name string) bool {
		f := c.flags.Lookup(name)
		return f != nil && f.Changed && c.Value(name) != "" && (f.Value.Type() != "bool" || c.Value(name) == "true")
	})
}

// Used reports whether App has done the work of a flag that many commands share: read the file of
// root, trust or passphrase-file, dialled a node, made a plain key, or made receipts final.
func (c *Call) Used(name string) bool {
	_, ok := c.used.Load(name)
	return ok
}

// With returns the condition that any of the listed flags is given.
func With(names string) func(*Call) bool { return func(c *Call) bool { return c.Has(names) } }

// Without returns the condition that none of the listed flags is given.
func Without(names string) func(*Call) bool { return func(c *Call) bool { return !c.Has(names) } }

// NoEffect says of each listed flag that the user gave, once, that it has no effect, and why. A
// command calls it where only its work shows that; what the command line shows is a Mode.
func (a *App) NoEffect(names, why string) {
	for name := range strings.FieldsSeq(names) {
		if a.call == nil || !a.call.Has(name) {
			continue
		}
		if _, said := a.call.noted.LoadOrStore(name, true); !said {
			a.NoteIdle(name, why)
		}
	}
}

// NoteIdle says that a flag has no effect. One of its values may follow its name.
func (a *App) NoteIdle(flag, why string) {
	a.Note("%s", a.Fit(term.Line(fmt.Sprintf("note: --%s has no effect: %s.", flag, why))))
}

func (a *App) use(flag string) {
	if a.call != nil {
		a.call.used.Store(flag, true)
	}
}

func (a *App) noteModes(modes []Mode, after bool) {
	for _, m := range modes {
		if c := a.call; c != nil && m.After == after && (m.On == "" || slices.Contains(strings.Split(m.On, ", "), c.Path)) && c.Has(m.Idle) && m.When(c) {
			a.NoEffect(m.Idle, m.Why)
		}
	}
}

// begin records the call, and names the values on its line that are empty or that a later one replaces.
func (a *App) begin(cmd *cobra.Command, args, line []string) {
	program, path, _ := strings.Cut(cmd.CommandPath(), " ")
	a.call = &Call{App: a, Path: path, Args: args, program: program, line: line, flags: cmd.Flags()}
	if cmd.DisableFlagParsing {
		return
	}
	again, last := pflag.NewFlagSet("", pflag.ContinueOnError), map[string]string{}
	again.AddFlagSet(cmd.Flags())
	_ = again.ParseAll(line, func(f *pflag.Flag, value string) error { // Cobra has accepted this line.
		if _, isList := f.Value.(pflag.SliceValue); isList {
			return nil
		}
		if before := last[f.Name]; before != "" && before != value {
			a.NoteIdle(f.Name+" "+before, "the flag takes one value, and the last one counts")
		} else if value == "" && f.DefValue == "" {
			a.NoteIdle(f.Name, "its value is empty")
		}
		last[f.Name] = value
		return nil
	})
}
