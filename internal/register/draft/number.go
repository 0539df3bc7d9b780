package draft

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Registry knows the city's subjects: the node's live records, or a copy.
type Registry interface {
	// Next returns the next free number of the kind. It reserves nothing.
	Next(kind declaration.Kind) (uint32, error)
	// Lookup returns the subject of the kind that has the nickname.
	Lookup(kind declaration.Kind, nickname string) (declaration.Subject, bool, error)
}

// NicknameLister is an optional interface of a Registry. It improves suggestions.
type NicknameLister interface {
	// Nicknames lists the nicknames of the kind's subjects.
	Nicknames(kind declaration.Kind) ([]string, error)
}

// Assumer is an optional interface of a Registry that can't look up the city's subjects.
// Assume returns a placeholder of one of the kinds for a nickname that the batch does not
// define.
type Assumer interface {
	Assume(kinds []declaration.Kind, nickname string) declaration.Subject
}

// naming records that Number replaced a nickname with a subject.
type naming struct{ nickname, subject string }

// Number gives each new draft the next number of its kind, and finds the subject of each
// amendment, withdrawal and reinstatement. It replaces the nicknames in references with
// subjects from anywhere in the batch or from the registry.
//
// Number may be called again after a lost race: it starts over from the nicknames. It
// returns all mistakes in the drafts at once as Problems, or else the registry's error.
func Number(drafts []*Draft, reg Registry) error {
	n := &numbering{reg: reg, drafts: drafts, byNickname: map[string][]*Draft{}, next: map[declaration.Kind]uint32{}}
	for _, d := range drafts {
		d.forget()
		if nickname := d.Nickname(); nickname != "" {
			n.byNickname[nickname] = append(n.byNickname[nickname], d)
		}
	}
	for _, step := range []func(*Draft) error{n.number, n.resolve} {
		for _, d := range drafts {
			if err := step(d); err != nil {
				return err
			}
		}
	}
	if len(n.problems) > 0 {
		return n.problems
	}
	return nil
}

// PinLinks makes numbered drafts keep their links to published records when they are numbered again. Call it before they are
// shown: at signing, the nickname may belong to another record, or a node may say so.
func PinLinks(drafts []*Draft) {
	isNew := map[string]bool{}
	for _, d := range drafts {
		isNew[d.Subject.String()] = d.Operation == declaration.Publish
	}
	for _, d := range drafts {
		maps.DeleteFunc(d.named, func(_ string, n naming) bool { return !isNew[n.subject] })
	}
}

// forget undoes an earlier Number, except in fields that have changed since.
func (d *Draft) forget() {
	for _, ref := range references(d.Body) {
		if was, ok := d.named[ref.path]; ok && was.subject == ref.value {
			ref.set(was.nickname)
		}
	}
	d.named = nil
	d.Subject = declaration.Subject{}
}

type numbering struct {
	reg        Registry
	drafts     []*Draft
	byNickname map[string][]*Draft // in the order of drafts
	next       map[declaration.Kind]uint32
	problems   Problems
}

func (n *numbering) fail(d *Draft, path, value, problem, do string, suggestions ...string) {
	n.problems = append(n.problems, &SourceError{File: d.File, Line: Line(d, path), Path: path,
		Value: value, Problem: problem, Do: do, Suggestions: suggestions})
}

// number sets the draft's subject.
func (n *numbering) number(d *Draft) error {
	if d.Operation != declaration.Publish {
		return n.target(d)
	}
	kind := d.Kind()
	if kind == "" {
		return errors.New("numbering drafts: a draft to publish holds no record")
	}
	if nickname := d.Body.GetNickname(); nickname != "" {
		taken, ok, err := n.reg.Lookup(kind, nickname)
		if err != nil {
			return fmt.Errorf("looking up nickname %q: %w", nickname, err)
		}
		if ok {
			advice := fmt.Sprintf("amend that one (amend: %s), or choose another name", nickname)
			if d.Provenance.Imported() { // Under another name it would be doubled, with the columns that were kept private.
				advice = "if this table is published already, bring it with cityproof import --update; otherwise " + advice
			}
			n.fail(d, "nickname", nickname, fmt.Sprintf("this name already belongs to %s", taken), advice)
		}
		for _, other := range n.byNickname[nickname] {
			if other == d {
				break
			}
			if other.Operation == declaration.Publish && other.Kind() == kind && other.Body.GetNickname() == nickname {
				n.fail(d, "nickname", nickname, fmt.Sprintf("another %s of this batch has the same name", kind), "choose another name")
			}
		}
	}
	if _, ok := n.next[kind]; !ok {
		first, err := n.reg.Next(kind)
		if err != nil {
			return fmt.Errorf("asking for the next number of a %s: %w", kind, err)
		}
		n.next[kind] = first
	}
	d.Subject = declaration.Subject{Kind: kind, Number: n.next[kind]}
	n.next[kind]++
	if _, err := declaration.ParseSubject(d.Subject.String()); err != nil {
		return fmt.Errorf("numbering drafts: %w", err)
	}
	return nil
}

// target resolves what an amendment, withdrawal or reinstatement is about.
func (n *numbering) target(d *Draft) error {
	if s, err := declaration.ParseSubject(d.Target); err == nil {
		if kind := d.Kind(); kind != "" && kind != s.Kind {
			n.fail(d, "", d.Target, fmt.Sprintf("this names a %s, the record is a %s", s.Kind, kind), "")
			return nil
		}
		d.Subject = s
		return nil
	}
	kinds := declaration.Kinds()
	if kind := d.Kind(); kind != "" {
		kinds = []declaration.Kind{kind}
	}
	found, err := n.registered(kinds, d.Target)
	if err != nil {
		return err
	}
	switch len(found) {
	case 1:
		d.Subject = found[0]
	case 0:
		return n.unknown(d, "", d.Target, kinds)
	default:
		n.ambiguous(d, "", d.Target, found)
	}
	return nil
}

// resolve puts subjects in place of nicknames.
func (n *numbering) resolve(d *Draft) error {
	for _, ref := range references(d.Body) {
		if strings.Contains(ref.value, "/") { // a subject; whether it exists is the door's to check
			n.checkKind(d, ref)
			continue
		}
		found := n.inBatch(ref.kinds, ref.value)
		if len(found) == 0 {
			var err error
			if found, err = n.registered(ref.kinds, ref.value); err != nil {
				return err
			}
		}
		switch len(found) {
		case 1:
			if d.named == nil {
				d.named = map[string]naming{}
			}
			d.named[ref.path] = naming{ref.value, found[0].String()}
			ref.set(found[0].String())
		case 0:
			if err := n.unknown(d, ref.path, ref.value, ref.kinds); err != nil {
				return err
			}
		default:
			n.ambiguous(d, ref.path, ref.value, found)
		}
	}
	return nil
}

func (n *numbering) checkKind(d *Draft, ref reference) {
	s, err := declaration.ParseSubject(ref.value)
	if err != nil {
		n.fail(d, ref.path, ref.value, "this is neither a subject nor a nickname", "write for example dep/17, or its nickname")
		return
	}
	if !slices.Contains(ref.kinds, s.Kind) {
		n.fail(d, ref.path, ref.value, fmt.Sprintf("this names a %s, want a %s", s.Kind, joinKinds(ref.kinds)), "")
	}
}

// inBatch looks the nickname up among the new drafts and the targets of the other drafts.
func (n *numbering) inBatch(kinds []declaration.Kind, nickname string) []declaration.Subject {
	var found []declaration.Subject
	for _, d := range n.byNickname[nickname] {
		if !d.Subject.IsZero() && slices.Contains(kinds, d.Subject.Kind) && !slices.Contains(found, d.Subject) {
			found = append(found, d.Subject)
		}
	}
	return found
}

func (n *numbering) registered(kinds []declaration.Kind, nickname string) ([]declaration.Subject, error) {
	if a, ok := n.reg.(Assumer); ok {
		return []declaration.Subject{a.Assume(kinds, nickname)}, nil
	}
	var found []declaration.Subject
	for _, k := range kinds {
		s, ok, err := n.reg.Lookup(k, nickname)
		if err != nil {
			return nil, fmt.Errorf("looking up nickname %q: %w", nickname, err)
		}
		if ok {
			found = append(found, s)
		}
	}
	return found, nil
}

func (n *numbering) unknown(d *Draft, path, nickname string, kinds []declaration.Kind) error {
	var names []string
	for _, other := range n.drafts {
		if slices.Contains(kinds, other.Kind()) && other.Nickname() != "" {
			names = append(names, other.Nickname())
		}
	}
	if lister, ok := n.reg.(NicknameLister); ok {
		for _, k := range kinds {
			known, err := lister.Nicknames(k)
			if err != nil {
				return fmt.Errorf("listing nicknames: %w", err)
			}
			names = append(names, known...)
		}
	}
	n.fail(d, path, nickname, fmt.Sprintf("no %s has this nickname", joinKinds(kinds)),
		"write the nickname of a record in this batch or already published, or a number such as "+kinds[0].Prefix()+"/17; "+
			"put records that name each other into one file, with a line of --- between them",
		Nearest(nickname, names)...)
	return nil
}

func (n *numbering) ambiguous(d *Draft, path, nickname string, found []declaration.Subject) {
	names := make([]string, len(found))
	for i, s := range found {
		names[i] = s.String()
	}
	n.fail(d, path, nickname, "this nickname could be "+strings.Join(names, " or "), "write the number")
}

func joinKinds(kinds []declaration.Kind) string {
	if len(kinds) == len(declaration.Kinds()) {
		return "record"
	}
	names := make([]string, len(kinds))
	for i, k := range kinds {
		names[i] = string(k)
	}
	return strings.Join(names, " or ")
}
