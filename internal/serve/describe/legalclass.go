package describe

import (
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// legalClassOf returns a system's legal class and whose word it is, or nil if the record has none.
// A bare class would read as the verdict of this site or of an authority.
func legalClassOf(l *words.Language, r *index.Record) words.Phrase {
	class := r.Body.GetDeployment().GetLegalClass()
	if class == 0 {
		return nil
	}
	whose := "legal_class.own"
	if r.Provenance == declaration.ImportedByOthers {
		whose = "legal_class.copied"
	}
	return words.Join(" · ", words.Plain(l.Enum(class)), l.Say(whose))
}
