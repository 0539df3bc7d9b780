package mailed

import (
	"encoding/binary"
	"strings"
	"unicode/utf16"
)

// Forms returns a file in each way of saving it, by a name that can be part of a file's name.
func Forms(file []byte) map[string][]byte {
	const mark = "\ufeff"
	text := string(file)
	windows := strings.ReplaceAll(text, "\n", "\r\n")
	return map[string][]byte{
		"same":          file,
		"crlf":          []byte(windows),
		"crcrlf":        []byte(strings.ReplaceAll(text, "\n", "\r\r\n")),
		"cr":            []byte(strings.ReplaceAll(text, "\n", "\r")),
		"bom":           []byte(mark + text),
		"more-newlines": []byte(text + "\n\n"),
		"no-newline":    []byte(strings.TrimRight(text, "\n")),
		"blank-lines":   []byte("\r\n\n" + text),
		"powershell":    UTF16(binary.LittleEndian, mark+windows+"\r\n"),
		"utf-16be":      UTF16(binary.BigEndian, mark+windows),
		"utf-16-no-bom": UTF16(binary.LittleEndian, text),
	}
}

// UTF16 encodes a text. It adds no byte order mark.
func UTF16(order binary.AppendByteOrder, text string) []byte {
	var b []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		b = order.AppendUint16(b, unit)
	}
	return b
}
