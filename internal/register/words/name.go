package words

import (
	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// RecordName returns what a record calls itself, or nil. A commitment needs no text, and is then
// called by what it rules out, aims at or takes a position on.
func (l *Language) RecordName(b *declarationv1.Body) Phrase {
	name, c := l.Own(declaration.Name(b)), b.GetCommitment()
	switch p := c.GetPosition(); {
	case name.String() != "":
	case c.GetNegative().GetTerm() != nil:
		return l.Say("pages.name.negative", "term", l.Term(c.GetNegative().GetTerm()))
	case p != nil:
		return l.Say("pages.pair", "name", Capital(l.Enum(p.GetStance())), "value", Own(p.GetProposal(), ""))
	case c.GetTarget() != nil:
		return l.Term(c.GetTarget())
	}
	return name
}
