package publication

import (
	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// checkNotice checks the fields that each type of notice requires (V-01).
func (c *checker) checkNotice(n *declarationv1.Notice) {
	t := n.GetType()
	if t == 0 {
		return
	}
	c.presence(n.GetConsultation() != nil, t == declarationv1.NoticeType_NOTICE_TYPE_CONSULTATION, "notice.consultation", "consultation",
		"Say when it opens and closes, and how to take part.")
	c.presence(n.GetErasure() != nil, t == declarationv1.NoticeType_NOTICE_TYPE_ERASURE, "notice.erasure", "notice of erasure",
		"Say which body is erased, on what ground and by which authority.")
	c.presence(n.GetSanction() != nil, t == declarationv1.NoticeType_NOTICE_TYPE_SANCTION, "notice.sanction", "notice of a sanction",
		"Say on whom, and what it is.")
	c.presence(n.GetSighting() != nil, t == declarationv1.NoticeType_NOTICE_TYPE_SIGHTING, "notice.sighting", "notice of a sighting",
		"for example:  sighting: {city: nl-stadskrant, subject: dep/3, point: {latitude: 52.3701, longitude: 4.9001}, ground: not_ours}")
	incident := t == declarationv1.NoticeType_NOTICE_TYPE_INCIDENT
	c.presence(len(n.GetIncidentKinds()) > 0, incident, "notice.incident_kinds", "notice of an incident", "for example:  kind: confidentiality")
	c.presence(n.GetIncidentStatus() != 0, incident, "notice.incident_status", "notice of an incident", "for example:  status: mitigated")
	c.checkNoticeNeeds(n)
	c.checkErasure(n.GetErasure())
	c.checkSanction(n.GetSanction())
	c.checkSighting(n)
	c.checkReport(n)
	c.checkTemplate(n)
	c.inOrder(n.GetOccurredOn(), n.GetDiscoveredOn(), "notice.discovered_on", "This is before it happened")
	c.inOrder(n.GetConsultation().GetOpensOn(), n.GetConsultation().GetClosesOn(), "notice.consultation.closes_on", "This is before it opens")
	if n.GetInReplyTo() != "" && n.InReplyToTicket != nil {
		c.wrong("V-01", "notice.in_reply_to", n.GetInReplyTo(), "This answers a record and a complaint at once.", "Publish two answers.")
	}
}

// checkNoticeNeeds checks the required fields that are optional for other types.
func (c *checker) checkNoticeNeeds(n *declarationv1.Notice) {
	switch n.GetType() {
	case declarationv1.NoticeType_NOTICE_TYPE_INCIDENT:
		if n.GetDiscoveredOn() == "" {
			c.absent("V-01", "notice.discovered_on", "", "Say when the incident was discovered: the deadline for reporting it starts then.",
				"for example:  discovered: 2026-12-20")
		}
	case declarationv1.NoticeType_NOTICE_TYPE_FORTHCOMING:
		if n.GetDueOn() == "" {
			c.absent("V-01", "notice.due_on", "", "Say by when it comes.", "for example:  due: 2027-03-01")
		}
	case declarationv1.NoticeType_NOTICE_TYPE_RESPONSE:
		if n.GetInReplyTo() == "" && n.InReplyToTicket == nil {
			c.absent("V-01", "notice.in_reply_to", "", "Say what this answers.", "Name the record, or the complaint's ticket hash (in_reply_to_ticket).")
		}
	case declarationv1.NoticeType_NOTICE_TYPE_CORRECTION, declarationv1.NoticeType_NOTICE_TYPE_COMPLAINT,
		declarationv1.NoticeType_NOTICE_TYPE_SUSPENSION, declarationv1.NoticeType_NOTICE_TYPE_EMERGENCY_ACCESS,
		declarationv1.NoticeType_NOTICE_TYPE_CHANGE, declarationv1.NoticeType_NOTICE_TYPE_DISPUTE:
		if len(n.GetAbout()) == 0 && n.GetAboutRef() == nil {
			c.absent("V-01", "notice.about", "", "Say which record this is about.", "for example:  about: plaza-video")
		}
	}
}

// checkErasure allows only a court to call an erasure an emergency.
func (c *checker) checkErasure(e *declarationv1.Erasure) {
	if e != nil && c.statement != nil && c.statement.Revision > 1 {
		c.wrong("V-01", "notice.erasure", "", "A notice of erasure can't be changed or withdrawn.", "Publish a new notice.")
	}
	if e != nil && len(c.body.GetAttachments()) > 0 {
		c.wrong("V-01", "attachments", "", "A notice of erasure stays for ever, so its files could never be erased.", "Attach them to another notice.")
	}
	if e.GetEmergency() && e.GetGround() != declarationv1.ErasureGround_ERASURE_GROUND_COURT_ORDER {
		c.wrong("V-01", "notice.erasure.emergency", "yes", "Only a court's order is an emergency.", "Leave it out: personal data go at once, and other texts after 14 days.")
	}
}

func (c *checker) checkSanction(s *declarationv1.Sanction) {
	switch {
	case s.GetAmount() != "" && s.GetCurrency() == "":
		c.absent("V-01", "notice.sanction.currency", "", "Say in which currency.", "for example:  sanction: {on: {role: vendor, name: Zicht Systemen BV}, kind: fine, amount: 5000, currency: EUR}")
	case s.GetAmount() == "" && s.GetCurrency() != "":
		c.wrong("V-01", "notice.sanction.currency", s.GetCurrency(), "There is a currency without an amount.", "Give the amount, or leave the currency out.")
	}
}

// checkSighting keeps the answer to a sighting from replying to anything else. The rule book counts
// replies, and a sighting must not change a mark.
func (c *checker) checkSighting(n *declarationv1.Notice) {
	s := n.GetSighting()
	if s == nil {
		return
	}
	if list, err := declaration.ParseSubject(s.GetSubject()); err == nil && list.Kind != declaration.Deployment {
		c.wrong("V-01", "notice.sighting.subject", s.GetSubject(), "Only the record of a system has places.",
			"Name the record in which the place is listed, such as dep/3.")
	}
	refuse := func(has bool, field string) {
		if has {
			c.wrong("V-01", "notice."+field, "", "The answer to a sighting answers nothing else.", "Leave it out, or publish two notices.")
		}
	}
	refuse(n.InReplyTo != nil, "in_reply_to")
	refuse(n.InReplyToTicket != nil, "in_reply_to_ticket")
	refuse(n.AboutRef != nil, "about_ref")
}

// checkFinding requires the fields that others need to recompute a finding (V-01).
func (c *checker) checkFinding(f *declarationv1.Finding) {
	switch f.GetType() {
	case declarationv1.FindingType_FINDING_TYPE_OBLIGATION:
		ask := func(missing bool, field, what string) {
			if missing {
				c.absent("V-01", "finding."+field, "", "A finding says "+what+".", "Without it nobody can compute the finding again.")
			}
		}
		ask(!said(f.GetRuleId()), "rule_id", "which rule it is about")
		ask(f.RulesetSha256 == nil, "ruleset_sha256", "the hash of the rules that it was judged by")
		ask(f.GetAbout() == nil, "about", "which record it is about")
		ask(f.GetVerdict() == 0, "verdict", "what was found")
		ask(f.TreeSize == nil, "tree_size", "the size of the log that was judged")
		ask(f.TreeRoot == nil, "tree_root", "the root of the log that was judged")
	case declarationv1.FindingType_FINDING_TYPE_SCORECARD:
		if f.ScorecardSha256 == nil {
			c.absent("V-01", "finding.scorecard_sha256", "", "A scorecard says the hash of its table.", "Let the tool compute it.")
		}
	}
}
