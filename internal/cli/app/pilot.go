package app

import (
	"bytes"
	"encoding/json"
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/cli/term"
)

// NotePilot says once that the command's results rest on a pilot, if v is a pilot's root.json.
// KnownRoot calls it, so no command that reads one can forget to.
func (a *App) NotePilot(v *root.Root) {
	// Each event of watch says so itself, and cron would mail a note at every run.
	if v.IsPilot() && a.call != nil && !a.call.pilot.Swap(true) && a.call.Path != "watch" {
		a.Note("%s", a.Fit(root.PilotNotice))
	}
}

// noteGrown says once what in a register's answers is only the word of a pilot's operator, if anything is.
func (a *App) noteGrown(v *root.Root) {
	notice := v.GrownNotice()
	if notice != "" && a.call != nil && a.call.grown.Swap(&notice) == nil && a.call.Path != "watch" {
		a.Note("%s", a.Fit(notice))
	}
}

// notice returns the member of JSON that NotePilot or noteGrown asks for, or "".
func (a *App) notice() string {
	switch {
	case a.call == nil:
		return ""
	case a.call.pilot.Load():
		return fmt.Sprintf(`"pilot":%q`, root.PilotNotice)
	case a.call.grown.Load() != nil && a.call.Path != "audit": // Its report has that key.
		return fmt.Sprintf(`"grown":%q`, *a.call.grown.Load())
	}
	return ""
}

// PrintResult prints what a command has read from logs as JSON. If that rests on a pilot, the
// object, or each object of the list, begins with the key "pilot", or later with "grown".
func (a *App) PrintResult(v any) error {
	notice := a.notice()
	if notice == "" {
		return term.PrintJSON(a.Out, v)
	}
	var b bytes.Buffer
	if err := term.PrintJSONLine(&b, v); err != nil {
		return err
	}
	var list []json.RawMessage
	if json.Unmarshal(b.Bytes(), &list) != nil {
		return term.PrintJSON(a.Out, withNotice(notice, b.Bytes()))
	}
	for i := range list {
		list[i] = withNotice(notice, list[i])
	}
	return term.PrintJSON(a.Out, list)
}

// withNotice adds a notice to compact JSON, if that is an object with members.
func withNotice(notice string, value []byte) json.RawMessage {
	if !bytes.HasPrefix(value, []byte(`{"`)) {
		return value
	}
	return fmt.Appendf(nil, `{%s,%s`, notice, value[1:])
}
