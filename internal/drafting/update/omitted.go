package update

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file keeps a table's cells out of the fields from which words were erased. Nothing is stored
// of those words. The mark declaration.Omitted shows their fields to every folder.

const (
	namePath    = "deployment.name"
	useNamePath = "data_use.name"
)

// marking finds the marks in the records of a comparison. Its fields are for a table of places.
type marking struct {
	*comparison
	erasedLists   []*declarationv1.Body // the erasedBodies of all lists of the table
	markedDetails *importer.Details     // of all those lists
	markedSites   []*markedSite
	masks         map[siteText]string // blinded: the texts of sites that stand for those of rows
	rowless       []*pair             // the lists in which a marked site has no row
}

// omissions says where a row may bring erased words back into its records. The zero value is nowhere.
type omissions struct {
	paths map[string]bool // fields of a record, with the words about them
	heads map[string]bool // blinded, of the cells that have the mark
	// isAstray says that the row no longer fills one of them. Its text may be under another head, so
	// the records gain no text where they have none.
	isAstray bool
}

func hasMark(text string) bool { return strings.Contains(text, declaration.Omitted) }

// freeTexts returns the strings in a field that are no codes, dates or links.
func freeTexts(m protoreflect.Message, fd protoreflect.FieldDescriptor) (texts []string) {
	if !m.Has(fd) || declaration.RulesOf(fd).GetFormat() != declarationv1.Format_FORMAT_UNSPECIFIED {
		return nil
	}
	values := []protoreflect.Value{m.Get(fd)}
	if fd.IsList() {
		values = itemsOf(m.Get(fd).List())
	}
	for _, v := range values {
		switch v := v.Interface().(type) {
		case string:
			texts = append(texts, v)
		case protoreflect.Message:
			for _, inner := range fieldsOf(v) {
				texts = append(texts, freeTexts(v, inner)...)
			}
		}
	}
	return texts
}

// textsByPath returns what some bodies say in each field that they fill, and in their words about it.
func textsByPath(bodies []*declarationv1.Body) map[string]string {
	texts := map[string]string{}
	for _, b := range bodies {
		record, _ := declaration.Record(b)
		kind, _ := declaration.KindOf(b)
		for _, fd := range fieldsOf(record) {
			if record.Has(fd) {
				texts[string(kind)+"."+string(fd.Name())] += strings.Join(freeTexts(record, fd), "\n") + "\n"
			}
		}
		for _, c := range declaration.Words(b) {
			_, path := fieldOf(b, c)
			texts[path] += c.Value + "\n"
		}
	}
	return texts
}

// erasedBodies returns those of a system and its parts, or nil if no revision of them was ever
// erased. The city may write the mark itself, and the importer puts it for an e-mail address.
func (k *marking) erasedBodies(system *Record) (bodies []*declarationv1.Body) {
	if len(k.erasures) == 0 || system.Body == nil || k.erasuresOf(system) == 0 && !k.hasErasedList() {
		return nil
	}
	use, _ := k.dataUseOf(system)
	for _, r := range slices.Concat([]*Record{system, use}, k.assessmentsOf(system)) {
		if r != nil {
			bodies = append(bodies, r.Body)
		}
	}
	return bodies
}

// hasErasedList reports whether a list that may be of this table has an erased revision. Places take
// their marks along from one list to another.
func (k *marking) hasErasedList() bool {
	return k.isPlaces && (slices.ContainsFunc(k.pairs, func(p *pair) bool { return p.candidate != nil && k.erasuresOf(p.record) > 0 }) ||
		slices.ContainsFunc(k.systems, func(r *Record) bool { return !r.Stands() && hasSites(r.Body) && k.erasuresOf(r) > 0 }))
}

// hasMarkedFile reports whether an attached text has the mark, or can't be read.
func (k *marking) hasMarkedFile(b *declarationv1.Body) bool {
	return slices.ContainsFunc(b.GetAttachments(), func(a *declarationv1.Attachment) bool {
		isText := strings.HasPrefix(a.GetMediaType(), "text/") || strings.HasSuffix(a.GetMediaType(), "json")
		if !isText || len(a.GetSha256()) != sha256.Size || a.GetSize() == 0 {
			return false
		}
		content, err := k.attachment([sha256.Size]byte(a.GetSha256()))
		return err != nil || bytes.Contains(content, []byte(declaration.Omitted))
	})
}

func (p *pair) fileBodies() (bodies []*declarationv1.Body) {
	for _, d := range p.system.Drafts {
		bodies = append(bodies, d.Body)
	}
	return bodies
}

// omissionsOf finds the marks in a pair's records. All lists of one table share theirs, because a row
// may go from one to another.
func (k *marking) omissionsOf(p *pair) omissions {
	var own []*declarationv1.Body
	if p.candidate != nil {
		own = k.erasedBodies(p.record)
	}
	bodies := own
	if k.isPlaces {
		bodies = k.erasedLists
	}
	if bodies == nil {
		return omissions{}
	}
	o := omissions{paths: map[string]bool{}, heads: map[string]bool{}}
	ours, file := textsByPath(bodies), textsByPath(p.fileBodies())
	for path, text := range ours {
		o.paths[path] = hasMark(text) && path != "words" && !(k.isPlaces && path == sitesPath)
	}
	for path, text := range textsByPath(own) {
		o.isAstray = o.isAstray || o.paths[path] && hasMark(text) && file[path] == ""
	}
	filled := k.filledIn(p.system)
	for _, b := range bodies {
		for _, cell := range declaration.Words(b) {
			if head := blindCell(cell).Head; hasMark(cell.Value) {
				o.heads[head] = true
				isFilled, isThere := filled[head]
				o.isAstray = o.isAstray || !isThere || !isFilled && slices.Contains(own, b)
			}
		}
		if b.GetDataUse() != nil && k.hasMarkedFile(b) { // A long list of recipients is attached.
			o.paths["attachments"], o.paths["data_use.recipients"] = true, true
		}
	}
	o.followFlows(ours, file)
	o.followCopies(ours, file, p.fileBodies())
	return o
}

// followFlows adds the fields that the importer fills from the same cell as a marked one. A name or
// a summary that is too long goes whole into the purpose, and a data use is named after its system.
func (o *omissions) followFlows(ours, file map[string]string) {
	link := func(a, b string) {
		isMarked := o.paths[a] || o.paths[b]
		o.paths[a], o.paths[b] = isMarked, isMarked
	}
	for _, texts := range []map[string]string{ours, file} {
		if strings.HasSuffix(texts[namePath], "…\n") {
			link(namePath, purposePath)
		}
		for summary, purpose := range map[string]string{summaryPath: purposePath, "data_use.summary": "data_use.purposes"} {
			if texts[purpose] != "" && strings.Contains(texts[purpose], strings.TrimRight(texts[summary], "…\n")) {
				link(summary, purpose)
			}
		}
	}
	o.paths[useNamePath] = o.paths[useNamePath] || o.paths[namePath]
}

// followCopies adds the fields and words in which the file has a marked text with its gap filled. Another
// folder may give that column another meaning.
func (o *omissions) followCopies(ours, file map[string]string, bodies []*declarationv1.Body) {
	var gaps []gap
	for _, text := range ours {
		gaps = append(gaps, gapsIn(text)...)
	}
	fillsGap := func(text string) bool {
		return slices.ContainsFunc(gaps, func(g gap) bool { return g.isFilledIn(text) })
	}
	for path, text := range file {
		o.paths[path] = o.paths[path] || path != "words" && path != sitesPath && fillsGap(text)
	}
	for _, b := range bodies {
		for _, cell := range declaration.Words(b) {
			if !cell.IsDetail() && fillsGap(cell.Value) {
				o.heads[blindCell(cell).Head] = true
			}
		}
	}
}

// gap has the words on both sides of a mark.
type gap struct{ before, after string }

// gapsIn returns the gaps that have enough words around them to be known again.
func gapsIn(text string) (gaps []gap) {
	const most, fewest = 3, 2
	for line := range strings.Lines(text) {
		parts := strings.Split(line, declaration.Omitted)
		for i := 1; i < len(parts); i++ {
			before, after := strings.Fields(parts[i-1]), strings.Fields(strings.TrimRight(parts[i], ".\n"))
			before, after = before[max(0, len(before)-most):], after[:min(len(after), most)]
			if len(before)+len(after) >= fewest {
				gaps = append(gaps, gap{strings.Join(before, " "), strings.Join(after, " ")})
			}
		}
	}
	return gaps
}

func (g gap) isFilledIn(text string) bool {
	_, rest, hasBefore := strings.Cut(strings.Join(strings.Fields(text), " "), g.before)
	return hasBefore && strings.Contains(rest, g.after) && !hasMark(text)
}

// holdsOmission reports whether a field stays as it is, and notes it if its cell says something else.
// The next base has that cell, so that it does not pass for a change once the field is amended.
func (m *merger) holdsOmission(path string, fd protoreflect.FieldDescriptor, s sides) bool {
	isGain := m.omitted.isAstray && strings.Count(path, ".") == 1 && !s.ours.Has(fd) && freeTexts(s.file, fd) != nil
	if !m.omitted.paths[path] && !isGain {
		return false
	}
	if !s.file.Has(fd) {
		m.carry(fd, s)
	}
	lacksMark := slices.ContainsFunc(freeTexts(s.ours, fd), hasMark) && !slices.ContainsFunc(freeTexts(s.file, fd), hasMark)
	differs := s.file.Has(fd) && (lacksMark || !s.ours.Has(fd) || !includes(blindMessage(s.ours).Get(fd), s.said.Get(fd)))
	if differs || m.states[path] == importer.Unread {
		m.keep(Omitted, path)
	}
	return true
}

// holdsCell reports whether a column's words stay as they are. Both cells are blinded, and published
// is zero if the record has none.
func (o omissions) holdsCell(path string, says, published declaration.Cell) bool {
	return o.paths[path] || o.heads[says.Head] || o.heads[published.Head] || o.isAstray && published.Head == ""
}

// markedTexts returns the texts of a system from which words were erased. isMarked also holds if only
// one of its files has the mark.
func (k *marking) markedTexts(system *Record) (texts []string, isMarked bool) {
	bodies := k.erasedBodies(system)
	for _, text := range textsByPath(bodies) {
		texts = append(texts, slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return !hasMark(line) })...)
	}
	return texts, texts != nil || slices.ContainsFunc(bodies, k.hasMarkedFile)
}

// resembles reports whether a row has more than half of the words that are left of a marked text.
func (p *pair) resembles(marked []string) bool {
	var said []string
	for _, text := range textsByPath(p.fileBodies()) {
		said = append(said, strings.Fields(strings.ToLower(text))...)
	}
	has := setOf(said)
	return slices.ContainsFunc(marked, func(text string) bool {
		left, shared := slices.DeleteFunc(strings.Fields(strings.ToLower(text)), hasMark), 0
		for _, word := range left {
			shared += count(has[word])
		}
		return 2*shared > len(left)
	})
}

// findLookalikes finds the new rows that may be a marked record under another name, because no row
// has that record.
// isKnown has the records whose rows are in this file, or remembered of a table.
func (k *marking) findLookalikes(isKnown map[*Record]bool, hasWordsListed map[string]bool) {
	paired := map[*Record]*pair{}
	for _, p := range k.pairs {
		if p.candidate != nil {
			paired[p.record] = p
		}
	}
	for _, r := range k.systems {
		own := paired[r]
		if own != nil && (own.system != nil || k.isPlaces) {
			continue
		}
		if !k.isPlaces && isList(r) && hasWordsListed[r.Key()] { // No row of this table can be that list.
			continue
		}
		texts, isMarked := k.markedTexts(r)
		if !isMarked || k.erasuresOf(r) == 0 {
			continue
		}
		was := describe(r.Body)
		mayBeOfTable := own != nil || k.Known > 0 && was.ID != "" && was.MadeUp && !isKnown[r] && hasSites(r.Body) == k.isPlaces
		for _, p := range k.pairs {
			if p.candidate == nil && (mayBeOfTable && r.Stands() || was.ID == p.says.ID || p.resembles(texts)) {
				p.isDoubtful = true
				k.lookalikes[p.row(New).Key] = true
				k.noteLookalikes(r)
			}
		}
	}
}

func (k *marking) noteLookalikes(r *Record) {
	if !slices.ContainsFunc(k.Notes, func(n Note) bool { return n.Why == Lookalike && n.Key == r.Key() }) {
		k.Notes = append(k.Notes, Note{Key: r.Key(), Why: Lookalike, Subject: r.Statement.Subject, Name: title(r.Body)})
	}
}
