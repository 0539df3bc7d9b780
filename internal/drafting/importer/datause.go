package importer

import (
	"slices"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// maxPurpose is the limit of a purpose's text, in characters.
const maxPurpose = 2500

// isDataUse reports whether the row becomes a data use that stands alone.
func (r *row) isDataUse() bool {
	return r.im.Mapping.Rows == mapping.DataUses && (len(r.im.systemNames) == 0 || !r.im.systemNames[table.Key(r.peek(mapping.Name))])
}

// standAlone makes the row's own draft that of a data use. Its deployment is then in no draft.
func (r *row) standAlone() {
	r.use = r.d
	r.d.Body.Record = &declarationv1.Body_DataUse{DataUse: &declarationv1.DataUse{}}
}

// parties returns the list of the row's own record.
func (r *row) parties() *[]*declarationv1.Party {
	if r.use == r.d {
		return &r.dataUse().Parties
	}
	return &r.dep.Parties
}

// dataUseTexts fills the name, the summary and the purpose of a data use.
func (r *row) dataUseTexts() {
	use := r.dataUse()
	if v, ok := r.first(mapping.Name); ok {
		use.Name = r.local(r.fit(v, r.line(v), maxName, "data_use.name"))
		r.translate(use.Name, maxName, mapping.Name)
	}
	v, summary := r.joined(mapping.Summary)
	if !r.summary(v, summary) {
		r.inPart(mapping.Summary)
	}
	if v, purpose := r.joined(mapping.Purpose); purpose != "" {
		use.Purposes = []*declarationv1.Purpose{{Text: r.local(r.fit(v, purpose, maxPurpose, "data_use.purposes"))}}
		r.translate(use.Purposes[0].Text, maxPurpose, mapping.Purpose)
		if r.im.columns[mapping.Summary] == nil {
			r.summary(v, purpose)
		}
	}
	use.Summary = proto.CloneOf(r.dep.Summary)
}

// Offer is a row of data uses that mentions a watched technology. Only a deployment owes an
// assessment, but the sentence may deny the use, so a person says whether the row is a system too.
type Offer struct {
	Name       string `json:"name"`
	Line       int    `json:"line"`
	Sheet      string `json:"sheet,omitempty"`
	Technology string `json:"technology"`
	Sentence   string `json:"sentence"`
}

// Offers lists such rows, also those that the mapping takes as systems already. It lists none as
// long as Check fails.
func (in *Input) Offers() (out []Offer) {
	if in.Mapping.Rows != mapping.DataUses {
		return nil
	}
	im, err := in.start(Options{Language: "und"}) // No draft is made.
	if err != nil {
		return nil
	}
	fields := slices.DeleteFunc(im.worded, func(f mapping.Field) bool { return !TakesWords(f) })
	for i := range in.Table.Rows {
		r := im.row(i)
		var texts []string
		for _, f := range fields {
			for _, v := range r.said(f) {
				texts = append(texts, maskMail(v.text))
			}
		}
		if found := vocabulary.Mentions(texts...); found != nil && r.peek(mapping.Name) != "" && im.begin(r) && !r.leavePrivate() {
			out = append(out, Offer{r.peek(mapping.Name), r.at.line, r.at.sheet, found[0].Term, found[0].Sentence()})
		}
	}
	return out
}
