package cli_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/launch"
)

func TestTypedNamePrintsHelpAndFailedClickWaits(t *testing.T) {
	t.Parallel()
	noFolder := write(t, t.TempDir(), "settings", nil)
	for _, clicked := range []bool{false, true} {
		var out bytes.Buffer
		in := strings.NewReader("\n")
		a := &app.App{In: in, Out: &out, Err: &out, Terminal: true, Now: time.Now, Getenv: func(string) string { return noFolder }}
		code := cli.Run(t.Context(), a, launch.Start{OS: "windows", Args: []string{"cityproof.exe"}, Terminal: true, ByExplorer: clicked})
		want := map[bool]string{false: "Commands for", true: noFolder}[clicked]
		if waited := in.Len() == 0; (code != 0) != clicked || waited != clicked || !strings.Contains(out.String(), want) {
			t.Errorf("clicked %v: exits %d, waited %v, and says\n%s", clicked, code, waited, &out)
		}
	}
}
