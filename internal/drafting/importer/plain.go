package importer

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// isPlain reports whether the schema alone says how a cell fills the field.
func isPlain(f mapping.Field) bool {
	return f.Path() != "" && !f.IsSite() && !f.IsTranslation() && !slices.Contains([]mapping.Field{
		mapping.ID, mapping.URL, mapping.Name, mapping.Summary, mapping.Purpose, mapping.Accountable, mapping.Office, mapping.Contact,
		mapping.Vendor, mapping.Units, mapping.Assessment, mapping.Retention, mapping.LegalBasis, mapping.PersonalData,
		mapping.Recipients, mapping.ProhibitedUses, mapping.Department, mapping.PostalAddress, mapping.Controller,
		mapping.JointController, mapping.Processor, mapping.Transfers, mapping.SpecialCategories}, f)
}

// setPlain fills a field that is a term, a list of codes, a date, an address or a text.
func (r *row) setPlain(f mapping.Field) {
	path := f.Descriptors()
	fd := path[len(path)-1]
	switch {
	case r.im.opt.Quote && path[0].Name() == "data_use", r.use == r.d && path[0].Name() != "data_use":
	case f.Vocabulary() != "":
		if terms := r.termsOf(f, int(declaration.RulesOf(fd).GetMaxItems())); terms != nil {
			list := r.holder(path).Mutable(fd).List()
			for _, t := range terms {
				list.Append(protoreflect.ValueOfMessage(t.ProtoReflect()))
			}
		}
	case f == mapping.Start && r.isList:
		r.dep.StartsOn = r.outermost(f, -1, "the earliest date among the system's places")
	case f == mapping.End && r.isList:
		r.dep.EndsOn = r.outermost(f, +1, "the latest date among the system's places")
	case fd.Message() != nil:
		if v, text := r.joined(f); text != "" {
			r.holder(path).Set(fd, protoreflect.ValueOfMessage(r.local(r.fit(v, text, limitOf(fd), f.Path())).ProtoReflect()))
		}
	default:
		v, ok := r.first(f)
		if !ok {
			return
		}
		switch read, err := r.scalar(v, fd); {
		case err != nil:
			r.notUnderstood(v, err.Error())
		case fd.IsList():
			r.holder(path).Mutable(fd).List().Append(read)
		default:
			r.holder(path).Set(fd, read)
		}
	}
}

// holder returns the message that has the last field of a path. Of a list it takes the first item.
func (r *row) holder(path []protoreflect.FieldDescriptor) protoreflect.Message {
	m := r.dep.ProtoReflect()
	switch path[0].Name() {
	case "data_use":
		m = r.dataUse().ProtoReflect()
	case "service":
		m = r.d.Body.GetService().ProtoReflect()
	}
	for _, fd := range path[1 : len(path)-1] {
		if !fd.IsList() {
			m = m.Mutable(fd).Message()
			continue
		}
		list := m.Mutable(fd).List()
		if list.Len() == 0 {
			list.AppendMutable()
		}
		m = list.Get(0).Message()
	}
	return m
}

func (r *row) scalar(v value, fd protoreflect.FieldDescriptor) (protoreflect.Value, error) {
	switch format := declaration.RulesOf(fd).GetFormat(); {
	case fd.Enum() != nil && v.isStrict && v.To != mapping.Status && r.hasGaps(v.To) && mapping.Reassures(v.To, v.term(v.text)):
		return protoreflect.Value{}, errors.New(whyOfSome)
	case fd.Enum() != nil:
		if known := v.To.EnumValue(v.term(v.text)); known != nil {
			if !r.isList || isKind(v.To) {
				r.noteLabel(v, v.text, words.In(r.lang).EnumName(string(known.Name())))
				if hasRemark(v.text) {
					r.inPart(v.To)
				}
			}
			return protoreflect.ValueOfEnum(known.Number()), nil
		}
		return protoreflect.Value{}, errors.New(whyUnlisted)
	case format == declarationv1.Format_FORMAT_DATE:
		day, err := r.date(v)
		return protoreflect.ValueOfString(day.String()), err
	case format == declarationv1.Format_FORMAT_URL:
		if err := checkURL(v.text); err != nil {
			return protoreflect.Value{}, fmt.Errorf("not taken as a URL: %w", err)
		}
	case format == declarationv1.Format_FORMAT_COUNTRY && !publication.IsCountry(v.text):
		return protoreflect.Value{}, errors.New("it is not the two capital letters of a country")
	case format == declarationv1.Format_FORMAT_UNSPECIFIED:
		return protoreflect.ValueOfString(r.fit(v, r.line(v), limitOf(fd), v.To.Path())), nil
	}
	return protoreflect.ValueOfString(v.text), nil
}

// limitOf returns the most characters of a text field.
func limitOf(fd protoreflect.FieldDescriptor) int {
	return cmp.Or(int(declaration.RulesOf(fd).GetMaxChars()), maxText)
}

func (r *row) date(v value) (declaration.Date, error) {
	if day, err := declaration.ParseDate(v.text); err == nil && day.Day != 0 && day.Year > 2099 { // Registers end a system in 3000.
		return day, nil
	}
	order := cmp.Or(v.Dates, r.im.Mapping.Dates)
	if order == mapping.Mixed {
		order = ""
	}
	return cell.Date(v.text, order)
}

// outermost returns the first (side -1) or the last (+1) of the dates of a list's places. If a
// date is missing or can't be read, that one could be it, so the result is nil.
func (r *row) outermost(f mapping.Field, side int, why string) *string {
	var chosen value
	found, isWhole := "", !r.hasGaps(f)
	for _, v := range r.values(f) {
		day, err := r.date(v)
		if err != nil {
			r.notUnderstood(v, err.Error())
			isWhole = false
		} else if found == "" || strings.Compare(day.String(), found) == side {
			found, chosen = day.String(), v
		}
	}
	if found == "" {
		return nil
	}
	if !isWhole {
		why = "dates are kept only for the whole system, and that one is not known, because some places have no readable date"
		if f == mapping.Start && r.im.keepsDetails(r.im.opt) {
			why = "each place keeps its date, but the whole system's start is not known, because some places have no readable date"
		}
		r.note(chosen, f.Path(), why)
		return nil
	}
	r.confirm(chosen, f.Path(), why)
	r.code(chosen)
	return &found
}

// ownWords gives the scheme of the fields whose cells are mostly in a city's own words. Those that
// no term has are kept, under the code "other".
var ownWords = map[mapping.Field]vocabulary.Scheme{"subjects": vocabulary.DPVDataSubject, "safeguards": vocabulary.DPVMeasure}

func (r *row) termsOf(f mapping.Field, most int) []*declarationv1.Term {
	if scheme, ok := ownWords[f]; ok {
		return r.termsOrOwn(f, scheme, r.values(f), most)
	}
	return r.terms(f.Vocabulary(), r.values(f), most)
}

// termsOrOwn returns the codes that the items of some cells name. A list takes the code "other"
// once, so that one has the words of all other items.
func (r *row) termsOrOwn(f mapping.Field, scheme vocabulary.Scheme, cells []value, most int) []*declarationv1.Term {
	terms, others := r.codes(f.Vocabulary(), cells, most-1)
	var texts []string
	for _, v := range others {
		switch text, _ := clean(v.text, false); {
		case r.isNone(text) || isDenial(text): // "None" and "No encryption" are no safeguards.
			r.lose(v, Unfit)
		case isNobody(text):
			r.notUnderstood(v, "it does not say which")
		default:
			texts = append(texts, text)
		}
	}
	if own := strings.Trim(strings.Join(texts, ", "), ", "); own != "" {
		other := termOf(scheme, vocabulary.Other)
		short := r.fit(others[0], own, maxLabel, f.Path())
		if short != own {
			r.loseCut(short, others...)
		}
		other.Other = r.local(short)
		terms = append(terms, other)
	}
	return terms
}

// terms returns the codes that the items of some cells name, and reports the other items.
func (r *row) terms(kind string, cells []value, most int) []*declarationv1.Term {
	terms, others := r.codes(kind, cells, most)
	for _, v := range others {
		r.notUnderstood(v, "no term of the vocabulary has this name")
	}
	return terms
}

func (r *row) codes(kind string, cells []value, most int) (terms []*declarationv1.Term, others []value) {
	const mostItems = 40
	for _, v := range cells {
		items := cell.Items(r.words(v))
		if len(items) > mostItems {
			others = append(others, v)
			continue
		}
		if len(items) == 1 || r.use != r.d {
			r.code(v)
		}
		isDenied := false // "Not collected:", above some kinds of data
		for _, v.text = range items {
			if isDenied = isDenied || isDenial(v.text) && strings.Contains(v.text, ":"); isDenied {
				r.inPart(v.To)
				r.lose(v, Unfit)
				continue
			}
			t, ok := mapping.Code(kind, v.text)
			switch {
			case ok && slices.ContainsFunc(terms, func(have *declarationv1.Term) bool { return have.GetCode() == t.Code }):
			case ok && len(terms) < most:
				terms = append(terms, termOf(t.Scheme, t.Code))
				r.noteLabel(v, v.text, t.Label(r.lang))
			default:
				r.inPart(v.To)
				others = append(others, v)
			}
		}
	}
	return terms, others
}

func termOf(scheme vocabulary.Scheme, code string) *declarationv1.Term {
	return &declarationv1.Term{Scheme: new(declarationv1.Scheme(declarationv1.Scheme_value["SCHEME_"+string(scheme)])), Code: &code}
}

// vet takes out of a draft what the publication rules would refuse, such as an end before the
// start, and reports it. The draft must not name other records yet.
func (r *row) vet(d *draft.Draft) {
	now := cmp.Or(r.im.opt.Now, time.Date(9000, 1, 1, 0, 0, 0, 0, time.UTC))
	for {
		record := draft.Preview(d, cmp.Or(r.im.opt.City, "xx-city"), now)
		record.Statement.Subject = declaration.Subject{Kind: d.Kind(), Number: 1}
		results := publication.CheckRecord(record, now)
		i := slices.IndexFunc(results, func(res publication.Result) bool {
			return res.Level == publication.Reject && strings.HasPrefix(res.Field, string(d.Kind())+".") && remove(d.Body, res.Field)
		})
		if i < 0 {
			return
		}
		v := r.valueOf("", mapping.Unused, results[i].Value)
		for _, f := range slices.Backward(mapping.Fields()) {
			if r.said(f) != nil && slices.ContainsFunc(declaration.PathsOf(string(f)), func(path string) bool { return strings.HasPrefix(results[i].Field, path) }) {
				v = r.said(f)[0]
				r.inPart(f)
			}
		}
		if d.Kind() == declaration.Assessment {
			r.inPart(mapping.Assessment)
		}
		r.notUnderstood(v, "left out by rule "+results[i].Rule+": "+results[i].Message)
	}
}

// remove clears the field or the item at a path such as "deployment.parties[1].contact". It
// reports whether there was one.
func remove(body proto.Message, path string) bool {
	m := body.ProtoReflect()
	steps := strings.Split(path, ".")
	for n, step := range steps {
		name, item, hasItem := strings.Cut(strings.TrimSuffix(step, "]"), "[")
		fd := m.Descriptor().Fields().ByName(protoreflect.Name(name))
		if fd == nil || !m.Has(fd) {
			return false
		}
		isLast := n == len(steps)-1 || fd.Message() == nil || fd.Message().Name() == "LocalizedText"
		i, _ := strconv.Atoi(item)
		switch {
		case fd.IsList() && hasItem && i >= m.Get(fd).List().Len():
			return false
		case fd.IsList() && hasItem && isLast:
			list := m.Mutable(fd).List()
			for ; i+1 < list.Len(); i++ {
				list.Set(i, list.Get(i+1))
			}
			list.Truncate(i)
			return true
		case fd.IsList() && hasItem:
			m = m.Get(fd).List().Get(i).Message()
		case isLast || fd.IsList():
			m.Clear(fd)
			return true
		default:
			m = m.Mutable(fd).Message()
		}
	}
	return false
}
