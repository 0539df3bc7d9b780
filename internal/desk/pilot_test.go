package desk_test

import (
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/node/pilot"
)

func TestOnlyAPilotsDeskSaysThatItIsOne(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "pilot")
	startPilot(t, dir)("log/final")
	home := openDesk(t, t.TempDir(), pilot.Workspace(dir), "--root", pilot.RootFile(dir), "--key", pilot.KeyFile(dir, "officer-1"))
	newTab(t).visit(home + "records").shows(say("pilot.notice"))
	startDesk(t, false).tab().lacks(say("pilot.notice"))
}
