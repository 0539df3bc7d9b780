package outbox

// Ways counts the ways that the operator has named for alarms, and those of them that are known to refuse.
func (o *Outbox) Ways() (named, refusing int) {
	mailboxes, refusingMail := len(o.cfg.Alerts.Mail.To), 0
	for _, t := range o.Troubles() {
		switch {
		case t.Channel == MailServer:
			refusingMail = mailboxes
		case t.Channel == "mail": // The trouble does not say how many of them refuse.
			refusingMail = max(refusingMail, 1)
		case t.City == "":
			refusing++
		}
	}
	return o.cfg.Alerts.Ways(), refusing + refusingMail
}

// HasUnqueuedAlarms reports whether a kill would lose an alarm, because Run is busy with an earlier one.
func (o *Outbox) HasUnqueuedAlarms() bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return len(o.alarms) > 0
}
