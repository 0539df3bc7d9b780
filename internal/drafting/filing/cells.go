package filing

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// quote returns the cells with a path's meaning that some records keep from the city's table. A cell
// gets its head where it could not be understood without.
func (f *filler) quote(records []node, p *path) (out []node) {
	for _, n := range records {
		if n.record == nil {
			continue
		}
		body := n.record.Body
		cells := declaration.Words(body, p.meaning)
		for _, c := range cells {
			isYes, _ := cell.YesNoIn(c.Value, body.GetLanguage())
			if strings.HasSuffix(c.Head, "?") {
				c.Value = c.Head + " " + c.Value
			} else if p.headed || len(cells) > 1 || isYes {
				c.Value = words.Typed(f.Language.Text("pages.pair", "name", c.Head, "value", c.Value))
			}
			if !c.IsWithheld(body) {
				out = append(out, cellNode(n.record, c))
			}
		}
	}
	return out
}

// underHead returns the cells that some records keep from a path's column, or the entries of those. A
// JSON file's list of objects has a column for each of their keys, such as "laws.title".
func underHead(records []node, p *path) (out []node) {
	for _, n := range records {
		if n.record == nil {
			continue
		}
		for _, c := range declaration.Words(n.record.Body) {
			head, key, _ := strings.Cut(c.Head, ".")
			switch {
			case table.Key(head) != table.Key(p.column) || key != "" && key != "title" || c.IsWithheld(n.record.Body):
			case p.isSplit:
				for _, entry := range entriesOf(c.Value, key != "") {
					value := protoreflect.ValueOfMessage(entry.ProtoReflect())
					out = append(out, node{record: n.record, field: entryField(), value: value, attached: true, quoted: true})
				}
			default:
				out = append(out, cellNode(n.record, c))
			}
		}
	}
	return out
}

// entryField is a field whose message has the title and the address of a cell's entry.
func entryField() protoreflect.FieldDescriptor {
	return (*declarationv1.Body)(nil).ProtoReflect().Descriptor().Fields().ByName("attachments")
}

// entriesOf divides a cell that a program has made of a list: "A, B", "A; B" or, with addresses,
// "1: A, https://a.example. 2: B". A comma does not divide titles.
func entriesOf(text string, hasTitles bool) (entries []*declarationv1.Attachment) {
	var parts []string
	if rest, hasMore := strings.CutPrefix(text, "1: "); hasMore {
		for hasMore {
			var part string
			part, rest, hasMore = strings.Cut(rest, fmt.Sprintf(". %d: ", len(parts)+2))
			parts = append(parts, part)
		}
	} else {
		parts = strings.FieldsFunc(text, func(r rune) bool { return r == ';' || r == ',' && !hasTitles })
	}
	for _, part := range parts {
		entry := &declarationv1.Attachment{Title: new(strings.TrimSpace(part))}
		if found := endsInAddress.FindStringSubmatch(entry.GetTitle()); found != nil {
			entry.Title, entry.Url = &found[1], &found[2]
		}
		entries = append(entries, entry)
	}
	return entries
}

var endsInAddress = lazy.Regexp(`(?s)^(.+?), ((?:https?://|www\.).+)$`)

// cellNode gives a cell the field that it fills, if that is a text which the desk can ask for.
func cellNode(r *Record, c declaration.Cell) node {
	n := node{record: r, at: c.Path(r.Body), value: protoreflect.ValueOfString(c.Value), quoted: true}
	kind, name, _ := strings.Cut(n.at, ".")
	if fd, of := recordShape(kind).field(name); len(of) == 1 && of[0].Name() == "LocalizedText" {
		n.field = fd
	}
	return n
}

// underLabel returns the cell that the city has published under an item's label, and with no other
// meaning. A table in the layout of a form so fills the lines for which there is no field.
func (f *filler) underLabel(it *Item) (out []value) {
	for _, c := range declaration.Words(f.record.Body, string(mapping.Text)) {
		if table.Key(c.Head) == table.Key(it.LabelIn(f.Language.Tag())) {
			out = append(out, value{node: cellNode(f.record, c), text: c.Value})
		}
	}
	return out
}

// withoutRepeats leaves out the coded values that a cell among the values names already.
func (f *filler) withoutRepeats(values []value) []value {
	var said strings.Builder
	for _, v := range values {
		if !v.quoted {
			continue
		}
		said.WriteString(spaced(v.text))
		for part := range strings.FieldsFuncSeq(v.text, unicode.IsPunct) {
			if country := importer.CountryNamed(strings.TrimSpace(part)); country != "" {
				said.WriteString(spaced(f.Language.Country(country)))
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(values), func(v value) bool {
		return v.name != "" && strings.Contains(said.String(), spaced(v.name))
	})
}

// spaced puts spaces around each word, so that "Niger" is not found in "Nigeria".
func spaced(text string) string {
	isGap := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) }
	return " " + strings.Join(strings.FieldsFunc(strings.ToLower(text), isGap), " ") + " "
}
