package web

import (
	"fmt"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestSecretariatIsNoCityWhateverItPublishes(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	cities := len(w.Logs)
	w.Admit(alliancetest.NewCity(t, office).Edit(func(m *registryv1.Member) { m.Kind = registryv1.MemberKind_MEMBER_KIND_SECRETARIAT.Enum() }))
	check := func() {
		t.Helper()
		w.endDay()
		w.get("/", ok).says(fmt.Sprintf("Cities from A to Z All %d", cities))
		w.get("/who-uses-what", ok).says(fmt.Sprintf("for %d of the %[1]d cities", cities))
	}
	check()
	w.say(office+"/mem/1", declaration.Publish, `member {id: "`+office+`" kind: MEMBER_KIND_LOCAL_GOVERNMENT}`)
	check()
	w.get("/who-uses-what.csv", ok).lacks(office)
	w.say(office+"/com/1", declaration.Publish, `commitment {kind: COMMITMENT_KIND_NEGATIVE_STATEMENT negative {term {scheme: SCHEME_DPV_AI code: "FaceRecognition"}}}`)
	check()
	w.get("/who-uses-what.csv", ok).says(office)
}
