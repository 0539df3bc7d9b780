package web

import (
	"encoding/hex"
	"fmt"
	"slices"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Limits of what a page shows of one body. The receipt has all of it.
const (
	maxListItems = 60
	maxDetails   = 1500
)

// field is a label with its values.
type field struct {
	Name   string
	Values []value
}

// value is one value of a field. A message is its first field, with the others under it.
type value struct {
	link
	Fields []field
}

// detailer puts a body into words. It uses reflection, so it never omits a newly added field.
type detailer struct {
	*visit
	of     *index.Record
	linked []*index.Record // give names to the subjects that the body refers to
	count  int
	sumsUp bool // the record is the copy of a list of places
}

// details returns every field of a record, then the other fields of its body.
func (v *visit) details(r *index.Record, linked []*index.Record) []field {
	d := &detailer{visit: v, of: r, linked: linked, sumsUp: sumsUpPlaces(r.Body)}
	joined := declaration.Joined(r.Body)
	body := joined.ProtoReflect()
	_, record := declaration.Record(joined)
	if record == nil {
		return d.fields(body, "nonce", "language", "nickname")
	}
	out := d.fields(body.Get(record).Message())
	for _, c := range first(declaration.Words(r.Body), maxDetails) {
		name := c.Head
		if fd := c.Field(r.Body); fd != nil {
			name = words.Capital(v.Field(fd))
		}
		out = addQuote(v.Language, out, name, newQuote(v.Language, r.Body, c))
	}
	if r.Sites.Listed {
		out = append(out, field{words.Capital(v.Text("field.places")), []value{{link: link{words.Plain(v.Number(r.Sites.Places)), v.placesAddress(r)}}}})
	}
	return append(out, d.fields(body, "nonce", "language", "nickname", "words", record.Name())...)
}

func (d *detailer) fields(m protoreflect.Message, skip ...protoreflect.Name) []field {
	var out []field
	all := m.Descriptor().Fields()
	for i := range all.Len() {
		fd := all.Get(i)
		if !m.Has(fd) || slices.Contains(skip, fd.Name()) {
			continue
		}
		f := field{Name: words.Capital(d.Field(fd))}
		if id := "observed.places." + string(fd.Name()); d.sumsUp && d.Has(id) {
			f.Name = d.Text(id)
		}
		if fd.IsList() {
			f.Values = d.values(fd, m.Get(fd).List())
		} else {
			f.Values = []value{d.value(fd, m.Get(fd))}
		}
		out = append(out, f)
	}
	return out
}

func (d *detailer) values(fd protoreflect.FieldDescriptor, items protoreflect.List) []value {
	var out []value
	for i := range items.Len() {
		if !d.unsigned && (i == maxListItems || d.count > maxDetails) {
			return append(out, value{link: link{d.Say("pages.more", "n", items.Len()-i), d.receiptAddress(d.of)}})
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

func (d *detailer) value(fd protoreflect.FieldDescriptor, x protoreflect.Value) value {
	d.count++
	var out value
	switch fd.Kind() {
	case protoreflect.MessageKind:
		return d.message(x.Message())
	case protoreflect.StringKind:
		out.link = d.text(declaration.RulesOf(fd).GetFormat(), x.String())
	case protoreflect.BoolKind:
		out.Text = d.Say("pages.no")
		if x.Bool() {
			out.Text = d.Say("pages.yes")
		}
	case protoreflect.BytesKind:
		out.Text = words.Own(hex.EncodeToString(x.Bytes()), "")
	case protoreflect.EnumKind:
		if known := fd.Enum().Values().ByNumber(x.Enum()); known != nil {
			out.Text = label(d.EnumName(string(known.Name())))
			break
		}
		fallthrough
	default:
		out.Text = words.Plain(x.String())
	}
	return out
}

func (d *detailer) text(format declarationv1.Format, s string) link {
	out := link{Text: words.Own(s, "")}
	switch format {
	case declarationv1.Format_FORMAT_DATE:
		out.Text = words.Plain(d.Date(s))
	case declarationv1.Format_FORMAT_DURATION:
		out.Text = words.Plain(d.Duration(s))
	case declarationv1.Format_FORMAT_COUNTRY:
		out.Text = words.Plain(d.Country(s))
	case declarationv1.Format_FORMAT_URL:
		out.Href = webAddress(s)
	case declarationv1.Format_FORMAT_CONTACT:
		out.Href = contactAddress(s)
	case declarationv1.Format_FORMAT_SUBJECT:
		if i := slices.IndexFunc(d.linked, func(r *index.Record) bool { return r.Subject.String() == s }); i >= 0 {
			return d.recordLink(d.linked[i])
		}
		if key := d.of.City + "/" + s; isRecordKey(key) {
			out.Href = d.Link("/records/" + key)
		}
	default:
	}
	return out
}

func (d *detailer) message(m protoreflect.Message) value {
	switch x := m.Interface().(type) {
	case *declarationv1.LocalizedText:
		return value{link: link{Text: d.Own(x)}}
	case *declarationv1.Term:
		return value{link: link{Text: capital(d.Term(x))}}
	case *declarationv1.Point:
		return value{link: link{Text: words.Own(pointOf(x).String(), "")}}
	case *declarationv1.Attachment:
		to := link{words.Own(x.GetTitle(), ""), webAddress(x.GetUrl())}
		if log := d.logAddress(d.of.City); len(x.GetSha256()) > 0 && log != "" {
			to.Href = fmt.Sprintf("%s/attachments/%x", log, x.GetSha256())
			if !d.Archived() && declaration.Parts(d.of.Body, x.GetSha256()) != nil { // An archive holds it joined.
				to.Href = fmt.Sprintf("%s/files/%x/%x", log, d.of.BodySHA256, x.GetSha256())
			}
		}
		return value{to, d.fields(m, "title")}
	case *declarationv1.SourceCell:
		if d.sumsUp && x.GetValue() == "" {
			return value{}
		}
		if d.sumsUp {
			name := capital(changes.Column(x.GetColumn()).LabelIn(d.of.Body, d.Language))
			return value{link: link{Text: d.Say("pages.pair", "name", name, "value", words.Own(x.GetValue(), ""))}}
		}
	case *declarationv1.Sighting:
		return d.sighting(x)
	case *declarationv1.Criterion:
		return value{link{Text: d.Own(x.GetText())}, d.fields(m, "text")}
	}
	fields := d.fields(m)
	if lead := m.Descriptor().Fields().Get(0); m.Has(lead) && !lead.IsList() {
		out := fields[0].Values[0]
		out.Fields = append(out.Fields, fields[1:]...)
		return out
	}
	return value{Fields: fields}
}

// sighting begins with the city's answer. It leads to the observer's record if this site has that log.
func (d *detailer) sighting(s *declarationv1.Sighting) value {
	list := link{Text: words.Own(s.GetCity(), "")}
	if _, held := d.members[s.GetCity()]; held {
		list.Text = d.cityName(s.GetCity())
		if key := s.GetCity() + "/" + s.GetSubject(); isRecordKey(key) {
			list.Href = d.Link("/records/" + key)
		}
	}
	by := field{words.Capital(d.Text("field.Sighting.city")), []value{{link: list}}}
	rest := d.fields(s.ProtoReflect(), "city", "ground")
	return value{link{Text: label(d.Enum(s.GetGround()))}, append([]field{by}, rest...)}
}

// logAddress returns where a member serves its own log, or "" if that is unknown.
func (v *visit) logAddress(city string) string {
	if city == v.site.opts.City {
		return v.File("/log")
	}
	if v.Archived() {
		return client.MirrorURL(v.site.opts.Base, v.members[city].Origin)
	}
	if node := webAddress(v.members[city].URL); node != "" {
		return node + "/log"
	}
	return ""
}
