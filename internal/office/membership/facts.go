package membership

import (
	"fmt"
	"slices"
	"strings"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Headline says what an act does.
func Headline(what *registryv1.Act) string {
	text := map[act.Kind]string{
		act.Admit: "admit %s", act.Change: "change the entry of %s", act.Leave: "end the membership of %s, as it wishes",
		act.Remove: "remove %s from the alliance", act.Restore: "take %s back", act.Move: "let the log of %s go on elsewhere",
	}[what.GetKind()]
	if len(what.GetSettled()) > 0 {
		text = "settle proofs against %s"
	}
	return fmt.Sprintf(text, what.GetMember().GetId())
}

// Field is a part of a member's entry.
type Field int

// The fields, in the order in which Facts returns them.
const (
	FieldName Field = iota
	FieldCountry
	FieldRegion
	FieldOperator
	FieldOrigin
	FieldHTTP
	FieldGRPC
	FieldKind
	FieldOfficer // once for each officer
	FieldKey     // once for each key that is no officer's
)

var labels = [...]string{
	FieldName:     "name",
	FieldCountry:  "country",
	FieldRegion:   "region",
	FieldOperator: "run by",
	FieldOrigin:   "log",
	FieldHTTP:     "address",
	FieldGRPC:     "grpc",
	FieldKind:     "kind",
	FieldOfficer:  "officer",
}

// Fact is one value of a member's entry.
type Fact struct {
	Field Field
	Role  act.Role // only of a FieldKey
	Value string   // untrusted
}

// Label names the fact in English.
func (f Fact) Label() string {
	if f.Field == FieldKey {
		return string(f.Role) + " key"
	}
	return labels[f.Field]
}

// Facts returns what a member's entry says. It leaves out empty fields.
func Facts(m *act.Member) []Fact {
	e := m.Entry
	facts := []Fact{
		{Field: FieldName, Value: e.GetName()},
		{Field: FieldCountry, Value: e.GetCountry()},
		{Field: FieldRegion, Value: e.GetRegion()},
		{Field: FieldOperator, Value: e.GetOperator()},
		{Field: FieldOrigin, Value: e.GetOrigin()},
		{Field: FieldHTTP, Value: e.GetHttp()},
		{Field: FieldGRPC, Value: e.GetGrpc()},
		{Field: FieldKind, Value: KindOf(m)},
	}
	facts = slices.DeleteFunc(facts, func(f Fact) bool { return f.Value == "" })
	for _, p := range e.GetPublishers() {
		facts = append(facts, Fact{Field: FieldOfficer, Value: fmt.Sprintf("%s, key %s", p.GetLabel(), KeyName(p.GetKey()))})
	}
	for _, k := range m.Keys() {
		if k.Role != act.RolePublisher {
			facts = append(facts, Fact{Field: FieldKey, Role: k.Role, Value: KeyName(k.Raw)})
		}
	}
	return facts
}

// Rows returns facts as the indented rows of a command's table.
func Rows(facts []Fact) (rows [][]string) {
	for _, f := range facts {
		rows = append(rows, []string{"  " + f.Label(), f.Value})
	}
	return rows
}

// KeyName returns a public key's fingerprint: the first 80 bits of its SHA-256.
func KeyName(raw []byte) string {
	id := declaration.KeyIDOf(raw).String()
	return strings.Join([]string{id[:4], id[4:8], id[8:12], id[12:16], id[16:20]}, "-")
}

// Differences returns the rows that were removed and the rows that were added.
func Differences(was, now [][]string) (rows [][]string) {
	for _, d := range []struct {
		what      string
		rows, not [][]string
	}{{"  until now", was, now}, {"  from now on", now, was}} {
		for _, row := range d.rows {
			if !slices.ContainsFunc(d.not, func(o []string) bool { return slices.Equal(o, row) }) {
				rows = append(rows, []string{d.what, strings.TrimSpace(row[0]), row[1]})
			}
		}
	}
	return rows
}

// KindOf returns "city", "region" or "secretariat".
func KindOf(m *act.Member) string {
	return strings.ToLower(strings.TrimPrefix(m.Entry.GetKind().String(), "MEMBER_KIND_"))
}

// FreeLabel returns the first label officer-N that the member does not use.
func FreeLabel(m *roster.Member) string { return freeLabel(m.Entry, "officer-", 1) }

func freeLabel(e *registryv1.Member, stem string, first int) string {
	for i := first; ; i++ {
		label := fmt.Sprint(stem, i)
		if !slices.ContainsFunc(e.GetPublishers(), func(p *registryv1.PublisherKey) bool { return p.GetLabel() == label }) {
			return label
		}
	}
}

// ReplaceWitnesses returns the command that names the witnesses that are still members, and other members to reach the
// minimum. It leaves out the members that are about to leave, and says so if there are too few.
func ReplaceWitnesses(in *remote.Registry, leaving ...string) string {
	var still, others []string
	for _, m := range in.Members() {
		switch {
		case m.Left, slices.Contains(leaving, m.ID()):
		case in.Newest.Witness(m.ID()) != nil:
			still = append(still, m.ID())
		default:
			others = append(others, m.ID())
		}
	}
	if n := root.MinWitnesses - len(still); n > 0 {
		still = append(still, others[:min(n, len(others))]...)
	}
	command := "cityproof alliance next-root --witness " + strings.Join(still, " --witness ")
	if len(still) < root.MinWitnesses {
		return fmt.Sprintf("an alliance needs %d witnesses: admit another member while the former one's node still runs, and then run %s --witness NEW", root.MinWitnesses, command)
	}
	return command
}

// Warn tells a signer what the act's facts do not show.
func (p *Paper) Warn(u *profile.Profile, in *remote.Registry) {
	warn := func(code, text string) { u.Warn(profile.Warning{Code: code, Text: text}) }
	if in.Newest.ExpiredAt(u.Now()) {
		warn("expired", in.Newest.Expiry(u.Now()))
	}
	switch e := p.What.GetMember(); p.What.GetKind() {
	case act.Leave, act.Remove:
		warn("stays-public", "the texts of "+e.GetId()+" stay public, and a former member can't erase or withdraw any, so do that first. "+roster.EraseAfterLeaving+".")
		if in.Newest.Witness(e.GetId()) != nil {
			warn("stays-witness", e.GetId()+" stays a witness until a new root.json replaces it. The holders of the root keys should do that first: "+ReplaceWitnesses(in, e.GetId()))
		}
	case act.Admit:
		for _, m := range in.Members() {
			if m.Left && m.ID() != e.GetId() && strings.EqualFold(m.Entry.GetName(), e.GetName()) {
				warn("namesake", "the former member "+m.ID()+" has the same name, and its records and commitments do not pass to "+
					e.GetId()+". If it is the same city, take it back instead: cityproof alliance restore "+m.ID())
			}
		}
	}
}
