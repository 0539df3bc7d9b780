package crossing

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const town = "nl-kanaalstad"

// sealedPilot is a pilot with the draft of its crossing, and a partner's copy of all its logs.
type sealedPilot struct {
	*alliancetest.Internet
	t     *testing.T
	log   *alliancetest.Log // the town's
	copy  string
	draft *alliancetest.Crossing
}

func sealPilot(t *testing.T) *sealedPilot {
	p := &sealedPilot{Internet: alliancetest.NewPilot(t), t: t}
	library := alliancetest.NewCity(t, "nl-library")
	p.Logs[library.ID] = alliancetest.NewLog(t, library)
	p.log, p.copy = p.Logs[town], library.Entry.GetHttp()
	p.log.Declare(2, "officer-1")
	p.Beat(time.Hour)
	p.seal()
	return p
}

// seal drafts the crossing anew, at the logs' present heads.
func (p *sealedPilot) seal() {
	heads := map[string]roster.End{}
	for id, log := range p.Logs {
		size, hash := log.Head()
		heads[id] = roster.End{Size: size, Root: hash}
	}
	witnesses := []*alliancetest.City{p.Cities["xx-secretariat"].Renew(p.t, "", map[string]string{"witness": "new witness", "mirror": "new mirror"})}
	for _, id := range []string{"nl-capital", "nl-library", "nl-newsroom"} {
		witnesses = append(witnesses, alliancetest.NewCity(p.t, id))
	}
	p.draft = p.DraftCrossing(heads, witnesses...)
}

func (p *sealedPilot) unseal(origin string) {
	p.draft.Terms.Heads = slices.DeleteFunc(p.draft.Terms.Heads, func(h root.Head) bool { return h.Checkpoint().Origin == origin })
}

func (p *sealedPilot) sealAt(origin string, size uint64, hash proof.Hash) {
	p.unseal(origin)
	p.draft.Terms.Heads = append(p.draft.Terms.Heads, root.HeadAt(origin, size, hash))
	root.SortHeads(p.draft.Terms.Heads)
}

func (p *sealedPilot) stopKey() {
	p.Do(p.Cities[town].WithOfficer("officer-1", "officer-9"), act.Change, town+" officer-2", town+" recovery", town+" officer-9")
}

func (p *sealedPilot) endKey() {
	p.stopKey()
	size, hash := p.log.Head()
	p.End(p.log.City, size, hash)
}

func (p *sealedPilot) vouch() error {
	c := Copy{Node: p.copy, Open: p.Open, Now: p.Now, Dropped: func(err error) error { return err }, Progress: func(_, _ uint64) {}}
	return c.Vouch(p.t.Context(), p.Root, p.SignCrossing(p.draft))
}

func TestPartnerVouchesForAnHonestSeal(t *testing.T) {
	p := sealPilot(t)
	p.endKey()
	p.seal()
	p.log.Declare(1, "officer-9") // A town may publish meanwhile.
	if err := p.vouch(); err != nil {
		t.Fatal(err)
	}
}

var otherRoot = proof.LeafHash([]byte("another history"))

// badSeals are named after the checks in docs/spec/crossing.md.
var badSeals = []struct {
	name, says string
	harm       func(*sealedPilot)
}{
	{"G1 an act after the seal", "does not name " + alliancetest.RegistryOrigin, func(p *sealedPilot) {
		p.Do(p.Cities[town], act.Remove, "root 1", "root 2", "root 3")
	}},
	{"G1 another registry", "does not name " + alliancetest.RegistryOrigin, func(p *sealedPilot) {
		p.sealAt(alliancetest.RegistryOrigin, p.Roster.Size(), otherRoot)
	}},
	{"G2 a key without an end", "kanaalstad.example/log has no end", func(p *sealedPilot) {
		p.stopKey()
		p.seal()
	}},
	{"G3 a log is left out", "leaves out kanaalstad.example/log", func(p *sealedPilot) { p.unseal(p.log.City.Origin) }},
	{"G3 a log too many", "no member's present one", func(p *sealedPilot) { p.sealAt("later.example/log", 9, otherRoot) }},
	{"G4 less than at a key's end", "kanaalstad.example/log lacks entries", func(p *sealedPilot) {
		size, hash := p.log.Head()
		p.log.Declare(1, "officer-1")
		p.endKey()
		p.seal()
		p.sealAt(p.log.City.Origin, size, hash)
	}},
	{"G5 another history", "contradicts the copy of kanaalstad.example/log", func(p *sealedPilot) { p.sealAt(p.log.City.Origin, 3, otherRoot) }},
	{"G5 entries that nobody has seen", "kanaalstad.example/log: it has 3 of 4", func(p *sealedPilot) { p.sealAt(p.log.City.Origin, 4, otherRoot) }},
	{"G6 a final entry is dropped", "drops entries of kanaalstad.example/log", func(p *sealedPilot) {
		p.log.Declare(1, "officer-1")
		node, _ := p.Open(p.copy)
		path := client.FinalPath(p.log.City.Origin)
		p.Instead[p.copy+"/last-"+path], _ = node.Get(p.t.Context(), path, 1<<20)
	}},
	{"G7 a stranger's entry", "the audit of kanaalstad.example/log", func(p *sealedPilot) {
		p.log.Declare(1, "stranger")
		p.Beat(time.Hour)
		p.seal()
	}},
	{"G8 an anchor beyond the seal", "kanaalstad.example/log: the pilot has dated", func(p *sealedPilot) { p.BeatOf(town) }},
	{"G8 an anchor from the future", "kanaalstad.example/log is dated", func(p *sealedPilot) {
		now := p.Now
		p.Now = now.Add(time.Minute)
		p.BeatOf(town)
		p.Now = now
		p.seal()
	}},
	{"G8 a seal from the future", "in the future", func(p *sealedPilot) { p.draft.Terms.Sealed = p.Now.Add(time.Hour).Format(time.RFC3339) }},
	{"G9 the host decides alone", "decide alone", func(p *sealedPilot) {
		p.draft.Keys = append(p.draft.Keys, alliancetest.Public("host 2"), alliancetest.Public("host 3"))
	}},
	{"G9 the host blocks alone", "nothing without the host", func(p *sealedPilot) { p.draft.Threshold = 4 }},
	{"G9 a partner's id is taken", "an id like nl-capital", func(p *sealedPilot) {
		p.Admit(alliancetest.NewCity(p.t, "nl-capital"))
		p.seal()
	}},
}

func TestPartnerRefusesABadSeal(t *testing.T) {
	for _, c := range badSeals {
		t.Run(c.name, func(t *testing.T) {
			p := sealPilot(t)
			c.harm(p)
			if err := p.vouch(); err == nil || !strings.Contains(err.Error(), c.says) {
				t.Errorf("Vouch = %v, want %q", err, c.says)
			}
		})
	}
}
