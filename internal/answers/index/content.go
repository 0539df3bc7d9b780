package index

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// maxItems limits the rows that one list of a body gives. The door allows no longer lists.
const maxItems = 5000

func capped[T any](items []T) []T { return items[:min(len(items), maxItems)] }

// maxName limits names, labels and the values of facets, in characters.
const maxName = 200

// short returns s as one line of at most maxName characters.
func short(s string) string {
	s = strings.Join(strings.FieldsFunc(s, func(r rune) bool { return r == 0 || unicode.IsSpace(r) }), " ")
	if utf8.RuneCountInString(s) > maxName {
		return string([]rune(s)[:maxName-1]) + "…"
	}
	return s
}

// textOf returns a text in the body's default language, or else in its first.
func textOf(body *declarationv1.Body, text *declarationv1.LocalizedText) (out string) {
	for i, t := range text.GetTexts() {
		if i == 0 || t.GetLang() == body.GetLanguage() {
			out = t.GetValue()
		}
	}
	return out
}

func nameOf(b *declarationv1.Body) string {
	text := cmp.Or(declaration.Name(b), b.GetNotice().GetText(), b.GetAssessment().GetPublicSummary(), b.GetFinding().GetNote())
	return short(cmp.Or(textOf(b, text), b.GetNickname()))
}

func (c *conn) rawBody(ctx context.Context, id int64) []byte {
	return value[[]byte](ctx, c, "SELECT json FROM body WHERE id = ?", id)
}

// parse parses a stored body. It returns nil for nil.
func (c *conn) parse(raw []byte) *declarationv1.Body {
	if raw == nil {
		return nil
	}
	body, err := declaration.PeekBody(raw)
	if err != nil {
		c.fail(errDamaged)
	}
	return body
}

// weight estimates the memory of a parsed body in bytes. A list of empty objects takes fifty times its text.
func weight(raw []byte) int { return 2*len(raw) + 128*bytes.Count(raw, []byte("{")) }

// ownRows are the rows that follow from a revision's body alone. They are worked out without the
// database, so that the one goroutine that may write has less to do.
type ownRows struct {
	city     string
	raw      string
	inserts  []insertion
	text     searchText
	mentions *[]Mention // nil if they were not looked for
}

type insertion struct {
	query string
	args  []any
}

func (o *ownRows) add(query string, args ...any) {
	o.inserts = append(o.inserts, insertion{query, args})
}

func (o *ownRows) key(subject string) string { return o.city + "/" + subject }

// addContent writes the rows that depend only on a revision's own body.
func (w *writer) addContent(ctx context.Context, r *revision, c *content) {
	if r.body == nil {
		return
	}
	r.rows = c.rows
	for _, row := range r.rows.inserts {
		w.exec(ctx, row.query, row.args...)
	}
	if w.search {
		w.addText(ctx, r.id, r.rows.text)
	}
	w.addSites(ctx, r)
	w.touchUpdated(ctx, r)
	w.touchErasure(ctx, r)
	if len(r.rows.raw) <= 16<<10 {
		w.recent[r.id%int64(len(w.recent))] = r
	}
}

// parse is like conn.parse, but knows the last small bodies: an entry often refers to its neighbours.
func (w *writer) parse(raw []byte) *declarationv1.Body {
	for _, r := range &w.recent {
		if r != nil && r.rows.raw == string(raw) {
			return r.body
		}
	}
	return w.conn.parse(raw)
}

// rowsOf reads only r's id, statement and body.
func (w *writer) rowsOf(r *revision, raw []byte) *ownRows {
	b, o := r.body, &ownRows{city: w.log.City, raw: string(raw)}
	o.add("INSERT INTO body VALUES (?, ?)", r.id, o.raw)
	if w.search {
		o.text = textOfBody(b)
	}
	table, row := kindTables()[r.Subject.Kind], []any{r.id, len(b.GetAttachments())}
	for i := range table.columns {
		row = append(row, table.columns[i].value(b))
	}
	o.add(table.insert, row...)
	m := b.ProtoReflect()
	o.addLists(r.id, "", m.Get(table.columns[0].path[0]).Message())
	for _, subject := range capped(b.GetReplaces()) {
		o.addLink(r.id, "replaces", subject)
	}
	for _, s := range capped(b.GetNotice().GetReport().GetSystems()) {
		o.addLink(r.id, "report_systems", s.GetSystem())
	}
	if leaf := b.GetNotice().GetAboutRef().GetLeaf(); len(leaf) == len(proof.Hash{}) {
		o.add("INSERT INTO link VALUES (?, 'about_ref', ?)", r.id, proof.Hash(leaf).String())
	}
	for _, t := range capped(cmp.Or(b.GetDeployment().GetName(), b.GetDataUse().GetName(), b.GetService().GetName()).GetTexts()) {
		o.addTag(r.id, "name_lang", t.GetLang())
	}
	for _, term := range news.Watched(b) {
		o.addTag(r.id, "watch", term)
	}
	if stem := r.stem(); stem != "" {
		o.addTag(r.id, "update", stem)
	}
	for _, term := range publication.Denied(b) {
		o.addTag(r.id, "declares_none", term)
	}
	for n, p := range partiesOf(b) {
		o.add("INSERT INTO party VALUES (?, ?, ?, ?, ?, ?, ?)", r.id, n, null(enum(p.GetRole())), short(p.GetName()),
			null(short(p.GetCountry())), null(short(p.GetContractRef())), w.directory.ID(p.GetName()))
	}
	if !w.lean {
		o.addMentions(r)
		o.addLikeness(r)
	}
	o.addNameKeys(r)
	o.addBasedOn(r)
	o.addData(r.id, b)
	o.addReply(r)
	return o
}

// removeContent undoes addContent.
func (w *writer) removeContent(ctx context.Context, id int64) {
	body := w.parse(w.rawBody(ctx, id))
	if body == nil {
		return
	}
	w.erased = true
	if w.search {
		w.removeText(ctx, id, textOfBody(body))
	}
	w.removeSites(ctx, id)
	w.removeNameKeys(ctx, id, body)
	kind, _ := declaration.KindOf(body)
	for _, table := range []string{"body", string(kind) + "_fields", "tag", "mention_row", "likeness", "link", "party", "flow", "retention", "reply"} {
		w.exec(ctx, "DELETE FROM "+table+" WHERE id = ?", id)
	}
}

func (o *ownRows) addTag(id int64, field, value string) {
	o.add("INSERT OR IGNORE INTO tag VALUES (?, ?, ?)", id, field, short(value))
}

func (o *ownRows) addLink(id int64, field, subject string) {
	if _, err := declaration.ParseSubject(subject); err == nil {
		o.add("INSERT OR IGNORE INTO link VALUES (?, ?, ?)", id, field, o.key(subject))
	}
}

// addLists writes a message's references as links, and its lists of codes as tags.
func (o *ownRows) addLists(id int64, prefix string, m protoreflect.Message) {
	for fd, v := range m.Range {
		name := prefix + string(fd.Name())
		link := fd.Kind() == protoreflect.StringKind && formatOf(fd) == declarationv1.Format_FORMAT_SUBJECT
		if !fd.IsList() {
			if link {
				o.addLink(id, name, v.String())
			} else if fd.Message() != nil && fd.Message().Name() != "Template" { // Its record is no fact.
				o.addLists(id, name+"_", v.Message())
			}
			continue
		}
		for i := range min(v.List().Len(), maxItems) {
			switch item := v.List().Get(i); {
			case link:
				o.addLink(id, name, item.String())
			case fd.Enum() != nil:
				o.addTag(id, name, enumName(fd.Enum(), item.Enum()))
			case fd.Message() == nil:
				o.addTag(id, name, item.String())
			default:
				switch t := item.Message().Interface().(type) {
				case *declarationv1.Term:
					o.addTag(id, name, t.GetCode())
				case interface{ GetTerm() *declarationv1.Term }:
					o.addTag(id, name, t.GetTerm().GetCode())
				}
			}
		}
	}
}

// addData writes how long a data use keeps its data, and where they go.
func (o *ownRows) addData(id int64, b *declarationv1.Body) {
	u, flows := b.GetDataUse(), 0
	for n, r := range capped(u.GetRetention()) {
		var days any
		if m := KeptFor(r); m >= 0 && m < OpenEnded {
			days = (m + minutesPerDay - 1) / minutesPerDay
		}
		o.add("INSERT INTO retention VALUES (?, ?, ?, ?, ?, ?, ?)", id, n, null(textOf(b, r.GetWhat())),
			null(enum(r.GetIdentifiability())), null(enum(r.GetMode())), days, r.Citation)
	}
	flow := func(what, who, country, level string, basis *declarationv1.LegalBasis) {
		o.add("INSERT INTO flow VALUES (?, ?, ?, ?, ?, ?, ?)", id, flows, what, null(who), null(country), null(level), null(short(basis.GetTerm().GetCode())))
		flows++
	}
	for _, s := range capped(u.GetStorage()) {
		flow("STORED", s.GetOperator(), s.GetCountry(), "", s.GetLegalBasis())
	}
	for _, r := range capped(u.GetRecipients()) {
		flow("SHARED", r.GetParty().GetName(), cmp.Or(r.GetCountry(), r.GetParty().GetCountry()), enum(r.GetLevel()), r.GetLegalBasis())
	}
	for _, level := range capped(u.GetGovernmentAccess().GetLevels()) {
		flow("GOVERNMENT", "", "", enum(level), u.GetGovernmentAccess().GetLegalBasis())
	}
}

// partiesOf returns the organisations that a body names.
func partiesOf(b *declarationv1.Body) []*declarationv1.Party {
	all := slices.Concat(b.GetDeployment().GetParties(), b.GetService().GetParties(), b.GetDataUse().GetParties())
	all = append(all, b.GetService().GetCompetentBody(), b.GetAssessment().GetAssessor().GetParty(), b.GetNotice().GetSanction().GetOn())
	for _, r := range b.GetDataUse().GetRecipients() {
		all = append(all, r.GetParty())
	}
	return capped(slices.DeleteFunc(all, func(p *declarationv1.Party) bool { return p.GetName() == "" }))
}

// outline returns the column site.area.
func outline(a *declarationv1.Area) any {
	if a == nil {
		return nil
	}
	var corners [][2]float64
	for _, p := range capped(a.GetCorners()) {
		corners = append(corners, [2]float64{float64(p.GetLongitudeE7()) / 1e7, float64(p.GetLatitudeE7()) / 1e7})
	}
	b, err := json.Marshal(corners)
	if err != nil || corners == nil {
		return nil
	}
	return string(b)
}
