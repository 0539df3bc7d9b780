package shorthand_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

const (
	guide   = "../../../docs/shorthand.md"
	keyList = "../../../docs/generated/shorthand-keys.md"
)

const keyListOpening = `# The keys of shorthand

This page is generated from the tables by which Cityproof reads a record.
[Shorthand](../shorthand.md) explains how to write a record with these keys.
`

// TestGeneratedReference holds the reference that officers read to the tables.
func TestGeneratedReference(t *testing.T) {
	want := keyListOpening + reference(t)
	if *update {
		if err := os.WriteFile(keyList, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	data, err := os.ReadFile(keyList)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, string(data)); diff != "" {
		t.Errorf("docs/generated/shorthand-keys.md is stale; run go generate ./internal/testkit/reference (-want +got):\n%s", diff)
	}
}

// TestFormatDocumentExamples reads the three examples in docs/shorthand.md.
func TestFormatDocumentExamples(t *testing.T) {
	data, err := os.ReadFile(guide)
	if err != nil {
		t.Fatal(err)
	}
	blocks := strings.Split(string(data), "```yaml\n")[1:]
	if len(blocks) != 3 {
		t.Fatalf("%d examples, want 3", len(blocks))
	}
	var read [][]*draft.Draft
	for _, b := range blocks {
		text, _, _ := strings.Cut(b, "```")
		drafts, err := parse(t, text)
		if err != nil {
			t.Fatal(err)
		}
		read = append(read, drafts)
	}
	if len(read[0]) != 2 || len(read[1]) != 1 {
		t.Fatalf("%d and %d drafts, want 2 and 1", len(read[0]), len(read[1]))
	}
	if s := read[2][0].Body.GetNotice().GetSighting(); s.GetGround() == 0 || s.GetPoint().GetLatitudeE7() != 521173000 {
		t.Errorf("the third example has the sighting %v", s)
	}
	use := read[0][1].Body
	use.GetDataUse().GetRefusal().Citation = new(string)
	if err := shorthand.Amend(read[1][0], use, workspace(t), examples); err != nil {
		t.Error(err)
	}
}

func reference(t *testing.T) string {
	var b strings.Builder
	b.WriteString("\n## Keys\n\n")
	b.WriteString("Each group begins with its short names, and gives in brackets the field that each of them sets.\n")
	b.WriteString("The fields follow under their full names. A capitalised word in the last column names another group.\n\n")
	b.WriteString("| in | key | takes |\n|---|---|---|\n")
	for _, name := range messages(t) {
		if slices.Contains([]string{"LocalizedText", "Text"}, name) {
			continue
		}
		in := "**" + name + "**"
		row := func(key, takes string) {
			fmt.Fprintf(&b, "| %s | %s | %s |\n", in, key, takes)
			in = ""
		}
		md := newMessage(t, name).ProtoReflect().Descriptor()
		hidden := map[string]bool{}
		for _, s := range shorthand.ShortTable() {
			if s.In() != name {
				continue
			}
			hidden[s.Key()] = true
			key, takes := "`"+s.Key()+"`", s.About()
			if !s.HasReader() {
				takes = strings.TrimSuffix(kindOf(md.Fields().ByName(protoreflect.Name(s.To()[0])))+"; "+takes, "; ")
			}
			if s.To()[0] != s.Key() {
				key += " (" + s.To()[0] + ")"
			}
			row(key, takes)
		}
		for i := range md.Fields().Len() {
			fd := md.Fields().Get(i)
			if o := fd.ContainingOneof(); hidden[string(fd.Name())] || fd.Name() == "nonce" || o != nil && !o.IsSynthetic() {
				continue
			}
			row("`"+string(fd.Name())+"`", kindOf(fd))
		}
	}
	return b.String()
}

// kindOf says what a field takes.
func kindOf(fd protoreflect.FieldDescriptor) string {
	rules := declaration.RulesOf(fd)
	what := ""
	switch fd.Kind() {
	case protoreflect.BoolKind:
		what = "yes or no"
	case protoreflect.EnumKind:
		words, _ := shorthand.EnumWords(fd.Enum())
		what = strings.Join(words, ", ")
	case protoreflect.Int32Kind, protoreflect.Uint32Kind:
		what = "a whole number"
	case protoreflect.BytesKind:
		what = "a hash in hexadecimal or base64"
	case protoreflect.MessageKind:
		what = string(fd.Message().Name())
		if what == "LocalizedText" {
			what = "a text"
		}
		if what == "Term" {
			what = "a code"
			var schemes []string
			for _, s := range rules.GetSchemes() {
				schemes = append(schemes, strings.TrimPrefix(s.String(), "SCHEME_"))
			}
			if len(schemes) > 0 {
				what += " of " + strings.Join(schemes, ", ")
			}
		}
	default:
		what = stringKind(rules.GetFormat())
	}
	if fd.IsList() {
		what += "; one or a list"
	}
	return what
}

func stringKind(f declarationv1.Format) string {
	switch f {
	case declarationv1.Format_FORMAT_UNSPECIFIED:
		return "words"
	case declarationv1.Format_FORMAT_SUBJECT:
		return "a nickname or number"
	case declarationv1.Format_FORMAT_CONTACT:
		return "a role's mailbox or telephone number"
	}
	return "a " + strings.ReplaceAll(strings.ToLower(strings.TrimPrefix(f.String(), "FORMAT_")), "_", " ")
}
