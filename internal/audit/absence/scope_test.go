package absence_test

import (
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestAProofTellsWhetherItsLogOnlyCopies(t *testing.T) {
	testenv.Variant(t)
	const copied = `deployment {name {texts {lang: "nl" value: "Gezichtsvergelijking"}}}`
	for _, c := range []struct {
		own, copied string
		want        absence.Scope
		mentions    int
	}{
		{`member {}`, "", absence.Scope{}, 0},
		{`member {kind: MEMBER_KIND_OBSERVER}`, "", absence.Scope{OnlyCopies: true}, 0},
		{`member {}`, copied, absence.Scope{HasCopies: true, OnlyCopies: true}, 1},
		{`commitment {}`, copied, absence.Scope{HasCopies: true}, 1},
		{`deployment {units: 1}`, copied, absence.Scope{HasCopies: true}, 1},
	} {
		w := &world{Internet: alliancetest.NewInternet(t), t: t}
		w.log = w.Logs[city]
		w.say(c.own[:3]+"/1", c.own, w.Now)
		if c.copied != "" {
			body := &declarationv1.Body{}
			w.must(prototext.Unmarshal([]byte(c.copied), body))
			w.log.State("dep/2", declaration.Publish, body, "officer-1", func(s *declaration.Statement) { s.Provenance = declaration.ImportedByOthers })
		}
		w.Beat(time.Minute)
		h, p := w.collect(w.Now)
		r, err := h.Verify(p)
		if w.must(err); r.Scope != c.want || len(r.Mentions) != c.mentions {
			t.Errorf("with %s and the copy %q: %+v, want %+v and %d mentions", c.own, c.copied, r, c.want, c.mentions)
		}
	}
}
