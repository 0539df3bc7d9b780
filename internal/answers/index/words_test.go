package index_test

import (
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestWordsAreFoundAndGiveRulesNoAnswer(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	use := func(subject, name, more string, pieces ...string) {
		body := w.body(`"data_use":{"name":` + text(name) + more + `},"source_id":"A1"`)
		for _, piece := range pieces {
			body.Words = append(body.Words, declaration.Cell{Head: "Disposal", Meaning: "retention", Value: piece}.Pieces()...)
		}
		w.log.State(subject, declaration.Publish, body, "officer-1")
	}
	use("use/1", "Passes", "", "Until facial recog", "nition ends")
	use("use/2", "Face recognition, a row", `,"parties":[{"name":"Kanaalstad","role":"PARTY_ROLE_ACCOUNTABLE"}]`)
	use("use/3", "Face recognition, a system's data", "")
	w.endDay()
	w.update()

	w.wantSQL("", "SELECT subject, head, meaning, value FROM data_use JOIN words USING (id)", "[[use/1 Disposal retention Until facial recognition ends]]")
	w.wantSQL("", "SELECT subject FROM mentions ORDER BY id", "[[use/1] [use/2]]")
	w.wantSQL("", "SELECT count(*) FROM search('facial recognition')", "[[1]]")
	w.wantSQL("", "SELECT count(*) FROM search('retention OR disposal OR nition')", "[[0]]")
	w.wantSQL("", "SELECT DISTINCT value FROM facet WHERE facet = 'kept'", "[[NOT_SAID]]")
}
