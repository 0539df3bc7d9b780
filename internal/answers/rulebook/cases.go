package rulebook

import (
	"encoding/base64"
	"errors"
	"fmt"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// The world of every test case. docs/reference/rule-book.md describes the syntax.
const (
	caseAdmitted    = "2025-01-01"
	caseLogged      = "2026-01-10" // the day of a line that names none
	caseToday       = "2026-11-14"
	caseCity        = "nl-town"
	caseBystander   = "jp-other"
	caseSecretariat = "xx-secretariat"
)

// testCase is some entries, and the marks that they must give.
type testCase struct {
	title   string
	entries []index.Invented
	want    []string
}

// judged returns the member that the rule's cases are about.
func (r *Rule) judged() string {
	if r.ForSecretariat() {
		return caseSecretariat
	}
	return caseCity
}

func (r *Rule) parseCases() ([]*testCase, error) {
	var all []*testCase
	for line := range strings.Lines(r.cases) {
		line = strings.TrimSpace(line)
		switch {
		case line == "":
		case strings.HasPrefix(line, "# "):
			all = append(all, &testCase{title: line[2:]})
		case len(all) == 0:
			return nil, fmt.Errorf(`a case begins with "# " and what it shows, not with %.40q`, line)
		case strings.HasPrefix(line, "= "):
			all[len(all)-1].want = append(all[len(all)-1].want, line[2:])
		default:
			c := all[len(all)-1]
			e, err := parseEntry(line, r.judged(), len(c.entries))
			if err != nil {
				return nil, fmt.Errorf("the line %.60q: %w", line, err)
			}
			c.entries = append(c.entries, e)
		}
	}
	if len(all) == 0 {
		return nil, errors.New("it has no test case")
	}
	return all, nil
}

// parseEntry parses the nth line of a case: some words, and perhaps a record in braces.
func parseEntry(line, city string, n int) (e index.Invented, err error) {
	e = index.Invented{City: city, Day: caseLogged}
	head, fields, isRecord := strings.Cut(line, "{")
	for _, word := range strings.Fields(head) {
		name, value, _ := strings.Cut(word, ":")
		switch {
		case IsDay(word):
			e.Day = word
		case word == "withdrawn":
			e.Withdraws = true
		case word == "erased":
			e.Erased = true
		case word == "imported":
			e.Provenance = declaration.ImportedByCity
		case word == "copied":
			e.Provenance = declaration.ImportedByOthers
		case word == "ticket":
			e.Ticket = true
		case word == "anchor":
			e.Anchor = true
		case word == "loss":
			e.Loss = true
		case word == "fork":
			e.Fork = true
		case name == "joins":
			e.Joins, e.City = true, value
		case word == "founding" && e.Book != nil:
			e.Book.Version = 1
		case name == "adopts":
			e.Adopts, e.City = true, value
		case word == "book":
			e.Book = &index.RuleBook{Version: int64(n) + 2, LoggedOn: e.Day}
		case name == "from" && IsDay(value) && e.Book != nil:
			e.Book.FromOn = value
		case name == "since" && IsDay(value):
			e.EffectiveOn = value
		default:
			if strings.Count(word, "/") == 2 {
				e.City, word, _ = strings.Cut(word, "/")
			}
			if e.Subject, err = declaration.ParseSubject(word); err != nil {
				return e, fmt.Errorf("unknown word %q", word)
			}
		}
	}
	switch {
	case e.Anchor || e.Fork || e.Loss || e.Joins || e.Adopts || e.Book != nil || e.Ticket && !e.Subject.IsZero():
	case !isRecord || e.Subject.IsZero():
		err = errors.New("want a subject and its fields, as in dep/1 {status: IN_USE}")
	default:
		e.Body, err = parseRecord(e.Subject.Kind, "{"+fields)
	}
	return e, err
}

var leafOf = lazy.Regexp(`leaf\(([^)]*)\)`)

// parseRecord parses the long form of a record, with the abbreviations that expand allows.
func parseRecord(kind declaration.Kind, fields string) (*declarationv1.Body, error) {
	fields = leafOf.ReplaceAllStringFunc(fields, func(call string) string {
		leaf := index.InventedLeaf(leafOf.FindStringSubmatch(call)[1], 1)
		return `"` + base64.StdEncoding.EncodeToString(leaf[:]) + `"`
	})
	docs, err := draft.Read("", fmt.Appendf(nil, "record: %[1]s\noperation: PUBLISH\nbody: {language: en, %[1]s: %s}\n", kind, fields))
	if err != nil {
		return nil, err
	}
	body := docs[0].Get("body")
	if body == nil || body.Get(string(kind)) == nil {
		return nil, errors.New("the braces do not match")
	}
	record, descriptor := body.Get(string(kind)), (&declarationv1.Body{}).ProtoReflect().Descriptor()
	var own []draft.Entry
	for _, e := range record.Entries {
		if descriptor.Fields().ByName(protoreflect.Name(kind)).Message().Fields().ByName(protoreflect.Name(e.Key)) == nil &&
			descriptor.Fields().ByName(protoreflect.Name(e.Key)) != nil {
			body.Entries = append(body.Entries, e)
		} else {
			own = append(own, e)
		}
	}
	record.Entries = own
	expand(body, descriptor)
	d, problems := draft.ParseNode("", docs[0])
	if len(problems) > 0 {
		return nil, problems
	}
	return d.Body, nil
}

// expand adds the prefixes of enum values, and turns a text or a map of languages into a LocalizedText.
func expand(n *draft.Node, md protoreflect.MessageDescriptor) {
	if md.Name() == "LocalizedText" {
		texts := &draft.Node{Shape: draft.List}
		if n.Shape == draft.Scalar {
			n.Entries = []draft.Entry{{Key: "en", Value: draft.TextNode(n.Text, n.Line)}}
		}
		for _, e := range n.Entries {
			texts.Items = append(texts.Items, &draft.Node{Shape: draft.Map, Entries: []draft.Entry{
				{Key: "lang", Value: draft.TextNode(e.Key, n.Line)}, {Key: "value", Value: e.Value},
			}})
		}
		*n = draft.Node{Shape: draft.Map, Entries: []draft.Entry{{Key: "texts", Value: texts}}}
		return
	}
	for _, e := range n.Entries {
		fd, values := md.Fields().ByName(protoreflect.Name(e.Key)), []*draft.Node{e.Value}
		if e.Value.Shape == draft.List {
			values = e.Value.Items
		}
		for _, v := range values {
			switch {
			case fd == nil: // ParseNode names it.
			case fd.Message() != nil:
				expand(v, fd.Message())
			case fd.Enum() != nil:
				v.Text = strings.TrimSuffix(string(fd.Enum().Values().ByNumber(0).Name()), "UNSPECIFIED") + v.Text
			}
		}
	}
}
