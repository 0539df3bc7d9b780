package alliancetest

import (
	"bytes"
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"
)

// CheckExample checks that a page shows bytes as the code makes them. JSON is laid out for reading: each value is on one line
// where it fits, and of long keys, signatures, texts and lists only the beginning is there.
func CheckExample(t *testing.T, doc string, b []byte) {
	t.Helper()
	text, err := os.ReadFile(doc)
	if err != nil {
		t.Fatal(err)
	}
	want := strings.ReplaceAll(strings.TrimSuffix(string(b), "\n"), "\n", "\n    ")
	if json.Valid(b) {
		want = layout(t, b, "    ")
	}
	if !strings.Contains(string(text), "    "+want+"\n") {
		t.Errorf("%s does not have the example\n\n    %s", doc, want)
	}
}

const (
	lineWidth = 128
	textWidth = 160
)

// long are encodings of more than 32 bytes: alone, in a vkey, or in the line of a note.
var long = regexp.MustCompile(`(["\s]|\+[0-9a-f]{8}\+)([A-Za-z0-9+/]{12})[A-Za-z0-9+/]{60,}=*`)

func layout(t *testing.T, b []byte, indent string) string {
	t.Helper()
	switch b[0] {
	case '"':
		s := long.ReplaceAllString(string(b), "$1$2…")
		if len(s) > textWidth {
			s = strings.TrimRight(strings.ToValidUTF8(s[:textWidth], ""), `\`) + `…"`
		}
		return s
	case '{', '[':
		items := members(t, b, indent+"  ")
		opening, closing := string(b[0]), string(b[0]+2) // as ASCII has them
		if one := opening + strings.Join(items, ", ") + closing; len(indent)+len(one) <= lineWidth && !strings.Contains(one, "\n") {
			return one
		}
		return opening + "\n" + indent + "  " + strings.Join(items, ",\n"+indent+"  ") + "\n" + indent + closing
	}
	return string(b)
}

// members lays out what is in an object or a list. Of more than two that are alike only the first is there.
func members(t *testing.T, b []byte, indent string) (items []string) {
	t.Helper()
	d := json.NewDecoder(bytes.NewReader(b))
	next := func(v any) {
		t.Helper()
		if err := d.Decode(v); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := d.Token(); err != nil {
		t.Fatal(err)
	}
	alike := true
	for d.More() {
		name := ""
		if b[0] == '{' {
			key, err := d.Token()
			if err != nil {
				t.Fatal(err)
			}
			name = `"` + key.(string) + `": `
		}
		var v json.RawMessage
		next(&v)
		alike = alike && (b[0] == '[' || v[0] == '{' && len(name) > 64) // of root keys by their ids
		items = append(items, name+layout(t, v, indent))
	}
	if alike && len(items) > 2 {
		return append(items[:1], "…")
	}
	return items
}
