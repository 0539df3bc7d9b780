package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/outbox"
)

const (
	// loginPoll is how often the file with the mail server's login is read.
	loginPoll = 15 * time.Second
	// loginEvery is how often a login that works is tried again. Providers limit the logins of an account.
	loginEvery = time.Hour
	// loginFresh takes its place while status asks.
	loginFresh = time.Minute
)

// mailTrial logs in to the mail server and names the sender, so that a fault shows before an alarm
// needs that way. It sends no mail.
type mailTrial struct {
	cfg      *config.Config
	box      *outbox.Outbox
	trial    condition.Trial
	loggedIn atomic.Pointer[time.Time] // by the node's clock
	askers   atomic.Int32              // the calls of refresh that wait
	isTrying atomic.Bool               // the mail server has yet to answer

	// By the machine's clock: the last try, or nil if it has not worked; and the first of this login's good ones in a row.
	worked, worksSince atomic.Pointer[time.Time]

	// Only try uses these.
	sender notify.Sender
	login  notify.Login // that has worked last
}

// keep tries until ctx ends.
func (m *mailTrial) keep(ctx context.Context) {
	if m.cfg.Alerts.Mail.IsSet() {
		m.trial.Keep(ctx, loginPoll, m.cfg.Now, m.try)
	}
}

// refresh tries now, unless the same login has just worked. The sender's pauses hold for one that is refused.
func (m *mailTrial) refresh(ctx context.Context) {
	m.askers.Add(1)
	defer m.askers.Add(-1)
	m.trial.Hurry(ctx)
}

// isLoginNew reports whether the login works, and has only just begun to.
func (m *mailTrial) isLoginNew() bool {
	return m.worked.Load() != nil && time.Since(timeIn(&m.worksSince)) < loginFresh
}

func (m *mailTrial) try(ctx context.Context) error {
	holds := loginEvery
	if m.askers.Load() > 0 {
		holds = loginFresh
	}
	server, err := m.cfg.MailServer(m.cfg.Members[0])
	if err != nil || server.Login() == m.login && time.Since(timeIn(&m.worked)) < holds {
		return err
	}
	m.isTrying.Store(true)
	defer m.isTrying.Store(false)
	hasWorked := m.worked.Swap(nil) != nil && server.Login() == m.login
	if err := m.sender.TryLogin(ctx, server); err != nil {
		return err
	}
	if !hasWorked {
		m.worksSince.Store(new(time.Now()))
	}
	m.login = server.Login()
	m.worked.Store(new(time.Now()))
	m.loggedIn.Store(new(m.cfg.Now()))
	m.box.Retry()
	return nil
}

// report is a condition.Source for all messages, by mail or not.
func (m *mailTrial) report(r *condition.Report, server condition.Server) {
	var firstCity *outbox.Trouble
	for _, t := range m.box.Troubles() {
		subject, try, mend := cmp.Or(t.City, t.Channel), server.NodeCommand("test-alerts"), mendSettings(server)
		if t.Channel == outbox.MailServer {
			mend = mendMail(m.cfg, server)
		}
		if t.City != "" { // One example does for all cities.
			firstCity = cmp.Or(firstCity, new(t))
			t, try = *firstCity, try+" --city "+firstCity.City
			mend = "Ask the city for an address that works, and set it as remind.to in its node.yaml. Then restart the node."
		}
		if errors.Is(t.Err, notify.ErrClearText) { // No mailbox is at fault.
			mend = mendSettings(server)
		}
		r.Add(condition.MessagesFail, subject, fmt.Sprintf("What waits is tried again for a month. The %s says: %.500v. %s This sends a sample:%s", t.Channel, t.Err, mend, try))
	}
	if m.cfg.Alerts.Ways() == 0 {
		r.Note("Nobody is told when something goes wrong. To change that, set alerts in " + server.Config() + ".")
	}
	m.reportLogin(r, server)
}

func (m *mailTrial) reportLogin(r *condition.Report, server condition.Server) {
	tried, err := m.trial.Result()
	if err != nil {
		harm := "No mail would get through."
		if m.cfg.DesksFolder != "" {
			harm += " So no officer can get a link to log in."
		}
		r.Add(condition.MessagesFail, outbox.MailServer, fmt.Sprintf("%s The mail server says: %.500v. %s This sends a sample:%s",
			harm, err, mendMail(m.cfg, server), server.NodeCommand("test-alerts")))
	}
	mailed, loggedIn := m.box.Mailed(), timeIn(&m.loggedIn)
	if mailed.After(loggedIn) {
		r.Worked(condition.Mail, mailed, "the mail server took a mail")
	} else if m.cfg.Alerts.Mail.IsSet() {
		r.Worked(condition.Mail, loggedIn, "the mail server let the node in; no mail was sent")
	}
	if m.cfg.Alerts.Mail.IsSet() && (tried.IsZero() || m.isTrying.Load()) && err == nil {
		r.UnknownOf(condition.MessagesFail, outbox.MailServer)
		r.UnknownOf(condition.MessagesFail, loginLinks) // A gate that has just started knows of no refusal.
	}
}

func mendSettings(server condition.Server) string {
	return "Mend that, or correct the section alerts in " + server.Config() + " and restart the node."
}

// mendMail returns the next step after a refusal by the mail server.
func mendMail(cfg *config.Config, server condition.Server) string {
	if file := cfg.Alerts.Mail.LoginFile; file != "" {
		return mendSettings(server) + " A new password needs no restart: it goes into the second line of " + file + ", which the running node reads again."
	}
	return mendSettings(server)
}
