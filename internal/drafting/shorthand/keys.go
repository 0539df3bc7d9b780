package shorthand

import (
	"slices"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file reads the keys that are more than another name for a field.

func set(m protoreflect.Message, name protoreflect.Name, x protoreflect.Value) {
	m.Set(m.Descriptor().Fields().ByName(name), x)
}

func (v value) dateInto(m protoreflect.Message, name protoreflect.Name) {
	if at, ok := v.into(m, name); ok {
		if d, ok := at.date(); ok {
			set(m, name, protoreflect.ValueOfString(*d))
		}
	}
}

func readSecondary(v value, m protoreflect.Message) {
	fd := m.Descriptor().Fields().ByName("purposes")
	v.path = joinPath(v.path, "purposes")
	if use := m.Interface().(*declarationv1.DataUse); v.rec.mode == draft.Set {
		use.Purposes = slices.DeleteFunc(use.Purposes, func(p *declarationv1.Purpose) bool { return p.GetSecondary() })
	}
	v.items(func(item value) {
		before := m.Get(fd).List().Len()
		item.appendTo(m, fd)
		if list := m.Get(fd).List(); list.Len() > before {
			list.Get(before).Message().Interface().(*declarationv1.Purpose).Secondary = ptr(true)
		}
	})
}

// readPolice reads government access at the level of law enforcement. "none" speaks only of
// the police, not of other public bodies.
func readPolice(v value, m protoreflect.Message) {
	v.assign(m, m.Descriptor().Fields().ByName("government_access"))
	if access := m.Interface().(*declarationv1.DataUse).GetGovernmentAccess(); access != nil && len(access.Levels) == 0 {
		access.Levels = []declarationv1.GovernmentLevel{declarationv1.GovernmentLevel_GOVERNMENT_LEVEL_LAW_ENFORCEMENT}
	}
}

var thousands = lazy.Regexp(`^[0-9]{1,3}\.[0-9]{3}$`)

// readAmount refuses 120.000 without quotes, because in many countries it means 120000.
func readAmount(v value, m protoreflect.Message) {
	if v.n.Plain && thousands.MatchString(v.text) {
		v.fail("this point could separate thousands", "write the amount without thousands separators, or in quotes if these are decimals")
		return
	}
	v.assign(m, m.Descriptor().Fields().ByName("amount"))
}

func readCompleted(v value, m protoreflect.Message) {
	v.dateInto(m, "completed_on")
	v.stateIs(m, declarationv1.AssessmentState_ASSESSMENT_STATE_COMPLETED)
}

// readStarted sets the state to started. The key "completed" overrides it, wherever it
// appears.
func readStarted(v value, m protoreflect.Message) {
	v.dateInto(m, "started_on")
	if m.Interface().(*declarationv1.Assessment).State == nil {
		v.rec.d.Lines[joinPath(v.path, "state")] = v.n.Line
		set(m, "state", protoreflect.ValueOfEnum(declarationv1.AssessmentState_ASSESSMENT_STATE_STARTED.Number()))
	}
}

func (v value) stateIs(m protoreflect.Message, state declarationv1.AssessmentState) {
	if _, ok := v.into(m, "state"); ok {
		set(m, "state", protoreflect.ValueOfEnum(state.Number()))
	}
}

func readLifecycle(v value, m protoreflect.Message) {
	fd := m.Descriptor().Fields().ByName("lifecycle")
	if v.n.Shape != draft.Scalar || snakeCase(v.text) != "all" {
		v.assign(m, fd)
		return
	}
	if _, ok := v.into(m, "lifecycle"); !ok {
		return
	}
	list := m.Mutable(fd).List()
	for i := range fd.Enum().Values().Len() {
		if n := fd.Enum().Values().Get(i).Number(); n != 0 {
			list.Append(protoreflect.ValueOfEnum(n))
		}
	}
}

// readParties reads "vendor: NAME" or "vendor: {name: …}", one or a list.
func readParties(number declarationv1.PartyRole) func(value, protoreflect.Message) {
	return func(v value, m protoreflect.Message) {
		fd := m.Descriptor().Fields().ByName("parties")
		list := m.Mutable(fd).List()
		if v.rec.mode == draft.Set {
			dropRole(list, number)
		}
		v.path = joinPath(v.path, "parties")
		v.items(func(item value) {
			at := item
			at.path = indexed(v.path, list.Len())
			at.mark()
			if p, ok := at.partyNode(number); ok {
				if number == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE {
					at.rec.giveContact(p)
				}
				list.Append(protoreflect.ValueOfMessage(p.ProtoReflect()))
			}
		})
	}
}

func dropRole(list protoreflect.List, role declarationv1.PartyRole) {
	kept := 0
	for i := range list.Len() {
		if p := list.Get(i).Message().Interface().(*declarationv1.Party); p.GetRole() != role {
			list.Set(kept, list.Get(i))
			kept++
		}
	}
	list.Truncate(kept)
}

// partyNode reads a party whose role the key implies.
func (v value) partyNode(role declarationv1.PartyRole) (*declarationv1.Party, bool) {
	if v.n.Shape == draft.Map {
		p := &declarationv1.Party{Role: role.Enum()}
		v.keys(p.ProtoReflect(), v.n.Entries)
		return p, true
	}
	return &declarationv1.Party{Name: ptr(v.text), Role: role.Enum()}, v.words("a name")
}

func readCompetentBody(v value, m protoreflect.Message) {
	if at, ok := v.into(m, "competent_body"); ok {
		if p, ok := at.partyNode(declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE); ok {
			set(m, "competent_body", protoreflect.ValueOfMessage(p.ProtoReflect()))
		}
	}
}

// readContact reads the contact, which newRecord has already looked up for a new record. In
// an amendment it replaces the record's contacts.
func readContact(v value, m protoreflect.Message) {
	if !v.words("a contact") {
		return
	}
	v.rec.contact = v.text
	if v.rec.mode == "" {
		return
	}
	switch r := m.Interface().(type) {
	case *declarationv1.Deployment:
		for _, p := range r.GetParties() {
			if p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE {
				p.Contact = &v.text
			}
		}
	case *declarationv1.DataUse:
		for _, right := range r.GetRights() {
			right.Contact = &v.text
		}
	case *declarationv1.Service:
		if r.CompetentBody != nil {
			r.CompetentBody.Contact = &v.text
		}
	}
}

func readAssessments(v value, m protoreflect.Message) {
	v.bundle(m, "assessments", declaration.Assessment)
}

func readData(v value, m protoreflect.Message) { v.bundle(m, "data_uses", declaration.DataUse) }

// bundle reads records written inside another one, or references to them.
func (v value) bundle(m protoreflect.Message, field protoreflect.Name, kind declaration.Kind) {
	at, ok := v.into(m, field)
	if !ok {
		return
	}
	list := m.Mutable(m.Descriptor().Fields().ByName(field)).List()
	at.items(func(item value) {
		item.path = indexed(at.path, list.Len())
		item.mark()
		name := ""
		if item.n.Shape == draft.Map && v.rec.mode == "" {
			name, ok = item.inner(kind)
		} else {
			name, ok = item.reference()
		}
		if ok {
			list.Append(protoreflect.ValueOfString(name))
		}
	})
}

// inner reads a record inside another one and returns the nickname that links it.
func (v value) inner(kind declaration.Kind) (string, bool) {
	head := headOf(kind)
	entries := v.n.Entries
	nick := v.n.Get("nickname")
	if n := v.n.Get(head); n != nil {
		nick = n
		entries = slices.Clone(entries)
		entries = slices.DeleteFunc(entries, func(e draft.Entry) bool { return e.Key == head })
	}
	if nick == nil {
		v.fail("this has no nickname, so nothing can link to it", "write "+head+": and a nickname as its first line")
		return "", false
	}
	rec := v.rec.child(v.n)
	root := value{rec: rec, n: v.n, shown: v.shown}
	at := root.at(nick, "nickname", joinPath(v.shown, head))
	name, ok := at.newNickname()
	if v.n.Get(head) != nil && ok {
		at.path = ""
		if _, ok := at.into(rec.d.Body.ProtoReflect(), "nickname"); ok {
			rec.d.Body.Nickname = &name
		}
	}
	root.record(kind, entries)
	return name, ok
}
