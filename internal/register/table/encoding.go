package table

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

const utf8Mark = "\xef\xbb\xbf"

// A charset is an encoding that a person can name, or that a file declares.
type charset struct {
	name  string // "" for one that only a file can declare
	codec encoding.Encoding
	// mark is the byte order mark of a form of Unicode.
	mark string
	// countries and languages say where a code page is the usual one.
	countries, languages string
}

var (
	utf8Charset = &charset{name: "utf-8", codec: unicode.UTF8, mark: utf8Mark}
	utf16LE     = &charset{name: "utf-16", codec: unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), mark: "\xff\xfe"}
	utf16BE     = &charset{name: "utf-16be", codec: unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), mark: "\xfe\xff"}
	utf32LE     = &charset{name: "utf-32", codec: utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM), mark: "\xff\xfe\x00\x00"}
	utf32BE     = &charset{name: "utf-32be", codec: utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM), mark: "\x00\x00\xfe\xff"}
)

// unicodeForms has UTF-32 before UTF-16, whose mark is the beginning of the other's.
var unicodeForms = []*charset{
	utf8Charset,
	utf32LE,
	utf32BE,
	utf16LE,
	utf16BE,
}

// codePages begins with the one for all countries that no other lists.
var codePages = []*charset{
	{name: "cp1252", codec: charmap.Windows1252, languages: "en es fr nl de pt it"},
	{name: "cp1250", codec: charmap.Windows1250, countries: "PL CZ SK HU SI HR RO BA AL ME MD RS", languages: "pl cs sk hu sl hr ro bs sq"},
	{name: "cp1251", codec: charmap.Windows1251, countries: "RU UA BY BG MK RS KZ KG TJ MN", languages: "ru uk be bg mk sr kk"},
	{name: "cp1253", codec: charmap.Windows1253, countries: "GR CY", languages: "el"},
	{name: "cp1254", codec: charmap.Windows1254, countries: "TR AZ", languages: "tr az"},
	{name: "cp1255", codec: charmap.Windows1255, countries: "IL", languages: "he"},
	{name: "cp1256", codec: charmap.Windows1256, countries: "SA AE EG IQ JO KW LB LY MA DZ TN OM QA BH SY YE SD PS MR IR PK AF", languages: "ar fa ur"},
	{name: "cp1257", codec: charmap.Windows1257, countries: "EE LV LT", languages: "et lv lt"},
	{name: "cp1258", codec: charmap.Windows1258, countries: "VN", languages: "vi"},
	{name: "cp874", codec: charmap.Windows874, countries: "TH", languages: "th"},
	{name: "cp932", codec: japanese.ShiftJIS, countries: "JP", languages: "ja"},
	{name: "cp949", codec: korean.EUCKR, countries: "KR KP", languages: "ko"},
	{name: "cp936", codec: simplifiedchinese.GB18030, countries: "CN SG", languages: "zh"},
	{name: "cp950", codec: traditionalchinese.Big5, countries: "TW HK MO", languages: "zh-hant"},
	{name: "euc-jp", codec: japanese.EUCJP, countries: "JP", languages: "ja"},
	{name: "macintosh", codec: charmap.Macintosh},
}

// Encodings returns the names for Options.Encoding.
func Encodings() []string {
	var names []string
	for _, c := range slices.Concat(unicodeForms, codePages) {
		names = append(names, c.name)
	}
	return names
}

// aliases has the usual names that neither a page's number nor the WHATWG's list of labels covers.
var aliases = map[string]string{
	"utf8sig": "utf8", "utf8bom": "utf8", "cp65001": "utf8", "utf16le": "utf16", "ucs2": "utf16", "utf32le": "utf32",
	"gbk": "cp936", "gb2312": "cp936", "euccn": "cp936", "uhc": "cp949", "macroman": "macintosh", "latin1": "cp1252",
}

// charsetNamed returns the encoding that has a name of Encodings, or an alias of one.
func charsetNamed(name string) (*charset, error) {
	label := strings.ReplaceAll(strings.ToLower(strings.TrimSpace(name)), "_", "-")
	bare := strings.ReplaceAll(label, "-", "")
	if usual, isAlias := aliases[bare]; isAlias {
		bare = usual
	}
	number := "cp" + strings.NewReplacer("cp", "", "windows", "", "win", "", "ms", "").Replace(bare)
	codec, _ := htmlindex.Get(label) // An unknown label gives nil, which no charset has.

	for _, c := range slices.Concat(unicodeForms, codePages) {
		if bare == strings.ReplaceAll(c.name, "-", "") || c.name == number || c.codec == codec {
			return c, nil
		}
	}
	return nil, fmt.Errorf("the encoding %q is not known; choose one of %s", name, strings.Join(Encodings(), ", "))
}

// declaredCharset returns the encoding that a label in a file stands for, or nil. A label that was
// read as ASCII can't be right about UTF-16 or UTF-32.
func declaredCharset(label string) *charset {
	label = strings.NewReplacer("ansi", "", "oem", "", "iso", "", "cp", "", " ", "").Replace(strings.ToLower(label))
	if _, part, ok := strings.Cut(label, "8859"); ok {
		label = "iso-8859-" + strings.Trim(part, "-_")
	}

	switch c, err := charsetNamed(label); {
	case c == utf8Charset || label == "65001":
		return utf8Charset
	case err == nil && c.mark != "":
		return nil
	case err == nil:
		return c
	}

	codec, err := htmlindex.Get(label)
	if err != nil {
		codec = map[string]encoding.Encoding{
			"437": charmap.CodePage437, "850": charmap.CodePage850, "852": charmap.CodePage852,
			"10000": charmap.Macintosh, "32768": charmap.Macintosh, "32769": charmap.Windows1252, // in an .xls
		}[label]
	}
	if codec == nil {
		return nil
	}
	return &charset{codec: codec}
}

// namedCharset returns the encoding of Options.Encoding, or nil.
func (o Options) namedCharset() (*charset, error) {
	if o.Encoding == "" {
		return nil, nil
	}
	return charsetNamed(o.Encoding)
}

var xmlDeclaration = lazy.Regexp(`^\s*<\?xml[^>]*encoding=["']([\w-]+)`)

// charsetOf returns the encoding of a text file. What the file proves counts before a name, because a
// saved name must not garble a file whose publisher has moved to Unicode.
func charsetOf(data []byte, opt Options) (*charset, error) {
	named, err := opt.namedCharset()
	if err != nil {
		return nil, err
	}
	for _, c := range unicodeForms {
		if bytes.HasPrefix(data, []byte(c.mark)) {
			return c, nil
		}
	}

	text := trimPadding(data)
	isWide := named != nil && named.mark != "" && bytes.IndexByte(text, 0) >= 0
	switch {
	case isWide:
		return named, nil
	case isBinary(text):
		return nil, askForWideEncoding(data)
	case isMostlyUTF8(text):
		return utf8Charset, nil
	case named != nil:
		return named, nil
	}

	if m := xmlDeclaration.FindSubmatch(text[:min(len(text), 200)]); m != nil {
		if declared := declaredCharset(string(m[1])); declared != nil && declared != utf8Charset {
			return declared, nil
		}
	}
	return nil, askForEncoding(text, opt)
}

// trimPadding removes the Ctrl-Z with which DOS ends a text, and the zeros with which some programs pad it.
func trimPadding(data []byte) []byte { return bytes.TrimRight(data, "\x1a\x00") }

// decode returns data as valid UTF-8 without a byte order mark, and the encoding's name.
func decode(data []byte, opt Options) ([]byte, string, error) {
	c, err := charsetOf(data, opt)
	if err != nil {
		return nil, "", err
	}
	if c.mark == "" || c == utf8Charset {
		data = trimPadding(data)
	} else if len(data)%2 == 1 { // A program that knows no UTF-16 has ended the last line.
		data = bytes.TrimSuffix(data, []byte("\n"))
	}

	text, bad := c.decode(data)
	if bad >= 0 && c == utf8Charset && isMostlyUTF8(data) {
		return nil, "", fmt.Errorf("the file's encoding is UTF-8, but line %d has bytes that are not; mend that line", lineAt(text, bad))
	}
	if at := c.findUTF8Line(data); at >= 0 {
		return nil, "", fmt.Errorf("the file mixes two encodings: line %d is UTF-8, and others are not; "+
			"save each part as UTF-8, and join them again", lineAt(data, at))
	}
	// Databases export a stray zero now and then. Many, or a run of them, are damage.
	const bytesPerZero = 500
	if zeros := bytes.Count(text, []byte{0}); bad < 0 && ((zeros-1)*bytesPerZero > len(text) || bytes.Contains(text, []byte{0, 0})) {
		bad = bytes.IndexByte(text, 0)
	}
	if bad >= 0 {
		return nil, "", fmt.Errorf("line %d has bytes that are no text in the encoding %v; "+
			"choose another encoding, or save the file again as UTF-8", lineAt(text, bad), c)
	}
	return bytes.TrimLeft(text, "\ufeff"), c.name, nil
}

func (c *charset) String() string {
	if c.name == "" {
		return fmt.Sprint(c.codec)
	}
	return c.name
}

// decode returns the text, and the offset in it of the first character that did not decode, or -1.
func (c *charset) decode(data []byte) ([]byte, int) {
	if c == utf8Charset && utf8.Valid(data) {
		return data, -1
	}
	text, err := c.codec.NewDecoder().Bytes(data)
	if err != nil {
		return nil, 0
	}

	// The decoders write U+FFFD for what they can't read, and controls for a page's bytes without a meaning.
	isUnicode := c.mark != ""
	bad := bytes.IndexFunc(text, func(r rune) bool { return r == utf8.RuneError || !isUnicode && r >= 0x80 && r < 0xa0 })
	if bad >= 0 && isUnicode { // Unicode may have U+FFFD itself.
		if again, err := c.codec.NewEncoder().Bytes(text); err == nil && bytes.Equal(again, data) {
			return text, -1
		}
	}
	return text, bad
}

// findUTF8Line returns the offset of the first line that has a code page's own letters in UTF-8, or -1. A page
// has a meaning for most bytes, so it would garble that line without an error.
func (c *charset) findUTF8Line(data []byte) int {
	if c.mark != "" {
		return -1
	}

	at := 0
	for line := range bytes.Lines(data) {
		if utf8.Valid(line) && c.hasOwnLetters(line) {
			return at
		}
		at += len(line)
	}
	return -1
}

// hasOwnLetters reports whether UTF-8 has letters of the page's script.
func (c *charset) hasOwnLetters(text []byte) bool {
	if page, isOneByte := c.codec.(*charmap.Charmap); isOneByte {
		return bytes.ContainsFunc(text, func(r rune) bool {
			_, isOwn := page.EncodeRune(r)
			return r >= utf8.RuneSelf && isOwn || r >= 'À' && r <= 'ž' // Latin letters turn up in every country.
		})
	}

	// The letters of East Asia take three bytes. A short word in one of its pages can look like two of them.
	const fewest = 3
	letters := 0
	for _, r := range string(text) {
		if utf8.RuneLen(r) == 3 {
			letters++
		}
	}
	return letters >= fewest
}

// isBinary reports more control bytes than a damaged text has.
func isBinary(data []byte) bool {
	start := data[:min(len(data), 4096)]
	controls := 0
	for _, c := range start {
		if c < '\t' || c > '\r' && c < 0x1a {
			controls++
		}
	}
	return controls*25 > len(start) && controls > 1
}

// isMostlyUTF8 reports UTF-8, also if a few of its bytes are broken. A code page would take those
// bytes, and garble all the other letters in silence.
func isMostlyUTF8(data []byte) bool {
	if utf8.Valid(data) {
		return true
	}

	whole, broken := 0, 0
	for len(data) > 0 {
		r, size := utf8.DecodeRune(data)
		if size > 1 {
			whole++
		} else if r == utf8.RuneError {
			broken++
		}
		data = data[size:]
	}
	return whole >= 4*broken
}

// lineAt returns the line, from 1, of the byte at an offset.
func lineAt(text []byte, offset int) int {
	count := func(s string) int { return bytes.Count(text[:offset], []byte(s)) }
	return 1 + count("\n") + count("\r") - count("\r\n")
}
