package crossing

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestOldWitnessDatesOnlyWhatWasSealed(t *testing.T) {
	p := sealPilot(t)
	witness := p.Cities["xx-secretariat"]
	size, hash := p.log.Head()
	backdated := p.Final(p.log.City, size, hash, witness)
	rekeyed := p.log.City.Renew(t, "", map[string]string{"log": "a later log key"})
	dormant := p.Final(rekeyed, 2, otherRoot, witness)
	p.Cross(p.draft)
	p.Do(rekeyed, act.Change, town+" officer-1", town+" officer-2", "a later log key")
	m := p.Roster.Member(town)
	if _, err := p.Roster.Heartbeat(m, size-1, p.log.Entries[size-1]); err != nil {
		t.Errorf("the last sealed anchor: %v", err)
	}
	for name, c := range map[string]struct {
		index uint64
		note  []byte
	}{
		"beyond the seal":      {size, backdated},
		"dated after the seal": {size - 1, p.Final(p.log.City, 2, otherRoot, witness)},
		"by a later log key":   {size - 1, dormant},
	} {
		if _, err := p.Roster.Heartbeat(m, c.index, c.note); !errors.Is(err, root.ErrNotFinal) {
			t.Errorf("an anchor %s: %v, want it not to be final", name, err)
		}
	}
}

func TestOldKeysEnterNothingAroundTheCrossing(t *testing.T) {
	p := sealPilot(t)
	crossing, err := p.SignCrossing(p.draft).Format()
	if err != nil {
		t.Fatal(err)
	}
	between := p.Copy(t)
	between.Put(p.Cities[town].Act(t, p.Roster, act.Remove, alliancetest.Holders()...).Format())
	if _, err := between.Try(crossing); err == nil || !strings.Contains(err.Error(), "the seal") {
		t.Errorf("a crossing after a further act: %v", err)
	}
	p.Cross(p.draft)
	newcomer := alliancetest.NewCity(t, "nl-newcomer")
	admission := func(by ...string) []byte {
		return newcomer.Act(t, p.Roster, act.Admit, append(newcomer.AllKeys(), alliancetest.Named(by...)...)...).Format()
	}
	if _, err := p.Try(admission("secretariat 1", "secretariat 2")); err == nil {
		t.Error("the old keys admit a member")
	}
	if _, err := p.Try(p.Cities[town].Act(t, p.Roster, act.Remove, alliancetest.Holders()...).Format()); err == nil {
		t.Error("the old root keys remove a member")
	}
	p.Put(admission("admits 1", "admits 2"))
}

func TestOldRootKeysLeadNoReaderAcross(t *testing.T) {
	n := alliancetest.NewPilot(t)
	n.Logs[town].Declare(1, "officer-1")
	n.Beat(time.Hour)
	pilot := n.Root
	n.Grow()
	n.Beat(time.Hour)
	for trusted, want := range map[*root.Root]audit.Verdict{pilot: audit.CouldNotTell, n.Root: audit.True} {
		report, err := audit.Alliance(t.Context(), audit.AllianceOptions{Root: trusted, Open: n.Open, AsOf: n.Now})
		if err != nil {
			t.Fatal(err)
		}
		asks := strings.Contains(strings.Join(report.Registry.Reasons, " "), root.ErrUnconfirmed.Error())
		if report.Verdict != want || asks != trusted.IsPilot() {
			t.Errorf("by version %d the audit says %s %q, want %s", trusted.Version, report.Verdict, report.Reasons, want)
		}
	}
}
