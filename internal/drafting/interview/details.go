package interview

import (
	"fmt"
	"slices"
	"strconv"

	"google.golang.org/protobuf/reflect/protoreflect"
)

const detailsPage = "details-"

// DetailsID returns the id of the page with every field of a record.
func DetailsID(record int) string { return detailsPage + strconv.Itoa(record) }

// details asks for every field of a record, in the order of the schema.
func (b *Batch) details(record int) *Page {
	d := b.Drafts[record]
	questions := b.fields(strconv.Itoa(record), recordOf(d.Body).Descriptor())
	if record == 0 {
		questions = append(questions, b.ask("", "body.attachments").optional(), b.ask("", "body.replaces", b.published(string(d.Kind()))...).optional())
	}
	p := b.page(DetailsID(record), questions...)
	p.Title = b.l.Say("desk.page.details", "name", b.Name(d.Body))
	return p
}

// maxItems is how many items of a list a page shows. The others stay as they are.
const maxItems = 30

func (b *Batch) fields(at string, md protoreflect.MessageDescriptor) (out []*Question) {
	for i := range md.Fields().Len() {
		fd := md.Fields().Get(i)
		path := at + "." + string(fd.Name())
		group := func(path string, number int) {
			g := b.group("", b.fields(path, fd.Message())...)
			if g.Name, g.Label = path, plain(b.l.Field(fd)); number > 0 {
				g.Label = b.l.Say("desk.item", "name", g.Label, "count", number)
			}
			g.Folded = !b.has(path)
			out = append(out, g)
		}
		switch {
		case isLeaf(fd):
			out = append(out, b.ask("", path).optional())
		case !fd.IsList():
			group(path, 0)
		default:
			for n := range maxItems { // The last group is empty, for a new item.
				item := fmt.Sprintf("%s[%d]", path, n)
				if group(item, n+1); !b.has(item) {
					break
				}
			}
		}
	}
	for _, q := range out {
		if q.Widget == Options && !q.Many && !q.Searchable { // Unlike a radio button, a menu can be emptied again.
			q.Widget = Menu
		}
	}
	return slices.DeleteFunc(out, func(q *Question) bool {
		return (q.Widget == Options || q.Widget == Menu) && q.Options == nil && !q.Searchable
	})
}
