package changes

import (
	"cmp"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// demanded are the fields that a completion must answer, although a first answer would else weaken.
// Access, capabilities and numbers of devices are not among them.
var demanded = []string{"data_use.special_category", "deployment.autonomy", "deployment.exemption"}

// onlyStates reports whether filling an empty field says more, and does not promise less. It may
// do that if the table's own words about the field go.
func (p place) onlyStates(c Change) bool {
	if c.Effect != Weakens {
		return true
	}
	kept := declaration.Words(p.new)
	return slices.Contains(demanded, c.Field) && !slices.ContainsFunc(declaration.Words(p.old), func(cell declaration.Cell) bool {
		return cell.Path(p.old) == c.Field && !slices.Contains(kept, cell)
	})
}

// codedWords takes from a pairing the imported purposes and legal bases that get their term, and keep
// their words. That can happen once for each, because taking a term away weakens.
func (d *differ) codedWords(at place, fd protoreflect.FieldDescriptor, p *pairing) {
	if !at.codes || at.path != "data_use.purposes" && at.path != "data_use.legal_basis" {
		return
	}
	hasTerm := func(v protoreflect.Value) bool { return v.Message().Has(fd.Message().Fields().ByName("term")) }
	lacksTerm := func(v protoreflect.Value) bool { return !hasTerm(v) }
	coded := &pairing{old: slices.DeleteFunc(slices.Clone(p.old), hasTerm), new: slices.DeleteFunc(slices.Clone(p.new), lacksTerm)}
	coded.by(func(v protoreflect.Value) []string {
		words := as[*declarationv1.LegalBasis](v.Message()).GetCitation()
		for _, t := range as[*declarationv1.Purpose](v.Message()).GetText().GetTexts() {
			if t.GetLang() == at.old.GetLanguage() {
				words = cmp.Or(words, t.GetValue())
			}
		}
		return slices.DeleteFunc([]string{words}, func(key string) bool { return key == "" })
	})
	if coded.pairs == nil {
		return
	}
	p.old, p.new = append(slices.DeleteFunc(p.old, lacksTerm), coded.old...), append(slices.DeleteFunc(p.new, hasTerm), coded.new...)
	for _, pair := range coded.pairs {
		at.item, at.completes = d.itemValue(fd, pair[0]), true
		d.message(at, pair[0].Message(), pair[1].Message())
	}
}

// namesVideo reports whether c says for the first time what an imported camera's pictures show.
func (p place) namesVideo(c Change) bool {
	old := p.old.GetDeployment()
	return c.Field == "deployment.tech" && strings.HasSuffix(c.New.Code, "_video") &&
		old.GetSensesPeople() == 0 && len(old.GetTech()) == 1 && old.GetTech()[0].GetCode() == "video_camera"
}
