package index_test

import (
	"context"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestMentionsCountForNoCityAndLeaveWithTheirBody(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	const faces = `"capabilities":[{"scheme":"SCHEME_DPV_AI","code":"FaceRecognition"}]`
	copied := func(subject string, more ...string) {
		w.log.State(subject, declaration.Publish, w.body(camera("Desk", "use/1", more...)), "officer-1", func(s *declaration.Statement) {
			s.Provenance = declaration.ImportedByOthers
		})
	}
	first := len(w.log.Entries)
	w.publish("dep/1", camera("Gate", "use/1", `"summary":`+text("It opens. No facial recognition.")))
	copied("dep/2", faces, `"parties":[{"name":"Oeverdam","role":"PARTY_ROLE_ACCOUNTABLE"}]`)
	copied("dep/3", `"summary":`+text("Met gezichtsvergelijking"))
	w.endDay()
	w.update()

	const mentions = "SELECT subject, words, sentence FROM mentions ORDER BY id"
	w.wantSQL("", mentions, "[[dep/1 facial recognition No facial recognition.] [dep/2 Face recognition Face recognition] "+
		"[dep/3 gezichtsvergelijking Met gezichtsvergelijking]]")
	w.wantSQL("", "SELECT DISTINCT answer, records FROM watch", "[[SILENT ]]")
	w.read("", func(ctx context.Context, v *index.View) error {
		counts, err := v.Mentioned(ctx, "face recognition")
		must(t, err)
		w.want("Mentioned", counts, "[{nl-kanaalstad 1} {oeverdam 1} { 1}]")
		for _, c := range counts {
			found, err := v.Mentions(ctx, "face recognition", c.Value)
			must(t, err)
			w.want("the mentions of "+c.Value, len(found), "1")
		}
		return nil
	})

	w.erase(first)
	w.update()
	w.wantSQL("", "SELECT count(*) FROM mention_row WHERE words = 'facial recognition'", "[[0]]")
	w.wantRecords("", where("mentions", "face recognition", "provenance", "CITY_OWN"), "[]")
	w.wantRebuilt()
}
