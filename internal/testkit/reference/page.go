package reference

import (
	"os"
	"strings"
	"testing"
)

func read(t *testing.T, file string) string {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// plain puts a text on one line, and escapes what Markdown or a table would take for itself.
func plain(text string) string {
	line := strings.Join(strings.Fields(text), " ")
	return strings.NewReplacer(`\`, `\\`, "|", `\|`, "*", `\*`, "<", `\<`).Replace(line)
}

func row(cells ...string) string { return "| " + strings.Join(cells, " | ") + " |\n" }

func tableHeader(columns ...string) string {
	return "\n" + row(columns...) + strings.Repeat("|---", len(columns)) + "|\n"
}
