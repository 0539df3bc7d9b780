package textfile_test

import (
	"bytes"
	"errors"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/testkit/mailed"
)

func TestEveryFormGivesTheSameText(t *testing.T) {
	// In UTF-16, 上 holds the byte of a newline, 不 that of a carriage return, and 𠮷 takes a pair.
	const text = "first 上不𠮷 \n\n— last\u00a0\ufffd line"
	for how, file := range mailed.Forms([]byte(text + "\n")) {
		if got := string(textfile.Lines(file)); got != text+"\n" {
			t.Errorf("%s: Lines = %q", how, got)
		}
		if got := string(textfile.Trim(file)); got != text {
			t.Errorf("%s: Trim = %q", how, got)
		}
		for n := 24; n < len(file); n++ {
			if got := textfile.Head(file[:n]); !bytes.HasPrefix(got, []byte("first")) {
				t.Errorf("%s: Head of %d bytes = %q", how, n, got)
			}
		}
		if most := textfile.MaxSaved(file, int64(len(text))); int64(len(file)) > most {
			t.Errorf("%s: %d bytes, and MaxSaved = %d", how, len(file), most)
		}
	}
}

func TestOnlyJSONLosesSpacesAtLineEnds(t *testing.T) {
	for file, want := range map[string]string{"{\"a\":\" \", \t\r\n\"b\":1} ": "{\"a\":\" \",\n\"b\":1}\n", "a \nb\n": "a \nb\n"} {
		if got := textfile.Lines([]byte(file)); string(got) != want {
			t.Errorf("Lines(%q) = %q, want %q", file, got, want)
		}
	}
}

func TestDamagedUTF16StaysInvalid(t *testing.T) {
	for _, file := range []string{"\xff\xfea\x00b", "\xff\xfea\x00\x00\xd8", "\xff\xfe\x00\xd8a\x00", "\xfe\xff\xdc\x00\x00a"} {
		if got := textfile.Decode([]byte(file)); utf8.Valid(got) {
			t.Errorf("Decode(%q) = %q, which is valid", file, got)
		}
	}
}

func TestYAMLNamesMisplacedNoBreakSpaces(t *testing.T) {
	// "~" stands for a no-break space. Line 0 means that it is part of a text.
	for text, line := range map[string]int{
		"a: b\nname:~x\n":                    2,
		"name: ~x\n":                         1,
		"name:~ x\n":                         1,
		"vendor:~\n  name: x\n":              1,
		"vendor:\n~~name: x\n":               2,
		"vendor:\n  a: b\n ~name: x\n":       3,
		"vendor:\n  a: b\n   ~name: x\n":     3,
		"list:\n  -~a\n":                     2,
		"list:\n  - name:~x\n":               2,
		"list:\n  - a: b\n    name:~x\n":     3,
		"vendor: {a: b, name:~x}\n":          1,
		"text: |\n  one\nname:~x\n":          3,
		"text: |\n  one\n~~two\n":            3,
		"a: b\n~\nc: d\n":                    2,
		"{\n  \"a\":~\"b\"\n}\n":             2,
		"name: 10~km\n":                      0,
		"name: Attention~:~ici\n":            0,
		"name: \"~note:~x\"\n":               0,
		"name: one\n  note:~two\n":           0,
		"text: |\n  ~one\n\n  note:~a: b\n":  0,
		"text:\n  \"one\n  note:~two\"\n":    0,
		"list:\n  - Note:~x\n":               0,
		"list:\n  - >\n    note:~x\n":        0,
		"# note:~x\na: b  # note:~x\n":       0,
		"vendor: {name: \"a, note:~x\"}\n":   0,
		"{\"a\":\"it's \\\", note:~x\"}\n":   0,
		"vendor: {name: a~b, country: DK}\n": 0,
	} {
		for _, space := range []string{"\u00a0", "\u202f"} {
			file := strings.ReplaceAll(text, "~", space)
			got, err := textfile.YAML([]byte(file))
			named, _ := errors.AsType[*textfile.LineError](err)
			if line == 0 && string(got) != file {
				t.Errorf("YAML(%q) = %q, %v, want it unchanged", file, got, err)
			}
			if line != 0 && (named == nil || named.Line != line || !strings.Contains(named.Problem, "no-break space")) {
				t.Errorf("YAML(%q) = %v, want a no-break space on line %d", file, err, line)
			}
		}
	}
}

func TestT43CarriageReturnHidesNoYAML(t *testing.T) {
	if got, err := textfile.YAML([]byte("a: b\nc: hidden\r# shown\n")); err == nil {
		t.Errorf("YAML = %q, want an error", got)
	}
	for how, file := range mailed.Forms([]byte("a: b\nc: d\n")) {
		if got, err := textfile.YAML(file); err != nil || string(bytes.TrimSpace(got)) != "a: b\nc: d" {
			t.Errorf("%s: YAML = %q, %v", how, got, err)
		}
	}
}

// FuzzLines holds that only white space and byte order marks leave a text in UTF-8.
func FuzzLines(f *testing.F) {
	for _, file := range mailed.Forms([]byte("a: b\n\n- c:\u00a0d\n")) {
		f.Add(file)
	}
	letters := func(b []byte) string {
		return strings.Join(strings.Fields(strings.ReplaceAll(string(b), "\ufeff", "")), "")
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		before := bytes.Clone(file)
		got := textfile.Lines(file)
		_, _ = textfile.YAML(file)
		textfile.Head(file)
		if !bytes.Equal(file, before) {
			t.Fatalf("the input %q became %q", before, file)
		}
		if utf8.Valid(file) && !bytes.Contains(file, []byte{0}) && letters(got) != letters(file) {
			t.Errorf("Lines(%q) = %q", file, got)
		}
	})
}
