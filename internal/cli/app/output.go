package app

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/rivo/uniseg"
	"github.com/schollz/progressbar/v3"

	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/owner"
)

// Say prints one formatted line. Pass untrusted arguments through term.Line or term.Printable first.
func (a *App) Say(format string, args ...any) { fmt.Fprintf(a.Out, format+"\n", args...) }

// Note is like Say, but prints to standard error.
func (a *App) Note(format string, args ...any) { fmt.Fprintf(a.Err, format+"\n", args...) }

// Exact writes b unchanged. It refuses to write control characters to a terminal.
func (a *App) Exact(b []byte) error {
	if a.Columns > 0 && bytes.IndexFunc(b, term.Hidden) >= 0 {
		return Refused(errors.New("the output contains control characters that could affect your terminal"), "send the output into a file")
	}
	_, err := a.Out.Write(b)
	return err
}

// Progress returns functions that update and remove a progress bar. The bar appears only on
// a terminal, after the work has taken a second.
func (a *App) Progress(what string, options ...progressbar.Option) (report func(done, total uint64), end func()) {
	return a.ProgressSince(a.Now(), what, options...)
}

// ProgressSince is Progress for one part of a work that began at start.
func (a *App) ProgressSince(start time.Time, what string, options ...progressbar.Option) (report func(done, total uint64), end func()) {
	var bar *progressbar.ProgressBar
	report = func(done, total uint64) {
		if !a.Terminal || a.Now().Sub(start) < time.Second {
			return
		}
		n, limit := int64(done), int64(total) //nolint:gosec // far below 2^63
		if bar == nil {
			bar = progressbar.NewOptions64(limit, append(options,
				progressbar.OptionSetWriter(a.Err), progressbar.OptionSetDescription(what),
				progressbar.OptionShowCount(), progressbar.OptionSetWidth(20), progressbar.OptionClearOnFinish(),
				progressbar.OptionThrottle(100*time.Millisecond), progressbar.OptionSetPredictTime(true))...)
		}
		if bar.GetMax64() != limit {
			bar.ChangeMax64(limit)
		}
		_ = bar.Set64(n)
	}
	return report, func() {
		if bar != nil {
			_ = bar.Finish()
		}
	}
}

// maxColumns is the widest text that is still easy to read.
const maxColumns = 100

// Width returns the column at which to wrap output.
func (a *App) Width() int {
	if a.Columns <= 0 {
		return 80
	}
	return min(max(a.Columns, 40), maxColumns)
}

// Red returns text in red if the output is a terminal that shows colours.
func (a *App) Red(text string) string {
	if a.Columns <= 0 || a.Getenv("NO_COLOR") != "" || a.Getenv("TERM") == "dumb" {
		return text
	}
	return "\x1b[31m" + text + "\x1b[0m"
}

// Fit breaks long lines at spaces if the output is a terminal. It never splits an address or a file name, and scripts get
// whole lines.
func (a *App) Fit(text string) string {
	if a.Columns <= 0 {
		return text
	}
	var out []string
	for line := range strings.SplitSeq(text, "\n") {
		words := strings.Split(line, " ")
		out = append(out, words[0])
		for _, word := range words[1:] {
			if longer := out[len(out)-1] + " " + word; uniseg.StringWidth(longer) <= a.Width() {
				out[len(out)-1] = longer
			} else {
				out = append(out, "  "+word)
			}
		}
	}
	return strings.Join(out, "\n")
}

// FitProse is Fit for a text with commands, each on a line of its own after two spaces. Those stay whole,
// so that they can be pasted.
func (a *App) FitProse(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if !strings.HasPrefix(line, "  ") {
			lines[i] = a.Fit(line)
		}
	}
	return strings.Join(lines, "\n")
}

// ShellWord quotes s if a shell would not take it as it is.
func ShellWord(s string) string { return owner.ShellWord(s) }
