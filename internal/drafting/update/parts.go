package update

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file merges a system together with its data use and its assessments.

func partyNamed(name string) *declarationv1.Body {
	party := &declarationv1.Party{Name: &name, Role: declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE.Enum()}
	return &declarationv1.Body{Record: &declarationv1.Body_Deployment{Deployment: &declarationv1.Deployment{Parties: []*declarationv1.Party{party}}}}
}

func isHiddenSheet(s table.Sheet) bool { return s.Hidden && !s.Used }

// isPartOf reports whether a record was imported from the same row as a system.
func isPartOf(part, system *Record) bool {
	return importer.RowID(part.Body) == partID(system)
}

// partID returns the source id of a system's imported parts. A typed system has none of its own.
func partID(system *Record) string {
	return cmp.Or(importer.RowID(system.Body), importer.Table+":"+system.Key())
}

// isSharedBeyond reports whether a standing record names a part, other than a system and the
// assessments of that system.
func (c *comparison) isSharedBeyond(part, system *Record) bool {
	return slices.ContainsFunc(c.namedBy[part.Key()], func(r *Record) bool {
		return r != system && r.Stands() && !slices.Contains(r.Body.GetAssessment().GetCovers(), system.Key())
	})
}

// dataUseOf returns the data use that a system's row speaks of, or nil. hasOthers reports that the
// system has data uses, and that none is that row's alone.
func (c *comparison) dataUseOf(system *Record) (use *Record, hasOthers bool) {
	names := declaration.DataUses(system.Body)
	for _, name := range names {
		if r := c.bySubject[name]; r != nil && c.stands(r) && (isPartOf(r, system) || len(names) == 1 && !c.isSharedBeyond(r, system)) {
			return r, false
		}
	}
	return nil, len(names) > 0
}

// assessmentsOf returns the standing assessments that were imported with a system.
func (c *comparison) assessmentsOf(system *Record) (out []*Record) {
	for _, r := range c.namedBy[system.Key()] {
		if c.stands(r) && r.Body.GetAssessment() != nil && isPartOf(r, system) {
			out = append(out, r)
		}
	}
	return out
}

// revise returns the draft of a record's next revision. The record keeps its provenance, so one that
// was completed does not become an import again.
func (c *comparison) revise(r *Record, op declaration.Operation, body *declarationv1.Body) *draft.Draft {
	d := &draft.Draft{Operation: op, Provenance: r.Statement.Provenance, Target: r.Key(), Base: r.Leaf, Body: body, EffectiveOn: c.opt.Retrieved}
	d.Files = c.filesOf(body, r.Body)
	return d
}

// filesOf is newFiles for a draft.
func (c *comparison) filesOf(body, earlier *declarationv1.Body) (out []draft.File) {
	for _, f := range newFiles(body, earlier, c.files) {
		size := uint32(len(f.Content)) //nolint:gosec // an attachment is smaller
		out = append(out, draft.File{Name: f.Name, SHA256: sha256.Sum256(f.Content), Size: size, Content: f.Content})
	}
	return out
}

// draftsOf returns the file's drafts of one kind for a pair.
func (p *pair) draftsOf(kind declaration.Kind) []*draft.Draft {
	return slices.DeleteFunc(slices.Clone(p.system.Drafts), func(d *draft.Draft) bool { return d.Kind() != kind })
}

// systemsDataPaths are the fields of a data use by which the rules judge its system.
var systemsDataPaths = []string{"data_use.identifiability", "data_use.special_category", "data_use.government_access"}

// merge fills in a pair's drafts, its next base and its effects.
func (c *comparison) merge(p *pair, sc *scope) {
	next := *p.says
	next.Bodies = nil
	p.next, p.drafts, p.gone, p.effects = &next, nil, nil, effects{}
	sc.omitted = c.marking.omissionsOf(p)
	next.Columns = c.holdLost(p, sc)
	p.ignored = sc.ignored
	system, base, e := c.merged(p.record, p.base.body(p.kind()), c.comparable(p.system.Drafts[0].Body), sc, p.trust)
	p.follow(base, e)
	isChanged := e.changed != nil
	if use := c.mergeDataUse(p, sc); use != nil {
		system.GetDeployment().DataUses, isChanged = []string{use.Nickname()}, true
	}
	c.mergeAssessments(p, sc)

	// The rules refuse a data use that leaves its system incomplete, unless that is signed with it as an import.
	bearsOnSystem := func(path string) bool { return slices.Contains(systemsDataPaths, path) }
	mayGoAlong := p.kind() == declaration.Deployment && p.record.Statement.Provenance.Imported() && !c.log.OmitsUnchanged
	isChanged = isChanged || mayGoAlong && slices.ContainsFunc(p.changed, bearsOnSystem)
	if isChanged {
		p.drafts = slices.Insert(p.drafts, 0, c.revise(p.record, declaration.Amend, system))
	}
}

func (p *pair) follow(base *declarationv1.Body, e *effects) {
	p.next.Bodies = append(p.next.Bodies, stored{base})
	p.add(e)
}

// mergePart merges a data use or an assessment.
func (c *comparison) mergePart(p *pair, r *Record, base, file *declarationv1.Body, sc *scope) {
	body, next, e := c.merged(r, base, file, sc, p.trust)
	p.follow(next, e)
	if e.changed != nil {
		p.drafts = append(p.drafts, c.revise(r, declaration.Amend, body))
	}
}

// mergeDataUse returns the draft of a data use if the system gains one.
func (c *comparison) mergeDataUse(p *pair, sc *scope) *draft.Draft {
	base, files := p.base.body(declaration.DataUse), p.draftsOf(declaration.DataUse)
	var file *declarationv1.Body
	if len(files) > 0 {
		file = files[0].Body
	}
	use, hasOthers := c.dataUseOf(p.record)
	switch {
	case base == nil && file == nil, p.kind() == declaration.DataUse:
		return nil
	case use != nil:
		c.mergePart(p, use, base, file, sc)
		return nil
	}
	// The record has none to amend. Unless the cells have changed, that is how the officer wants it.
	blank := &declarationv1.Body{Record: &declarationv1.Body_DataUse{DataUse: &declarationv1.DataUse{}}}
	first := *p.record.Statement
	first.Revision = 1
	body, next, e := c.merged(&Record{Record: publication.Record{Statement: &first, Body: blank}}, base, file, sc, p.trust)
	held := slices.DeleteFunc(e.kept[Omitted], func(path string) bool { return path == useNamePath })
	p.follow(next, &effects{kept: map[Why][]string{Omitted: held}})
	switch {
	case !e.isCitys && (hasOthers || base.GetDataUse().GetName() != nil): // It had one, so no words are offered.
		return nil
	case e.changed == nil:
		p.offered = append(p.offered, e.offered...)
		return nil
	case hasOthers:
		p.keep(Shared, string(declaration.DataUse))
		return nil
	}
	p.change("deployment.data_uses")
	d := c.gain(p, files[0], "-data")
	corrected := p.kept[Corrected]
	p.overrides = p.overrides || slices.ContainsFunc(corrected, func(path string) bool { return path != namePath }) // It is made of the row's own cells.
	if sc.omitted.paths[namePath] || slices.Contains(corrected, namePath) {
		d.Body.GetDataUse().Name = proto.CloneOf(declaration.Name(p.record.Body))
	}
	if !e.isCitys || len(held) > 0 {
		body.GetDataUse().Name = d.Body.GetDataUse().GetName()
		d.Body.Record, d.Body.Words = body.Record, body.Words
		return d
	}
	p.next.Bodies[len(p.next.Bodies)-1] = stored{blindBody(file)}
	return d
}

// gain adds a new part to a published system.
func (c *comparison) gain(p *pair, from *draft.Draft, suffix string) *draft.Draft {
	const longest = 40 // leaves room for the suffix and a number
	d := cloneDraft(from)
	stem := cmp.Or(p.record.Body.GetNickname(), strings.ReplaceAll(p.record.Key(), "/", "-"))
	stem = strings.TrimRight(stem[:min(len(stem), longest)], "-")
	if len(p.record.Body.GetNickname()) > longest {
		stem += fmt.Sprint("-", p.record.Statement.Subject.Number)
	}
	isTaken := func(name string) bool {
		isFiles := func(other *pair) bool {
			return other.candidate == nil && slices.ContainsFunc(other.system.Drafts, func(d *draft.Draft) bool { return d.Nickname() == name })
		}
		return c.opt.Taken(name) || slices.ContainsFunc(c.pairs, isFiles) ||
			slices.ContainsFunc(p.drafts, func(d *draft.Draft) bool { return d.Nickname() == name })
	}
	name := stem + suffix
	for n := 2; isTaken(name); n++ {
		name = fmt.Sprint(stem, suffix, "-", n)
	}
	d.Body.Nickname, d.Unknown = &name, nil
	if system := p.record.Body; system.SourceId != nil || system.ImportedFrom == nil {
		d.Body.SourceId = new(partID(p.record))
	}
	p.drafts = append(p.drafts, d)
	return d
}

func cloneDraft(d *draft.Draft) *draft.Draft {
	out := *d
	out.Body, out.Files, out.Unknown = proto.CloneOf(d.Body), slices.Clone(d.Files), slices.Clone(d.Unknown)
	return &out
}

// takeOfKind takes the first item out of a list whose assessment is of a kind. A kind that is not
// said fits any, unless another fits exactly.
func takeOfKind[T any](list *[]T, kind declarationv1.AssessmentKind, body func(T) *declarationv1.Body) (found T) {
	kindOf := func(item T) declarationv1.AssessmentKind { return body(item).GetAssessment().GetKind() }
	i := slices.IndexFunc(*list, func(item T) bool { return kindOf(item) == kind })
	if i < 0 {
		i = slices.IndexFunc(*list, func(item T) bool { return kindOf(item) == 0 || kind == 0 })
	}
	if i >= 0 {
		found = (*list)[i]
		*list = slices.Delete(*list, i, i+1)
	}
	return found
}

func (c *comparison) mergeAssessments(p *pair, sc *scope) {
	bases, records := p.base.bodies(declaration.Assessment), c.assessmentsOf(p.record)
	typed := c.typedAssessments(p.record)
	self := func(b *declarationv1.Body) *declarationv1.Body { return b }
	bodyOf := func(r *Record) *declarationv1.Body { return r.Body }
	for _, d := range p.draftsOf(declaration.Assessment) {
		kind := d.Body.GetAssessment().GetKind()
		base := takeOfKind(&bases, kind, self)
		if r := takeOfKind(&records, kind, bodyOf); r != nil {
			c.mergePart(p, r, base, d.Body, sc)
			continue
		}
		says := blind(d.Body)
		p.follow(says, &effects{})
		isAsBefore := base != nil && base.GetAssessment().GetState() == says.GetAssessment().GetState() &&
			base.GetAssessment().GetCompletedOn() == says.GetAssessment().GetCompletedOn()
		if !isAsBefore && takeOfKind(&typed, kind, bodyOf) == nil {
			c.gain(p, d, "-assessment").Body.GetAssessment().Covers = []string{p.record.Key()}
			p.change(FieldAssessments)
		}
	}
	state, isMapped := sc.cells[mapping.Assessment]
	for _, base := range bases {
		r := takeOfKind(&records, base.GetAssessment().GetKind(), bodyOf)
		if r == nil {
			continue
		}
		p.follow(base, &effects{}) // It is asked about until it is withdrawn.
		if isMapped && state != importer.Unread && !sc.onlyAdds {
			p.gone = append(p.gone, goneAssessment{r, base})
		}
	}
}

// typedAssessments returns a system's standing assessments that come from no row of its own.
func (c *comparison) typedAssessments(system *Record) (out []*Record) {
	all := slices.Clone(c.namedBy[system.Key()])
	for _, name := range system.Body.GetDeployment().GetAssessments() {
		all = append(all, c.bySubject[name])
	}
	for _, r := range all {
		if r != nil && r.Stands() && r.Body.GetAssessment() != nil && !isPartOf(r, system) && !slices.Contains(out, r) {
			out = append(out, r)
		}
	}
	return out
}

// withParts returns a system, and those of its data uses and assessments that share its fate.
func (c *comparison) withParts(system *Record, stand bool) []*Record {
	all := []*Record{system}
	for _, name := range declaration.DataUses(system.Body) {
		if r := c.bySubject[name]; r != nil && r.Body != nil && r.Stands() == stand && !(stand && c.isSharedBeyond(r, system)) {
			all = append(all, r)
		}
	}
	isOutside := func(name string) bool { return !slices.Contains(all, c.bySubject[name]) }
	for _, r := range c.namedBy[system.Key()] {
		// No record may name a withdrawn one, so an assessment of this system alone must go with it.
		isNeeded := stand || isPartOf(r, system) || slices.Contains(system.Body.GetDeployment().GetAssessments(), r.Key())
		if r.Body.GetAssessment() != nil && r.Stands() == stand && isNeeded &&
			!slices.ContainsFunc(r.Body.GetAssessment().GetCovers(), isOutside) && !(stand && c.isSharedBeyond(r, system)) {
			all = append(all, r)
		}
	}
	return all
}
