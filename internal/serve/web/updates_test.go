package web

import (
	"testing"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestNewsBesideAnUpdateSaysWhatEachNumberCounts(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	system := func(name string) string { return `deployment {name {texts {lang: "en" value: "` + name + `"}}}` }
	for _, op := range []declaration.Operation{declaration.Publish, declaration.Amend} {
		w.say(town+"/dep/1", op, system("Gate"))
		w.say(town+"/dep/2", op, system("Lock"))
	}
	w.say(town+"/dep/3", declaration.Publish, system("Sluice"))
	w.say(town+"/not/1", declaration.Publish, `nickname: "list-update-0a-1" notice {type: NOTICE_TYPE_CHANGE about: ["dep/1", "dep/2", "dep/3"]}`)
	w.endDay()

	for _, path := range []string{"/en/new", "/en/new?update=" + town + "/not/1"} {
		w.get(path, ok).says("no difference from the version before: 2.")
	}
	w.get("/en/new", ok).says("3 new", "New, outside the updated lists (2)")
}

func TestRowOfAnotherOwnerInATownsTableIsImported(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	body := &declarationv1.Body{}
	text := `nonce: "0123456789abcdef" language: "en" source_id: "table:1" deployment {name ` + english("River cameras") + `}`
	if err := prototext.Unmarshal([]byte(text), body); err != nil {
		t.Fatal(err)
	}
	w.Logs[town].State("dep/1", declaration.Publish, body, "officer-1", func(s *declaration.Statement) { s.Provenance = declaration.ImportedByOthers })
	w.endDay()
	w.get("/en/new", ok).says("0 new", "1 imported", "Owner not named").lacks("The organisation")
}
