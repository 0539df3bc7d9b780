package describe

import (
	"cmp"
	"encoding/hex"
	"slices"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/geo"
)

// Limits of what a page shows of one body. The receipt has all of it.
const (
	maxListItems = 60
	maxDetails   = 1500
)

// Field is a label with its values.
type Field struct {
	Name   string
	Values []Value
}

// Value is one value of a field. A message is its first field, with the others under it.
type Value struct {
	words.Link
	Fields []Field
}

// detailer puts a body into words. It uses reflection, so it never omits a newly added field.
type detailer struct {
	*Reader
	of     *index.Record
	linked []*index.Record // give names to the subjects that the body refers to
	count  int
	sumsUp bool // the record is the copy of a list of places
}

// detailsWith returns every field of a record with some of its cells, then the other fields of its body.
func detailsWith(rd *Reader, r *index.Record, linked []*index.Record, cells []declaration.Cell) []Field {
	d := &detailer{Reader: rd, of: r, linked: linked, sumsUp: sumsUpPlaces(r.Body)}
	joined := declaration.Joined(r.Body)
	body := joined.ProtoReflect()
	_, record := declaration.Record(joined)
	if record == nil {
		return d.fields(body, "nonce", "language", "nickname")
	}
	out := d.fields(body.Get(record).Message())
	for _, c := range first(cells, maxDetails) {
		q := newQuote(rd.Language, r.Body, c)
		name := q.Head.String()
		if fd := c.Field(r.Body); fd != nil {
			name = words.Capital(rd.Field(fd))
		}
		out = addQuote(rd.Language, out, name, q)
	}
	if r.Sites.Listed {
		out = append(out, Field{words.Capital(rd.Text("field.places")),
			[]Value{{Link: words.Link{Text: rd.Say("pages.places.rows", "n", r.Sites.All), Href: PlacesAddress(rd, r)}}}})
	}
	return append(out, d.fields(body, "nonce", "language", "nickname", "words", record.Name())...)
}

func (d *detailer) fields(m protoreflect.Message, skip ...protoreflect.Name) []Field {
	var out []Field
	all := m.Descriptor().Fields()
	for i := range all.Len() {
		fd := all.Get(i)
		if !m.Has(fd) || slices.Contains(skip, fd.Name()) {
			continue
		}
		f := Field{Name: words.Capital(d.Field(fd))}
		if id := "observed.places." + string(fd.Name()); d.sumsUp && d.Has(id) {
			f.Name = d.Text(id)
		}
		if fd.IsList() {
			f.Values = d.values(fd, m.Get(fd).List())
		} else {
			f.Values = []Value{d.value(fd, m.Get(fd))}
		}
		out = append(out, f)
	}
	return out
}

func (d *detailer) values(fd protoreflect.FieldDescriptor, items protoreflect.List) []Value {
	var out []Value
	for i := range items.Len() {
		if !d.unsigned && (i == maxListItems || d.count > maxDetails) {
			return append(out, Value{Link: words.Link{Text: d.Say("pages.more", "n", items.Len()-i), Href: ReceiptAddress(d.Reader, d.of)}})
		}
		if x := d.value(fd, items.Get(i)); x.Text != nil || x.Fields != nil || !d.sumsUp {
			out = append(out, x)
		}
	}
	return out
}

// sumsUpPlaces reports whether b is the copy of a list of places. Its cells are then no columns of
// the register: the importer has made them from all rows, and has taken the earliest start.
func sumsUpPlaces(b *declarationv1.Body) bool {
	return slices.ContainsFunc(b.GetSource().GetSaid(), func(c *declarationv1.SourceCell) bool { return c.GetColumn() == "cameras" })
}

func (d *detailer) value(fd protoreflect.FieldDescriptor, x protoreflect.Value) Value {
	d.count++
	var out Value
	switch fd.Kind() {
	case protoreflect.MessageKind:
		return d.message(x.Message())
	case protoreflect.StringKind:
		out.Link = d.text(declaration.RulesOf(fd).GetFormat(), x.String())
	case protoreflect.BoolKind:
		out.Text = d.Say("pages.no")
		if x.Bool() {
			out.Text = d.Say("pages.yes")
		}
	case protoreflect.BytesKind:
		out.Text = words.Own(hex.EncodeToString(x.Bytes()), "")
	case protoreflect.EnumKind:
		if fd.Enum().Name() == "CommitmentKind" && d.of != nil && IsAdoptedPolicy(d.of.Body) { // The kind's own name sounds like a plan.
			out.Text = d.Say("policy.adopted.one")
			break
		}
		if known := fd.Enum().Values().ByNumber(x.Enum()); known != nil {
			out.Text = words.Label(d.EnumName(string(known.Name())))
			break
		}
		fallthrough
	default:
		out.Text = words.Plain(x.String())
	}
	return out
}

func (d *detailer) text(format declarationv1.Format, s string) words.Link {
	out := words.Link{Text: words.Own(s, "")}
	switch format {
	case declarationv1.Format_FORMAT_DATE:
		out.Text = words.Plain(d.Date(s))
	case declarationv1.Format_FORMAT_DURATION:
		out.Text = words.Plain(d.Duration(s))
	case declarationv1.Format_FORMAT_COUNTRY:
		out.Text = words.Plain(d.Country(s))
	case declarationv1.Format_FORMAT_URL:
		out.Href = WebAddress(s)
	case declarationv1.Format_FORMAT_CONTACT:
		out.Href = ContactAddress(s)
	case declarationv1.Format_FORMAT_SUBJECT:
		if i := slices.IndexFunc(d.linked, func(r *index.Record) bool { return r.Subject.String() == s }); i >= 0 {
			return RecordLink(d.Reader, d.linked[i])
		}
		if key := d.of.City + "/" + s; IsRecordKey(key) {
			out.Href = d.Link("/records/" + key)
		}
	default:
	}
	return out
}

func (d *detailer) message(m protoreflect.Message) Value {
	switch x := m.Interface().(type) {
	case *declarationv1.LocalizedText:
		return Value{Link: words.Link{Text: d.Own(x)}}
	case *declarationv1.Term:
		return Value{Link: words.Link{Text: words.Capitalised(d.Term(x))}}
	case *declarationv1.Point:
		return Value{Link: words.Link{Text: words.Own(geo.PointOf(x).String(), "")}}
	case *declarationv1.Attachment:
		return Value{words.Link{Text: words.Own(x.GetTitle(), ""), Href: attachmentAddress(d.Reader, d.of, x)}, d.fields(m, "title")}
	case *declarationv1.SourceCell:
		if d.sumsUp && x.GetValue() == "" {
			return Value{}
		}
		if d.sumsUp {
			name := words.Capitalised(changes.Column(x.GetColumn()).LabelIn(d.of.Body, d.Language))
			return Value{Link: words.Link{Text: d.Say("pages.pair", "name", name, "value", words.Own(x.GetValue(), ""))}}
		}
		cell := declaration.Cell{Head: x.GetColumn(), Meaning: cmp.Or(x.GetMeaning(), changes.Column(x.GetColumn()).Mapped())}
		return Value{words.Link{Text: newQuote(d.Language, d.of.Body, cell).Head}, d.fields(m, "column", "meaning")}
	case *declarationv1.Sighting:
		return d.sighting(x)
	case *declarationv1.Criterion:
		return Value{words.Link{Text: d.Own(x.GetText())}, d.fields(m, "text")}
	}
	fields := d.fields(m)
	if lead := m.Descriptor().Fields().Get(0); m.Has(lead) && !lead.IsList() {
		out := fields[0].Values[0]
		out.Fields = append(out.Fields, fields[1:]...)
		return out
	}
	return Value{Fields: fields}
}

// sighting begins with the city's answer. It leads to the observer's record if this site has that log.
func (d *detailer) sighting(s *declarationv1.Sighting) Value {
	list := words.Link{Text: words.Own(s.GetCity(), "")}
	if _, held := d.Members[s.GetCity()]; held {
		list.Text = d.CityName(s.GetCity())
		if key := s.GetCity() + "/" + s.GetSubject(); IsRecordKey(key) {
			list.Href = d.Link("/records/" + key)
		}
	}
	by := Field{words.Capital(d.Text("field.Sighting.city")), []Value{{Link: list}}}
	rest := d.fields(s.ProtoReflect(), "city", "ground")
	return Value{words.Link{Text: words.Label(d.Enum(s.GetGround()))}, append([]Field{by}, rest...)}
}

// Fields puts a part of a record into words, without the fields that skip names.
func Fields(rd *Reader, of *index.Record, part protoreflect.Message, skip ...protoreflect.Name) []Field {
	return (&detailer{Reader: rd, of: of}).fields(part, skip...)
}
