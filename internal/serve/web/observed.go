package web

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// observedPage shows what a register said, as an observer copied it: of an organisation, or of one row.
// It has no marks of effect, and never speaks for the organisation.
type observedPage struct {
	Owner    link
	Observer words.Phrase
	Register link // leads to the row in the register
	Contact  link // the observer's
	Member   member
	Caveats  []caveat
	Replies  []quotedReply
	Readings *readings // of the row in the heading; nil: none

	// These are set for an organisation.
	Rows          []observedRow
	Changes, Gone []*change
	AllChanges    string

	// These are set for a row.
	Record *recordPage
}

type observedRow struct {
	Link               link
	Status, Assessment words.Phrase
	Read               string
}

// quotedReply is an organisation's answer, which the observer published for it.
type quotedReply struct {
	Link link
	Text words.Phrase
}

// Observatory reports whether the site is that of an observer outside any alliance.
func (v *visit) Observatory() bool {
	return v.Lone() && v.members[v.site.opts.City].Member.GetKind() == declarationv1.MemberKind_MEMBER_KIND_OBSERVER
}

// isObserved reports whether an observer copied r from a register's row.
func isObserved(r *index.Record) bool {
	return r.Provenance == declaration.ImportedByOthers && r.Body.GetSource() != nil && r.Body.GetDeployment() != nil
}

// newObservedPage says who copied r from where, and what the organisation answered.
func (v *visit) newObservedPage(ctx context.Context, r *index.Record) (*observedPage, error) {
	register := r.Body.GetSource().GetRegister()
	p := &observedPage{
		Owner:    link{v.owner(r), v.organisationLink(changes.Organisation(r.Body)).Href},
		Observer: v.cityName(r.City), Member: v.member(r.City),
		Register: link{shorten(words.Own(register, ""), nameChars), webAddress(cmp.Or(r.Body.GetImportedFrom()...))},
		Contact:  v.contactOf(r.City),
	}
	if v.Has("observed.register." + register) {
		p.Register.Text = v.Say("observed.register." + register)
	}
	var err error
	p.Caveats, err = v.held(ctx, r.City)
	return p, errors.Join(err, v.addReplies(ctx, p, r))
}

// held returns an observer's notices that some differences wait for a person.
func (v *visit) held(ctx context.Context, observer string) (out []caveat, err error) {
	const noticeChars = 300
	notices, err := v.view.Held(ctx, observer)
	for _, n := range notices {
		out = append(out, caveat{v.Quote(shorten(v.Own(n.Body.GetNotice().GetText()), noticeChars)), link{v.cityName(observer), v.recordLink(n).Href}})
	}
	return out, err
}

// Contact returns the address of the member that runs the site.
func (v *visit) Contact() link { return v.contactOf(v.site.opts.City) }

func (v *visit) contactOf(id string) link {
	if contact := v.members[id].Member.GetContact(); contact != "" {
		return link{shorten(words.Own(contact, ""), nameChars), contactAddress(contact)}
	}
	return v.member(id).Link
}

func (v *visit) addReplies(ctx context.Context, p *observedPage, r *index.Record) error {
	const maxReplies, replyChars = 3, 5000
	notices, err := v.view.LinkedFrom(ctx, r, "in_reply_to")
	for _, n := range notices {
		if notice := n.Body.GetNotice(); notice.GetType() == declarationv1.NoticeType_NOTICE_TYPE_RESPONSE && len(p.Replies) < maxReplies {
			about := v.Say("observed.reply", "observer", v.cityName(n.City), "record", v.Quote(v.recordName(r)), "date", v.Date(dayOf(n)))
			p.Replies = append(p.Replies, quotedReply{link{about, v.recordLink(n).Href}, shorten(v.Own(notice.GetText()), replyChars)})
		}
	}
	return err
}

// observedRecord returns the page of a copied row. record holds what every record's page has.
func (v *visit) observedRecord(ctx context.Context, record *recordPage, newest *index.Record) (*page, error) {
	r := record.Record
	data, err := v.newObservedPage(ctx, r)
	if err != nil {
		return nil, err
	}
	data.Record = record
	if r != newest {
		data.Caveats = append(data.Caveats, record.Caveats[0])
	}
	lede := v.Say("observed.as_said", "name", data.Owner.Text, "date", v.Date(r.EffectiveOn))
	if r.Operation == declaration.Withdraw {
		lede = v.Say("observed.caution.source.gone")
	}
	data.Readings, err = v.readings(ctx, r, record.Change, true)
	crumbs := []link{{v.Say("pages.organisations"), v.Link("/organisations")}, data.Owner}
	return &page{Template: "observed", Title: record.Link.Text, Lede: lede, Crumbs: crumbs, Data: data}, err
}

// observedOrganisation returns the page of an organisation that is known only from copied rows.
// It returns nil for any other.
func (v *visit) observedOrganisation(ctx context.Context, name string) (*page, error) {
	_, declared, err := v.view.Records(ctx, index.Query{Filter: filter{"party": {name}, "provenance": {"CITY_OWN", "IMPORTED_BY_CITY"}}, Limit: 1})
	if err != nil || declared > 0 {
		return nil, err
	}
	listed, total, err := v.view.Records(ctx, index.Query{Filter: filter{"accountable": {name}}, Limit: 1})
	if err != nil {
		return nil, err
	}
	lines, err := v.observedChanges(ctx, name, "")
	if err != nil {
		return nil, err
	}
	var lead *change
	if len(lines) > 0 {
		lead = lines[max(0, slices.IndexFunc(lines, func(c *change) bool { return c.from.Topic != changes.TopicWording }))]
		listed = []*index.Record{lead.from.Record}
	}
	if len(listed) == 0 || !isObserved(listed[0]) {
		return nil, nil
	}
	data, err := v.newObservedPage(ctx, listed[0])
	if err != nil {
		return nil, err
	}
	p := &page{Template: "observed", Title: v.Say("observed.title", "name", data.Owner.Text, "n", total), Lede: v.Say("observed.unchanged"),
		Crumbs: []link{{v.Say("pages.organisations"), v.Link("/organisations")}}, Data: data}
	if lead != nil {
		p.Title, p.Lede = lead.Text, v.caution(lead)
		if data.Readings, err = v.readings(ctx, listed[0], lead, false); err != nil {
			return nil, err
		}
	}
	data.Changes, data.AllChanges = first(lines, 5), v.Link("/changes", "party", name)
	if data.Gone, err = v.observedChanges(ctx, name, "source.gone"); err != nil {
		return nil, err
	}
	found, err := v.search(ctx, filter{"accountable": {name}}, "city")
	if err != nil {
		return nil, err
	}
	p.List = found.list
	for _, s := range first(found.Rows, pageRows) {
		data.Rows = append(data.Rows, observedRow{s.Link, v.saidOf(s.Body, "status"), v.saidOf(s.Body, "assessment"), s.EffectiveOn})
		if s.City != listed[0].City {
			data.Rows[len(data.Rows)-1].Link.Text = join(" · ", s.Link.Text, v.Speaker(s))
		}
		if s.Key() != listed[0].Key() {
			err = errors.Join(err, v.addReplies(ctx, data, s.Record))
		}
	}
	return p, err
}

// observedChanges returns the newest changes in the rows that an organisation answers for.
func (v *visit) observedChanges(ctx context.Context, name, field string) ([]*change, error) {
	lines, _, err := v.changeLines(ctx, index.ChangeQuery{Party: name, Field: field}, pageRows)
	return slices.DeleteFunc(lines, func(c *change) bool {
		return !isObserved(c.from.Record) || changes.Organisation(c.from.Record.Body) != name
	}), err
}

// caution says what a change in a register does not show.
func (v *visit) caution(c *change) words.Phrase {
	for _, id := range []string{c.from.Field + "." + string(c.from.Effect), c.from.Field} {
		if v.Has("observed.caution." + id) {
			return v.Say("observed.caution." + id)
		}
	}
	return v.Say("observed.caution", "date", v.Date(c.from.Record.EffectiveOn))
}

// saidOf returns the first cell of a row that has a meaning, such as "status".
func (v *visit) saidOf(b *declarationv1.Body, meaning string) words.Phrase {
	cells := changes.Cells(b)
	for _, column := range slices.Sorted(maps.Keys(cells)) {
		if column.Meaning() == meaning && cells[column] != "" {
			value := column.Value(cells[column], b)
			if value.Type == "text" { // The register's own words, perhaps an address, stay as they are.
				return value.Say(v.Language)
			}
			return capital(value.Say(v.Language))
		}
	}
	return v.Say("pages.not_said")
}
