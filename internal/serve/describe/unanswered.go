package describe

import (
	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Unanswered is the answer to a question for which a record has neither a field nor a cell.
func Unanswered(l *words.Language, said declaration.Said) words.Phrase {
	switch said {
	case declaration.NotSaid:
		return l.Say("pages.not_said")
	case declaration.NotImported:
		return l.Say("quoted.not_imported")
	default:
		return l.Say("quoted.elsewhere")
	}
}

// UnansweredAmong is Unanswered for many records, of which the facet "provenance" is counted.
func UnansweredAmong(l *words.Language, counts map[string][]index.Count) words.Phrase {
	clues := declaration.Clues{Imported: index.CountOf(counts["provenance"], string(declaration.ImportedByCity)) > 0}
	if clues.Said() == declaration.NotSaid {
		return l.Say("pages.not_said")
	}
	return l.Say("quoted.no_field")
}

func (s *Summary) unanswered(l *words.Language) Answer {
	bodies := []*declarationv1.Body{s.Body}
	for _, r := range s.Uses {
		bodies = append(bodies, r.Body)
	}
	return Answer{Link: words.Link{Text: Unanswered(l, declaration.CluesIn(s.Provenance, bodies...).Said())}, Code: index.NotSaid}
}

// keptCell returns the period for a file. Programs know its one text for a record without any.
func keptCell(l *words.Language, s *Summary) string {
	if s.Kept.Code == index.NotSaid && !s.Kept.InWords && s.LongestKept == nil {
		return l.Text("pages.not_said")
	}
	return s.Kept.Text.String()
}
