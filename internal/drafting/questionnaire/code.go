package questionnaire

import (
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/table"
)

const (
	// mark begins the head of the column of codes. Workbooks are out with colleagues for weeks, so
	// another layout needs another number, and this one must still be read.
	mark = "cityproof-questions-1"
	// letterMark begins the letter's last line, which has the checksums of the others.
	letterMark = "cityproof-letter"
	// allSystems stands in place of a nickname.
	allSystems = "*"
	// notAsked fills the cell of a system that does not have the row's question open.
	notAsked = "———"
)

var (
	markHead   = lazy.Regexp(`^` + mark + `\s+(\S+)\s+(.+)$`)
	systemHead = lazy.Regexp(`(?s)^(?:.*\n)?([^\n]*)\n\[([^\[\]\n]+)\]$`)
	// rowCode has no key in a row that is a heading.
	rowCode = lazy.Regexp(`^q-([a-z2-7]*)-([a-z2-7]{4})-([a-z2-7]{4})$`)
)

// checksum identifies a text, however a spreadsheet rewrites its spaces and line ends.
func checksum(text string) string {
	sum := sha256.Sum256([]byte(table.Key(text)))
	return strings.ToLower(base32.StdEncoding.EncodeToString(sum[:5])[:4])
}

func codeOf(key, label, help string) string {
	return "q-" + key + "-" + checksum(label) + "-" + checksum(help)
}

// IDOf returns what a workbook calls a batch. That stays the same when the batch moves into another
// draft, and when it is published, unless it has no nickname.
func IDOf(b *interview.Batch) string {
	d := b.Drafts[0]
	return cmp.Or(d.Nickname(), d.Target, string(d.Kind()))
}

// NameOf returns the name of a batch on one line, as a workbook has it.
func NameOf(b *interview.Batch) string {
	return cmp.Or(strings.Join(strings.Fields(b.Name(b.Drafts[0].Body).String()), " "), IDOf(b))
}
