package desk

import (
	"html/template"
	"net/url"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/words"
)

// unsureColumn shows a guess as the public page will say it, with the officer's ways to settle it.
type unsureColumn struct {
	Text    words.Phrase
	Name    string        // of its menu, and the value of its tick
	Options template.HTML // empty if no other meaning would help
	Tick    words.Phrase  // nil unless vouching for the column changes what is published
}

func unsureName(d mapping.Doubt) string { return elementID("unsure\x00" + d.Why + d.Column) }

func (p *columnsPage) addUnsure() {
	for _, d := range p.sheet.In.Mapping.Doubts {
		if d.IsCovered() && !p.sheet.IsTrial {
			continue
		}
		u := unsureColumn{Text: d.Say(p.Language), Name: unsureName(d)}
		if d.Why != mapping.DoubtOpen && d.Why != mapping.DoubtCut {
			u.Options = p.meanings(d.Field)
		}
		if d.Why == string(sensitive.Secret) {
			u.Tick = p.Say("unsure.allow")
		} else if d.Why == mapping.DoubtHead && importer.MayReassure(d.Field) {
			u.Tick = p.Say("unsure.sure")
		}
		p.Unsure = append(p.Unsure, u)
	}
}

// takeUnsure takes the ticks into m, and the other meanings into edits.
func (s *sheet) takeUnsure(form url.Values, m *mapping.Mapping, edits map[string]mapping.Field) {
	for _, d := range m.Doubts {
		name := unsureName(d)
		if f := tables.FieldNamed(form.Get(name)); form.Has(name) && f != d.Field {
			edits[d.Column], s.Edits[d.Column] = f, f
		} else if slices.Contains(form["sure"], name) {
			tables.Vouch(m, d)
		}
	}
}
