package web

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/contact"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// missingBox tells a resident where to report a system that a city has not listed.
type missingBox struct {
	Form    string     // the address of the form for complaints about the city's record of itself
	Privacy string     // the address of the privacy statement, only if that form is on this site
	Contact words.Link // only without a form; it may be empty too
}

// missingBoxOf returns nil for a member that no resident would write to. takesComplaints says
// whether the site takes those about its own city.
func missingBoxOf(ctx context.Context, rd *describe.Reader, m describe.Member, takesComplaints bool) (*missingBox, error) {
	if !m.Governs() || m.Left || rd.Observatory() {
		return nil, nil
	}
	about := filter{
		"city":       {m.ID},
		"kind":       {string(declaration.Member)},
		"provenance": {string(declaration.CityOwn), string(declaration.ImportedByCity)},
	}
	records, _, err := rd.View.Records(ctx, index.Query{Filter: about, Order: index.Newest, Limit: 1})
	if err != nil {
		return nil, err
	}
	if len(records) > 0 {
		box, err := complaintBoxOf(ctx, rd, records[0], takesComplaints)
		switch {
		case err != nil:
			return nil, err
		case box.Form != nil:
			return &missingBox{Form: rd.Link("/records/"+records[0].Key()) + "#complain", Privacy: box.Form.Privacy}, nil
		case box.Elsewhere != "":
			return &missingBox{Form: box.Elsewhere}, nil
		}
	}
	published, err := contact.Published(ctx, rd.View, m.City)
	if err != nil || published == "" {
		return &missingBox{}, err
	}
	return &missingBox{Contact: words.Link{Text: words.Own(published, ""), Href: describe.ContactAddress(published)}}, nil
}

// consultations are those of a city that are open on the reader's day.
type consultations struct {
	Rows []consultation
	More words.Link
}

type consultation struct {
	words.Link
	Until, How words.Phrase
}

// consultationsOf lists first the one that closes first.
func consultationsOf(ctx context.Context, rd *describe.Reader, city string) (consultations, error) {
	records, total, err := rd.View.OpenConsultations(ctx, city, describe.MaxRelated)
	return listConsultations(rd, city, records, total), err
}

// consultationsAbout returns those of a city's open consultations that are about a record.
func consultationsAbout(ctx context.Context, rd *describe.Reader, p *describe.Description) (consultations, error) {
	isAbout := func(r *index.Record) bool {
		n := r.Body.GetNotice()
		return n.GetConsultation() != nil && slices.Contains(n.GetAbout(), p.Subject.String())
	}
	if !slices.ContainsFunc(p.Linked, isAbout) {
		return consultations{}, nil
	}

	records, _, err := rd.View.OpenConsultations(ctx, p.City, index.MaxLimit)
	records = slices.DeleteFunc(records, func(r *index.Record) bool { return !isAbout(r) })
	return listConsultations(rd, p.City, first(records, describe.MaxRelated), len(records)), err
}

// listConsultations describes the first of total consultations of a city.
func listConsultations(rd *describe.Reader, city string, records []*index.Record, total int) (open consultations) {
	for _, r := range records {
		c := r.Body.GetNotice().GetConsultation()
		if c == nil { // Its text could not be loaded.
			continue
		}
		open.Rows = append(open.Rows, consultation{
			Link:  describe.RecordLink(rd, r),
			Until: rd.Say("town.consultation.until", "date", rd.Date(c.GetClosesOn())),
			How:   words.Shorten(rd.Own(c.GetHow()), words.SentenceChars),
		})
	}
	if total > len(open.Rows) {
		all := rd.Link("/records", "city", city, "notice", "CONSULTATION")
		open.More = words.Link{Text: rd.Say("pages.more", "n", total-len(open.Rows)), Href: all}
	}
	return open
}
