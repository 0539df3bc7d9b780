package check

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office/connect"
)

// recall compares the head of one log with the user's memory, before it is audited.
func recall(ctx context.Context, a *app.App, opts *audit.Options) error {
	log, note := connect.KnownLog{Trust: opts.Trust}, &opts.Checkpoint
	if opts.Final != nil {
		note = &opts.Final
	}
	if opts.Checkpoint == nil || a.Session().Heads() == nil {
		return nil
	}
	if r := opts.Roster; r != nil {
		log.Root, log.Member = r.Root(), r.Member(opts.Trust.City)
		if final, _ := a.Nodes.NewestFinal(ctx, log.Root, opts.Trust.Origin); final != nil { // Without one, nothing new is remembered.
			log.Final = final.Trimmed.Checkpoint
		}
	}
	compare, err := a.Session().Recaller(ctx, log, opts.Sources...)
	if err != nil {
		return err
	}
	c := compare(*note)
	if c.Note != nil {
		*note = c.Note
	}
	return a.Session().Recalled(c)
}

// readSaved reads the heads of --since for an alliance. It returns nil if file is empty.
func readSaved(file string) (*audit.Saved, error) {
	if file == "" {
		return nil, nil
	}
	b, err := userfile.ReadText(file, audit.MaxSaved)
	if err != nil {
		return nil, err
	}
	saved, err := audit.ParseSaved(textfile.Lines(b))
	if err != nil {
		return nil, refuseSaved(file, err)
	}
	return saved, nil
}

func refuseSaved(file string, err error) error {
	return app.Usage(fmt.Errorf("%s: %w", file, err), "give a file that cityproof audit --save wrote for this alliance, or leave out --since to start anew")
}

// keepHeads saves the proof of each fork beside the file of --since, and the heads for --save.
func keepHeads(a *app.App, v *auditor, r *audit.AllianceReport) error {
	for _, c := range r.Since {
		who := cmp.Or(c.Member, "registry")
		if r.Verdict == audit.True && (c.Outcome == audit.Behind || c.Outcome == audit.Dropped) {
			a.Note("%s", a.Fit(term.Line("note: "+who+": "+c.Says+".")))
		}
		if c.Evidence == nil {
			continue
		}
		file := v.since + "." + who + ".evidence"
		if err := app.WriteFile(file, c.Evidence); err != nil { // The exit code must still say FALSE.
			a.Note("warning: the proof is not saved, but --json has it: %s", term.Line(err.Error()))
		} else {
			a.Note("Both heads are saved in %s, which cityproof evidence verify checks.", term.Line(file))
		}
	}
	if v.save == "" {
		return nil
	}
	b, err := json.MarshalIndent(r.Heads, "", "  ")
	if err != nil {
		return err
	}
	return saveHead(a, v, r.Verdict, append(b, '\n'))
}

func printSince(a *app.App, all []audit.Continuation) {
	if len(all) > 0 {
		a.Say("\nSince the saved heads:")
	}
	for _, c := range all {
		a.Say("%s", term.Hang("  ", term.Line(cmp.Or(c.Member, "the registry")+": "+c.Says), a.Width()))
	}
}
