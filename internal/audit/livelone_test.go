package audit_test

import (
	"errors"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
)

func TestT13PublisherKnowsALateEntryFromAForgedOne(t *testing.T) {
	n := alive(t)
	log := n.Logs[minato]
	size, hash := log.Head()
	n.Do(n.Cities[minato].WithOfficer("officer-1", "officer-3"), act.Change, "jp-minato officer-2", "jp-minato recovery", "jp-minato officer-3")
	n.End(log.City, size, hash)
	log.Declare(1, "officer-1")
	trust, untrusted := receipt.TrustIn(n.Roster.Member(minato))
	files, note, err := client.LogAt(t.Context(), n.Open, log.City.Entry.GetHttp(), log.City.Origin)
	if err := errors.Join(untrusted, err); err != nil {
		t.Fatal(err)
	}
	var last audit.Entry
	err = audit.NewLive().UpdateOwn(t.Context(), n.Roster, trust, files, note, func(e audit.Entry) { last = e })
	if err != nil || !last.Late || last.Void != "" || last.Statement != nil {
		t.Errorf("UpdateOwn() = %v, and ends with %+v, want a late entry", err, last)
	}
}
