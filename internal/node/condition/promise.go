package condition

import (
	"slices"
	"time"
)

// Promise is something that people rely on a node to do. Scripts see its name, so it never changes.
type Promise string

// The promises. docs/runbook.md says how each is tried.
const (
	Pages        Promise = "pages"
	Publishing   Promise = "publishing"
	Desks        Promise = "desks"
	Mail         Promise = "mail"
	Backup       Promise = "backup"
	Certificates Promise = "certificates"
)

// State is how a promise stands.
type State string

// The states. No promise works unless a source says that it has seen so.
const (
	Works    State = "works"
	Fails    State = "fails"   // a listed condition breaks it
	NotKnown State = "unknown" // it was not tried yet, or a fault has just appeared
	Unused   State = "unused"  // no source speaks of it
)

// Standing is what is known of one promise.
type Standing struct {
	Promise Promise `json:"name"`
	State   State   `json:"state"`
	// WorkedAt is the minute in which it was last seen to work, also before the node's start, or zero.
	WorkedAt time.Time `json:"worked_at,omitzero"`
	// Seen says in lower case what was seen then.
	Seen string `json:"seen,omitempty"`
}

// Worked says when a promise was last seen to be kept, and in lower case what was seen. The zero time
// says that this is not yet known. Each promise has one source.
func (r *Report) Worked(p Promise, at time.Time, seen string) {
	s := Standing{Promise: p, State: NotKnown}
	if !at.IsZero() {
		s = Standing{Promise: p, State: Works, WorkedAt: at.UTC().Truncate(time.Minute), Seen: seen}
	}
	r.standings = append(r.standings, s)
}

// WorkedEarlier is Worked for a promise of which the source can't tell whether it is still kept.
func (r *Report) WorkedEarlier(p Promise, at time.Time, seen string) {
	r.Worked(p, at, seen)
	r.standings[len(r.standings)-1].State = NotKnown
}

// breaks returns the promise that is not kept while a condition holds, or "".
func (k key) breaks() Promise {
	switch k.name {
	case PagesDown:
		return Pages
	case CityClosed, Clock, ForeignHead, NoQuorum, NoWriter, NotFinal, ReadOnly, Sealed, StorageHalted:
		return Publishing
	case DesksDown:
		return Desks
	case MessagesFail:
		if k.subject != "webhook" && k.subject != "command" {
			return Mail
		}
	case BackupFailed, BackupMissing, BackupOld:
		return Backup
	case Certificate:
		return Certificates
	}
	return ""
}

// Standings returns those of all promises, from the report, the conditions that are listed, and the
// standings of the last look.
func (r *Report) Standings(listed []Condition, last []Standing) (all []Standing) {
	for _, p := range []Promise{Pages, Publishing, Desks, Mail, Backup, Certificates} {
		isBrokenBy := func(c Condition) bool { return c.key().breaks() == p }
		isUntried := slices.ContainsFunc(r.unknown, func(k key) bool { return k.breaks() == p })
		s := standingOf(p, r.standings)
		switch {
		case slices.ContainsFunc(listed, isBrokenBy):
			s.State = Fails
		case s.State == Unused:
		case isUntried, slices.ContainsFunc(r.Found, isBrokenBy):
			s.State = NotKnown
		}
		if before := standingOf(p, last); s.State != Unused && s.WorkedAt.IsZero() {
			s.WorkedAt, s.Seen = before.WorkedAt, before.Seen
		}
		all = append(all, s)
	}
	return all
}

func standingOf(p Promise, among []Standing) Standing {
	for _, s := range among {
		if s.Promise == p {
			return s
		}
	}
	return Standing{Promise: p, State: Unused}
}

// Text says in lower case how the promise stands.
func (s Standing) Text() string {
	last := "last worked at " + Time(s.WorkedAt) + ": " + s.Seen
	switch {
	case s.State == Unused:
		return "not done by this node"
	case s.State == Works:
		return last
	case s.State == Fails && s.WorkedAt.IsZero():
		return "has a fault, and was not seen to work"
	case s.State == Fails:
		return "has a fault; " + last
	case s.WorkedAt.IsZero():
		return "not yet known"
	}
	return "not yet known; " + last
}
