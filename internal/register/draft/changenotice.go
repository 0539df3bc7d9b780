package draft

import (
	"fmt"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// noticed are the kinds of record whose changes are announced.
var noticed = []declaration.Kind{declaration.Deployment, declaration.DataUse, declaration.Assessment, declaration.Commitment}

// maxChangeText bounds the list of changes in a notice, in characters. Together with a
// reason of 2,000 characters it fits into a text of 5,000.
const maxChangeText = 2800

// ChangeNotice returns the notice of type CHANGE to publish in the same batch as d, or nil
// if none is needed. d is an amendment, withdrawal or reinstatement with a complete Body;
// old is the previous body.
//
// O-23 requires a notice when a change weakens a declaration. To be safe, ChangeNotice
// announces every withdrawal and every change, except of wording, of a deployment, data
// use, assessment or commitment.
//
// The notice's text is the reason, in each of its languages, and a list of the changed
// fields: old → new.
func ChangeNotice(d *Draft, old *declarationv1.Body) *Draft {
	kind, _ := declaration.KindOf(old)
	if !slices.Contains(noticed, kind) || d.Operation == declaration.Publish {
		return nil
	}
	changes := diff(old, d.Body)
	if len(changes) == 0 && d.Operation == declaration.Amend {
		return nil
	}
	about := d.Target
	if !d.Subject.IsZero() {
		about = d.Subject.String()
	}
	language := d.Body.GetLanguage()
	body := &declarationv1.Body{Language: &language}
	body.Record = &declarationv1.Body_Notice{Notice: &declarationv1.Notice{
		Type:  declarationv1.NoticeType_NOTICE_TYPE_CHANGE.Enum(),
		About: []string{about},
		Text:  changeText(d, changes),
	}}
	lines := map[string]int{"": Line(d, "")}
	return &Draft{File: d.File, Lines: lines, Operation: declaration.Publish, EffectiveOn: d.EffectiveOn, Provenance: d.Provenance, Body: body}
}

func changeText(d *Draft, changes []fieldChange) *declarationv1.LocalizedText {
	var list strings.Builder
	if d.Operation != declaration.Amend {
		list.WriteString(string(d.Operation))
	}
	used := 0
	for i, c := range changes {
		line := fmt.Sprintf("%s: %s → %s", c.path, c.old, c.new)
		if used += len([]rune(line)) + 1; used > maxChangeText {
			fmt.Fprintf(&list, "\n… +%d", len(changes)-i)
			break
		}
		if list.Len() > 0 {
			list.WriteString("\n")
		}
		list.WriteString(line)
	}
	out := &declarationv1.LocalizedText{}
	for _, t := range d.Body.GetReason().GetTexts() {
		lang, text := t.GetLang(), t.GetValue()+"\n"+list.String()
		out.Texts = append(out.Texts, &declarationv1.Text{Lang: &lang, Value: &text})
	}
	return out
}
