package desk_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
)

func TestDeskBlamesTheTrustFileAndNotTheNode(t *testing.T) {
	t.Parallel()
	c := startSecondDesk(t)
	newest := read(t, c.Trust)
	var trust map[string]any
	must(t, json.Unmarshal(newest, &trust))
	trust["publishers"] = trust["publishers"].([]any)[:1]
	older, err := json.Marshal(trust)
	must(t, err)
	dir := t.TempDir()
	home := openDesk(t, t.TempDir(), c.dir, "--key", c.key, "--trust", write(t, dir, "trust.json", older))

	write(t, c.dir, "gone.yaml", []byte("withdraw: dep/1\nreason: Gone.\n"))
	b := newTab(t).visit(home + "drafts/gone/check").press(say("desk.sign.button")).shows(say("desk.held"))
	c.ask("approve", c.firstWaiting(), "--key", c.secondKey, "--yes").exit(t, 0)
	b.press("See whether").shows(say("desk.error.unchecked.sent")).lacks(say("desk.error.again"))
	newTab(t).visit(home).shows(say("desk.error.unchecked")).lacks("does not answer")

	newTab(t).visit(home + "records").shows(say("desk.error.unchecked")).lacks("Your city has published")

	must(t, os.Remove(filepath.Join(dir, "trust.json")))
	newTab(t).visit(home).shows(say("desk.error.unchecked")).lacks("does not answer")

	write(t, dir, "trust.json", newest)
	b.press("See whether").shows(say("desk.done"))
}
