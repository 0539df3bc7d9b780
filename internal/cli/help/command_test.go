package help

import (
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
)

func TestHelp(t *testing.T) {
	for line, want := range map[string]string{
		"help":                              `^Usage:`,
		"help sign":                         `^About sign\n(=?[^=])*$`,
		"help sign qqq":                     `^About sign\n`,
		"help desk":                         `(?s)^About desk\n.*\n====`,
		"help reference/api":                `^.*\n====`,
		"help README":                       `\(program help backups\)`,
		"help docs/spec/README.md#rootjson": `^root.json\n[-.]{9}\n`,
		"help spec#none":                    `(?s)no section "none".*program help spec#rootjson`,
		"help deploy/nginx.conf":            `proxy_pass`,
		"help topics":                       `\n  reference/api  +\w`,
		"help back up":                      `best:\n\nprogram help backups\n`,
		"help qqq":                          `nothing on "qqq"`,
		"__complete help backu":             `^backups\t`,
	} {
		var out strings.Builder
		program := &cobra.Command{Use: "program"}
		for _, name := range []string{"desk", "sign"} {
			program.AddCommand(&cobra.Command{Use: name, Short: "About " + name, Run: func(*cobra.Command, []string) {}})
		}
		program.SetHelpCommand(Command(&app.App{Out: &out, Err: &out}))
		program.SetOut(&out)
		program.SetErr(&out)
		program.SetArgs(strings.Fields(line))
		if err := program.Execute(); err != nil || !regexp.MustCompile(want).MatchString(out.String()) {
			t.Errorf("%s = %v, want %s in:\n%.500s", line, err, want, &out)
		}
	}
}

func TestTableIsStackedWhereItsColumnsDontFit(t *testing.T) {
	rows := [][]string{{"Key", "Use"}, {"city", "see (help" + glue + "a/b)"}}
	for width, want := range map[int][]string{
		80: {"Key   Use", "--------------------", "city  see (help a/b)"},
		18: {"- Key: city", "    Use: see", "    (help a/b)"},
	} {
		if diff := cmp.Diff(want, table(rows, width)); diff != "" {
			t.Errorf("table at width %d (-want +got):\n%s", width, diff)
		}
	}
}
