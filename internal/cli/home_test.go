package cli_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// homeless runs the command for a person whose home is a file, which not even root can write into.
func homeless(t *testing.T, args ...string) ran {
	t.Helper()
	home := filepath.Join(t.TempDir(), "home")
	must(t, os.WriteFile(home, nil, 0o600))
	return runProgram(t, func(ctx context.Context, a *app.App, args []string) int {
		a.Getenv = func(name string) string { return map[string]string{"HOME": home}[name] }
		return cli.Main(ctx, a, args)
	}, args...)
}

func TestReadingACityNeedsNoHome(t *testing.T) {
	testenv.Variant(t)
	c := startTown(t)
	c.publish("com/1", pledge("promise", texts("nl", "Geen faces.")), nil)
	for _, args := range [][]string{
		{"search", "faces"},
		{"changes"},
		{"query", "SELECT count(*) FROM city"},
		{"export", "--format", "csv"},
		{"findings", "list"},
		{"show", "com/1"},
		{"history", "com/1"},
	} {
		t.Run(args[0], func(t *testing.T) {
			want := c.ask(args...)
			want.exit(t, 0)
			homeless(t, append(args, "--node", c.url, "--trust", c.trust)...).exit(t, 0, want.out)
		})
	}
	homeless(t, "search", "faces", "--node", c.url, "--trust", c.trust).exit(t, 0, "can't be written", "XDG_CACHE_HOME")
	homeless(t, "show", "com/1", "--node", c.url).exit(t, run(t, "show", "com/1", "--node", c.url).code, "faces")

	t.Setenv("TMPDIR", os.DevNull)
	c.ask("search", "faces").exit(t, 3, "XDG_CACHE_HOME or TMPDIR")
}

func TestAnAllianceNeedsAHomeOnlyToSaveSomething(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	host := w.url + "/jp-minato"
	w.do("use", host, "--yes").exit(t, 0)
	saved := filepath.Join(w.settings, "cityproof")
	rootFile := filepath.Join(saved, "root.1.json")
	homeless(t, "alliance", "show", "jp-minato", "--root", rootFile).exit(t, 0, "member and witness")
	homeless(t, "alliance", "show", "jp-minato").exit(t, 2, "which alliance?")
	for _, args := range [][]string{
		{"use", host, "--yes"},
		{"key", "request", "--label", "officer-3", "--city", "jp-minato", "--plain", "--root", rootFile},
	} {
		homeless(t, args...).exit(t, 3, "your settings folder", filepath.Join("home", ".config", "cityproof"), "XDG_CONFIG_HOME")
	}

	w.mu.Lock()
	w.Next(func(*root.Draft) {})
	w.Next(func(d *root.Draft) { d.Terms.Name = "Renamed" })
	w.mu.Unlock()
	must(t, os.MkdirAll(filepath.Join(saved, "root.3.json", "in the way"), 0o700))
	w.do("alliance", "status").exit(t, 0, "Renamed: root.json version 4", "version 3 of root.json is used, but not saved")
}
