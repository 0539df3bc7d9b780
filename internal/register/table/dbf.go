package table

import (
	"bytes"
	"cmp"
	"fmt"
	"strings"
	"time"

	"golang.org/x/text/encoding"
)

const (
	dbfNameWidth = 10
	dbfDeleted   = '*'
)

// A dbf is the dBase table of a Shapefile.
type dbf struct {
	packer
	fields  []dbfField
	records [][]byte
	driver  int // the header's hint at the code page
	decoder *encoding.Decoder
}

type dbfField struct {
	name            []byte
	kind, at, width int
}

func (f dbfField) in(record []byte) []byte { return unpad(record[f.at : f.at+f.width]) }

func unpad(text []byte) []byte {
	text, _, _ = bytes.Cut(text, []byte{0})
	return bytes.TrimRight(text, " ")
}

func openDBF(data []byte) (*dbf, error) {
	const block = 32 // bytes of the header, and of each field's description
	c := cursor{rest: data}
	count, start, width := c.skip(4).number(4), c.number(2), c.number(2)
	d := &dbf{driver: c.skip(17).number(1)}
	fields, at := cursor{rest: c.skip(2).take(start - block)}, 1
	for ; len(fields.rest) >= block && fields.rest[0] != '\r'; fields.skip(15) {
		f := dbfField{unpad(fields.take(dbfNameWidth + 1)), fields.number(1), at, fields.skip(4).number(1)}
		if at += f.width; f.width == 0 {
			continue
		}
		if !strings.ContainsRune("CNFDL", rune(f.kind)) { //nolint:gosec // one byte
			return nil, &RefusedError{fmt.Sprintf("a Shapefile with the memo or binary column %q", f.name), asLayer}
		}
		d.fields = append(d.fields, f)
	}
	switch {
	case c.broken || at > width || count > len(c.rest)/width:
		return nil, damagedLayer("Shapefile's .dbf")
	case count > MaxRows:
		return nil, errRows
	case len(d.fields) > MaxColumns:
		return nil, errColumns
	}
	for range count {
		d.records = append(d.records, c.take(width))
	}
	return d, nil
}

// driverPages has the code pages of the usual language drivers. Those for "ANSI" are missing,
// because programs write them whatever the text is.
var driverPages = map[int]string{
	0x01: "437", 0x02: "850", 0x13: "932", 0x26: "866", 0x4d: "936", 0x4e: "949", 0x4f: "950", 0x50: "874", 0x64: "852", 0x65: "866",
	0x78: "950", 0x79: "949", 0x7a: "936", 0x7b: "932", 0x7c: "874", 0xc8: "1250", 0xc9: "1251", 0xca: "1254", 0xcb: "1253", 0xcc: "1257",
}

// findEncoding sets the decoder, and returns the name for Table.Encoding.
func (d *dbf) findEncoding(cpg string, opt Options) (string, error) {
	const enough = 1 << 20
	var sample []byte
	for _, f := range d.fields {
		sample = append(append(sample, f.name...), '\t')
	}
	for i := 0; i < len(d.records) && len(sample) < enough; i++ {
		for _, f := range d.fields {
			if text := f.in(d.records[i]); !isASCII(text) {
				sample = append(append(sample, text...), '\t')
			}
		}
	}

	named, err := opt.namedCharset()
	if err != nil {
		return "", err
	}
	c := cmp.Or(named, declaredCharset(cmp.Or(cpg, driverPages[d.driver])))
	if isMostlyUTF8(sample) { // Programs write it under any label.
		c = utf8Charset
	}
	if c == nil {
		return "", askForEncoding(sample, opt)
	}
	d.decoder = c.codec.NewDecoder()
	return c.name, nil
}

// text decodes a name or a cell. One that fills its width may have been cut inside a character.
func (d *dbf) text(raw []byte, width int) []byte {
	if isASCII(raw) {
		return raw
	}
	text, err := d.decoder.Bytes(raw)
	if len(raw) >= width && width >= dbfNameWidth {
		text = bytes.TrimSuffix(text, []byte("\ufffd"))
	}
	if d.err == nil && (err != nil || bytes.Contains(text, []byte("\ufffd")) && !bytes.HasPrefix(raw, text)) {
		d.err = fmt.Errorf("the Shapefile's text %q does not fit its encoding; choose another encoding, or correct its .cpg", text)
	}
	return text
}

func (d *dbf) addCells(record []byte) {
	for col, f := range d.fields {
		text := tidy(d.text(f.in(record), f.width))
		switch {
		case f.kind == 'C':
		case len(bytes.Trim(text, "*?")) == 0, f.kind == 'D' && len(bytes.Trim(text, "0")) == 0: // no value
			continue
		case f.kind == 'L':
			text = fmt.Append(nil, bytes.ContainsAny(text, "TtYy1"))
		case f.kind == 'D':
			if day, err := time.Parse("20060102", string(text)); err == nil {
				text = []byte(formatMoment(day))
			}
		case bytes.ContainsAny(text, ".eE"): // A whole number keeps all its digits.
			text = numberFormat{}.appendNumber(nil, text, false)
		}
		d.add(col, text)
	}
}
