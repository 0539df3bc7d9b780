package desk_test

import (
	"os"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// A second town has the same name and officer, and so stands for the first after a loss of everything.
func TestDeskSendsLostRecordsAgainButNoErasedOne(t *testing.T) {
	testenv.Variant(t)
	before, after := startDesk(t, false), startDesk(t, true)
	before.publishCameras()
	before.promise().sign()
	t.Chdir(before.dir) // erase writes its receipt there.
	before.ask("erase", "com/1", "--ground", "personal_data", "--authority", "The town", "--reason", "It names a person.", "--key", before.key, "--yes").exit(t, 0)
	before.tab().lacks(say("loss.title"))
	must(t, os.Remove(before.dir+"/cityproof.yaml"))
	must(t, os.CopyFS(after.dir, os.DirFS(before.dir)))

	b := after.tab().press(say("loss.title")).shows("Station Square cameras").lacks("We publish every camera.")
	b.fill("Passphrase", "wrong").press("Sign and publish").lacks("Published again")
	b.fill("Passphrase", passphrase).press("Sign and publish").shows("Published again: 2", say("loss.none"))
	after.tab().lacks(say("loss.title"))
	after.ask("show", "dep/1").exit(t, 0, "Station Square cameras")
}
