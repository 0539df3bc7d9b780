package desk_test

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestDeskAsksToJoin(t *testing.T) {
	t.Parallel()
	testenv.Long(t)
	f, dir, settings := towntest.StartFounder(t), t.TempDir(), t.TempDir()
	b := newTab(t).visit(openDesk(t, settings, dir))
	invite := func(invitation string) {
		b.fill(say("start.address"), invitation, "In which language", "nb").press("Continue").shows(say("desk.join"))
	}
	ask := func(again string) *tab {
		return b.fill("What is your city called?", "Skarhaven", "Passphrase", passphrase, "Once more", again).press("Ask to join")
	}
	b.fill(say("start.address"), f.URL+"/#aaaaaaaaaaaaaaaa").press("Continue").shows(say("hosted.invitation.unknown"))
	invite(f.Invitation)
	ask("other words").shows(say("desk.join.passphrase.wrong")).lacks(say("hosted.can")).press("Back")
	invite(f.Invitation)
	codes := sheetCode.FindAllString(ask(passphrase).shows(say("start.sheet.spare")).text(), -1)
	for i, role := range []signingkey.Role{signingkey.Publisher, signingkey.Recovery} {
		_, err := signingkey.FromSheet(codes[i], role, "any")
		must(t, err)
	}
	b.press(say("start.sheet.done")).shows(say("desk.join.call"), "no-skarhaven (Norway)", "recovery.key", say("start.founding")).lacks(codes...)
	number := regexp.MustCompile(`(\d{5}\s+){6}`).FindString(b.text())

	// The secretariat finds the request by that number, and by no other.
	found := []string{"alliance", "init", "--config", f.Config, "--name", "Harbour"}
	run(t, append(found, number)...).exit(t, 1, "at least 4 founders, not 1")
	run(t, append(found, strings.Repeat("1", act.NumberDigits))...).exit(t, 1, "no request has the number")
	run(t, append(found, number[:29])...).exit(t, 2, "30 digits")

	b.press("They found our request").shows("My desk")
	if got := string(read(t, filepath.Join(dir, "cityproof.yaml"))); !strings.Contains(got, "city: no-skarhaven") || !strings.Contains(got, `language: "nb"`) {
		t.Errorf("the workspace is\n%s", got)
	}
	if !signingkey.IsEncrypted(filepath.Join(settings, "cityproof", "publisher.key")) {
		t.Error("the officer's key has no passphrase")
	}
}
