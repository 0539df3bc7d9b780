package textfile

import (
	"bytes"
	"encoding/binary"
	"unicode"
	"unicode/utf16"

	xunicode "golang.org/x/text/encoding/unicode"
)

const byteOrderMark = '\ufeff'

// Decode returns a text in UTF-8, without a byte order mark, and with "\n" for every line end.
// The result may share memory with b, which is never changed.
func Decode(b []byte) []byte { return unixLines(toUTF8(b)) }

// Trim is Decode, and also removes blank lines and other white space around the text.
func Trim(b []byte) []byte { return bytes.TrimFunc(Decode(b), isBlank) }

func isBlank(r rune) bool { return unicode.IsSpace(r) || r == byteOrderMark }

// Lines is Trim, and then ends the text with one newline. In JSON it also removes white space at
// the end of each line, where no string can be open. In other formats that space may be signed.
func Lines(b []byte) []byte {
	text := Trim(b)
	out := make([]byte, 0, len(text)+1)
	if !bytes.HasPrefix(text, []byte("{")) {
		return append(append(out, text...), '\n')
	}
	for line := range bytes.Lines(text) {
		out = append(append(out, bytes.TrimRightFunc(line, isBlank)...), '\n')
	}
	return out
}

// Head is Trim for the first bytes of a file, which may end in the middle of a character.
func Head(b []byte) []byte {
	if order := utf16Order(b); order != nil {
		b = b[:len(b)&^1]
		for len(b) > 0 && utf16.IsSurrogate(rune(order.Uint16(b[len(b)-2:]))) {
			b = b[:len(b)-2]
		}
	}
	return Trim(b)
}

// MaxSaved returns how many bytes a file that begins with head may have, if it holds a text of at
// most limit bytes. It leaves room for UTF-16, carriage returns and some blank lines.
func MaxSaved(head []byte, limit int64) int64 {
	const slack = 4 << 10
	if utf16Order(head) != nil {
		return 2 * (limit + slack)
	}
	return limit + slack
}

// utf16Order returns the byte order of a text in UTF-16, or nil for any other. Without a byte
// order mark, the zero byte of a first character in ASCII gives it away (YAML 1.2, section 5.2).
func utf16Order(b []byte) binary.ByteOrder {
	switch {
	case len(b) < 2:
		return nil
	case b[0] == 0xff && b[1] == 0xfe, b[0] != 0 && b[1] == 0:
		return binary.LittleEndian
	case b[0] == 0xfe && b[1] == 0xff, b[0] == 0 && b[1] != 0:
		return binary.BigEndian
	}
	return nil
}

func toUTF8(b []byte) []byte {
	if text, ok := fromUTF16(b); ok {
		b = text
	}
	return bytes.TrimPrefix(b, []byte(string(byteOrderMark)))
}

// fromUTF16 reports false for damaged UTF-16 too. A replacement character in place of the damage
// could pass for text, whereas every parser refuses the bytes as they are.
func fromUTF16(b []byte) (text []byte, ok bool) {
	order := utf16Order(b)
	if order == nil || len(b)%2 != 0 {
		return nil, false
	}

	codec := xunicode.UTF16(xunicode.LittleEndian, xunicode.IgnoreBOM)
	if order == binary.BigEndian {
		codec = xunicode.UTF16(xunicode.BigEndian, xunicode.IgnoreBOM)
	}
	text, err := codec.NewDecoder().Bytes(b)
	if err != nil {
		return nil, false
	}
	again, err := codec.NewEncoder().Bytes(text)
	return text, err == nil && bytes.Equal(again, b)
}

// unixLines replaces CR and CR LF with LF. It also takes CR CR LF for one line end, which is what
// a second conversion makes of a file from Windows.
func unixLines(b []byte) []byte {
	if !bytes.Contains(b, []byte("\r")) {
		return b
	}
	out := make([]byte, 0, len(b))
	for i := 0; i < len(b); i++ {
		if b[i] != '\r' {
			out = append(out, b[i])
		} else if !bytes.HasPrefix(b[i+1:], []byte("\n")) && !bytes.HasPrefix(b[i+1:], []byte("\r\n")) {
			out = append(out, '\n')
		}
	}
	return out
}
