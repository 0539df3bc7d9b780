package index_test

import (
	"context"
	"encoding/base64"
	"fmt"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// list appends a list of complaints about dep/1. Each hash is one byte and then zeros.
func (w *world) list(day string, hashes ...byte) {
	b := []byte("cityproof complaints v1\n" + day + "\n")
	for _, h := range hashes {
		b = fmt.Appendln(b, "dep/1", ticket.Hash{h})
	}
	w.log.Append(b)
}

func (w *world) wantComplaints(day, want string) {
	w.t.Helper()
	w.read(day, func(ctx context.Context, v *index.View) error {
		n, err := v.CountComplaints(ctx, kanaalstad+"/dep/1")
		w.want("CountComplaints("+day+")", n, want)
		return err
	})
}

func TestComplaintsAreCountedFromTheLog(t *testing.T) {
	testenv.Variant(t)
	const toAll = `"notice":{"type":"NOTICE_TYPE_RESPONSE","in_reply_to":"dep/1"}`
	to := func(h ticket.Hash) string {
		return `"notice":{"type":"NOTICE_TYPE_RESPONSE","in_reply_to_ticket":"` + base64.StdEncoding.EncodeToString(h[:]) + `"}`
	}
	w := newWorld(t)
	w.publish("not/1", to(ticket.Hash{1})) // before its list
	w.list(day1, 1, 2)
	w.endDay()
	w.publish("not/2", toAll)
	w.list("9999-12-31", 2, 3, 4) // Neither a repeat nor a false day postpones anything.
	w.list(day2, 6, 5)            // void
	w.amend("not/2", toAll)
	w.endDay()
	w.wantAudited()
	w.logs[minato].State("not/1", declaration.Publish, w.body(to(ticket.Hash{3})), "officer-1")
	w.update()
	w.wantSQL("", "SELECT substr(hash, 2, 1), received_on, answered_on FROM complaint ORDER BY 1",
		fmt.Sprint([][]any{{1, day1, day1}, {2, day1, day2}, {3, day2, nil}, {4, day2, nil}}))
	w.wantComplaints(day1, "{2 1 0}")

	w.Now = w.Now.AddDate(0, 0, 40)
	w.publish("not/3", to(ticket.Hash{3}))
	w.endDay()
	w.wantComplaints("2026-12-25", "{4 2 0}")
	w.wantComplaints("2026-12-26", "{4 2 2}")
	w.wantComplaints("", "{4 3 2}")
	w.erase(len(w.log.Entries) - 2)
	w.update()
	w.wantComplaints("", "{4 2 2}")
	w.wantRebuilt()
}

func TestErasingACorrectedAnswerMakesNobodyLate(t *testing.T) {
	hash := ticket.Hash{1}
	for _, target := range []string{`"in_reply_to":"dep/1"`, `"in_reply_to_ticket":"` + base64.StdEncoding.EncodeToString(hash[:]) + `"`} {
		w, answer := newWorld(t), `"notice":{"type":"NOTICE_TYPE_RESPONSE",`+target+`}`
		w.list(day1, 1)
		first := len(w.log.Entries)
		w.publish("not/1", answer)
		w.list(day1, 2)
		w.endDay()
		w.Now = w.Now.AddDate(0, 0, 40)
		w.amend("not/1", answer)
		w.erase(first)
		w.endDay()
		w.wantComplaints(day1, "{2 1 0}")
		w.wantComplaints("", "{2 1 1}")
		w.read("", func(ctx context.Context, v *index.View) error {
			c, err := v.Complaint(ctx, kanaalstad+"/dep/1", hash)
			w.want("the answer", []any{c.AnsweredOn, c.Revision, c.Corrected}, "["+day1+" 2 true]")
			return err
		})
		w.wantSQL("", "SELECT count(*) FROM complaint WHERE answered_on = received_on", "[[0]]") // Books 1 and 2 read this.
	}
}

// BenchmarkFloodedRecord counts a year of complaints at a record's full quota.
func BenchmarkFloodedRecord(b *testing.B) {
	w := newWorld(b)
	w.flood(365)
	for b.Loop() {
		w.list(day1, 1) // A write, so that nothing is remembered.
		w.update()
		w.wantComplaints("", "{36501 0 0}")
	}
}

// flood appends lists of 100 complaints about dep/1.
func (w *world) flood(lists int) {
	for day := range lists {
		list := []byte("cityproof complaints v1\n" + day1 + "\n")
		for i := range 100 {
			list = fmt.Appendf(list, "dep/1 %032x%032x\n", i, day)
		}
		w.log.Append(list)
	}
	w.endDay()
}

func TestI8FloodHidesNoTicket(t *testing.T) {
	testenv.Long(t)
	w := newWorld(t)
	w.list(day1, 0xff)
	w.flood(index.MaxComplaints/100 + 1)
	w.wantComplaints("", "{50001 0 0}")
	w.read("", func(ctx context.Context, v *index.View) error {
		c, err := v.Complaint(ctx, kanaalstad+"/dep/1", ticket.Hash{0xff})
		w.want("the day of the last ticket", c.ReceivedOn, day1)
		return err
	})
}

func TestALostComplaintIsNotLate(t *testing.T) {
	w := newWorld(t)
	received := w.Now
	w.list(day1, 1)
	w.endDay()
	w.Now = w.Now.AddDate(0, 0, 40)
	w.endDay()
	// A loss excuses neither a later complaint nor one that was late already.
	for days, late := range map[int]int{-1: 1, 1: 0, 30: 0, 31: 1} {
		w.read("", func(ctx context.Context, v *index.View) error {
			v.Losses = func(string) []root.Loss { return []root.Loss{{From: received.AddDate(0, 0, days)}} }
			n, err := v.CountComplaints(ctx, kanaalstad+"/dep/1")
			if n.Received != 1 || n.Late != late {
				t.Errorf("with a loss after %d days, the counts are %+v, want %d late", days, n, late)
			}
			return err
		})
	}
}
