package connect

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit/client"
)

// archiveHint explains the gaps of an answer from an archive.
const archiveHint = "an archive knows nothing after its day. If entries or bodies are missing, try another copy"

func (r *Register) readsFolder() bool {
	return r.Source.Node != "" && !strings.Contains(r.Source.Node, "://")
}

// clock returns the time of the answers. In an archive it stands still, because a city would otherwise
// be late with all that fell due after the archive was written.
func (r *Register) clock(s *Session, logs *local.Logs) func() time.Time {
	if !r.readsFolder() || logs.Heads == nil {
		return s.Now
	}
	last := logs.Heads.Time()
	day := last.Format(time.DateOnly)
	if last.Unix() == 0 || day >= s.Now().UTC().Format(time.DateOnly) {
		return s.Now
	}
	if r.AsOf == "" || r.AsOf > day {
		s.Note(fmt.Sprintf("The archive ends on %s, so this is the answer for that day.", day))
	}
	return func() time.Time { return last }
}

// brokenChain returns why a folder's root.json does not follow from a known one, or nil.
func (s *Session) brokenChain(ctx context.Context, folder string, known *root.Root) error {
	from, err := s.Nodes.Open(folder)
	if err != nil {
		return err
	}
	last, err := client.GetRoot(ctx, from, 0)
	if err == nil && last.Terms.Alliance != known.Terms.Alliance {
		return fmt.Errorf("it is of the alliance %s, and yours is %s", oneLine(last.Terms.Alliance), known.Terms.Alliance)
	}
	for err == nil && known.Version < last.Version {
		known, err = s.NextRoot(ctx, folder, known)
	}
	return err
}
