package reference

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/demo"
)

// Programs returns the root commands of the three programs, for describing and not for running.
// It needs the go command, and a working directory inside the module.
func Programs(ctx context.Context) ([]*cobra.Command, error) {
	command, node := blankApp(), blankApp()
	if code := cli.Main(ctx, command, []string{"--version"}); code != app.ExitTrue {
		return nil, fmt.Errorf("cityproof --version exits with %d", code)
	}
	if code := operate.Main(ctx, node, []string{"--version"}, demo.Command()); code != app.ExitTrue {
		return nil, fmt.Errorf("cityproof-node --version exits with %d", code)
	}
	verifier, err := smallVerifier(ctx)
	if err != nil {
		return nil, err
	}
	return []*cobra.Command{command.Program(), node.Program(), verifier}, nil
}

// blankApp has no environment and no date, so that neither can get into a flag's default.
func blankApp() *app.App {
	return &app.App{
		Out: io.Discard, Err: os.Stderr,
		Getenv: func(string) string { return "" },
		Now:    func() time.Time { return time.Time{} },
	}
}

// smallVerifier describes cityproof-verify by its help, because that program does without cobra.
func smallVerifier(ctx context.Context) (*cobra.Command, error) {
	help, err := exec.CommandContext(ctx, "go", "run", module+"cmd/cityproof-verify", "--help").CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("asking cityproof-verify for its help: %w: %s", err, help)
	}
	text, flagList, _ := strings.Cut(string(help), "\n\nFlags:\n")
	flags := regexp.MustCompile(`(?m)^  -(\S+) ?(.*)\n\s+(.*)`).FindAllStringSubmatch(flagList, -1)
	if len(flags) == 0 {
		return nil, fmt.Errorf("the help of cityproof-verify lists no flags: %s", help)
	}
	short, long, _ := strings.Cut(text, ".\n\n")
	c := &cobra.Command{Use: "cityproof-verify FILE…", Short: short, Long: long}
	for _, f := range flags {
		name, value, meaning := f[1], f[2], f[3]
		if value == "" {
			c.Flags().Bool(name, false, meaning)
		} else {
			c.Flags().String(name, "", strings.Replace(meaning, value, "`"+value+"`", 1))
		}
	}
	return c, nil
}
