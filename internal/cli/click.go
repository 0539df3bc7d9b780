package cli

import (
	"context"
	"fmt"
	"html"
	"io"
	"os"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/launch"
)

// Run is Main for a process. After a double-click it opens the desk, and keeps the reason in sight
// if that fails.
func Run(ctx context.Context, a *app.App, start launch.Start) int {
	if !start.IsDoubleClick() {
		return Main(ctx, a, start.Args[1:])
	}
	var said strings.Builder
	a.Clicked, a.Err = true, io.MultiWriter(&said, a.Err)
	code := Main(ctx, a, []string{"desk", "--last"})
	switch {
	case code == app.ExitTrue:
	case a.Terminal: // Its window would close at once.
		a.Say("\nShow these lines to your IT department. Press Enter to close this window.")
		_, _ = a.Ask(a.Out, "") // Any answer will do.
	default:
		showInBrowser(said.String())
	}
	return code
}

// showInBrowser stands in for a terminal. Its file stays, because the browser reads it after this
// program has ended.
func showInBrowser(text string) {
	f, err := os.CreateTemp("", "cityproof-error-*.html")
	if err != nil {
		return // Nothing is left by which to say so.
	}
	fmt.Fprintf(f, `<!doctype html><meta charset="utf-8"><title>Cityproof</title><h1>The desk could not be opened</h1>`+
		`<p>Show these lines to your IT department.</p><pre>%s</pre>`, html.EscapeString(text))
	if f.Close() == nil {
		app.OpenBrowser(f.Name())
	}
}
