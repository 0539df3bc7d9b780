package publish

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/observatory"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/words"
)

// sourceState is a source with what the observer remembers of it.
type sourceState struct {
	observatory.Source
	observatory.State
}

// listCommand returns a command that prints something of each source.
func (o *observer) listCommand(use, short string, list func([]sourceState) error) *cobra.Command {
	cmd := &cobra.Command{Use: use + " [SOURCE…]", Short: short, Example: "  cityproof observe " + use, Args: cobra.ArbitraryArgs}
	cmd.Flags().BoolVar(&o.asJSON, "json", false, "print JSON")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		sources, err := o.sources(args)
		if err != nil {
			return err
		}
		states := make([]sourceState, len(sources))
		for i, s := range sources {
			states[i].Source = s
			if states[i].State, err = observatory.ReadState(o.dir(s)); err != nil {
				return err
			}
		}
		return list(states)
	}
	return cmd
}

func (o *observer) heldCommand() *cobra.Command {
	var all bool
	cmd := o.listCommand("held", "List what waits for a person", func(states []sourceState) error {
		held, waiting := map[string][]*observatory.Hold{}, 0
		for _, s := range states {
			waiting += len(s.Waiting())
			if held[s.Name] = append([]*observatory.Hold{}, s.Waiting()...); all {
				held[s.Name] = append(held[s.Name][:0], s.Holds...)
			}
		}
		if o.asJSON {
			return term.PrintJSON(o.a.Out, held)
		}
		for _, s := range states {
			for _, h := range held[s.Name] {
				o.printHold(s.Name, h)
			}
		}
		if waiting == 0 {
			o.say("Nothing waits for a person.")
		} else {
			o.a.Say("Check some rows on the register's own site. Then:\n  cityproof observe accept N\n  cityproof observe dismiss N --reason \"…\"")
		}
		return nil
	})
	cmd.Flags().BoolVar(&all, "all", false, "also list what is decided or over")
	return cmd
}

func (o *observer) printHold(source string, h *observatory.Hold) {
	const few = 25
	l, cells := words.English(), h.Open()
	o.say("Number %d of %s, read on %s:", h.Number, source, l.Day(h.Reading.At))
	o.say("%s.", words.Capital(h.String()))
	switch {
	case h.Decision != observatory.Waiting:
		o.say("%s on %s. %s", words.Capital(string(h.Decision)), l.Day(h.Decided), h.Reason)
	case len(cells) == 0:
		o.say("The register no longer says this.")
	}
	if h.Doubt == observatory.LostColumn {
		o.say("Accept it to go on without the column. If it has a new header, write that into the source's mapping instead.")
		cells = nil
	}
	for _, c := range cells[:min(len(cells), few)] {
		o.item(term.Line(fmt.Sprintf("%.15s → %.15s", c.Old, c.New))+"  ", c.Title)
	}
	if len(cells) > few {
		o.a.Say("  … and %d more; --json lists all", len(cells)-few)
	}
	o.a.Say("")
}

func (o *observer) decideCommand(verb string, decision observatory.Decision, short string) *cobra.Command {
	var reason string
	cmd := &cobra.Command{Use: verb + " N [SOURCE]", Short: short, Args: cobra.RangeArgs(1, 2),
		Example: "  cityproof observe " + verb + ` 1 --reason "Checked on the register's own site."`}
	cmd.Flags().StringVar(&reason, "reason", "", "why; it is kept, but not published")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		const hint = "cityproof observe held lists the numbers and their sources"
		sources, err := o.sources(args[1:])
		if err != nil {
			return err
		}
		number, err := strconv.Atoi(args[0])
		switch {
		case err != nil:
			return app.Usage(fmt.Errorf("%q is not a number", args[0]), hint)
		case decision == observatory.Dismissed && strings.TrimSpace(reason) == "":
			return app.Usage(errors.New("dismissing needs a reason"), "give --reason")
		}
		source, err := o.holder(sources, number)
		if err != nil {
			return app.Usage(err, hint)
		}
		store, err := observatory.Open(o.dir(source))
		if err != nil {
			return err
		}
		defer store.Close()
		h, err := store.Decide(number, decision, reason, o.a.Now())
		if err != nil {
			return app.Usage(err, hint)
		}
		if err := store.Save(o.a.Now()); err != nil {
			return err
		}
		o.say("%s: %s.", words.Capital(string(decision)), h)
		if decision == observatory.Accepted {
			o.say("The next cityproof observe run publishes it.")
		}
		return nil
	}
	return cmd
}

// holder returns the one source in which something is held under a number. A hold that waits comes
// before one that is decided, as in the list from which the number was taken.
func (o *observer) holder(sources []observatory.Source, number int) (observatory.Source, error) {
	var waiting, decided []observatory.Source
	for _, s := range sources {
		state, err := observatory.ReadState(o.dir(s))
		switch {
		case err != nil:
			return s, err
		case number < 1 || number > len(state.Holds):
		case state.Holds[number-1].Waits():
			waiting = append(waiting, s)
		case len(state.Holds[number-1].Open()) > 0:
			decided = append(decided, s)
		}
	}
	if waiting != nil {
		decided = waiting
	}
	switch len(decided) {
	case 0:
		return observatory.Source{}, fmt.Errorf("nothing is held under number %d", number)
	case 1:
		return decided[0], nil
	}
	return observatory.Source{}, fmt.Errorf("%d sources have a number %d, so name one after it, as in \"%[2]d %s\"", len(decided), number, decided[0].Name)
}

func (o *observer) statusCommand() *cobra.Command {
	type status struct {
		Source      string            `json:"source"`
		Last        observatory.Stamp `json:"last_reading,omitzero"`
		SilentSince time.Time         `json:"silent_since,omitzero"`
		Tried       time.Time         `json:"last_run,omitzero"`
		Held        int               `json:"held"`
		Paused      bool              `json:"paused"`
		Error       string            `json:"error,omitempty"`
	}
	return o.listCommand("status", "Show when each source was read, and since when it is silent", func(states []sourceState) error {
		list := []status{}
		for _, s := range states {
			st := status{Source: s.Name, Last: s.Last(), Tried: s.Tried, Held: len(s.Waiting()), Paused: s.Paused, Error: s.Error}
			for i := len(s.Readings) - 1; i >= 0 && s.Readings[i].SHA256 == st.Last.SHA256; i-- {
				st.SilentSince = s.Readings[i].At
			}
			list = append(list, st)
		}
		if o.asJSON {
			return term.PrintJSON(o.a.Out, list)
		}
		l := words.English()
		for _, s := range list {
			o.say("%s", s.Source)
			if s.Last.Rows == 0 {
				o.item("Read", "never")
			} else {
				o.item("Read", l.Time(s.Last.At)+", "+s.Last.Size())
				o.item("Silent", "no other file since "+l.Day(s.SilentSince))
				o.item("Tried", l.Time(s.Tried))
				o.item("Held", l.Number(s.Held))
			}
			if s.Paused {
				o.item("Paused", "in "+o.file)
			}
			if s.Error != "" {
				o.item("Error", s.Error)
			}
		}
		return nil
	})
}
