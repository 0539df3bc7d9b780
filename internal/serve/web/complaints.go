package web

import (
	"context"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// complaintBox is the part of a page that counts the complaints about a record, and leads to a new one.
// The stylesheet shows its form once the address ends in #complain, so a link from any page or site opens it.
type complaintBox struct {
	Counts     words.Link
	Systems    []words.Link   // the counts of the systems that use a record's data
	Form       *complaintForm // only on the city's own site
	Elsewhere  string         // the address of that form
	Write      words.Phrase   // the button to either; nil if there is neither
	AnswerDays int
}

func complaintBoxOf(ctx context.Context, rd *describe.Reader, r *index.Record, takesComplaints bool) (box complaintBox, err error) {
	n, err := rd.View.CountComplaints(ctx, r.Key())
	if box.Counts.Text = sayCounts(rd.Language, n); n.Received > 0 {
		box.Counts.Href = rd.Link("/records/" + r.Key() + "/complaints")
	} else if r.Body.GetNotice().GetReport() != nil { // "No complaint" would seem to deny the report's own numbers.
		box.Counts.Text = nil
	}
	switch city := rd.Members[r.City]; {
	case rd.Archived || rd.AsOf != "" || city.Left || city.InDoubt:
	case r.City == rd.Register.City && takesComplaints:
		box.Form = newComplaintForm(rd, r.Key(), "")
	case r.City != rd.Register.City && describe.WebAddress(city.URL) != "":
		box.Elsewhere = strings.TrimSuffix(city.URL, "/") + "/" + rd.Tag() + "/records/" + r.Key() + "#complain"
	}
	if box.Form != nil || box.Elsewhere != "" {
		box.Write, box.AnswerDays = rd.Say("record.write", "city", rd.CityName(r.City)), ticket.AnswerDays
	}
	return box, err
}

// systemComplaints counts the complaints about the systems of a data use. Its own page would otherwise say that nobody complained.
func systemComplaints(ctx context.Context, rd *describe.Reader, use *index.Record, linked []*index.Record) (out []words.Link, err error) {
	for _, r := range first(linked, describe.MaxRelated) {
		if use.Body.GetDataUse() == nil || r.Body.GetDeployment() == nil {
			continue
		}
		n, err := rd.View.CountComplaints(ctx, r.Key())
		if err != nil {
			return nil, err
		}
		if n.Received > 0 {
			out = append(out, words.Link{Text: rd.Say("pages.pair", "name", describe.RecordName(rd.Language, r), "value", sayCounts(rd.Language, n)),
				Href: rd.Link("/records/" + r.Key() + "/complaints")})
		}
	}
	return out, nil
}

func sayCounts(l *words.Language, n index.ComplaintCounts) words.Phrase {
	if n.Received == 0 {
		return l.Say("complaint.nothing")
	}
	if n.Received > index.MaxComplaints {
		return l.Say("complaint.countless", "received", index.MaxComplaints)
	}
	return l.Say("complaint.counts", "received", n.Received, "answered", n.Answered, "late", n.Late)
}

type complaintsPage struct {
	Rows     []complaintRow
	Unlisted *unlisted // set if the ticket that the reader asked for is in no list
	Record   words.Link
}

// unlisted says what it means that a ticket is in no list.
type unlisted struct {
	Heading, Text words.Phrase
	Early         bool // the city is not late
}

// unlisted judges by the day in the address, which is only the reader's word. isHeld says that the tray has the text.
func (v *visit) unlisted(city string, isHeld bool) *unlisted {
	day, err := time.Parse(time.DateOnly, v.Param("received"))
	t := ticket.Ticket{Day: day}
	dates := []any{"date", v.Date(t.ReceivedOn()), "listed", v.Date(t.ListBy())}
	loss := v.lostBefore(city, day)
	switch {
	case loss != nil && isHeld:
		return &unlisted{v.Say("complaint.early"), v.Say("complaint.early.text", dates...), true}
	case loss != nil:
		return &unlisted{v.Say("complaint.unlisted"), v.Say("complaint.lost", "date", v.Time(loss.To)), true}
	case v.Members[city].Left && (err != nil || v.Members[city].HeadAt.UTC().Format(time.DateOnly) <= t.ListBy()):
		return &unlisted{v.Say("complaint.unlisted"), v.Say("pages.left", "city", v.CityName(city)), true}
	case err == nil && v.Day <= t.ListBy():
		return &unlisted{v.Say("complaint.early"), v.Say("complaint.early.text", dates...), true}
	case err == nil && v.Members[city].HeadAt.UTC().Format(time.DateOnly) > t.ListBy():
		return &unlisted{Heading: v.Say("complaint.unlisted"), Text: v.Say("complaint.swallowed", dates...)}
	}
	return &unlisted{Heading: v.Say("complaint.unlisted"), Text: v.Say("complaint.unlisted.text")}
}

// lostBefore returns the loss that may have taken a complaint of a day before it was listed, or nil.
func (v *visit) lostBefore(city string, day time.Time) *root.Loss {
	listBy := ticket.Ticket{Day: day}.ListBy()
	losses := v.Losses()
	if v.View.Losses != nil {
		losses = v.View.Losses(city)
	}
	for _, loss := range losses {
		if !day.After(loss.To) && listBy >= loss.From.Format(time.DateOnly) {
			return &loss
		}
	}
	return nil
}

type complaintRow struct {
	index.Complaint
	Status words.Link
}

// complaints lists the tickets about a record, or looks one up.
func (v *visit) complaints(ctx context.Context) (*page, error) {
	r, err := v.namedRecord(ctx)
	if err != nil {
		return nil, err
	}
	n, err := v.View.CountComplaints(ctx, r.Key())
	if err != nil {
		return nil, err
	}
	all, l, err := listing.Fetch(v.part(), func(cursor *paging.Cursor, offset, limit int) ([]index.Complaint, int, error) {
		if v.query.Has("ticket") {
			return v.namedTicket(ctx, r)
		}
		rows, err := v.View.Complaints(ctx, r.Key(), cursor, offset, limit)
		return rows, n.Received, err
	})
	if err != nil {
		return nil, err
	}
	p := &complaintsPage{Record: describe.RecordLink(v.Reader, r)}
	l.Columns = []string{"ticket", "received_on", "due_on", "answered_on", "answer", "late"}
	for _, c := range all {
		isHeld := (c.Lost || c.ReceivedOn == "") && v.holdsComplaint(r.Key(), c.Hash)
		c.Lost = c.Lost && !isHeld // The backup has brought it back.
		if c.ReceivedOn == "" {
			if p.Unlisted = v.unlisted(r.City, isHeld); c.AnsweredOn == "" {
				continue
			}
		}
		row := complaintRow{c, complaintStatus(v.Reader, c, v.restoredOn(r.City, c.ReceivedOn))}
		p.Rows = append(p.Rows, row)
		l.Items = append(l.Items, listing.Item{
			ID: "ticket " + c.Hash + c.Answer + strconv.FormatBool(c.Late), Link: words.Link{Text: row.Status.Text, Href: v.Link(v.path, "ticket", c.Hash)},
			Cells: []any{c.Hash, c.ReceivedOn, c.DueOn, c.AnsweredOn, c.Answer, c.Late},
		})
	}
	return &page{
		Template: "complaints", Title: v.Say("complaint.title", "name", p.Record.Text), Lede: sayCounts(v.Language, n),
		Crumbs: append(recordCrumbs(v.Reader, r), p.Record), List: l, Data: p,
	}, nil
}

func (v *visit) holdsComplaint(record, hash string) bool {
	holds := v.site.opts.HoldsComplaint
	return holds != nil && holds(record, hash)
}

// namedTicket returns the ticket in the address as a list of one.
func (v *visit) namedTicket(ctx context.Context, r *index.Record) ([]index.Complaint, int, error) {
	hash, err := ticket.ParseHash(strings.ToLower(v.Param("ticket")))
	if err != nil {
		return nil, 0, v.badValue("ticket", v.Param("ticket"))
	}
	c, err := v.View.Complaint(ctx, r.Key(), hash)
	if err == nil && c.ReceivedOn == "" && v.Members[r.City].Behind { // It may be in the part that is not read yet.
		err = index.ErrUnavailable
	}
	return []index.Complaint{c}, 1, err
}

// restoredOn returns the loss that began on a day, or nil.
func (v *visit) restoredOn(city, day string) *root.Loss {
	received, _ := time.Parse(time.DateOnly, day) // No loss is near the zero time.
	if loss := v.lostBefore(city, received); loss != nil && loss.From.UTC().Format(time.DateOnly) == day {
		return loss
	}
	return nil
}

// complaintStatus says how a complaint stands. sameDay is a loss on the day of its ticket, or nil. A
// ticket has no time of day, so it may then be from after the restore, and its text may be there.
func complaintStatus(rd *describe.Reader, c index.Complaint, sameDay *root.Loss) words.Link {
	switch {
	case c.AnsweredOn == "" && c.Lost && sameDay != nil:
		return words.Link{Text: words.Join(" · ", rd.Say("complaint.status.open", "date", rd.Date(c.DueOn)), rd.Say("complaint.lost", "date", rd.Time(sameDay.To)))}
	case c.AnsweredOn == "" && c.Lost:
		return words.Link{Text: rd.Say("complaint.status.lost")}
	case c.AnsweredOn == "" && c.Late:
		return words.Link{Text: rd.Say("complaint.status.late", "date", rd.Date(c.DueOn))}
	case c.AnsweredOn == "":
		return words.Link{Text: rd.Say("complaint.status.open", "date", rd.Date(c.DueOn))}
	}
	id := "complaint.status.answered"
	if c.Late {
		id = "complaint.status.answered_late"
	}
	text := rd.Say(id, "date", rd.Date(c.AnsweredOn))
	if c.Corrected {
		text = words.Join(" ", text, words.InBrackets(rd.Say("gaps.erased.answer")))
	}
	return words.Link{Text: text, Href: rd.Link("/records/"+c.Answer, "revision", strconv.Itoa(c.Revision))}
}
