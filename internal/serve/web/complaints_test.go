package web

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// Package cli tests the form, on a real node.
func TestComplaintsOfAnotherCity(t *testing.T) {
	testenv.Variant(t)
	const city, record = "jp-minato", "/en/records/jp-minato/com/1"
	w := newWorld(t)
	_, day, _ := w.square()
	list := func(h byte) {
		w.Logs[city].Append(fmt.Appendf(nil, "cityproof complaints v1\n%s\ncom/1 %s\n", day, ticket.Hash{h}))
	}
	list(1)
	w.say(city+"/not/1", declaration.Publish, `notice {type: NOTICE_TYPE_RESPONSE in_reply_to: "com/1" text `+english("It is true.")+`}`)
	list(2)
	w.endDay()
	w.Now = w.Now.AddDate(0, 0, ticket.AnswerDays)

	page := w.get(record, http.StatusOK)
	if got, want := page.target("Write to"), w.Roster.Member(city).Entry.GetHttp()+record+"#complain"; got != want {
		t.Errorf("the form is at %s, want %s", got, want)
	}
	page.click("2 received, 1 answered, 1 late").says("Late: an answer", "One answer to all").click("Answered on").says("It is true.")
	w.get(record+"?as_of="+day, http.StatusOK).says("lists no complaint").lacks("Complain on")
	w.get(record+"/complaints?ticket="+ticket.Hash{2}.String(), http.StatusOK).says("Late: an answer").lacks("Answered on", "in no list")
	w.get(record+"/complaints?ticket="+ticket.Hash{3}.String(), http.StatusOK).says("in no list")
	missing := record + "/complaints?ticket=" + ticket.Hash{3}.String() + "&received="
	w.get(missing+w.Now.Format(time.DateOnly), http.StatusOK).says("too early").lacks("in no list", "complaint check")
	w.get(missing+day, http.StatusOK).says("in no list", "secretariat").lacks("has left it out") // The log's time has not got so far.
	w.endDay()
	w.get(missing+day, http.StatusOK).says("has left it out", "secretariat")
	w.get(record+"/complaints?ticket=x", http.StatusBadRequest)
	w.get(record+"/complaints.csv", http.StatusOK).says(ticket.Hash{1}.String(), city+"/not/1")
}

func TestATicketOfTheDayOfARestoreIsNotCalledLost(t *testing.T) {
	from := time.Date(2027, 1, 5, 9, 30, 0, 0, time.UTC)
	view := &index.View{Losses: func(string) []root.Loss { return []root.Loss{{From: from, To: from.Add(time.Hour)}} }}
	v := &visit{Reader: &describe.Reader{Language: words.English(), View: view}}
	for day, want := range map[string]string{"2027-01-04": "cannot read it", "2027-01-05": "10:30"} {
		c := index.Complaint{ReceivedOn: day, DueOn: "2027-02-03", Lost: true}
		if got := complaintStatus(v.Reader, c, v.restoredOn("nl-dorp", day)).Text.String(); !strings.Contains(got, want) {
			t.Errorf("a ticket of %s has the status %q, want %q in it", day, got, want)
		}
	}
}

func TestADataUseLeadsToTheComplaintsAboutItsSystem(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	w.get("/records/"+town+"/use/1", http.StatusOK).says("lists no complaint").click("Square cameras: 1 received")
}
