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

// PrintResult prints what a command has read from logs as JSON. If that rests on a pilot, the
// object, or each object of the list, begins with the key "pilot".
func (a *App) PrintResult(v any) error {
	if a.call == nil || !a.call.pilot.Load() {
		return term.PrintJSON(a.Out, v)
	}
	var b bytes.Buffer
	if err := term.PrintJSONLine(&b, v); err != nil {
		return err
	}
	var list []json.RawMessage
	if json.Unmarshal(b.Bytes(), &list) != nil {
		return term.PrintJSON(a.Out, withPilot(b.Bytes()))
	}
	for i := range list {
		list[i] = withPilot(list[i])
	}
	return term.PrintJSON(a.Out, list)
}

// withPilot adds the notice to compact JSON, if that is an object with members.
func withPilot(value []byte) json.RawMessage {
	if !bytes.HasPrefix(value, []byte(`{"`)) {
		return value
	}
	return fmt.Appendf(nil, `{"pilot":%q,%s`, root.PilotNotice, value[1:])
}
