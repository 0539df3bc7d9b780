package node

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/ledger/tray"
	"github.com/cityproof/cityproof/internal/node/reply"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/crowd"
	"github.com/cityproof/cityproof/internal/serve/web"
)

const (
	// sweepInterval is how often the node looks for a day of complaints to list.
	sweepInterval = time.Minute
	// traySkew is how far the time of an officer's request may be from the node's.
	traySkew = 5 * time.Minute
)

// complaints connects a city's tray with its log and the public port.
type complaints struct {
	site   *site
	tray   *tray.Tray
	stops  *stopList
	cards  *cardShelf
	now    func() time.Time
	logger *slog.Logger
	wake   wake.Signal
	news   wake.Signal // wakes the reminders
}

func newComplaints(s *site, now func() time.Time, logger *slog.Logger) *complaints {
	t := tray.New(tray.Options{Dir: s.cfg.Tray, City: s.cfg.City, Sign: s.signer.SignTicket, Now: now})
	logger = logger.With(slog.String("origin", s.origin))
	return &complaints{s, t, newStopList(s.cfg, logger), newCardShelf(s.cfg, now, logger), now, logger, wake.New(), wake.New()}
}

// run appends the daily lists until ctx ends.
func (c *complaints) run(ctx context.Context) {
	for retry := time.Second; ctx.Err() == nil; {
		c.cards.sweep()
		err := c.tray.Sweep(func(list []byte) error {
			_, err := c.site.ledger.Append(ctx, list, nil)
			return err
		})
		if err = errors.Join(err, c.site.waiting.sweep(c.site.ledger)); err == nil {
			retry = time.Second
			wake.Wait(ctx, sweepInterval, c.wake)
			continue
		}
		if retry > sweepInterval { // A log refuses entries for a moment after each start.
			c.logger.Warn("complaints can't be listed or deleted now", slog.Any("err", err))
		}
		wake.Wait(ctx, retry, c.wake)
		retry = min(2*retry, repeatWarning)
	}
}

// take implements web.Options.Complain.
func (c *complaints) take(r *http.Request, s ticket.Submission) (*ticket.Complaint, error) {
	city, subject, _ := strings.Cut(s.About, "/")
	about, err := declaration.ParseSubject(subject)
	if err != nil || city != c.site.cfg.City {
		return nil, ticket.ErrRecord
	}
	if c.site.ledger.ReadOnly() != "" { // A ticket would be a promise that the log can't keep.
		return nil, ticket.ErrClosed
	}
	if _, err := c.site.ledger.Declaration(about, 0); err != nil {
		return nil, ticket.ErrRecord
	}
	taken, err := c.tray.Put(crowd.Sender(r), about, s.Text)
	if err != nil && web.ComplaintStatus(err) == http.StatusServiceUnavailable {
		c.logger.Error("a complaint could not be stored", slog.Any("err", err))
		return nil, ticket.ErrClosed
	}
	c.news.Tell()
	return taken, err
}

// submit answers POST /api/v1/complaints.
func (c *complaints) submit(w http.ResponseWriter, r *http.Request) {
	var s ticket.Submission
	b, err := io.ReadAll(http.MaxBytesReader(w, r.Body, ticket.MaxRequest))
	if err != nil || json.Unmarshal(b, &s) != nil {
		http.Error(w, `want {"about": "CITY/dep/17", "text": "…"}, in at most 64 KiB`, http.StatusBadRequest)
		return
	}
	taken, err := c.take(r, s)
	if err != nil {
		http.Error(w, err.Error(), web.ComplaintStatus(err))
		return
	}
	reply.Private(w, ticket.Issued{Hash: taken.Hash.String(), Ticket: string(taken.Format())})
}

// serveTray answers POST /api/v1/tray. saveBackup is that of the node.
func (c *complaints) serveTray(w http.ResponseWriter, r *http.Request, saveBackup func(context.Context) error) {
	req, err := c.verifyRequest(http.MaxBytesReader(w, r.Body, ticket.MaxRequest))
	if err != nil {
		http.Error(w, "only the city's officers may open its tray: "+err.Error(), http.StatusForbidden)
		return
	}
	var page ticket.TrayPage
	switch {
	case req.Stop != nil:
		page.Stop, err = c.stops.serve(req.Stop)
	case req.Cards != nil:
		page.Cards, err = c.cards.serve(req.Cards, c.site.role.publishers())
	case req.Saved:
		page.Saved, err = c.saveErasures(r.Context(), saveBackup)
	case req.Erase != "":
		err = c.tray.Erase(req.Erase)
	case req.Reject != "":
		err = c.site.waiting.reject(req.Reject)
	case req.Waiting:
		page, err = c.site.waiting.page(c.site.ledger, req.After)
	default:
		page, err = c.read(r.Context(), req.After)
	}
	switch {
	case errors.Is(err, errBadEntry), errors.Is(err, errBadCard):
		http.Error(w, err.Error(), http.StatusBadRequest)
	case errors.Is(err, tray.ErrNotFound):
		http.Error(w, err.Error(), http.StatusNotFound)
	case req.Reject != "" && errors.Is(err, fs.ErrNotExist):
		http.Error(w, "the tray has no such batch", http.StatusNotFound)
	case err != nil:
		c.logger.Warn("the tray can't be opened now", slog.Any("err", err))
		http.Error(w, "the tray can't be opened now; the node's log says why", http.StatusServiceUnavailable)
	default:
		reply.Private(w, page)
	}
}

// verifyRequest reads a request that a current officer has just signed for this log.
func (c *complaints) verifyRequest(body io.Reader) (req ticket.TrayRequest, err error) {
	b, err := io.ReadAll(body)
	if err != nil {
		return req, err
	}
	e, err := declaration.ParseEnvelope(b)
	if err != nil {
		return req, err
	}
	if e.PayloadType != ticket.TrayType || json.Unmarshal(e.Payload, &req) != nil || req.Log != c.site.origin {
		return req, errors.New("this is no request for this tray")
	}
	if c.now().Sub(req.At).Abs() > traySkew {
		return req, errors.New("the request's time is more than 5 minutes from the node's")
	}
	return req, e.Verify(func(id declaration.KeyID) (ed25519.PublicKey, bool) {
		size, _ := c.site.log.Head()
		return c.site.role.publisherAt(id, size, size)
	})
}

// read returns a page of the tray. The index knows which complaints are answered.
func (c *complaints) read(ctx context.Context, after string) (page ticket.TrayPage, err error) {
	held, next, err := c.tray.Read(after)
	if err != nil {
		return page, err
	}
	page.Next = next
	err = c.site.index.Read(ctx, "", func(v *index.View) error {
		for _, h := range held {
			logged, err := v.Complaint(ctx, h.Record(), h.Hash)
			if err != nil {
				return err
			}
			page.Letters = append(page.Letters, ticket.Letter{
				About: h.About.String(), Hash: h.Hash.String(), ReceivedOn: h.ReceivedOn(), DueOn: h.AnswerBy(), AnsweredOn: logged.AnsweredOn, Text: h.Text,
			})
		}
		return nil
	})
	return page, err
}

// open returns the complaints without an answer, oldest first and without their texts.
func (c *complaints) open(ctx context.Context) (all []ticket.Letter, _ error) {
	for after := ""; ; {
		page, err := c.read(ctx, after)
		for _, l := range page.Letters {
			if l.Text = ""; l.AnsweredOn == "" {
				all = append(all, l)
			}
		}
		if after = page.Next; after == "" || err != nil {
			return all, err
		}
	}
}

// count answers GET /api/v1/complaints/open. It needs no key, and names no record. Whoever gives the record and the hash
// of a ticket also learns whether the tray has its text.
func (c *complaints) count(w http.ResponseWriter, r *http.Request) {
	all, err := c.open(r.Context())
	if err != nil {
		http.Error(w, "the tray can't be opened now", http.StatusServiceUnavailable)
		return
	}

	answer := map[string]any{"open": len(all)}
	if query := r.URL.Query(); query.Has("ticket") {
		answer["held"] = c.holds(query.Get("about"), query.Get("ticket"))
	}
	answerAnybody(w, answer)
}

// holds reports whether the tray has the text of a ticket about a record such as "nl-dorp/dep/1".
func (c *complaints) holds(record, hash string) bool {
	subject, isOwn := strings.CutPrefix(record, c.site.cfg.City+"/")
	about, err1 := declaration.ParseSubject(subject)
	sum, err2 := ticket.ParseHash(hash)
	return isOwn && err1 == nil && err2 == nil && tray.HasText(c.site.cfg.Tray, about, sum)
}

// holdsComplaint implements web.Options.HoldsComplaint.
func (n *node) holdsComplaint(record, hash string) bool {
	return slices.ContainsFunc(n.members.sites.All(), func(s *site) bool { return s.complaints.holds(record, hash) })
}
