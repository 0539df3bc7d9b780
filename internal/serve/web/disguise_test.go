package web

import (
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestNameOfAPartyHidesNoFacet(t *testing.T) {
	w := newWorld(t)
	w.say(town+"/dep/1", declaration.Publish, `deployment {name `+english("Hidden")+` parties{name:"Desk vendor=Acme" role:PARTY_ROLE_ACCOUNTABLE} parties{name:"Desk party=Acme"} parties{name:"Acme" role:PARTY_ROLE_VENDOR}}`)
	w.say(town+"/dep/2", declaration.Publish, `deployment {name `+english("Control")+` parties{name:"Acme" role:PARTY_ROLE_VENDOR}}`)
	w.endDay()
	w.get("/records.csv?vendor=Acme", 200).says("Control", "Hidden")
}

func TestMemberCannotTakeANameByAddingASpace(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	name := w.Logs[town].City.Entry.GetName()
	w.say("kr-busan/mem/1", declaration.Publish, `member {id:"kr-busan" names `+english(name+" ")+`}`)
	w.endDay()
	w.get("/cities/kr-busan", 200).above(`id="log"`).lacks(name)
}
