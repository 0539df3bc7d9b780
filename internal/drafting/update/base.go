package update

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// This file keeps what a row said the last time, which is the base of the next update. A card has it
// only where it differs from the revision that the table wrote.

// said is what a file says of one system.
type said struct {
	ID           string  `json:"id,omitempty"`
	MadeUp       bool    `json:"made_up,omitempty"`
	Name         string  `json:"name,omitempty"`
	Organisation string  `json:"organisation,omitempty"`
	Group        string  `json:"group,omitempty"`
	Columns      columns `json:"columns,omitempty"`
	// Bodies has the row's own record, and then its parts. In a card, one is nil if it says what its revision does.
	Bodies []stored `json:"bodies,omitempty"`
	// Of has the revision of each of Bodies, or a zero one. Only a card has it.
	Of []revision `json:"of,omitempty"`
	// Shared names the fingerprints in the Shared of each place.
	Shared []mapping.Field `json:"shared,omitempty"`
	// Places has the rows of a list. In a card it lacks those that Listed stands for.
	Places []savedPlace  `json:"places,omitempty"`
	Listed *listedPlaces `json:"listed,omitempty"`
	// Details says what a list had of its places' details. See detailsSaid.
	Details string `json:"details,omitempty"`
	// HasWords says that the row was read by a release that keeps words.
	HasWords bool `json:"has_words,omitempty"`
	// Unread has the fingerprints of the cells that gave neither codes nor words.
	Unread map[mapping.Field]string `json:"unread,omitempty"`

	isNameCut bool // see pairing.Row
}

type revision struct {
	Subject string `json:"s,omitempty"`
	Number  uint32 `json:"n,omitempty"`
}

// isWhole reports whether what was read from a file can be used.
func (s *said) isWhole() bool {
	if s == nil || s.Of != nil && len(s.Of) != len(s.Bodies) {
		return false
	}
	for i, b := range s.Bodies {
		if b.Body == nil && (s.Of == nil || s.Of[i].Number == 0) {
			return false
		}
	}
	return s.Listed == nil || len(s.Of) > 0 && len(s.Listed.Values) == len(s.Shared) && len(s.Listed.Cells) == len(s.Shared)
}

// identity returns only what finds the row again.
func (s *said) identity() *said {
	return &said{ID: s.ID, MadeUp: s.MadeUp, Name: s.Name, Organisation: s.Organisation, Group: s.Group}
}

// quotes reports whether there are words with one of some meanings, or with any if none is given.
func (s *said) quotes(meanings ...string) bool {
	return slices.ContainsFunc(s.Bodies, func(b stored) bool { return declaration.Words(b.Body, meanings...) != nil })
}

// stored is a blinded body. JSON has it as protobuf in base64.
type stored struct{ *declarationv1.Body }

func (s stored) MarshalJSON() ([]byte, error) { return json.Marshal(encoded(s.Body)) }

func (s *stored) UnmarshalJSON(data []byte) error {
	var raw []byte
	if err := json.Unmarshal(data, &raw); err != nil || raw == nil {
		return err
	}
	s.Body = &declarationv1.Body{}
	return proto.Unmarshal(raw, s.Body)
}

func (s *said) whole() (out []*declarationv1.Body) {
	for _, b := range s.Bodies {
		out = append(out, b.Body)
	}
	return out
}

// bodies returns the bodies of one kind.
func (s *said) bodies(kind declaration.Kind) []*declarationv1.Body {
	all := slices.DeleteFunc(s.whole(), func(b *declarationv1.Body) bool { return kindOf(b) != kind })
	if len(all) == 0 {
		return nil
	}
	return all
}

// body returns the first body of a kind, or nil.
func (s *said) body(kind declaration.Kind) *declarationv1.Body {
	if all := s.bodies(kind); all != nil {
		return all[0]
	}
	return nil
}

func kindOf(b *declarationv1.Body) declaration.Kind {
	kind, _ := declaration.KindOf(b)
	return kind
}

// partsOf returns a system's record, and those of the parts that its row speaks of.
func (c *comparison) partsOf(system *Record) []*Record {
	all := []*Record{system}
	if use, _ := c.dataUseOf(system); use != nil {
		all = append(all, use)
	}
	return append(all, c.assessmentsOf(system)...)
}

// asSaid returns a published body as a row would say it.
func (c *comparison) asSaid(b *declarationv1.Body, isList bool) *declarationv1.Body {
	return blindBody(withoutListedSites(assumption.WithoutConfirmed(b), isList))
}

// recall returns a record as a candidate whose base is one revision of it and of its parts.
func (c *comparison) recall(r *Record, pick func(*Record) (*Record, error)) (*candidate, error) {
	out := &candidate{record: r, trust: imported}
	hasDataUse := false
	for _, part := range c.partsOf(r) {
		picked, err := pick(part)
		if err != nil {
			return nil, err
		}
		if part == r {
			out.base = describe(picked.Body)
			hasDataUse = declaration.DataUses(picked.Body) != nil
		}
		if s := picked.Statement; s.Revision != 1 || !s.Provenance.Imported() {
			out.trust = completed
		}
		if part == r || hasDataUse { // A later data use may hold only offered words.
			out.base.HasWords = out.base.HasWords || picked.Body.Words != nil
		}
		out.base.Bodies = append(out.base.Bodies, stored{c.asSaid(picked.Body, c.isPlaces)})
	}

	out.base.isNameCut = c.erasuresOf(r) > 0 && strings.Contains(title(r.Body), declaration.Omitted)
	out.base.HasWords = out.base.HasWords || r.Body.GetDataUse() != nil
	return out, nil
}

// candidateOf rebuilds the base of a card's row.
func (c *comparison) candidateOf(e *entry) (*candidate, error) {
	r := c.bySubject[e.Subject]
	base := *e.Said
	out := &candidate{record: r, entry: e, base: &base, trust: remembered}
	if r.Body == nil {
		return out, nil
	}
	if base.Bodies == nil {
		return c.withErasedBase(e, r)
	}

	base.Bodies = slices.Clone(base.Bodies)
	base.Of, base.Listed = nil, nil
	for i, of := range e.Said.Of {
		if of.Number == 0 {
			continue
		}
		part := c.partAt(r, i, of)
		if part == nil || of.Number > part.Statement.Revision {
			return c.withErasedBase(e, r) // The log has lost it.
		}
		_, body, err := c.revision(part, of.Number)
		if err != nil {
			return nil, err
		}
		if body == nil {
			return c.withErasedBase(e, r)
		}

		if base.Bodies[i].Body == nil {
			base.Bodies[i] = stored{c.asSaid(body, base.Group != "")}
		}
		if i == 0 && e.Said.Listed != nil {
			sites, err := c.sitesOf(&Record{Record: publication.Record{Body: body}})
			if err != nil {
				return nil, err
			}
			base.Places = append(e.Said.Listed.places(c.keysOf(sites), sites), base.Places...)
		}
	}
	return out, nil
}

// partAt returns the record of one of a system's bodies, or nil. It may have got another number than the card says.
func (c *comparison) partAt(system *Record, i int, of revision) *Record {
	if i == 0 {
		return system
	}
	part := c.bySubject[of.Subject]
	if part != nil && (part.Body == nil || isPartOf(part, system) || slices.Contains(declaration.DataUses(system.Body), of.Subject)) {
		return part
	}

	subject, _ := declaration.ParseSubject(of.Subject) // Without a kind it finds no part.
	parts := c.partsOf(system)[1:]
	if at := slices.IndexFunc(parts, func(r *Record) bool { return r.Statement.Subject.Kind == subject.Kind }); at >= 0 {
		return parts[at]
	}
	return nil
}

// withErasedBase returns a row whose last cells are not known any more. Its record stands in for them.
func (c *comparison) withErasedBase(e *entry, r *Record) (*candidate, error) {
	m, err := c.recall(r, func(part *Record) (*Record, error) { return part, nil })
	if err != nil {
		return nil, err
	}

	base := e.Said.identity()
	base.Bodies = m.base.Bodies
	base.HasWords = true
	base.isNameCut = m.base.isNameCut
	m.entry, m.base, m.isBaseErased = e, base, true
	return m, nil
}

// compact returns what a card keeps of a base. records are the revisions that the row has once its drafts
// are signed, with its own first. The file does not speak for the ignored paths.
func (c *comparison) compact(base *said, records []*Record, ignored []string) (*said, error) {
	out := *base
	out.Bodies = make([]stored, len(base.Bodies))
	out.Of = make([]revision, len(base.Bodies))
	own, isList := records[0], base.Group != ""

	records = slices.Clone(records)
	for i, b := range base.Bodies {
		out.Bodies[i] = b
		at := slices.IndexFunc(records, func(r *Record) bool { return kindOf(r.Body) == kindOf(b.Body) })
		if at < 0 {
			continue
		}
		r := records[at]
		records = slices.Delete(records, at, at+1)

		published := c.asSaid(r.Body, isList)
		if len(r.Body.GetWithheld()) > 0 {
			out.Bodies[i] = stored{withoutWithheld(b.Body, published, r.Body)}
			out.Unread = nil
		}
		if isSameBut(out.Bodies[i].Body, published, ignored) {
			out.Bodies[i] = stored{}
		}
		out.Of[i] = revision{r.Key(), r.Statement.Revision}
	}

	if !isList || len(out.Of) == 0 || declaration.WithholdsSites(own.Body) {
		out.Places = nil
		return &out, nil
	}
	sites, err := c.sitesOf(own)
	if err != nil {
		return nil, err
	}
	out.Listed, out.Places = listPlaces(base.Places, len(base.Shared), c.keysOf(sites), sites)
	return &out, nil
}

// withoutWithheld returns a base that says no more of a record's withheld fields than the public knows.
// A short value can be guessed from its fingerprint.
func withoutWithheld(base, published, record *declarationv1.Body) *declarationv1.Body {
	base = proto.CloneOf(base)
	for _, w := range record.GetWithheld() {
		steps := strings.FieldsFunc(w.GetFieldPath(), func(c rune) bool { return c == '.' || c == '[' })
		if fd := recordIn(base).Descriptor().Fields().ByName(protoreflect.Name(steps[min(1, len(steps)-1)])); fd != nil {
			copyField(recordIn(base), recordIn(published), fd)
		}
	}

	base.Attachments = published.Attachments
	declaration.DropWords(base, func(cell declaration.Cell) bool { return cell.IsWithheld(record) })
	return base
}

// isSameBut reports whether two bodies differ in nothing but some paths.
func isSameBut(a, b *declarationv1.Body, paths []string) bool {
	a, b = proto.CloneOf(a), proto.CloneOf(b)
	for _, body := range []*declarationv1.Body{a, b} { // An update adds a cell last, whatever its column.
		slices.SortStableFunc(body.GetWords(), func(x, y *declarationv1.Cell) int { return bytes.Compare(encoded(x), encoded(y)) })
	}
	for _, path := range paths {
		clearPath(a.ProtoReflect(), path)
		clearPath(b.ProtoReflect(), path)
	}
	return bytes.Equal(encoded(a), encoded(b))
}

func clearPath(m protoreflect.Message, path string) {
	name, rest, isDeeper := strings.Cut(path, ".")
	fd := m.Descriptor().Fields().ByName(protoreflect.Name(name))
	switch {
	case fd == nil || !m.Has(fd) || name == "words":
	case !isDeeper:
		m.Clear(fd)
	case fd.IsList():
		for _, item := range itemsOf(m.Get(fd).List()) {
			clearPath(item.Message(), rest)
		}
	default:
		clearPath(m.Mutable(fd).Message(), rest)
	}
}

// isSameBodies reports whether two bases say the same, but for some paths.
func isSameBodies(a, b *said, ignored []string) bool {
	return slices.EqualFunc(a.Bodies, b.Bodies, func(x, y stored) bool { return isSameBut(x.Body, y.Body, ignored) })
}
