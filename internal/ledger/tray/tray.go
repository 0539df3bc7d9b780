package tray

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"net/netip"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// The most complaints in a day. The whole city takes ticket.MaxItems.
const (
	PerSender = 10
	PerRecord = 100
)

// Options configure a Tray. All fields are required.
type Options struct {
	Dir  string // created with the first complaint
	City string
	Sign func(ticket.Ticket) (checkpoint.Signature, error)
	Now  func() time.Time
}

// Tray is one city's tray. It is safe for concurrent use.
type Tray struct {
	opts   Options
	listed map[time.Time]int // only for Sweep: how many complaints of a day the log has taken

	mu      sync.Mutex // guards the following, and is held while a file is written
	today   time.Time
	senders map[netip.Prefix][]ticket.Complaint // today's, without their texts
}

// New returns the tray in a directory.
func New(opts Options) *Tray { return &Tray{opts: opts, listed: map[time.Time]int{}} }

// readClock sets today, and forgets the senders of another day. The caller holds mu.
func (t *Tray) readClock() {
	if day := t.opts.Now().UTC().Truncate(24 * time.Hour); !day.Equal(t.today) {
		t.today, t.senders = day, map[netip.Prefix][]ticket.Complaint{}
	}
}

// Put stores a complaint and returns its ticket. A sender who repeats one on the same day gets the same ticket, within the
// quotas. It refuses with ticket.ErrText, ErrSender or ErrFull.
func (t *Tray) Put(from netip.Prefix, about declaration.Subject, text string) (*ticket.Complaint, error) {
	text, err := ticket.CleanText(text)
	if err != nil {
		return nil, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.readClock()
	// The quotas come first. Otherwise a neighbour in the same network could guess at a complaint's text without limit.
	if err := t.checkQuotas(from, about); err != nil {
		return nil, err
	}
	for _, c := range t.senders[from] {
		if c.About == about && c.Hash == ticket.Sum(c.Salt, text) {
			c.Text = text
			return &c, nil
		}
	}
	c := ticket.Complaint{Ticket: ticket.Ticket{City: t.opts.City, Day: t.today}}
	_, _ = rand.Read(c.Salt[:]) // It never fails.
	c.Item = ticket.Item{About: about, Hash: ticket.Sum(c.Salt, text)}
	if c.Signature, err = t.opts.Sign(c.Ticket); err != nil {
		return nil, err
	}
	if err := t.write(c.Ticket, text); err != nil {
		return nil, err
	}
	t.senders[from] = append(t.senders[from], c)
	c.Text = text
	return &c, nil
}

func (t *Tray) checkQuotas(from netip.Prefix, about declaration.Subject) error {
	if len(t.senders[from]) >= PerSender {
		return ticket.ErrSender
	}
	items, err := t.items(t.today)
	if len(items) >= ticket.MaxItems || len(slices.DeleteFunc(items, func(it ticket.Item) bool { return it.About != about })) >= PerRecord {
		return ticket.ErrFull
	}
	return err
}

// Sweep passes the list of each past day to log, unless log has taken it. It then deletes the texts that have expired. Only one
// goroutine may call it.
func (t *Tray) Sweep(log func(entry []byte) error) error {
	t.mu.Lock()
	t.readClock()
	today := t.today
	t.mu.Unlock()
	days, err := t.days()
	for _, day := range days {
		if day.Before(today) {
			err = errors.Join(err, t.sweepDay(day, !today.Before(day.AddDate(0, 0, ticket.KeptDays)), log))
		}
	}
	return err
}

func (t *Tray) sweepDay(day time.Time, expired bool, log func([]byte) error) error {
	items, err := t.items(day)
	if err == nil && len(items) != t.listed[day] { // A day can grow again if the clock is set back.
		if err = log((&ticket.List{Day: day, Items: items}).Format()); err == nil {
			t.listed[day] = len(items)
		}
	}
	if !expired {
		return err
	}
	if err != nil { // The texts go in time, and their names wait for the log.
		for _, it := range items {
			err = errors.Join(err, os.Truncate(t.path(ticket.Ticket{Item: it, Day: day}), 0))
		}
		return err
	}
	delete(t.listed, day)
	return os.RemoveAll(t.folder(day))
}

// Read returns a page of complaints with their texts, but without salts and signatures. after is empty, or next of the page
// before. next is empty on the last page.
func (t *Tray) Read(after string) (page []ticket.Complaint, next string, err error) {
	all, err := t.tickets()
	if err != nil {
		return nil, "", err
	}
	for _, k := range all {
		if name(k) <= after {
			continue
		}
		if len(page) == ticket.PageSize {
			return page, name(page[len(page)-1].Ticket), nil
		}
		b, err := os.ReadFile(t.path(k))
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // It may just have expired.
			return nil, "", err
		}
		text, _ := ticket.CleanText(string(b))
		page = append(page, ticket.Complaint{Ticket: k, Text: text})
	}
	return page, "", nil
}

// ErrNotFound means that the tray has no complaint with a hash.
var ErrNotFound = errors.New("the tray has no such complaint")

// Erase deletes a complaint's text. The complaint is listed all the same.
func (t *Tray) Erase(hash string) error {
	all, err := t.tickets()
	if err != nil {
		return err
	}
	i := slices.IndexFunc(all, func(k ticket.Ticket) bool { return k.Hash.String() == hash })
	if i < 0 {
		return ErrNotFound
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	return durable.WriteFile(t.path(all[i]), nil, 0o600)
}
