package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// TakesWords reports whether the cells of a field may be published as they are written. Those of
// contacts, units and sites may not: they can name a person, or show what is withheld later.
func TakesWords(f mapping.Field) bool {
	return f.IsPublished() && !f.IsSite() && !f.IsTranslation() && f != mapping.Contact && f != mapping.Units
}

// code notes that the fields say all that a cell says, unless inPart is called for it. A cell of
// which no reader says so is kept as words.
func (r *row) code(v value) {
	if r.coded != nil {
		r.coded[valueKey{v.column, v.text}] = true
	}
}

// inPart notes that the fields say less than the cells of f.
func (r *row) inPart(f mapping.Field) {
	if !slices.Contains(r.partly, f) {
		r.partly = append(r.partly, f)
	}
}

// hasRemark reports whether a cell that stands for a term says more than that.
func hasRemark(text string) bool {
	const mostSpaces = 3
	return strings.ContainsAny(text, ":(,;（、，：،\n") || strings.Contains(text, "- ") || strings.Contains(text, ". ") || strings.Count(text, " ") > mostSpaces
}

// noteLabel keeps the cell of a data use, a type or a life event, if we have another word for its term.
// "ANPR" says more than "camera system".
func (r *row) noteLabel(v value, word, label string) {
	if (r.use == r.d || v.To == mapping.Type || v.To == mapping.LifeEvent) && !strings.EqualFold(strings.ReplaceAll(word, "_", " "), label) {
		r.inPart(v.To)
	}
}

// keepWords puts on the row's drafts the cells of which the fields don't say all. It keeps all
// cells of such a field, because a reader shows them in the place of its codes.
func (r *row) keepWords() {
	for _, f := range r.im.worded {
		cells := r.written(f)
		if r.differsByPlace(f, cells) {
			for _, v := range cells {
				r.keepDetail(v)
			}
			continue
		}
		isPartial := slices.Contains(r.partly, f)
		isOpen := func(v value) bool { return v.index >= 0 && (isPartial || !r.coded[valueKey{v.column, v.text}]) }
		if !slices.ContainsFunc(cells, isOpen) {
			continue
		}
		why := r.whyNoWords(f, cells)
		if why == OfOnePlace && f.Vocabulary() != "" { // The code "other" has their words.
			continue
		}
		for _, v := range cells {
			switch {
			case why == "", f == mapping.Text && v.rows == r.rows:
				r.keep(v)
			case !isOpen(v):
			case r.isList && ofEachPlace[f] != "" && r.im.keepsDetails(r.im.opt):
				r.loseBesideSites(v, why)
			case why == OfOnePlace && r.im.takesDetails(f):
				r.keepDetail(v)
			default:
				r.lose(v, why)
			}
		}
	}
}

// written is like said. In a register of data uses, and in a column that a person has chosen to
// publish, "to be confirmed" is an answer too.
func (r *row) written(f mapping.Field) (out []value) {
	isChosen := f == mapping.Text && !r.isList && r.im.register == nil && r.im.IsAttended()
	if r.im.Mapping.Rows != mapping.DataUses && !isChosen || f == mapping.ID || !TakesWords(f) {
		return r.said(f)
	}
	for _, c := range r.im.columns[f] {
		if text := c.in(r.cells); mapping.HasLetters(text) && text[0] != '#' || cell.Said(text) {
			out = append(out, value{c, r.at, text, 1})
		}
	}
	return out
}

// whyNoWords returns why the cells of a field are not published as words, or "". The words of a
// list are those that all its places share, which it does not know of the fields that divide it.
func (r *row) whyNoWords(f mapping.Field, cells []value) Reason {
	switch {
	case !TakesWords(f):
		return Unfit
	case r.im.register != nil && f == mapping.Name && !slices.Contains(r.partly, f): // Its further names are fallbacks.
		return Unfit
	case r.isList && (r.hasGaps(f) || len(cells) > 1 || f == mapping.Status || f == mapping.Type || f == mapping.Office):
		return OfOnePlace
	}
	return ""
}

// keep adds a cell to the words of the record whose field it fills.
func (r *row) keep(v value) {
	text := r.words(v)
	if text == "" {
		r.lose(v, Placeholder)
		return
	}
	body := r.d.Body
	if strings.HasPrefix(v.To.Path(), "data_use.") {
		r.dataUse()
		body = r.use.Body
	}
	last := ""
	if n := len(body.Words); n > 0 {
		last = body.Words[n-1].GetHead()
	}
	body.Words = append(body.Words, declaration.Cell{Head: v.headAfter(last), Meaning: string(cmp.Or(v.As, v.To)), Value: text}.Pieces()...)
	r.im.rep.fates[v.cellAt()] = fate{"", v.rows}
	if !cell.Said(v.text) {
		r.unread = append(r.unread, v.To)
	}
}

// headAfter returns the head under which a column is published. It differs from the earlier ones,
// because two cells would otherwise be read as one.
func (c *column) headAfter(earlier ...string) string {
	head, _ := clean(c.PublicHead(), false)
	head, isCut := shorten(cmp.Or(head, "?"), maxLabel-len(" (65535)"))
	if isCut || slices.Contains(earlier, head) {
		head += fmt.Sprintf(" (%d)", c.index+1)
	}
	return head
}

// isTooLong reports whether a draft has more words than a record holds.
func isTooLong(d *draft.Draft) bool {
	const room = 16 << 10 // bytes for a nonce, links and the reason of an amendment
	isBlank := func(piece *declarationv1.Cell) bool { return strings.TrimSpace(piece.GetValue()) == "" }
	if len(d.Body.Words) > declaration.MaxPieces || slices.ContainsFunc(d.Body.Words, isBlank) {
		return true
	}
	if d.Body.Words == nil || proto.Size(d.Body) < room {
		return false
	}
	raw, err := declaration.FormatBody(d.Body)
	return err != nil || len(raw) > declaration.MaxBody-room
}
