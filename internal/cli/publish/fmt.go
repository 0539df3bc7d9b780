package publish

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/oneline"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/draft"
)

func fmtCommand(a *app.App) *cobra.Command {
	var check bool
	cmd := &cobra.Command{
		Use:   "fmt FILE|DIR...",
		Short: "Rewrite old one-line forms as ordinary keys",
		Long: `Rewrites values such as "stored: city_cloud NL" as ordinary keys, in place. The
records stay the same. Comments and all other lines are kept. A folder stands
for its YAML files, with cityproof.yaml.`,
		Example: "  cityproof fmt .",
		Args:    cobra.MinimumNArgs(1),
	}
	cmd.Flags().BoolVar(&check, "check", false, "change nothing; name the files that need it, and exit with 1 if there are any")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		files, err := yamlFiles(args)
		if err != nil {
			return err
		}
		var problems draft.Problems
		found := false
		for _, file := range files {
			old, err := rewriteFile(file, check)
			var p draft.Problems
			switch {
			case errors.As(err, &p):
				problems = append(problems, p...)
			case err != nil:
				return err
			case old && check:
				found = true
				a.Say("%s has one-line forms.", file)
			case old:
				a.Say("Rewrote %s.", file)
			}
		}
		if len(problems) > 0 {
			return problems
		}
		if found {
			return &app.SilentError{Code: app.ExitFalse}
		}
		return nil
	}
	return cmd
}

// yamlFiles replaces each folder in paths with its YAML files.
func yamlFiles(paths []string) ([]string, error) {
	var out []string
	for _, p := range paths {
		if st, err := os.Stat(p); err != nil || !st.IsDir() {
			out = append(out, p) // reading it reports the error
			continue
		}
		entries, err := os.ReadDir(p)
		if err != nil {
			return nil, err
		}
		for _, e := range entries {
			if e.Type().IsRegular() && slices.Contains([]string{".yaml", ".yml"}, filepath.Ext(e.Name())) {
				out = append(out, filepath.Join(p, e.Name()))
			}
		}
	}
	return out, nil
}

// rewriteFile reports whether a file has one-line forms, and rewrites it unless check is set.
// It keeps the file's permissions, because a file with a withheld value is private.
func rewriteFile(file string, check bool) (bool, error) {
	data, err := userfile.ReadText(file, draft.MaxSource)
	if err != nil {
		return false, err
	}
	next, err := oneline.Rewrite(file, data)
	if err != nil || bytes.Equal(next, data) {
		return false, err
	}
	if check {
		return true, nil
	}
	if file, err = filepath.EvalSymlinks(file); err != nil {
		return true, err
	}
	st, err := os.Stat(file)
	if err != nil {
		return true, err
	}
	return true, durable.WriteFile(file, next, st.Mode().Perm())
}
