package reference

import (
	_ "embed"
	"go/constant"
	"strings"
	"testing"

	"golang.org/x/text/language"
	"golang.org/x/text/message"
)

//go:embed limits.txt
var limitRows string

const limitsOpening = `# Limits

This table lists the limits that a user can meet. Both programs and the browser's verifier check a file's size before they read it, and a
refusal names the size and the limit. A pipe has no size, so it is read up to the limit.

The limit of a text file counts its bytes in UTF-8, so the same text in UTF-16 fits too. This page is generated: each limit is the value
of the constant under ` + "`internal/`" + ` that the last column names.
`

const limitsClosing = "\nEach field of a record also has a longest text or list, which `cityproof validate` names when it is exceeded.\n\n" +
	"Served desks have [limits of their own](../served-desks.md#what-keeps-cities-apart).\n\n" +
	"An operator can change the other limits, such as what one key may publish in an hour, under `limits` and `mirror` in\n" +
	"[node.yaml](node-yaml.md).\n"

// Limits returns the page of limits.
func Limits(t *testing.T) string {
	var b strings.Builder
	b.WriteString(limitsOpening + tableHeader("what", "limit", "beyond it", "constant"))
	for line := range strings.Lines(limitRows) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		cells := strings.Split(strings.TrimSpace(line), " | ")
		if len(cells) != 4 {
			t.Fatalf("limits.txt has %q, want package.Constant | unit | what | beyond it", line)
		}
		name, unit, what, beyond := cells[0], cells[1], cells[2], cells[3]
		b.WriteString(row(what, amount(t, name, unit), beyond, "`"+name+"`"))
	}
	return b.String() + limitsClosing
}

// amount writes a constant, such as register/table.MaxBytes, in a unit. It never rounds.
func amount(t *testing.T, qualified, unit string) string {
	pkg, name, _ := strings.Cut(qualified, ".")
	value := valueOf(t, module+"internal/"+pkg, name)
	n, isExact := constant.Int64Val(constant.ToInt(value))
	size := max(map[string]int64{"KiB": 1 << 10, "MiB": 1 << 20, "GiB": 1 << 30, "MB": 1e6}[unit], 1)
	if !isExact || n%size != 0 {
		t.Fatalf("%s is %v, which is no whole number of %q: change its unit in limits.txt", qualified, value, unit)
	}
	return strings.TrimSpace(message.NewPrinter(language.English).Sprintf("%d %s", n/size, unit))
}
