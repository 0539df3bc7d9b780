package web

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestASharedPageSaysWhoseReportItIsAndQuotesNothing(t *testing.T) {
	w := newWorld(t)
	w.namesakes()
	w.endDay()
	const page = "/en/shared/deskhelp"
	w.get(page, ok).lacks("have reported")
	rows := w.get(page+".csv", ok).Body.String()
	ids := func() []string {
		feed := w.get(page+".atom", ok)
		feed.lacks("Tarnwick")
		return regexp.MustCompile(`<id>ni:[^<]+`).FindAllString(feed.Body.String(), -1)
	}
	before := ids()

	incident := `notice {type: NOTICE_TYPE_INCIDENT about: "dep/70" incident_kinds: INCIDENT_KIND_CONFIDENTIALITY text ` + english("Tarnwick leaked.")
	w.say(town+"/not/1", declaration.Publish, `notice {type: NOTICE_TYPE_SANCTION about: "dep/70" text `+english("Tarnwick is fined.")+"}")
	w.say(town+"/not/2", declaration.Publish, incident+"}")
	w.endDay()
	w.get(page, ok).says("reported an incident with its own system.", "Data was exposed").lacks("Tarnwick", "sanction")
	w.get(page, ok).click("Earlier reports of this city (1)").says("reported a sanction").lacks("Tarnwick")
	_, description := deskHelpKeys()
	w.get("/en/shared/descriptions/"+description, ok).click("Read the report").says("Tarnwick leaked.")
	w.get("/en/records/jp-minato/dep/70", ok).lacks("incident")
	if got := w.get(page+".csv", ok).Body.String(); got != rows {
		t.Errorf("the file has changed to %s", got)
	}
	reported := ids()
	if len(reported) != len(before)+2 {
		t.Fatalf("the feed has %d entries, want %d", len(reported), len(before)+2)
	}

	incident += " incident_status: INCIDENT_STATUS_MITIGATED}"
	w.say(town+"/not/2", declaration.Amend, incident)
	w.endDay()
	w.get(page, ok).says("Contained")
	if !slices.Equal(ids(), reported) {
		t.Error("a correction is new to a feed reader")
	}
	w.say(town+"/not/2", declaration.Withdraw, incident)
	w.endDay()
	w.get(page, ok).says("has withdrawn a report.", "The withdrawn report of", "is no longer shown here").lacks("incident", "Data was exposed")
	isNews := func(id string) bool { return !slices.Contains(reported, id) }
	if !slices.ContainsFunc(ids(), isNews) {
		t.Error("a withdrawal is not new to a feed reader")
	}
	w.get("/en/records/"+town+"/dep/70", ok).says("reported an incident about this. That report was withdrawn on").lacks("Tarnwick leaked")
	reported = ids()
	w.say(town+"/not/1", declaration.Withdraw, `notice {type: NOTICE_TYPE_SANCTION about: "dep/70"}`)
	w.endDay()
	if !slices.ContainsFunc(ids(), isNews) {
		t.Error("the withdrawal of an earlier report is not new to a feed reader")
	}
}

func TestARecordSaysThatANoticeHasSuspendedIt(t *testing.T) {
	w := newWorld(t)
	status := func(op declaration.Operation, status string) {
		w.say(town+"/dep/1", op, `deployment {name `+english("Permitwren")+` status: STATUS_`+status+"}")
		w.endDay()
	}
	const record = "/en/records/" + town + "/dep/1"
	w.say("jp-minato/dep/1", declaration.Publish, `deployment {name `+english("Permitwren")+"}")
	status(declaration.Publish, "IN_USE")
	w.say(town+"/not/1", declaration.Publish, `notice {type: NOTICE_TYPE_SUSPENSION about: "dep/1"}`)
	w.endDay()
	w.get(record, ok).says("reported that it has suspended this.", "still says “in use”")
	status(declaration.Amend, "SUSPENDED")
	w.get(record, ok).lacks("still says")
	status(declaration.Amend, "IN_USE")
	w.get(record, ok).lacks("has suspended this")
	w.get("/en/shared/permitwren", ok).says("suspended its own system.", "Status now: in use").lacks("Earlier reports")
}

func TestASuspensionsEntryInTheFeedNeverChanges(t *testing.T) {
	w := newWorld(t)
	const permitwren = `deployment {name {texts {lang: "en" value: "Permitwren"}}`
	w.say("jp-minato/dep/1", declaration.Publish, permitwren+"}")
	w.say(town+"/dep/1", declaration.Publish, permitwren+"}")
	w.endDay()
	entry := func() string {
		pattern := regexp.MustCompile(`<id>[^<]+</id><title>[^<]+suspended[^<]+</title><updated>[^<]+`)
		return strings.Join(pattern.FindAllString(w.get("/en/shared/permitwren.atom", ok).Body.String(), -1), "\n")
	}
	at := w.say(town+"/not/1", declaration.Publish, `notice {type: NOTICE_TYPE_SUSPENSION about: "dep/1"}`)
	signed, err := declaration.ParseSigned(w.Logs[town].Entries[at])
	if err != nil {
		t.Fatal(err)
	}
	signedAt := signed.Statement.DeclaredAt.Format(time.RFC3339)
	w.endDay() // The anchor comes later than the signature.
	first := entry()
	if !strings.HasSuffix(first, signedAt) {
		t.Errorf("the entry is %q, want the time of the signature, %s", first, signedAt)
	}
	w.say(town+"/dep/1", declaration.Amend, permitwren+" status: STATUS_SUSPENDED}")
	w.endDay()
	if got := entry(); got != first {
		t.Errorf("after the change of status the entry is %q, want %q", got, first)
	}
}
