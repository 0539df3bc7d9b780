package desk_test

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// keepLonger publishes cameras, and then keeps their video longer from a day on.
func (o *workplace) keepLonger(from string) {
	o.t.Helper()
	o.publishCameras()
	o.visit("change/dep/1").press("How long").fill("For how long?", "28").press("Continue").
		fill("What is your reason?", "Reports reach us late.", "From which day", from).press("Check what").sign()
}

// awaitPage waits until a public page of the city says a text.
func (o *workplace) awaitPage(path, text string) {
	o.t.Helper()
	b := newTab(o.t)
	for end := time.Now().Add(time.Minute); !strings.Contains(b.visit(o.URL+path).text(), text) && time.Now().Before(end); {
		time.Sleep(50 * time.Millisecond)
	}
	b.shows(text)
}

func TestNoAmendmentBringsAPlanForwardUnasked(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.keepLonger(inDays(60))
	file := write(t, o.dir, "name.yaml", []byte("amend: use/1\nreason: A better name.\nset: {name: Video}\n"))
	o.ask("amend", file, "--key", o.key, "--yes").exit(t, 1, "holds only from", "effective:")

	o.visit("change/dep/1").press("How long").fill("For how long?", "35").press("Continue").shows("You have announced a change for "+inDays(60)).
		fill("What is your reason?", "The council said 35.").press("Check what").shows("1 answer needs another look").
		fill("From which day", inDays(60)).press("Check what").sign()
	o.ask("show", "use/1").exit(t, 0, "35 days", time.Now().UTC().AddDate(0, 0, 60).Format(time.DateOnly))
}

func TestDeskCorrectsTheDayOfAChange(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.keepLonger(inDays(-365))
	o.visit("change/dep/1").press("Correct that day").fill("What is your reason?", "We wrote the wrong year.", "From which day", inDays(-1)).
		press("Check what").sign()
	o.awaitPage("/en/changes", "(dated "+inDays(-365)+"; a later version holds from "+inDays(-1)+")")
}

func TestErasureNamesWhatTheTextWasAbout(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	file := write(t, o.dir, "note.yaml", []byte("notice: correction\nabout: use/1\ntext: A name slipped in.\n"))
	o.ask("publish", file, "--key", o.key, "--yes").exit(t, 0)
	o.ask("erase", "not/1", "--ground", "personal_data", "--authority", "Our privacy officer", "--reason", "It named a person.",
		"--dir", o.dir, "--workspace", o.dir+"/cityproof.yaml", "--key", o.key, "--yes").exit(t, 0)
	o.awaitPage("/en/records/nl-kanaalstad/dep/1", "The city has erased a text that it published about this on")
}

func TestNoImprovementIsDatedInTheFuture(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.keepLonger(inDays(0))
	o.promise().press("Sign and publish")
	o.ask("amend", write(t, o.dir, "id.yaml", []byte("amend: dep/1\nreason: Our number.\nset: {source_id: x}\n")), "--key", o.key, "--yes").exit(t, 0)
	twin := strings.ReplaceAll(string(read(t, filepath.Join(o.dir, "station-square-cameras.yaml"))), "station-square", "twin")
	o.ask("publish", write(t, o.dir, "twin.yaml", []byte(strings.Replace(twin, "7 days", "28 days", 1))), "--key", o.key, "--yes").exit(t, 0, "use/2")
	for _, change := range []string{"amend: use/1\nset: {\"keeps[1]\": 1 day}", "amend: dep/1\nset: {status: retired}",
		"amend: dep/1\nset: {data: [use/2]}", "amend: dep/1\nset: {impact: low}", "amend: com/1\nset: {state: partly}",
		"amend: dep/1\nprovenance: imported_by_others"} {
		file := write(t, o.dir, "plan.yaml", []byte(change+"\neffective: 2099-02-01\nreason: A plan.\n"))
		if r := o.ask("amend", file, "--key", o.key, "--yes"); r.code != 1 || !strings.Contains(r.out, "This cannot be dated") {
			t.Errorf("%q: exit code %d, want a refusal:\n%s", change, r.code, r.out)
		}
	}
	o.visit("change/dep/1").press("How long").fill("For how long?", "1").press("Continue").
		fill("What is your reason?", "A plan.", "From which day", inDays(60)).press("Check what").shows("cannot be dated in the future", "publish a promise")
	endless := write(t, o.dir, "endless.yaml", []byte("amend: use/1\neffective: 2099-02-01\nreason: A plan.\nset: {\"keeps[1]\": endless}\n"))
	o.ask("amend", endless, "--key", o.key, "--yes").exit(t, 0, "WEAKENS")
}

func TestMovingADayIsAChange(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.keepLonger(inDays(60))
	file := write(t, o.dir, "sooner.yaml", []byte("amend: use/1\neffective: "+time.Now().UTC().Format(time.DateOnly)+"\nreason: A typing error.\n"))
	o.ask("amend", file, "--key", o.key, "--yes").exit(t, 0, "WEAKENS", "notice (new)")
	o.awaitPage("/en/changes?effect=weakens", "holds from "+inDays(0)+" instead of "+inDays(60))

	file = write(t, o.dir, "nickname.yaml", []byte("amend: dep/1\neffective: 2099-02-01\nreason: A typing error.\nset: {nickname: other}\n"))
	o.ask("amend", file, "--key", o.key, "--yes").exit(t, 0, "WEAKENS")
}

func TestANewPowerCanBeAnnouncedWithItsLaw(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	o.visit("change/dep/1").press("Can the police").choose("Can the police", "ask in writing").fill("Which law lets the police", "Police Act, 12").press("Continue").
		fill("What is your reason?", "A new law.", "From which day", inDays(60)).press("Check what").sign()
}
