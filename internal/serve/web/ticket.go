package web

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"html/template"
	"net/http"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// complaintsPattern is the only page that takes a POST.
const complaintsPattern = "/records/*/*/*/complaints"

type complaintForm struct {
	Action, Text, Privacy         string
	MaxText, AnswerDays, KeptDays int
}

func newComplaintForm(rd *describe.Reader, key, text string) *complaintForm {
	return &complaintForm{rd.Link("/records/" + key + "/complaints"), text, rd.Register.Privacy, ticket.MaxText, ticket.AnswerDays, ticket.KeptDays}
}

// ComplaintStatus returns the HTTP status for an error of Options.Complain.
func ComplaintStatus(err error) int {
	status, _ := refusal(err)
	return status
}

func refusal(err error) (status int, message string) {
	switch {
	case errors.Is(err, ticket.ErrText):
		return http.StatusBadRequest, "complaint.refused.text"
	case errors.Is(err, ticket.ErrRecord):
		return http.StatusNotFound, "complaint.refused.record"
	case errors.Is(err, ticket.ErrSender):
		return http.StatusTooManyRequests, "complaint.refused.sender"
	case errors.Is(err, ticket.ErrFull):
		return http.StatusTooManyRequests, "complaint.refused.full"
	}
	return http.StatusServiceUnavailable, "complaint.refused.closed"
}

// complain answers the form with a ticket, or with the form again. Neither may be cached.
func (s *Site) complain(w http.ResponseWriter, r *http.Request, v *visit) *response {
	// Another site must not spend its visitors' quotas.
	if err := http.NewCrossOriginProtection().Check(r); err != nil {
		return (&requestError{http.StatusForbidden, v.Say("complaint.refused.record")}).plain()
	}
	r.Body = http.MaxBytesReader(w, r.Body, ticket.MaxRequest)
	_ = r.ParseForm() // Too long a form has no text, which is refused below.
	r.Header.Del("If-None-Match")
	ctx, cancel := context.WithTimeout(r.Context(), timeout)
	defer cancel()
	release, err := s.admit(ctx, r.RemoteAddr, false)
	if err != nil {
		return v.busy()
	}
	defer release()
	p, status := v.takeComplaint(ctx, r)
	out, err := v.render(p)
	if err != nil {
		return v.failure(ctx, err)
	}
	out.status = status
	out.header.Set("Cache-Control", "no-store")
	return out
}

func (v *visit) takeComplaint(ctx context.Context, r *http.Request) (p *page, status int) {
	key, text := strings.Join(v.args, "/"), r.PostForm.Get("text")
	p = &page{}
	// The index only adds names. A ticket must not depend on it (I6).
	_ = v.site.index.Read(ctx, "", func(view *index.View) error {
		v.View = view
		record, err := view.Record(ctx, key)
		if err = errors.Join(err, v.LoadMembers(ctx)); err == nil {
			p.Crumbs = append(recordCrumbs(v.Reader, record), describe.RecordLink(v.Reader, record))
		}
		return err
	})
	c, err := v.site.opts.Complain(r, ticket.Submission{About: key, Text: text})
	if err != nil {
		status, why := refusal(err)
		p.Template, p.Title, p.Lede = "refused", v.Say("complaint.refused"), v.Say(why)
		p.Data = newComplaintForm(v.Reader, key, text)
		return p, status
	}
	p.Template, p.Title = "ticket", v.Say("complaint.ticket.title")
	p.Lede = v.Say("complaint.ticket.lede", "city", v.CityName(c.City), "date", v.Date(c.ReceivedOn()))
	p.Data = &ticketPage{c, v.Link(v.path, "ticket", c.Hash.String(), "received", c.ReceivedOn()), string(c.WithoutText().Format())}
	return p, http.StatusOK
}

type ticketPage struct {
	*ticket.Complaint
	Status string // the address at which to look it up
	Signed string
}

// Download returns the ticket file as an address, because the node keeps no copy.
func (p *ticketPage) Download() template.URL {
	return template.URL("data:application/octet-stream;base64," + base64.StdEncoding.EncodeToString(p.Format())) //nolint:gosec // only base64
}

// SaltLine returns the salt as the ticket file has it.
func (p *ticketPage) SaltLine() string { return fmt.Sprintf("salt %x", p.Salt) }

// QR returns the code of a text.
func (*ticketPage) QR(text string) (qrCode, error) { return newQR(text) }
