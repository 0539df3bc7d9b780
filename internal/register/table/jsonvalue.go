package table

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"iter"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// A value is the text of one JSON value that encoding/json has found valid. It is walked where it
// lies: a tree of maps would take ten times the file's size, and lose the order of keys, repeated
// keys and the digits of numbers. A nil value stands for one that is absent.
type value []byte

const (
	jsonSpace = " \t\r\n"
	// maxDepth bounds nesting, as each level walks the text below it once more.
	maxDepth = 64
)

var jsonStart = lazy.Regexp(`^\x1e?(\{\s*(["}]|$)|\[\s*([\[\]{"]|$|(-?\d[\d.eE+-]*|null|true|false)\s*(,|\]\s*$)))`)

// looksLikeJSON tells JSON from separated text whose first head is "[id]".
func looksLikeJSON(text []byte) bool { return jsonStart.Match(text[:min(len(text), 4096)]) }

var preamble = lazy.Regexp("^(\\s*(```|//|#).*\n)+\\s*")

// unwrapJSON removes comments above JSON, and the fence of Markdown around it. Its lines keep their
// numbers. Other text is returned as it is.
func unwrapJSON(text []byte) []byte {
	before := preamble.Find(text[:min(len(text), 4096)])
	if before == nil || !looksLikeJSON(text[len(before):]) {
		return text
	}
	body := bytes.TrimRight(text[len(before):], jsonSpace+"`")
	return append(bytes.Repeat([]byte("\n"), bytes.Count(before, []byte("\n"))), body...)
}

// documents splits text into the JSON values that follow each other in it.
func documents(text []byte) ([]value, error) {
	var docs []value
	for rest := text; ; {
		// RFC 8142 puts a record separator before each document.
		rest = bytes.TrimLeft(rest, jsonSpace+"\x1e\ufeff")
		if len(rest) == 0 {
			return docs, nil
		}
		start := len(text) - len(rest)
		size, depth := measure(rest)
		doc := rest[:max(size, 1)]
		if depth > maxDepth {
			return nil, fmt.Errorf("line %d: the JSON is nested deeper than the limit of %d", lineAt(text, start), maxDepth)
		}
		if !json.Valid(doc) {
			return nil, syntaxError(text, start, doc)
		}
		if len(docs) == maxLines {
			return nil, errRows
		}
		docs = append(docs, doc)
		rest = rest[len(doc):]
	}
}

func syntaxError(text []byte, start int, doc []byte) error {
	var syntax *json.SyntaxError
	err := json.Unmarshal(doc, new(json.RawMessage))
	if !errors.As(err, &syntax) {
		return fmt.Errorf("reading JSON: %w", err)
	}
	at := start + int(syntax.Offset)
	if at >= len(text) && !bytes.ContainsAny(doc[len(doc)-1:], "]}") || syntax.Error() == "unexpected end of JSON input" {
		return fmt.Errorf("the JSON ends in the middle, at line %d: the file is cut short; get it again", lineAt(text, at))
	}
	return fmt.Errorf("line %d is not valid JSON: %w", lineAt(text, max(at-1, 0)), err)
}

// measure returns the length and the depth of the value at the start of text, which need not be
// valid.
func measure(text []byte) (size, deepest int) {
	depth := 0
	for i := 0; i < len(text); i++ {
		switch text[i] {
		case '"':
			for i++; i < len(text) && text[i] != '"'; i++ {
				if text[i] == '\\' {
					i++
				}
			}
			if depth == 0 {
				return min(i+1, len(text)), deepest
			}
		case '{', '[':
			depth++
			deepest = max(deepest, depth)
		case '}', ']':
			depth--
			if depth <= 0 {
				return i + 1 + depth, deepest
			}
		case ',', ' ', '\t', '\r', '\n':
			if depth == 0 {
				return i, deepest
			}
		}
	}
	return len(text), deepest
}

func (v value) isObject() bool { return len(v) > 0 && v[0] == '{' }
func (v value) isList() bool   { return len(v) > 0 && v[0] == '[' }
func (v value) isString() bool { return len(v) > 0 && v[0] == '"' }
func (v value) isNull() bool   { return len(v) == 0 || v[0] == 'n' }
func (v value) isNumber() bool { return len(v) > 0 && (v[0] == '-' || v[0] >= '0' && v[0] <= '9') }

// cut returns the next value inside a list or an object, or nil at its end, and what follows.
func cut(rest []byte) (value, []byte) {
	for rest[0] <= ' ' || rest[0] == ',' || rest[0] == ':' {
		rest = rest[1:]
	}
	if rest[0] == ']' || rest[0] == '}' {
		return nil, nil
	}
	size, _ := measure(rest)
	return rest[:size], rest[size:]
}

// items yields the items of a list, and nothing for another value.
func (v value) items() iter.Seq[value] {
	return func(yield func(value) bool) {
		if !v.isList() {
			return
		}
		for item, rest := cut(v[1:]); item != nil && yield(item); {
			item, rest = cut(rest)
		}
	}
}

// first returns the first item of a list that is not null.
func (v value) first() value {
	for item := range v.items() {
		if !item.isNull() {
			return item
		}
	}
	return nil
}

// members yields the keys and values of an object, and nothing for another value.
func (v value) members() iter.Seq2[[]byte, value] {
	return func(yield func([]byte, value) bool) {
		if !v.isObject() {
			return
		}
		for key, rest := cut(v[1:]); key != nil; key, rest = cut(rest) {
			var member value
			member, rest = cut(rest)
			if !yield(key.text(), member) {
				return
			}
		}
	}
}

func (v value) get(name string) value {
	for key, member := range v.members() {
		if string(key) == name {
			return member
		}
	}
	return nil
}

// text returns a string without its quotes and escapes, nothing for null, and the rest as written.
func (v value) text() []byte {
	switch {
	case v.isNull():
		return nil
	case !v.isString():
		return v
	case bytes.IndexByte(v, '\\') < 0:
		return v[1 : len(v)-1]
	}
	var s string
	if err := json.Unmarshal(v, &s); err != nil {
		panic("table: a valid JSON string does not decode: " + err.Error())
	}
	return []byte(s)
}

func (v value) is(s string) bool { return v.isString() && string(v.text()) == s }
