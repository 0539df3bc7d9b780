package check

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
)

// newestFinal returns the largest head of a lone log that has the quorum of the trust file's witnesses. If the sources
// have none, ok is false, and note is whatever one of them calls final, or nil.
func newestFinal(ctx context.Context, trust *receipt.Trust, sources ...*client.LogReader) (note []byte, ok bool) {
	if trust.Policy == nil {
		return nil, false
	}
	var size uint64
	for _, r := range sources {
		shown, err := r.Final(ctx)
		if err != nil {
			continue
		}
		tally, err := trust.Policy.Count(shown, trust.Log)
		switch {
		case err == nil && tally.Final && (!ok || tally.Head.Size > size):
			note, size, ok = shown, tally.Head.Size, true
		case note == nil:
			note = shown
		}
	}
	return note, ok
}

// loneHead returns the head up to which a lone log is read: the final one, if the trust file names witnesses.
func loneHead(ctx context.Context, trust *receipt.Trust, log *client.LogReader) ([]byte, error) {
	if trust.Policy == nil {
		return log.Checkpoint(ctx)
	}
	note, ok := newestFinal(ctx, trust, log)
	if !ok {
		return nil, app.Unknown(errors.New("the node shows no head that the trust file's witnesses have signed"),
			"try again later; cityproof audit says what is missing")
	}
	return note, nil
}

// printWitnessed says which outside witnesses the audited entries rest on.
func printWitnessed(a *app.App, r *audit.Report) {
	w := r.Witnessed
	if w == nil {
		return
	}
	a.Say("%s", a.Fit(fmt.Sprintf("Final: %d of %s, seen by %d of %d outside witnesses (%s). The trust file asks for %s.",
		w.Size, term.Count(r.Size, "entry", "entries"), len(w.By), w.Of, strings.Join(w.By, ", "), w.Rule)))
	a.Say("")
}
