package app

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/term"
)

// archiveHint explains the gaps of an answer from an archive.
const archiveHint = "an archive knows nothing after its day. If entries or bodies are missing, try another copy"

func (r *Register) readsFolder() bool { return r.node != "" && !strings.Contains(r.node, "://") }

// clock returns the time of the answers. In an archive it stands still, because a city would otherwise
// be late with all that fell due after the archive was written.
func (r *Register) clock(a *App, logs *local.Logs) func() time.Time {
	if !r.readsFolder() || logs.Heads == nil {
		return a.Now
	}
	last := logs.Heads.Time()
	day := last.Format(time.DateOnly)
	if last.Unix() == 0 || day >= a.Now().UTC().Format(time.DateOnly) {
		return a.Now
	}
	if r.AsOf == "" || r.AsOf > day {
		a.Note("The archive ends on %s, so this is the answer for that day.", day)
	}
	return func() time.Time { return last }
}

// brokenChain returns why a folder's root.json does not follow from a known one, or nil.
func (a *App) brokenChain(ctx context.Context, folder string, known *root.Root) error {
	from, err := a.Nodes.Open(folder)
	if err != nil {
		return err
	}
	last, err := client.GetRoot(ctx, from, 0)
	if err == nil && last.Terms.Alliance != known.Terms.Alliance {
		return fmt.Errorf("it is of the alliance %s, and yours is %s", term.Line(last.Terms.Alliance), known.Terms.Alliance)
	}
	for err == nil && known.Version < last.Version {
		known, err = a.Profile().NextRoot(ctx, folder, known)
	}
	return err
}
