package audit_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestT40AuditComparesVerifiers(t *testing.T) {
	n := newInternet(t)
	attach := func(city string, op declaration.Operation, files ...string) {
		body := &declarationv1.Body{Record: &declarationv1.Body_Member{Member: &declarationv1.Member{Id: &city}}}
		for _, f := range files {
			body.Attachments = append(body.Attachments, &declarationv1.Attachment{Title: new(audit.VerifierFile), Sha256: alliancetest.Sum([]byte(f))})
		}
		n.Logs[city].State("mem/1", op, body, "officer-1")
	}
	attach("xx-secretariat", declaration.Publish, "recalled")
	attach("xx-secretariat", declaration.Amend, "old", "new")
	attach(busan, declaration.Publish, "altered") // a city can't vouch for its own copy
	n.Beat(time.Hour)
	want := map[string]bool{}
	for city, file := range map[string]string{"xx-secretariat": "new", "jp-minato": "old", busan: "altered", "nl-kanaalstad": "recalled"} {
		node := n.Cities[city].Entry.GetHttp()
		n.Instead[node+"/verifier.html"] = []byte(file)
		want[node] = file == "new" || file == "old"
	}

	r := n.audit(func(o *audit.AllianceOptions) { o.WithoutBodies = false })
	got := map[string]bool{}
	for _, c := range r.Observed.Verifiers {
		got[c.From] = c.Logged
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("nodes with a logged verifier (-want +got):\n%s", diff)
	}
	if o := r.Observed.Troubles; len(o) != 2 || !strings.Contains(o[0].Problem, "busan.example/verifier.html is not one that the secretariat logged") {
		t.Errorf("troubles = %+v, want those of Busan and Kanaalstad", o)
	}
}
