package filing

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file reads the paths and conditions of a kind. It checks them against the schema, because a
// misspelt field would otherwise pass for one that no city has filled in.

// The first steps that start elsewhere than at the row.
const (
	fromRecord = "record"
	fromBody   = "body"
	fromUsers  = "used_by"
	fromCity   = "city"
	fromFolder = "folder"
	fromRow    = "row"
)

type path struct {
	root  step   // its name is "" if the path starts at the row
	name  string // what follows folder or row
	steps []step
	// meaning is set if the path ends in the cells of a table, and headed if they are to have their heads.
	meaning string
	headed  bool
	// column is set if the path ends in the cell under that head, and isSplit if in the entries of that cell.
	column  string
	isSplit bool
}

// isFixed reports whether the path gives the same for all rows of a record.
func (p *path) isFixed() bool { return p.root.name != "" && p.root.name != fromRow }

type step struct {
	name    string
	index   int // of the one entry that is chosen, or -1
	filter  []condition
	written string // what stood in the brackets
}

// condition holds if one of its tests does.
type condition []*test

type test struct {
	not    bool
	path   *path
	values []string // nil: any value
	other  bool     // a value that is not among values
}

// shape is the messages that a path may have reached. It is empty at a plain value.
type shape []protoreflect.MessageDescriptor

type compiler struct {
	sets   map[string][]string
	record shape // empty in the head
}

func recordShape(kinds ...string) (out shape) {
	for _, kind := range kinds {
		if fd := declaration.RecordFields().Fields().ByName(protoreflect.Name(kind)); fd != nil {
			out = append(out, fd.Message())
		}
	}
	return out
}

func (k *Kind) compile() (err error) {
	c := &compiler{sets: k.Sets}
	if err := c.items(k.Head, nil); err != nil {
		return fmt.Errorf("head: %w", err)
	}
	record, entries, hasEntries := strings.Cut(k.Rows, ".")
	k.record, c.record = record, recordShape(record)
	row := c.record
	if row == nil {
		return fmt.Errorf("rows: %q is no kind of record, such as deployment or data_use", record)
	}
	if hasEntries {
		if k.entries, row, _, err = c.path(entries, row); err != nil {
			return fmt.Errorf("rows: %w", err)
		}
	}
	if k.when, err = c.conditions(k.When, c.record); err != nil {
		return fmt.Errorf("when: %w", err)
	}
	if err := c.year(k); err != nil {
		return fmt.Errorf("year: %w", err)
	}
	if err := c.items(k.Items, row); err != nil {
		return err
	}
	for _, it := range k.Items {
		for _, key := range it.Replaces {
			if !slices.ContainsFunc(k.Items, func(other *Item) bool { return other.Key == key }) {
				return fmt.Errorf("item %s: replaces: there is no item %q", it.Key, key)
			}
		}
	}
	return nil
}

func (c *compiler) year(k *Kind) (err error) {
	if k.Year == "" {
		return nil
	}
	var last protoreflect.FieldDescriptor
	if k.year, _, last, err = c.path(k.Year, c.record); err != nil {
		return err
	}
	if last == nil || last.Kind() != protoreflect.Uint32Kind || k.year.root.name != "" {
		return fmt.Errorf("%q is no whole number of the record, such as report.year", k.Year)
	}
	return nil
}

func (c *compiler) items(items []*Item, at shape) error {
	seen := map[string]bool{}
	for i, it := range items {
		if it == nil || it.Key == "" || seen[it.Key] {
			return fmt.Errorf("item %d needs a key of its own", i+1)
		}
		seen[it.Key] = true
		if err := c.item(it, at); err != nil {
			return fmt.Errorf("item %s: %w", it.Key, err)
		}
	}
	return nil
}

func (c *compiler) item(it *Item, at shape) (err error) {
	reached, err := c.source(&it.Source, at)
	if err != nil {
		return err
	}
	for _, country := range it.OwedIn {
		if !countryCode.MatchString(country) {
			return fmt.Errorf("owed_in: %q is no code of a country, such as ES", country)
		}
	}
	if it.unless, err = c.conditions(it.Unless, at); err != nil {
		return err
	}
	if it.none, err = c.conditions(it.None, at); err != nil {
		return err
	}
	if it.whole, err = c.conditions(it.Whole, at); err != nil {
		return err
	}
	if it.needs, err = c.paths(it.Needs, at); err != nil {
		return err
	}
	if it.ask, err = c.paths(it.Ask, at); err != nil {
		return err
	}
	for _, p := range it.Source.paths() {
		if it.ask == nil && p.meaning == "" && p.column == "" {
			it.ask = []*path{p}
		}
		if p.root.name == fromFolder {
			it.name = cmp.Or(it.name, p.name)
		}
	}
	return c.items(it.Items, reached)
}

func (s *Source) paths() (out []*path) {
	if s.path != nil {
		return []*path{s.path}
	}
	for _, part := range slices.Concat(s.From, s.All) {
		out = append(out, part.paths()...)
	}
	return out
}

// source returns the shape of the source's values.
func (c *compiler) source(s *Source, at shape) (reached shape, err error) {
	if s.written != "" {
		if s.path, reached, _, err = c.path(s.written, at); err == nil {
			s.fixed = s.path.isFixed()
		}
		return reached, err
	}
	given := []bool{len(s.From) > 0, len(s.All) > 0, s.Value != nil}
	if len(slices.DeleteFunc(given, func(is bool) bool { return !is })) != 1 {
		return nil, errors.New("a source needs exactly one of from, all and value")
	}
	if _, ok := conversions[s.As]; !ok && s.As != "" {
		return nil, fmt.Errorf("as: %q is none of code, date, month, year, days, degrees, number and ten_thousands", s.As)
	}
	if s.when, err = c.conditions(s.When, at); err != nil {
		return nil, err
	}
	s.fixed = !slices.ContainsFunc(slices.Concat(s.when...), func(t *test) bool { return !t.path.isFixed() })
	for _, part := range slices.Concat(s.From, s.All) {
		more, err := c.source(part, at)
		if err != nil {
			return nil, err
		}
		reached, s.fixed = append(reached, more...), s.fixed && part.fixed
	}
	for _, part := range slices.Concat(s.Show, s.Named) {
		if _, err := c.source(part, reached); err != nil {
			return nil, err
		}
	}
	return reached, nil
}

func (c *compiler) paths(texts []string, at shape) (out []*path, _ error) {
	for _, text := range texts {
		p, _, _, err := c.path(text, at)
		if err != nil {
			return nil, err
		}
		out = append(out, p)
	}
	return out, nil
}

// path also returns the shape that it reaches, and its last field if it has one.
func (c *compiler) path(text string, at shape) (p *path, _ shape, last protoreflect.FieldDescriptor, _ error) {
	p = new(path)
	if root, name, _ := strings.Cut(text, "."); root == fromFolder || root == fromRow {
		p.root.name, p.name = root, name
		isKnown := c.record != nil && slices.Contains([]string{"number", "id", "date"}, name)
		if !plainName.MatchString(name) || root == fromRow && !isKnown {
			return nil, nil, nil, fmt.Errorf("%q is neither folder.NAME nor an item's row.number, row.id or row.date", text)
		}
		return p, nil, nil, nil
	}
	parts := split(text, ".")
	for i, part := range parts {
		if (part == "words" || part == "headed") && i == len(parts)-2 && at != nil {
			if p.meaning, p.headed = parts[i+1], part == "headed"; declaration.PathsOf(p.meaning) == nil {
				return nil, nil, nil, fmt.Errorf("%q: %q is no meaning of a column, such as retention", text, p.meaning)
			}
			return p, nil, nil, nil
		}
		if (part == "column" || part == "entries") && i == len(parts)-2 && at != nil {
			p.column, p.isSplit = parts[i+1], part == "entries"
			if p.isSplit {
				return p, shape{entryField().Message()}, nil, nil
			}
			return p, nil, nil, nil
		}
		name, inside, hasBrackets := strings.Cut(part, "[")
		s := step{name: name, index: -1}
		root := c.root(name)
		if i == 0 && root != nil {
			at = root
		} else if last, at = at.field(name); last == nil {
			return nil, nil, nil, fmt.Errorf("%q: there is no field %q here", text, name)
		}
		if hasBrackets {
			if err := c.brackets(&s, inside, at); err != nil {
				return nil, nil, nil, fmt.Errorf("%q: %w", text, err)
			}
		}
		if last == nil {
			p.root = s
		} else {
			p.steps = append(p.steps, s)
		}
	}
	return p, at, last, nil
}

func (c *compiler) root(name string) shape {
	switch {
	case name == fromCity:
		return recordShape(string(declaration.Member))
	case c.record == nil:
	case name == fromRecord:
		return c.record
	case name == fromBody:
		return shape{(*declarationv1.Body)(nil).ProtoReflect().Descriptor()}
	case name == fromUsers:
		return recordShape(string(declaration.Deployment), string(declaration.Service))
	}
	return nil
}

// field returns a field of one of the messages, or nil, and the shape of its values.
func (at shape) field(name string) (protoreflect.FieldDescriptor, shape) {
	for _, md := range at {
		switch fd := md.Fields().ByName(protoreflect.Name(name)); {
		case fd == nil:
		case fd.Message() != nil:
			return fd, shape{fd.Message()}
		case !isReference(fd):
			return fd, nil
		case declaration.RulesOf(fd).GetRefersTo() == nil:
			return fd, recordShape("deployment", "service", "data_use", "assessment", "commitment", "notice")
		default:
			return fd, recordShape(declaration.RulesOf(fd).GetRefersTo()...)
		}
	}
	return nil, nil
}

func isReference(fd protoreflect.FieldDescriptor) bool {
	return fd.Kind() == protoreflect.StringKind && declaration.RulesOf(fd).GetFormat() == declarationv1.Format_FORMAT_SUBJECT
}

func (c *compiler) brackets(s *step, inside string, at shape) (err error) {
	var isClosed bool
	if s.written, isClosed = strings.CutSuffix(inside, "]"); !isClosed {
		return errors.New("a bracket is not closed")
	}
	if index, ok := wholeNumber(s.written); ok {
		s.index = int(index)
		return nil
	}
	s.filter, err = c.conditions(split(s.written, ","), at)
	return err
}

func (c *compiler) conditions(texts []string, at shape) (out []condition, _ error) {
	for _, text := range texts {
		var either condition
		for _, part := range split(text, " or ") {
			t, err := c.test(strings.TrimSpace(part), at)
			if err != nil {
				return nil, err
			}
			either = append(either, t)
		}
		out = append(out, either)
	}
	return out, nil
}

func (c *compiler) test(text string, at shape) (_ *test, err error) {
	t := new(test)
	text, t.not = strings.CutPrefix(text, "!")
	sides := split(text, "=")
	sides[0], t.other = strings.CutSuffix(sides[0], "!")
	var last protoreflect.FieldDescriptor
	if t.path, _, last, err = c.path(sides[0], at); err != nil || len(sides) == 1 {
		return t, err
	}
	for value := range strings.SplitSeq(strings.Join(sides[1:], "="), "|") {
		name, isSet := strings.CutPrefix(value, "$")
		switch {
		case isSet && len(c.sets[name]) == 0:
			return nil, fmt.Errorf("%q: sets has no %s", text, name)
		case isSet:
			t.values = append(t.values, c.sets[name]...)
		default:
			t.values = append(t.values, value)
		}
	}
	codes := codesOf(last)
	for _, value := range t.values {
		if codes != nil && !slices.Contains(codes, value) {
			return nil, fmt.Errorf("%q: %q is none of %s", text, value, strings.Join(codes, ", "))
		}
	}
	return t, nil
}

// codesOf returns the codes of an enum or a bool, and nil for any other field.
func codesOf(fd protoreflect.FieldDescriptor) (codes []string) {
	switch {
	case fd == nil:
	case fd.Kind() == protoreflect.BoolKind:
		return []string{yes, no}
	case fd.Enum() != nil:
		for i := 1; i < fd.Enum().Values().Len(); i++ {
			codes = append(codes, draft.ShortEnum(fd.Enum(), fd.Enum().Values().Get(i).Number()))
		}
	}
	return codes
}

// split cuts a text at each separator that stands outside all brackets.
func split(text, separator string) (parts []string) {
	depth, start := 0, 0
	for i := range len(text) {
		switch {
		case text[i] == '[':
			depth++
		case text[i] == ']':
			depth--
		case depth == 0 && i >= start && strings.HasPrefix(text[i:], separator):
			parts, start = append(parts, text[start:i]), i+len(separator)
		}
	}
	return append(parts, text[start:])
}
