package web

import (
	"cmp"
	"context"
	"errors"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// observedPage shows what a register said, as an observer copied it: of an organisation, or of one row.
// It never speaks for the organisation.
type observedPage struct {
	Owner    words.Link
	Observer words.Phrase
	Register words.Link // leads to the row in the register
	Contact  words.Link // the observer's
	Member   describe.Member
	Caveats  []describe.Caveat
	Replies  []quotedReply
	Readings *describe.Readings // of the row in the heading; nil: none

	Record *recordPage // nil on the page of an organisation
}

// quotedReply is an organisation's answer, which the observer published for it.
type quotedReply struct {
	Link words.Link
	Text words.Phrase
}

// newObservedPage says who copied r from where, and what the organisation answered.
func newObservedPage(ctx context.Context, rd *describe.Reader, r *index.Record) (*observedPage, error) {
	register := r.Body.GetSource().GetRegister()
	p := &observedPage{
		Owner:    words.Link{Text: describe.Owner(rd, r)},
		Observer: rd.CityName(r.City), Member: rd.Member(r.City),
		Register: words.Link{Text: describe.NameOfRegister(rd.Language, register), Href: describe.WebAddress(cmp.Or(r.Body.GetImportedFrom()...))},
		Contact:  contactOf(rd, r.City),
	}
	if r.Organisation != "" {
		p.Owner.Href = describe.OrganisationAddress(rd, r.Organisation)
	}
	var err error
	p.Caveats, err = heldIn(ctx, rd, r.City, register)
	return p, errors.Join(err, addReplies(ctx, rd, p, r))
}

// Contact returns the address of the member whose site this is.
func (v *visit) Contact() words.Link { return contactOf(v.Reader, v.Register.City) }

func contactOf(rd *describe.Reader, id string) words.Link {
	if contact := rd.Members[id].Member.GetContact(); contact != "" {
		return words.Link{Text: words.Shorten(words.Own(contact, ""), words.NameChars), Href: describe.ContactAddress(contact)}
	}
	return rd.Member(id).Link
}

func addReplies(ctx context.Context, rd *describe.Reader, p *observedPage, r *index.Record) error {
	const maxReplies, replyChars = 3, 5000
	notices, err := rd.View.LinkedFrom(ctx, r, "in_reply_to")
	for _, n := range notices {
		if notice := n.Body.GetNotice(); notice.GetType() == declarationv1.NoticeType_NOTICE_TYPE_RESPONSE && len(p.Replies) < maxReplies {
			about := rd.Say("observed.reply", "observer", rd.CityName(n.City), "record", rd.Quote(describe.RecordName(rd.Language, r)), "date", rd.Date(n.KnownOn))
			p.Replies = append(p.Replies, quotedReply{words.Link{Text: about, Href: describe.RecordLink(rd, n).Href},
				words.Shorten(rd.Own(notice.GetText()), replyChars)})
		}
	}
	return err
}

// observedRecord returns the page of a copied row. record holds what every record's page has.
func observedRecord(ctx context.Context, rd *describe.Reader, record *recordPage, newest *index.Record) (*page, error) {
	r := record.Record
	data, err := newObservedPage(ctx, rd, r)
	if err != nil {
		return nil, err
	}
	data.Record = record
	if r != newest {
		data.Caveats = append(data.Caveats, record.Caveats[0])
	}
	lede := rd.Say("observed.as_said", "name", data.Owner.Text, "date", rd.Date(r.EffectiveOn))
	if r.Operation == declaration.Withdraw {
		lede = rd.Say("observed.caution.source.gone")
	}
	data.Readings, err = describe.ReadingsOf(ctx, rd, r, record.Change, true)
	crumbs := []words.Link{{Text: rd.Say("pages.organisations"), Href: rd.Link("/organisations")}, data.Owner}
	return &page{Template: "observed", Title: record.Link.Text, Lede: lede, Crumbs: crumbs, Data: data}, err
}

// addObserved puts what registers say of an organisation at the top of its page. It leaves the page
// alone if no row was ever copied for the organisation.
func (v *visit) addObserved(ctx context.Context, p *page, data *organisationPage) error {
	copies := filter{"organisation": {data.ID}, "kind": {"deployment"}, "provenance": {string(declaration.ImportedByOthers)}}
	listed, total, err := v.View.Records(ctx, index.Query{Filter: copies, Limit: 1})
	if err != nil {
		return err
	}
	title, systems := "observed.title", total
	if systems == 0 {
		copies["kind"] = []string{"data_use"}
		if listed, total, err = v.View.Records(ctx, index.Query{Filter: copies, Limit: 1}); err != nil {
			return err
		} else if total > 0 {
			title = "observed.title.uses"
		}
	}
	lines, err := observedChanges(ctx, v.Reader, data.ID, "")
	if err != nil {
		return err
	}
	var lead *describe.Change
	if len(lines) > 0 {
		lead = lines[max(0, slices.IndexFunc(lines, func(c *describe.Change) bool { return c.Stored.Topic != changes.TopicWording }))]
		listed = []*index.Record{lead.Stored.Record}
	}
	if len(listed) == 0 || !describe.IsObserved(listed[0]) {
		return nil
	}
	observed, err := newObservedPage(ctx, v.Reader, listed[0])
	if err != nil {
		return err
	}
	if observed.Caveats, err = heldFor(ctx, v.Reader, copies); err != nil {
		return err
	}
	observed.Owner.Text = data.Name
	p.Title = v.Say(title, "name", data.Name, "n", total, "count", total)
	data.list.Tally.Subject = p.Title
	switch {
	case lead == nil:
		p.Lede = v.Say("observed.unchanged")
	case len(v.query) == 0: // A reader who filters or turns the page has come for the list.
		p.Title, p.Lede = lead.Text, caution(v.Language, lead)
		if observed.Readings, err = describe.ReadingsOf(ctx, v.Reader, listed[0], lead, false); err != nil {
			return err
		}
	}
	for _, s := range first(data.Rows, listing.PageRows) {
		if s.Copied && s.Organisation == data.ID && s.Key() != listed[0].Key() {
			err = errors.Join(err, addReplies(ctx, v.Reader, observed, s.Record))
		}
	}
	if err != nil {
		return err
	}
	data.observedPage, data.Observed, data.Systems = *observed, true, systems
	data.Gone, err = observedChanges(ctx, v.Reader, data.ID, "source.gone")
	return err
}

// observedChanges returns the newest changes in the rows that an organisation answers for.
func observedChanges(ctx context.Context, rd *describe.Reader, id, field string) ([]*describe.Change, error) {
	lines, _, err := describe.NewestChanges(ctx, rd, index.ChangeQuery{Organisations: []string{id}, Field: field}, listing.PageRows)
	return slices.DeleteFunc(lines, func(c *describe.Change) bool { return !describe.IsObserved(c.Stored.Record) }), err
}

// caution says what a change in a register does not show.
func caution(l *words.Language, c *describe.Change) words.Phrase {
	for _, id := range []string{c.Stored.Field + "." + string(c.Stored.Effect), c.Stored.Field} {
		if l.Has("observed.caution." + id) {
			return l.Say("observed.caution." + id)
		}
	}
	return l.Say("observed.caution", "date", l.Date(c.Stored.Record.EffectiveOn))
}
