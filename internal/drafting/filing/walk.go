package filing

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
)

// node is a value that a path has reached.
type node struct {
	record *Record                      // nil for a value from outside the records
	at     string                       // its field, as Body.withheld names one: "data_use.storage[1].country"
	field  protoreflect.FieldDescriptor // nil for a whole record or body, and outside the records
	value  protoreflect.Value
	// attached says that it is part of a site in an attached list, which no question can change.
	attached bool
	quoted   bool // it is a cell of the city's table
}

func (n node) message() protoreflect.Message {
	m, _ := n.value.Interface().(protoreflect.Message)
	return m
}

func recordNode(r *Record) node {
	m, field := declaration.Record(r.Body)
	return node{record: r, at: string(field.Name()), value: protoreflect.ValueOfMessage(m)}
}

func plainNodes(text string) []node {
	if text == "" {
		return nil
	}
	return []node{{value: protoreflect.ValueOfString(text)}}
}

// stop is where a path found nothing: the first of its steps has no value at the node.
type stop struct {
	node
	steps    []step
	withheld bool
}

// walk returns the values of a path that starts at a node, and the places where it found none.
func (f *filler) walk(at node, p *path) (found []node, stops []stop) {
	found = f.start(at, p)
	for i, s := range p.steps {
		var next []node
		for _, n := range found {
			values := f.choose(f.values(n, s.name), s)
			if isWithheld := n.withholds(s.name); len(values) == 0 || isWithheld {
				stops = append(stops, stop{n, p.steps[i:], isWithheld})
			}
			next = append(next, values...)
		}
		found = next
	}
	if p.meaning != "" {
		found = f.quote(found, p)
	}
	if p.column != "" {
		found = underHead(found, p)
	}
	return found, stops
}

func (f *filler) start(at node, p *path) (found []node) {
	switch p.root.name {
	case fromRecord:
		found = []node{recordNode(f.record)}
	case fromBody:
		found = []node{{record: f.record, value: protoreflect.ValueOfMessage(f.record.Body.ProtoReflect())}}
	case fromUsers:
		for _, r := range f.users[f.record] {
			found = append(found, recordNode(r))
		}
	case fromCity:
		if f.member != nil {
			found = []node{recordNode(f.member)}
		}
	case fromFolder:
		return plainNodes(f.city.Names[p.name])
	case fromRow:
		return plainNodes(map[string]string{"number": strconv.Itoa(len(f.Rows) + 1), "id": f.record.ID, "date": f.record.Date}[p.name])
	default:
		return []node{at}
	}
	return f.choose(found, p.root)
}

func (n node) child(name string) string { return strings.TrimPrefix(n.at+"."+name, ".") }

func (n node) withholds(name string) bool {
	return n.record != nil && slices.ContainsFunc(n.record.Body.GetWithheld(), func(w *declarationv1.Withheld) bool {
		return w.GetFieldPath() == n.child(name)
	})
}

// values returns the values of a node's field. A reference gives the record that it names, or
// nothing if that is not among the city's standing records. Only a report's system may be withdrawn,
// and so may what that system names.
func (f *filler) values(n node, name string) (out []node) {
	m := n.message()
	if m == nil {
		return nil
	}
	fd := m.Descriptor().Fields().ByName(protoreflect.Name(name))
	add := func(at string, v protoreflect.Value) {
		if !isReference(fd) {
			out = append(out, node{record: n.record, at: at, field: fd, value: v, attached: n.attached})
		} else if r := f.find(v.String(), declaration.RulesOf(fd).GetRefersTo()); r != nil {
			out = append(out, recordNode(r))
		} else if r := f.city.withdrawn[v.String()]; r != nil && (m.Descriptor().Name() == "SystemReport" || n.record.withdrawn) {
			out = append(out, recordNode(r))
		}
	}
	switch {
	case fd == nil:
	case fd.Message() != nil && fd.Message().Name() == "Site":
		return f.sitesOf(n, fd)
	case !m.Has(fd):
	case fd.IsList():
		for i, list := 0, m.Get(fd).List(); i < list.Len(); i++ {
			add(fmt.Sprintf("%s[%d]", n.child(name), i), list.Get(i))
		}
	default:
		add(n.child(name), m.Get(fd))
	}
	if fd != nil && name == "assessments" {
		return f.withCovering(n.record, out)
	}
	return out
}

// withCovering adds the assessments that cover a system to those that it names. Either side makes the link.
func (f *filler) withCovering(system *Record, named []node) []node {
	for _, assessment := range f.covered[system] {
		if !slices.ContainsFunc(named, func(n node) bool { return n.record == assessment }) {
			named = append(named, recordNode(assessment))
		}
	}
	return named
}

// sitesOf returns a deployment's sites, with those of its attached lists.
func (f *filler) sitesOf(n node, fd protoreflect.FieldDescriptor) []node {
	out, isRead := f.sites[n.record]
	if isRead {
		return out
	}
	sites, err := places.All(n.record.Body, f.city.Attachment)
	if err != nil {
		f.err = cmp.Or(f.err, fmt.Errorf("reading the sites of %s: %w", n.record.ID, err))
	}
	inBody := len(n.record.Body.GetDeployment().GetSites())
	for i, site := range sites {
		at := fmt.Sprintf("%s[%d]", n.child(string(fd.Name())), i)
		out = append(out, node{record: n.record, at: at, field: fd, value: protoreflect.ValueOfMessage(site.ProtoReflect()), attached: i >= inBody})
	}
	f.sites[n.record] = out
	return out
}

// find returns the record with a subject or a nickname, if it is of one of some kinds. nil stands for all.
func (f *filler) find(name string, kinds []string) *Record {
	for _, r := range f.called[name] {
		if kinds == nil || slices.Contains(kinds, r.kind()) {
			return r
		}
	}
	return nil
}

// choose returns the nodes that a step's brackets let pass.
func (f *filler) choose(nodes []node, s step) []node {
	switch {
	case s.index >= 0:
		return nodes[min(s.index, len(nodes)):min(s.index+1, len(nodes))]
	case s.filter == nil:
		return nodes
	}
	return slices.DeleteFunc(slices.Clone(nodes), func(n node) bool { return !f.holds(n, s.filter) })
}

// holds reports whether all conditions hold at a node.
func (f *filler) holds(at node, conditions []condition) bool {
	for _, either := range conditions {
		if !slices.ContainsFunc(either, func(t *test) bool { return f.passes(at, t) }) {
			return false
		}
	}
	return true
}

// unsaid returns the empty fields because of which conditions fail. It returns nil if one of them
// fails by what the record does say.
func (f *filler) unsaid(at node, conditions []condition) (fields []Field) {
	for _, either := range conditions {
		if f.holds(at, []condition{either}) {
			continue
		}
		before := len(fields)
		for _, t := range either {
			if found, stops := f.walk(at, t.path); len(found) == 0 && !t.not && t.values != nil {
				fields = append(fields, questionsAt(stops)...)
			}
		}
		if len(fields) == before {
			return nil
		}
	}
	return fields
}

func (f *filler) passes(at node, t *test) bool {
	passes, isKnown := f.passed[t]
	if isKnown {
		return passes
	}
	found, _ := f.walk(at, t.path)
	passes = t.not != slices.ContainsFunc(found, func(n node) bool {
		return t.values == nil || slices.Contains(t.values, f.code(n)) != t.other
	})
	if t.path.isFixed() {
		f.passed[t] = passes
	}
	return passes
}

// question returns the field in which a path that stopped would have found a value. It returns
// false if the path chooses entries in a way that does not say which one to add.
func (s stop) question() (Field, bool) {
	m := s.message()
	if m == nil || s.withheld || s.attached || s.record != nil && s.record.withdrawn {
		return Field{}, false
	}
	at, md := s.node, m.Descriptor()
	for _, next := range s.steps {
		fd := md.Fields().ByName(protoreflect.Name(next.name))
		if fd == nil {
			return Field{}, false
		}
		at.at = at.child(next.name)
		switch {
		case fd.Message() == nil || isOneValue(fd.Message()):
			return Field{s.record, at.at}, true
		case next.filter != nil && !next.namesOneValue():
			return Field{}, false
		case next.filter != nil:
			at.at += "[" + next.written + "]"
		case fd.IsList():
			at.at += "[" + strconv.Itoa(max(next.index, 0)) + "]"
		}
		md = fd.Message()
	}
	return Field{s.record, at.at}, true
}

// namesOneValue reports whether the brackets are like [role=accountable].
func (s step) namesOneValue() bool {
	t := s.filter[0][0]
	return len(t.values) == 1 && t.path.root.name == "" && !strings.ContainsAny(s.written, "!$,[ ")
}

// isOneValue reports whether a message is written, and asked for, as a whole.
func isOneValue(md protoreflect.MessageDescriptor) bool {
	return slices.Contains([]protoreflect.Name{"LocalizedText", "Term", "Attachment", "Point", "Site"}, md.Name())
}
