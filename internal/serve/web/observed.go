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
)

// observedPage shows what a register said, as an observer copied it: of an organisation, or of one row.
// It never speaks for the organisation.
type observedPage struct {
	Owner    link
	Observer words.Phrase
	Register link // leads to the row in the register
	Contact  link // the observer's
	Member   member
	Caveats  []caveat
	Replies  []quotedReply
	Readings *readings // of the row in the heading; nil: none

	Record *recordPage // nil on the page of an organisation
}

// quotedReply is an organisation's answer, which the observer published for it.
type quotedReply struct {
	Link link
	Text words.Phrase
}

// Observatory reports whether the site is that of an observer outside any alliance. A log
// that only copies is one in effect, whatever it calls itself.
func (v *visit) Observatory() bool {
	return v.copiesOnly || v.Lone() && v.members[v.site.opts.City].Member.GetKind() == declarationv1.MemberKind_MEMBER_KIND_OBSERVER
}

// isObserved reports whether an observer copied r from a register's row.
func isObserved(r *index.Record) bool {
	return r.Provenance == declaration.ImportedByOthers && changes.IsRow(r.Body)
}

// newObservedPage says who copied r from where, and what the organisation answered.
func (v *visit) newObservedPage(ctx context.Context, r *index.Record) (*observedPage, error) {
	register := r.Body.GetSource().GetRegister()
	p := &observedPage{
		Owner:    link{Text: v.owner(r)},
		Observer: v.cityName(r.City), Member: v.member(r.City),
		Register: link{v.nameOfRegister(register), webAddress(cmp.Or(r.Body.GetImportedFrom()...))},
		Contact:  v.contactOf(r.City),
	}
	if r.Organisation != "" {
		p.Owner.Href = v.organisationAddress(r.Organisation)
	}
	var err error
	p.Caveats, err = v.heldIn(ctx, r.City, register)
	return p, errors.Join(err, v.addReplies(ctx, p, r))
}

// nameOfRegister names a register in a sentence.
func (v *visit) nameOfRegister(register string) words.Phrase {
	if v.Has("observed.register." + register) {
		return v.Say("observed.register." + register)
	}
	return shorten(words.Own(register, ""), nameChars)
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

// addObserved puts what registers say of an organisation at the top of its page. It leaves the page
// alone if no row was ever copied for the organisation.
func (v *visit) addObserved(ctx context.Context, p *page, data *organisationPage) error {
	copies := filter{"organisation": {data.ID}, "kind": {"deployment"}, "provenance": {string(declaration.ImportedByOthers)}}
	listed, total, err := v.view.Records(ctx, index.Query{Filter: copies, Limit: 1})
	if err != nil {
		return err
	}
	title, systems := "observed.title", total
	if systems == 0 {
		copies["kind"] = []string{"data_use"}
		if listed, total, err = v.view.Records(ctx, index.Query{Filter: copies, Limit: 1}); err != nil {
			return err
		} else if total > 0 {
			title = "observed.title.uses"
		}
	}
	lines, err := v.observedChanges(ctx, data.ID, "")
	if err != nil {
		return err
	}
	var lead *change
	if len(lines) > 0 {
		lead = lines[max(0, slices.IndexFunc(lines, func(c *change) bool { return c.from.Topic != changes.TopicWording }))]
		listed = []*index.Record{lead.from.Record}
	}
	if len(listed) == 0 || !isObserved(listed[0]) {
		return nil
	}
	observed, err := v.newObservedPage(ctx, listed[0])
	if err != nil {
		return err
	}
	if observed.Caveats, err = v.heldFor(ctx, copies); err != nil {
		return err
	}
	observed.Owner.Text = data.Name
	p.Title = v.Say(title, "name", data.Name, "n", total, "count", total)
	data.list.tally.subject = p.Title
	switch {
	case lead == nil:
		p.Lede = v.Say("observed.unchanged")
	case len(v.query) == 0: // A reader who filters or turns the page has come for the list.
		p.Title, p.Lede = lead.Text, v.caution(lead)
		if observed.Readings, err = v.readings(ctx, listed[0], lead, false); err != nil {
			return err
		}
	}
	for _, s := range first(data.Rows, pageRows) {
		if s.Copied && s.Organisation == data.ID && s.Key() != listed[0].Key() {
			err = errors.Join(err, v.addReplies(ctx, observed, s.Record))
		}
	}
	if err != nil {
		return err
	}
	data.observedPage, data.Observed, data.Systems = *observed, true, systems
	data.Gone, err = v.observedChanges(ctx, data.ID, "source.gone")
	return err
}

// observedChanges returns the newest changes in the rows that an organisation answers for.
func (v *visit) observedChanges(ctx context.Context, id, field string) ([]*change, error) {
	lines, _, err := v.changeLines(ctx, index.ChangeQuery{Organisations: []string{id}, Field: field}, pageRows)
	return slices.DeleteFunc(lines, func(c *change) bool { return !isObserved(c.from.Record) }), err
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
