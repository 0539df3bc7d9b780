package reference

import (
	"cmp"
	"fmt"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const settingsOpening = "# Configuration: the keys of node.yaml and cityproof.yaml\n\n" +
	"`node.yaml` configures a node, and [cityproof.yaml](#cityproofyaml) an officer's folder. In both, an unknown key is an error.\n" +
	"This page is generated from the code and from [the example file](../../deploy/node.example.yaml).\n\n" +
	"## node.yaml\n\n" +
	"`cityproof-node init` writes a short file, and `cityproof-node check --config FILE` says what is wrong with one.\n" +
	"Relative paths start at the file's folder. A duration is written like `30s` or `12h`. `http.listen` means the key `listen` below `http`.\n"

// noDefault has the keys whose value in the example is not their default.
var noDefault = map[string]string{"members.city": "required", "members.url": "required", "anchor.quiet": "`0s`"}

// Settings returns the page with the keys of node.yaml and cityproof.yaml.
func Settings(t *testing.T) string {
	text := read(t, filepath.Join(testenv.Root(t), "deploy", "node.example.yaml"))
	shown, err := config.Parse([]byte(text), "/node")
	if err != nil {
		t.Fatal(err)
	}
	city := shown.Members[0]
	defaults, err := config.Parse(fmt.Appendf(nil, "members: [{city: %q, url: %q}]", city.City, city.URL), "/node")
	if err != nil {
		t.Fatal(err)
	}
	header := tableHeader("key", "type", "default", "meaning")
	var singles, sections strings.Builder
	for _, s := range settingsOf(t, readExample(text), "", reflect.ValueOf(*shown), reflect.ValueOf(*defaults)) {
		line := row("`"+s.key+"`", s.kind, s.preset, s.meaning)
		switch {
		case strings.Contains(s.key, "."):
			sections.WriteString(line)
		case s.kind == "section":
			fmt.Fprintf(&sections, "\n### %s\n\n%s\n%s", s.key, s.meaning, header)
		case s.kind == "list of sections":
			fmt.Fprintf(&sections, "\n### %s\n\n%s It is a list, and each item has these keys.\n%s", s.key, s.meaning, header)
		default:
			singles.WriteString(line)
		}
	}
	return settingsOpening + sections.String() + "\n### Keys outside the sections\n" + header + singles.String() + workspaceKeys(t)
}

// setting is a key of node.yaml, described in Markdown.
type setting struct{ key, kind, preset, meaning string }

// settingsOf lists the keys of a struct, which shown has as the example fills it, and defaults as
// the shortest file does.
func settingsOf(t *testing.T, example map[string]exampleKey, prefix string, shown, defaults reflect.Value) []setting {
	var all []setting
	page := regexp.MustCompile(`docs/([a-z/-]+\.md)`)
	for f, value := range shown.Fields() {
		if !f.IsExported() || f.Tag.Get("yaml") == "-" || f.Tag.Get("example") == "-" {
			continue
		}
		key := prefix + f.Tag.Get("yaml")
		if example[key].comment == "" {
			t.Errorf("deploy/node.example.yaml has no comment over %s", key)
		}
		all = append(all, setting{
			key: key, kind: kindOf(f.Type), preset: cmp.Or(noDefault[key], example[key].code()),
			meaning: page.ReplaceAllString(plain(example[key].comment), "[$1](../$1)"),
		})
		preset := defaults.FieldByIndex(f.Index)
		if value.Kind() == reflect.Slice && preset.Len() > 0 {
			value, preset = value.Index(0), preset.Index(0)
		}
		if value.Kind() == reflect.Struct {
			all = append(all, settingsOf(t, example, key+".", value, preset)...)
		} else if !preset.IsZero() && !reflect.DeepEqual(value.Interface(), preset.Interface()) {
			t.Errorf("deploy/node.example.yaml has %s: %v, want the default %v", key, value, preset)
		}
	}
	return all
}

func kindOf(typ reflect.Type) string {
	switch {
	case typ == reflect.TypeFor[config.Duration]():
		return "duration"
	case typ == reflect.TypeFor[config.Period]():
		return "duration or off"
	case typ.Kind() == reflect.Slice:
		return "list of " + kindOf(typ.Elem()) + "s"
	}
	names := map[reflect.Kind]string{reflect.Struct: "section", reflect.String: "text", reflect.Bool: "true or false"}
	return cmp.Or(names[typ.Kind()], "number")
}

// workspaceKeys describes the keys that shorthand.ParseWorkspace takes, by their fields' comments.
func workspaceKeys(t *testing.T) string {
	source := read(t, filepath.Join(testenv.Root(t), "internal/drafting/shorthand/workspace.go"))
	list := regexp.MustCompile(`var workspaceKeys = \[\]string\{"(.*)"\}`).FindStringSubmatch(source)
	if list == nil {
		t.Fatal("workspace.go has no line with workspaceKeys")
	}
	var b strings.Builder
	b.WriteString("\n## cityproof.yaml\n\nThis file holds the defaults for the [records](../shorthand.md) beside it.\n")
	b.WriteString(tableHeader("key", "type", "meaning"))
	for key := range strings.SplitSeq(list[1], `", "`) {
		field := regexp.MustCompile(`(?mi)^\t` + key + ` +(\S+) +// (.*)`).FindStringSubmatch(source)
		if field == nil {
			t.Fatalf("shorthand.Workspace has no field with a comment for the key %s", key)
		}
		kind := "text"
		if _, group, isGroup := strings.Cut(field[1], "."); isGroup {
			kind = "[" + group + "](shorthand-keys.md)"
		}
		b.WriteString(row("`"+key+"`", kind, plain(field[2])))
	}
	return b.String()
}
