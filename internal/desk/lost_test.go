package desk_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/office"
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

func TestALostOrderErasesTheTextThatAColleagueHasSentAgain(t *testing.T) {
	testenv.Variant(t)
	before, after := startDesk(t, false), startDesk(t, true)
	bringNewReceipts := func() {
		files, err := office.ReceiptsIn(before.dir)
		must(t, err)
		for _, file := range files {
			content, err := os.ReadFile(file)
			must(t, err)
			must(t, os.WriteFile(filepath.Join(after.dir, filepath.Base(file)), content, 0o600))
			must(t, os.Remove(file))
		}
	}
	sendAgain := func() {
		after.visit("lost").fill("Passphrase", passphrase).press("Sign and publish").shows(say("loss.none"))
	}

	before.promise().sign()
	bringNewReceipts()
	time.Sleep(time.Second) // A statement of the same second would be the same leaf.
	sendAgain()
	after.ask("show", "com/1").exit(t, 0, "We publish every camera.")

	t.Chdir(before.dir) // erase writes its receipt there.
	before.ask("erase", "com/1", "--ground", "personal_data", "--authority", "The town", "--reason", "It names a person.", "--key", before.key, "--yes").exit(t, 0)
	bringNewReceipts()
	after.visit("lost").shows("Your order to erase com/1")
	sendAgain()
	after.visit("erasures").shows("Has stopped serving it")
}
