package publish

import (
	"cmp"
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
)

// publishedJSON is what --json prints. A nil one notes nothing.
type publishedJSON struct {
	// Published has the records whose receipts this run has saved.
	Published []placeJSON   `json:"published"`
	Skipped   []skippedJSON `json:"skipped"`
	Problems  []failureJSON `json:"problems"`
	// Review is set if a script has written one.
	Review *reviewJSON `json:"review,omitempty"`
	// FilesLeft names the files that still have what erase has erased.
	FilesLeft []string `json:"files_left,omitempty"`
	// RecordsLeft names the records that still have it, and about which nobody has decided.
	RecordsLeft []string `json:"records_left,omitempty"`
}

type placeJSON struct {
	Subject string `json:"subject"`
	Index   uint64 `json:"index"`
	Receipt string `json:"receipt"`
}

// skippedJSON is a file that has a receipt already.
type skippedJSON struct {
	File  string `json:"file"`
	Index uint64 `json:"index"`
	Same  bool   `json:"same"` // the file was found to say what the log does
}

// flagsWithJSON adds the flags of a command that calls runPublish.
func (p *Publisher) flagsWithJSON(cmd *cobra.Command) {
	p.Flags(cmd)
	cmd.Flags().BoolVar(&p.asJSON, "json", false, "print what was published, skipped or refused as JSON, and all else to standard error")
}

// runPublish calls readAndPublish, and prints the result if --json asks for it.
func runPublish(ctx context.Context, a *app.App, p *Publisher, near string, read func(shorthand.Workspace) ([]*office.Source, error)) error {
	return p.withJSON(a, func(a *app.App) error { return readAndPublish(ctx, a, p, near, read) })
}

// withJSON runs a command that publishes. It prints JSON after an error too, because some records may be in the log by then.
func (p *Publisher) withJSON(a *app.App, run func(*app.App) error) error {
	if !p.asJSON {
		return run(a)
	}
	p.result = &publishedJSON{Published: []placeJSON{}, Skipped: []skippedJSON{}, Problems: []failureJSON{}}
	aside := a.ToStderr()
	defer aside.Nodes.Close()
	err := run(aside)
	unprinted := a.PrintResult(p.result)
	return cmp.Or(err, unprinted)
}

func (j *publishedJSON) notePlan(plan *office.Plan) {
	if j == nil {
		return
	}
	for _, part := range plan.Parts {
		if s := part.Skipped; s != nil {
			j.Skipped = append(j.Skipped, skippedJSON{part.File, s.Entry, s.Likeness == office.Same})
		}
		j.noteProblems(part.File, part.Problems)
	}
}

func (j *publishedJSON) noteSent(receipts office.Receipts, err error) {
	if j == nil {
		return
	}
	for i, place := range receipts.Places {
		j.Published = append(j.Published, placeJSON{place.Subject.String(), place.Index, receipts.Files[i]})
	}
	if broken, ok := errors.AsType[*office.RulesError](err); ok {
		j.noteProblems(broken.File, broken.Problems)
	}
}

func (j *publishedJSON) noteProblems(file string, problems []office.Result) {
	for _, r := range problems {
		j.Problems = append(j.Problems, describeFailure(file, r))
	}
}
