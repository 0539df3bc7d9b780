package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/manpage"
	"github.com/cityproof/cityproof/internal/testkit/reference"
)

const (
	man  = "man/man1"
	bash = "bash-completion/completions"
	zsh  = "zsh/site-functions"
	fish = "fish/vendor_completions.d"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: share FOLDER")
		os.Exit(2)
	}
	if err := write(context.Background(), os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func write(ctx context.Context, dir string) error {
	programs, err := reference.Programs(ctx)
	if err != nil {
		return err
	}
	for _, folder := range []string{man, bash, zsh, fish} {
		if err := os.MkdirAll(filepath.Join(dir, folder), 0o755); err != nil { //nolint:gosec // help is for everybody
			return err
		}
	}
	if err := manpage.Write(filepath.Join(dir, man), programs...); err != nil {
		return err
	}
	for _, program := range programs {
		if err := writeCompletions(dir, program); err != nil {
			return err
		}
	}
	return nil
}

func writeCompletions(dir string, program *cobra.Command) error {
	if !program.HasSubCommands() {
		return nil // cityproof-verify can't answer cobra's scripts, and shells complete its files anyway.
	}
	if err := program.GenBashCompletionFileV2(filepath.Join(dir, bash, program.Name()), true); err != nil {
		return err
	}
	if err := program.GenZshCompletionFile(filepath.Join(dir, zsh, "_"+program.Name())); err != nil {
		return err
	}
	return program.GenFishCompletionFile(filepath.Join(dir, fish, program.Name()+".fish"), true)
}
