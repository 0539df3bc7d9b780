package publication

import (
	"fmt"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file holds the part of V-07 about days in the future. Lists, rules and comparisons read a record's newest revision, so that
// revision should not look better than the one in force.

// checkLaterDay lets only an amendment and its notice take effect in the future (V-07), because only they leave a revision in force
// until then. A postdated withdrawal would hide a system that still runs, and a postdated twin would put off a plan unmarked.
func (c *checker) checkLaterDay(now time.Time) {
	switch s := c.statement; {
	case !changes.Announced(s.EffectiveOn, now):
	case s.Operation == declaration.Withdraw:
		c.wrong("V-07", "effective_on", s.EffectiveOn.String(), "A withdrawal cannot take effect in the future.",
			"Withdraw the record on that day. To announce the end now, amend the record and give its end date.")
	case s.Operation != declaration.Amend && c.body.GetNotice().GetType() != declarationv1.NoticeType_NOTICE_TYPE_CHANGE:
		c.wrong("V-07", "effective_on", s.EffectiveOn.String(), "Only an amendment can take effect in the future.",
			"Leave this day out. A planned system says starts_on, and a promise says due.")
	}
}

// checkAnnounced refuses an amendment for a later day unless it says that a system will do more. old is the previous body.
func (b *batch) checkAnnounced(i int, old *declarationv1.Body) {
	s := b.records[i].Statement
	if s.Operation != declaration.Amend || !changes.Announced(s.EffectiveOn, s.DeclaredAt) {
		return
	}
	all := changes.AsRuled(s, b.records[i].Body, announcedHistory{changes.Alone{Old: old}, b, i})
	isSystem := slices.Contains([]declaration.Kind{declaration.Deployment, declaration.DataUse, declaration.Service}, s.Subject.Kind)
	if n := slices.IndexFunc(all, func(c changes.Change) bool { return c.Effect == changes.NotCompared }); n >= 0 {
		b.reports[i].wrong("V-07", "effective_on", s.EffectiveOn.String(),
			fmt.Sprintf("This cannot be dated in the future, because it changes the words under “%s”, and the pages would show that today.", all[n].Item),
			"Publish it on that day, or publish a promise now.")
	} else if !isSystem || s.Provenance != declaration.CityOwn || slices.ContainsFunc(all, func(c changes.Change) bool { return !mayBeAnnounced(c) }) {
		b.reports[i].wrong("V-07", "effective_on", s.EffectiveOn.String(),
			"This cannot be dated in the future, because the pages would show it today. You can announce only that a system will do more, such as keep data longer.",
			"Publish it on that day, or publish a promise now. To alter a change that you have announced, take it back with today's date, and announce it anew.")
	}
}

// announcedHistory is what V-07 compares record i of a batch with: its previous body, and the
// records that it links to or replaces. It knows no days, namesakes or lists of sites. Audits apply
// the rule to stored logs, so further answers would turn entries that were admitted into breaches.
type announcedHistory struct {
	changes.Alone
	batch *batch
	i     int
}

func (h announcedHistory) Record(subject declaration.Subject) *declarationv1.Body {
	if n := h.batch.after.newest(subject); n != nil {
		return n.Body
	}
	for _, later := range h.batch.records[h.i:] {
		if later.Statement.Subject == subject {
			return later.Body
		}
	}
	return nil
}

// growing are the topics in which a weakening means that a system does more.
var growing = []string{"retention", "access", "data", "purpose", "identifiability", "capability", "automation", "devices"}

// mayBeAnnounced reports whether a change may be dated in the future. It lists what is allowed, because a neutral change, and even
// a weakening that only says less, can improve an answer on a record's page.
func mayBeAnnounced(c changes.Change) bool {
	switch {
	case c.Topic == changes.TopicWording, c.Topic == "legal_basis", c.Field == "withheld":
		return true // A new power comes with its law, and a value may be revealed at any time.
	case c.Field == changes.FieldSitesUnread: // The door reads no files, and the new list may lack places.
		return false
	case c.Field == "data_use.retention.of": // It decides which period a page names first.
		return false
	case c.Field == "data_use.retention" && c.New.Type != "duration" && c.New.Type != "enum": // "Until" a day or an event may be sooner.
		return false
	case c.ReplacesItem(): // The new words may say less.
		return false
	case c.Effect == changes.Weakens:
		return slices.Contains(growing, c.Topic) && !c.New.IsZero()
	}
	return c.Effect == changes.Neutral && c.Old.IsZero() && slices.Contains([]string{"access", "devices", changes.TopicOther}, c.Topic)
}
