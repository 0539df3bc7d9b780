package publication

import (
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// PolicyDays is the least time that a request for a policy leaves, from the day on which it is logged.
// No node refuses an earlier date: the rule book moves it.
const PolicyDays = 30

// EarliestPolicyDay returns the first day that a request may name if it is logged now.
func EarliestPolicyDay(now time.Time) string {
	return now.UTC().AddDate(0, 0, PolicyDays).Format(time.DateOnly)
}

// checkTemplate checks that a template holds one record and speaks of no other. The rules for that
// kind of record apply when a city makes it its own.
func (c *checker) checkTemplate(n *declarationv1.Notice) {
	t := n.GetTemplate()
	c.presence(t != nil, n.GetType() == declarationv1.NoticeType_NOTICE_TYPE_TEMPLATE, "notice.template", "template",
		"Give it a name, and a deployment, an assessment or a commitment.")
	if t == nil {
		return
	}
	d, a, m := t.GetDeployment(), t.GetAssessment(), t.GetCommitment()
	if d == nil && a == nil && m == nil || d != nil && (a != nil || m != nil) || a != nil && m != nil {
		c.wrong("V-01", "notice.template", "", "A template holds exactly one deployment, assessment or commitment.",
			"Publish one template for each.")
	}
	refuse := func(has bool, field string) {
		if has {
			c.wrong("V-01", "notice."+field, "", "A template says nothing about other records, and promises nothing.", "Leave it out.")
		}
	}
	refuse(len(n.GetAbout()) > 0, "about")
	refuse(n.AboutRef != nil, "about_ref")
	refuse(n.InReplyTo != nil, "in_reply_to")
	refuse(n.InReplyToTicket != nil, "in_reply_to_ticket")
	refuse(n.DueOn != nil, "due_on")
	refuse(len(d.GetDataUses()) > 0, "template.deployment.data_uses")
	refuse(len(d.GetFeeds()) > 0, "template.deployment.feeds")
	refuse(len(d.GetMirrors()) > 0, "template.deployment.mirrors")
	refuse(len(d.GetAssessments()) > 0, "template.deployment.assessments")
	refuse(len(a.GetCovers()) > 0, "template.assessment.covers")
	refuse(len(m.GetScope()) > 0, "template.commitment.scope")
	if a.GetReport() != nil {
		c.wrong("V-01", "notice.template.assessment.report", "", "Mirrors would not copy a file in this place.", "List it under attachments.")
	}
}
