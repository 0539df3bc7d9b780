package desk

import (
	"strconv"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/drafting/interview"
)

// noticePage is the page of the interview that has all questions about a notice.
const noticePage = "notice"

// action returns the button of a duty. It leads to the form that discharges the duty. If no
// signature can do that, it leads to the rule's page, and does not offer a change.
func (v *visit) action(city *interview.City, m rulebook.Mark) link {
	key, part := m.Record()
	subject := strings.TrimPrefix(key, v.CityID()+"/")
	record := city.Find(subject)
	begin := func(page string, query ...string) link {
		return link{v.Say("desk.action.start"), v.Link(page, query...)}
	}
	change := func(subject string) link { return link{v.Say("desk.action.change"), v.Link("/change/" + subject)} }
	read := link{v.Say("desk.action.read"), v.Public("/rules/" + m.Rule + "?city=" + v.CityID())}
	year, _ := strconv.Atoi(m.About)
	wasMissed := m.Rule == rulebook.PledgeRule && m.Verdict == rulebook.NotMet && m.DueOn != "" && !m.Owed(city.Now.UTC().Format(time.DateOnly))

	switch assessment := v.desk.known.assessments[subject]; {
	case m.IsPast() || wasMissed:
		return read
	case m.Rule == "O-05" && assessment != "": // The assessment says who was heard.
		return change(assessment)
	case m.Rule == "O-01" || m.Rule == "O-02" || m.Rule == "O-05":
		return begin("/new/assessment", "about", subject)
	case m.Rule == "O-06" && record != nil && len(record.Body.GetAssessment().GetCovers()) > 0: // A new assessment replaces an expired one.
		return begin("/new/assessment", "about", record.Body.GetAssessment().GetCovers()[0])
	case m.Rule == rulebook.ComplaintRule && part != "": // It came with a ticket, and waits in the tray.
		return link{v.Say("desk.action.answer"), v.Link("/complaints", "about", subject, "received", part)}
	case m.Rule == rulebook.ComplaintRule:
		return v.answerLink(subject, "")
	case m.Rule == rulebook.PledgeRule && record != nil && record.Body.GetNotice().GetType() == declarationv1.NoticeType_NOTICE_TYPE_FORTHCOMING:
		return begin("/new/response", "about", subject) // Only a reply keeps it.
	case m.Rule == rulebook.ReportRule && year != 0 && city.Report(year) == nil:
		return v.reportAction(year)
	case m.Rule == "O-31" && record != nil: // The list of answers does not show that an outcome can be given.
		return link{v.Say("desk.action.change"), v.Link("/change/"+subject, "page", noticePage)}
	case m.Rule == "O-33": // Only a report says that a policy is practised.
		return begin("/report/" + strconv.Itoa(max(v.thisYear()-1, newestReport(city))))
	case m.Rule == rulebook.CheckRule:
		return begin("/checks")
	case m.Rule == "O-25":
		return begin("/new/none")
	case m.Rule == "O-26" && record == nil:
		return policyAction(v, city, m.About, askedPolicy{})
	case m.Rule == "O-18" && city.Find("mem/1") != nil:
		return change("mem/1")
	case m.Rule == "O-18":
		return begin("/new/member")
	case record != nil && record.Body != nil && m.Rule != "S-02": // Only a recount tells whose scorecard is right.
		return change(subject)
	}
	return read
}

// answerLink leads to the form that answers the complaint with a ticket's hash. Without one, it
// answers the record itself, and all open complaints about it.
func (v *visit) answerLink(about, ticket string) link {
	return link{v.Say("desk.action.answer"), v.Link("/new/response", "about", about, "ticket", ticket)}
}
