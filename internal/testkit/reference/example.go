package reference

import "strings"

// exampleKey is a key of deploy/node.example.yaml: its value as written, and the comment over it.
type exampleKey struct{ value, comment string }

// code returns the value in Markdown, or nothing if it is empty.
func (k exampleKey) code() string {
	if strings.Trim(k.value, `"[]`) == "" {
		return ""
	}
	return "`" + k.value + "`"
}

// readExample returns the keys by their paths, such as members.keys.tls. Each must have one line.
func readExample(text string) map[string]exampleKey {
	type level struct {
		indent int
		prefix string
	}
	keys, above, comment := map[string]exampleKey{}, []level{{indent: -1}}, ""
	for line := range strings.Lines(text) {
		content := strings.TrimLeft(line, " -")
		if rest, isComment := strings.CutPrefix(content, "#"); isComment {
			comment += rest
			continue
		}
		if name, value, isKey := strings.Cut(content, ":"); isKey {
			indent := len(line) - len(content)
			for above[len(above)-1].indent >= indent {
				above = above[:len(above)-1]
			}
			path := above[len(above)-1].prefix + name
			keys[path] = exampleKey{strings.TrimSpace(value), comment}
			above = append(above, level{indent, path + "."})
		}
		comment = ""
	}
	return keys
}
