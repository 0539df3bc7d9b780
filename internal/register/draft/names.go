package draft

import (
	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// References lists what the draft names: subjects and nicknames of other records,
// and the target of an amendment.
func (d *Draft) References() []string {
	var out []string
	if d.Target != "" {
		out = append(out, d.Target)
	}
	for _, ref := range references(d.Body) {
		out = append(out, ref.value)
	}
	return out
}

// ByNumber lists the references of a numbered draft that were written as subjects. They don't follow
// a record that gets another number.
func (d *Draft) ByNumber() []string {
	var out []string
	for _, ref := range references(d.Body) {
		if _, named := d.named[ref.path]; !named {
			out = append(out, ref.value)
		}
	}
	return out
}

// Unlinked returns a copy of the body whose references are empty, so that no numbering changes it.
func (d *Draft) Unlinked() *declarationv1.Body {
	body := proto.CloneOf(d.Body)
	for _, ref := range references(body) {
		ref.set("")
	}
	return body
}
