package shorthand

import (
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// defaults fills absent fields from the workspace and from the record itself. It guesses
// nothing: for example, it derives neither units from sites nor autonomy.
func (rec *record) defaults(m protoreflect.Message) {
	switch r := m.Interface().(type) {
	case *declarationv1.Deployment:
		rec.accountable(r)
	case *declarationv1.DataUse:
		rec.dataUse(r)
	case *declarationv1.Service:
		if r.CompetentBody == nil && rec.ws.Accountable != "" {
			r.CompetentBody = rec.workspaceBody()
		}
		rec.giveContact(r.CompetentBody)
	case *declarationv1.Member:
		if r.Contact == nil && rec.contact != "" {
			r.Contact = &rec.contact
		}
		if r.Country == nil && rec.ws.Country != "" {
			r.Country = &rec.ws.Country
		}
	}
}

// fill gives a legal basis or a right the workspace's defaults, also in an amendment.
func (rec *record) fill(m protoreflect.Message) {
	switch x := m.Interface().(type) {
	case *declarationv1.LegalBasis:
		if x.Jurisdiction == nil && rec.ws.Country != "" {
			x.Jurisdiction = ptr(rec.ws.Country)
		}
	case *declarationv1.Right:
		if x.Contact == nil && rec.contact != "" {
			x.Contact = ptr(rec.contact)
		}
	}
}

// accountable adds the workspace's accountable body if no party has that role.
func (rec *record) accountable(r *declarationv1.Deployment) {
	for _, p := range r.Parties {
		if p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE {
			rec.giveContact(p)
			return
		}
	}
	if rec.ws.Accountable != "" {
		// Append, so that the source lines of the other parties stay right.
		r.Parties = append(r.Parties, rec.workspaceBody())
		rec.giveContact(r.Parties[len(r.Parties)-1])
	}
}

func (rec *record) workspaceBody() *declarationv1.Party {
	p := &declarationv1.Party{Name: &rec.ws.Accountable, Role: declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE.Enum()}
	if rec.ws.Country != "" {
		p.Country = &rec.ws.Country
	}
	return p
}

func (rec *record) giveContact(p *declarationv1.Party) {
	if p != nil && p.Contact == nil && rec.contact != "" {
		p.Contact = &rec.contact
	}
}

func (rec *record) dataUse(r *declarationv1.DataUse) {
	if r.Identifiability == nil {
		if high := highest(r.Retention); high != declarationv1.Identifiability_IDENTIFIABILITY_UNSPECIFIED {
			r.Identifiability = high.Enum()
			rec.d.Lines["data_use.identifiability"] = draft.Line(rec.d, "data_use.retention")
		}
	}
	if len(r.Storage) == 0 && rec.ws.Stored != nil && rec.said["data_use.storage"] == "" {
		r.Storage = append(r.Storage, proto.CloneOf(rec.ws.Stored))
	}
}

// highest returns the highest identifiability among the retention entries.
func highest(kept []*declarationv1.Retention) declarationv1.Identifiability {
	var high declarationv1.Identifiability
	for _, k := range kept {
		high = max(high, k.GetIdentifiability())
	}
	return high
}
