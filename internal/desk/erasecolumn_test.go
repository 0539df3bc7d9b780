package desk_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func (b *tab) ordering(reason string) *tab {
	b.t.Helper()
	return b.choose(say("order.erase.ground"), "Personal data").fill(say("order.erase.authority"), "Privacy office", say("order.erase.reason"), reason).press("Continue")
}

func TestDeskTakesBackAColumnThatTurnsPrivate(t *testing.T) {
	t.Parallel()
	o := startDesk(t, true).publishRegister(ownRegister)
	b := o.upload("register.csv", ownRegister).press(say("update.columns")).means(3, "").makeDrafts().shows("its earlier values are still public")
	b.press("Take back the column “Vendor”").shows("Records that have it: 3.")

	b.ordering("Owl asked.").shows("“Owl”, which only the erased text has").lacks(say("order.erase.warning"))
	b.ordering("It was private.").shows(say("order.erase.warning"))
	b.typePassphrase("wrong").press(say("desk.sign.button")).shows(say("desk.wrong.passphrase"))
	b.typePassphrase(passphrase).press(say("desk.sign.button")).shows(say("order.column.done"))

	for _, subject := range []string{"dep/1", "dep/2", "dep/3"} {
		o.ask("show", subject, "--revision", "1").exit(t, 0, "The body is erased")
		if shown := o.ask("show", subject, "--raw"); strings.Contains(shown.out, "Ltd") || !strings.Contains(shown.out, "They film") {
			t.Errorf("%s says:\n%s", subject, shown.out)
		}
	}
	o.upload("register.csv", ownRegister).shows(say("update.same")).lacks("still public")
	o.tab().lacks(say("order.unfinished"))
}

func TestDeskLetsAGuessedNameThroughOnlyWithItsBox(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	o.ask("publish", write(t, o.dir, "b.yaml", []byte("amend: dep/1\nreason: Reworded.\nset:\n  summary: They film Thistlewick.\n")), "--key", o.key, "--yes").exit(t, 0)

	b := o.visit("erase/dep/1").choose(say("order.erase.which"), "System, version 2").ordering("It showed Thistlewick.")
	b.shows("only the erased text has").press("Continue").lacks(say("order.erase.warning"))
	b.tick("“Thistlewick” names nobody").press("Continue").press(say("desk.sign.button")).shows("published the notice of its erasure")
}

func TestDeskTakesALinkOffTheRecordThatItKeeps(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	const link = "https://city.example/odile-varnhagen"
	o.ask("publish", write(t, o.dir, "b.yaml", []byte("amend: dep/1\nreason: Linked.\nset:\n  public_page: "+link+"\n")), "--key", o.key, "--yes").exit(t, 0)

	b := o.visit("erase/dep/1").fill(say("order.erase.words"), "Odile Varnhagen").press(say("desk.search.button"))
	b.ordering("It named a resident.").shows(say("order.erase.taken_off"), link).press(say("desk.sign.button")).lacks(say("order.erase.missed"))
	if shown := o.ask("show", "dep/1", "--raw"); shown.code != 0 || strings.Contains(shown.out, link) {
		t.Errorf("the record says:\n%s", shown.out)
	}
}
