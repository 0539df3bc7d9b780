package outbox

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/wake"
)

// Channel is one way to the operator or to an officer.
type Channel = notify.Channel[notify.Message]

// Channels returns those for the reminders of a member or, if city is empty, for the operator's alarms.
func Channels(cfg *config.Config, city string) ([]Channel, error) {
	return channelsBy(new(notify.Sender), cfg, city)
}

func channelsBy(sender *notify.Sender, cfg *config.Config, city string) (all []Channel, _ error) {
	for _, m := range cfg.Members {
		if m.City == city && !m.Registry {
			return mailboxesOf(sender, cfg, m)
		}
	}
	a := cfg.Alerts
	mail, err := cfg.MailServer(cfg.Members[0])
	if a.Webhook != "" {
		all = append(all, Channel{Name: "webhook", Send: func(ctx context.Context, m notify.Message) error { return a.Hook().Send(ctx, m, m) }})
	}
	if len(a.Command) > 0 {
		all = append(all, Channel{Name: "command", Send: func(ctx context.Context, m notify.Message) error {
			return notify.Run(ctx, append(slices.Clip(a.Command), m.Subject), []byte(m.String()))
		}})
	}
	return append(all, notify.Mailboxes("mail", sender, mail, same)...), err
}

func same(m notify.Message) notify.Message { return m }

func mailboxesOf(sender *notify.Sender, cfg *config.Config, m config.Member) ([]Channel, error) {
	mail, err := cfg.MailServer(m)
	mail.To = m.Remind.To
	return notify.Mailboxes("mail for "+m.City, sender, mail, same), err
}

// Digest is all that waits for a city's officers.
type Digest struct {
	notify.Message
	// Causes name each thing in it. It is sent if one of them is new.
	Causes []string
	// Muted name things that must never become a cause, even if a later digest has them among its Causes.
	Muted []string
}

const (
	// digestGap is the least time between two mails to one city, and causeMemory how long a cause must
	// have been gone to be new again.
	digestGap, causeMemory = time.Hour, 60 * 24 * time.Hour
	// Failed messages are tried again after a pause that doubles between these.
	firstRetry, lastRetry = 5 * time.Second, 10 * time.Minute
	// maxTries is a month of that. A mailbox that is closed for good must not fill the disk.
	maxTries = 30 * 24 * 6
	// letterMark follows the city in the id of a message of Send.
	letterMark = ".invitation."
)

// state is the JSON of the file.
type state struct {
	Waiting []*notify.Waiting[notify.Message] `json:"waiting"`
	Told    map[string]time.Time              `json:"told"` // by city: its last digest; by city and cause: the day it was last seen
}

// Outbox is that of one node.
type Outbox struct {
	cfg     *config.Config
	logger  *slog.Logger
	news    wake.Signal
	failing sync.Map // has the cities, or "" for the operator, to whom a message did not get through

	// Only Run uses these.
	state     state
	stored    []byte
	channels  map[string][]Channel // by city
	sender    notify.Sender
	refusedAt string // the city at whose mail the server last refused

	mu        sync.Mutex                // guards the following
	served    []config.Member           // since the last round
	letters   map[string]notify.Message // by city
	alarms    []notify.Message
	digests   map[string]Digest  // by city
	troubles  map[string]Trouble // by channel
	mailed    time.Time          // when the mail server last took a mail
	retries   bool               // what waits is to be tried at once
	interrupt func()             // ends the present round of sending
}

// New returns the outbox of a node.
func New(cfg *config.Config, logger *slog.Logger) *Outbox {
	return &Outbox{
		cfg: cfg, logger: logger, news: wake.New(), sender: notify.Sender{Lingers: true, Renew: cfg.Alerts.Mail.RenewLogin},
		letters: map[string]notify.Message{}, digests: map[string]Digest{}, troubles: map[string]Trouble{}, interrupt: func() {},
	}
}

// Alarm tells the operator, ahead of all else.
func (o *Outbox) Alarm(subject, text string) {
	own := o.cfg.Members[0]
	o.mu.Lock()
	defer o.mu.Unlock()
	o.alarms = append(o.alarms, notify.Message{Subject: subject, Text: "The node of " + own.City + " reports:\n" + text, URL: strings.TrimSuffix(own.URL, "/") + "/board", Urgent: true})
	o.interrupt()
	o.news.Tell()
}

// Serve adds a city, or changes its addresses.
func (o *Outbox) Serve(m config.Member) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.served = append(o.served, m)
	o.news.Tell()
}

// Send mails an invitation to a city's officers once the city is served. It withdraws any earlier one
// that has not gone out, whose link has ended. With the zero Message it does only that.
func (o *Outbox) Send(city string, m notify.Message) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.letters[city] = m
	o.news.Tell()
}

// Failing reports whether a message has not got through, and still waits.
func (o *Outbox) Failing() bool {
	for range o.failing.Range {
		return true
	}
	return false
}

// FailsFor is like Failing for the mails to one city.
func (o *Outbox) FailsFor(city string) bool {
	_, fails := o.failing.Load(city)
	return fails
}

// Remind says what waits for a city now. Call it again and again.
func (o *Outbox) Remind(city string, d Digest) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.digests[city] = d
	o.news.Tell()
}

// Run sends until ctx ends.
func (o *Outbox) Run(ctx context.Context) {
	o.open()
	defer o.sender.Close()
	pause, due := firstRetry, time.Time{}
	for ended := false; !ended; wake.Wait(ctx, time.Until(due), o.news) {
		round, stop := context.WithCancel(ctx)
		ended = ctx.Err() != nil
		if o.take(stop) {
			pause, due = firstRetry, time.Time{}
		}
		if o.save(); !ended && !time.Now().Before(due) {
			resume := o.send(ctx, round)
			pause, due = min(2*pause, lastRetry), time.Now().Add(pause)
			if !resume.IsZero() && resume.Before(due) {
				due = resume
			}
		}
		stop()
	}
}

func (o *Outbox) file() string { return filepath.Join(o.cfg.Members[0].State, "outbox.json") }

func (o *Outbox) open() {
	o.state, o.channels = state{Told: map[string]time.Time{}}, map[string][]Channel{}
	var err error
	for _, m := range append([]config.Member{{}}, o.cfg.Members...) {
		o.channels[m.City], err = channelsBy(&o.sender, o.cfg, m.City)
	}
	if b, unread := os.ReadFile(o.file()); !errors.Is(unread, fs.ErrNotExist) {
		err = errors.Join(err, cmp.Or(unread, json.Unmarshal(b, &o.state)))
	}
	if o.stored, _ = json.Marshal(o.state); err != nil {
		o.logger.Error("alarms and reminders may not get through", slog.Any("err", err))
	}
}

// take queues what is new, and reports whether that or Retry asks for a round at once.
func (o *Outbox) take(interrupt func()) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.state.Waiting = slices.DeleteFunc(o.state.Waiting, func(w *notify.Waiting[notify.Message]) bool {
		city, _, isLetter := strings.Cut(w.Event.ID, letterMark)
		_, isReplaced := o.letters[city]
		return isLetter && isReplaced
	})
	maps.DeleteFunc(o.letters, func(_ string, m notify.Message) bool { return m == notify.Message{} })
	before, now, told := len(o.state.Waiting), o.cfg.Now().UTC(), o.state.Told
	for _, m := range o.served {
		o.channels[m.City], _ = mailboxesOf(&o.sender, o.cfg, m) // open has reported the mail server's settings.
	}
	o.served = nil
	for _, m := range o.alarms {
		o.queue("", m)
	}
	for city, m := range o.letters {
		if len(o.channels[city]) > 0 {
			m.ID = city + letterMark
			o.queue(city, m)
			delete(o.letters, city)
		}
	}
	for city, d := range o.digests {
		for _, thing := range d.Muted {
			told[city+" "+thing] = now.Truncate(24 * time.Hour)
		}
		if now.Sub(told[city]).Abs() < digestGap {
			continue
		}
		if slices.ContainsFunc(d.Causes, func(cause string) bool { return told[city+" "+cause].IsZero() }) {
			told[city] = now
			o.queue(city, d.Message)
		}
		for _, cause := range d.Causes {
			told[city+" "+cause] = now.Truncate(24 * time.Hour)
		}
	}
	maps.DeleteFunc(told, func(_ string, at time.Time) bool { return now.Sub(at) > causeMemory })
	clear(o.digests)
	o.alarms, o.interrupt = nil, interrupt
	isDue := len(o.state.Waiting) > before || o.retries
	o.retries = false
	return isDue
}

func (o *Outbox) queue(city string, m notify.Message) {
	m.ID += rand.Text()
	w := &notify.Waiting[notify.Message]{Event: m, Tries: map[string]int{}}
	for _, c := range o.channels[city] {
		w.Tries[c.Name] = 0
	}
	o.state.Waiting = append(o.state.Waiting, w)
}

func (o *Outbox) waitsFor(c Channel) bool {
	return slices.ContainsFunc(o.state.Waiting, func(w *notify.Waiting[notify.Message]) bool {
		_, waits := w.Tries[c.Name]
		return waits
	})
}

// save may fail: an alarm must go out from a full disk too.
func (o *Outbox) save() {
	o.state.Waiting = slices.DeleteFunc(o.state.Waiting, func(w *notify.Waiting[notify.Message]) bool {
		maps.DeleteFunc(w.Tries, func(_ string, tries int) bool { return tries > maxTries })
		return len(w.Tries) == 0
	})
	b, _ := json.Marshal(o.state) // It has only texts and times.
	if bytes.Equal(b, o.stored) {
		return
	}
	if err := durable.WriteFile(o.file(), b, 0o600); err != nil {
		o.logger.Warn("messages that wait would not survive a restart", slog.Any("err", err))
		return
	}
	o.stored = b
}
