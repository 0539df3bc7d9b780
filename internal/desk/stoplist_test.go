package desk_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestSuccessorsLockedDeskStopsErasedWords(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, true).publishRegister(edited(ownRegister, "the market.", "the stall of Berta Quill."))
	b := o.visit("erase/dep/1").fill(say("order.erase.words"), "Berta Quill").press(say("desk.search.button"))
	b.choose(say("order.erase.ground"), "Personal data").fill(say("order.erase.authority"), "Privacy office", say("order.erase.reason"), "It named a resident.")
	b.press("Continue").shows(say("order.erase.kept"), say("stop.notice")).typePassphrase(passphrase).press(say("desk.sign.button"))
	b.shows(say("stop.done"), say("stop.files"), "register.yaml").lacks("Quill")

	o.moveToNewFolder()
	write(t, o.dir, "a.yaml", []byte("amend: dep/2\nreason: More exact.\nset: {summary: They film BERTA QUILL.}\n"))
	const box = "“BERTA QUILL” means somebody else"
	o.visit("drafts/a/check").lacks(box).typePassphrase(passphrase).press(say("desk.sign.button")).shows("would be public again", box)
	o.hides("QUILL")
	o.visit("drafts/a/check").shows("would be public again").tick(box).typePassphrase(passphrase).sign() // The folder has the list now.

	o.moveToNewFolder()
	b = o.visit("records").press(say("stop.title")).shows(say("stop.copy")).typePassphrase(passphrase).press("Continue")
	b.tick(say("stop.kind.words")).typePassphrase(passphrase).press(say("stop.forget")).shows("Entries deleted", say("stop.empty"))
}

func TestSuccessorsLockedDeskStopsAnUntickedRow(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, true).publishRegister(ownRegister)
	next := edited(ownRegister, "the market.", "the old market.") + "4;Hidden cameras;They film a door.;Owl Ltd;7 days;In use\n"
	o.upload("register.csv", next).shows(say("stop.notice.rows")).because("Review.").typePassphrase(passphrase).sign()

	o.moveToNewFolder()
	b := o.upload("register.csv", next).typePassphrase(passphrase).press("Continue").shows(say("update.same"), say("update.doubt.held.on", "date", inDays(0)))
	b.typePassphrase(passphrase).press(say("desk.sign.button")).shows(say("update.nothing"))
	o.hides("Hidden")

	b.tick("Hidden cameras").typePassphrase(passphrase).sign()
	o.ask("show", "dep/4").exit(t, 0, "Hidden cameras")
}

func TestDeskAsksForTheWordsThatAListLacks(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	var tray string
	o := startDesk(t, false, func(cfg *config.Config, _ *node.Options) { tray = cfg.Members[0].Tray })
	o.ask("publish", write(t, o.dir, "0.yaml", []byte(erasureCameras("At Thistlewick"))), "--key", o.key, "--yes").exit(t, 0)
	o.erasureByCommand("dep/1", "--keep-without", "Thistlewick").exit(t, 0)
	must(t, os.Remove(filepath.Join(tray, "stop-list-"+towntest.City)))

	o.moveToNewFolder()
	write(t, o.dir, "a.yaml", []byte("amend: dep/1\nreason: More exact.\nset: {summary: They film Thistlewick.}\n"))
	b := o.visit("drafts/a/check").lacks("would be public again").press(say("stop.unlisted.check")).shows(say("stop.unlisted"))
	b.fill(say("stop.kind.words"), "Thistlewick").press("Continue").lacks(say("stop.unlisted"))
	o.visit("drafts/a/check").shows("would be public again").lacks(say("stop.unlisted.check"))
}
