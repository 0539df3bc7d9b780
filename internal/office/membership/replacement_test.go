package membership

import (
	"crypto/ed25519"
	"os"
	"path/filepath"
	"strings"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

const goes = "kr-busan"

// proposalIn has nl-archive, whose request carries the key "archive root", replace the holder of "root 4".
func proposalIn(t *testing.T, n *alliancetest.Internet) Proposal {
	archive := alliancetest.NewCity(t, "nl-archive")
	carry := func(a *registryv1.Act) { a.Reason = new(RootKeyReason(alliancetest.Public("archive root"))) }
	p := Proposal{Old: goes, Request: archive.ActWith(t, n.Roster, act.Admit, carry, archive.AllKeys()...), Holders: Holders{}}
	p.Holders.Set(alliancetest.Public("root 4"), goes)
	return p
}

func propose(n *alliancetest.Internet, p Proposal) (*Replacement, error) {
	return p.Propose(&remote.Registry{Roster: n.Roster, Newest: n.Roster.Root()}, n.Now)
}

func TestProposalsThatAreRefused(t *testing.T) {
	n := alliancetest.NewInternet(t)
	for want, edit := range map[string]func(*Proposal){
		"is no witness":            func(p *Proposal) { p.Old = "nl-nobody" },
		"keeps the registry":       func(p *Proposal) { p.Old = n.Roster.Root().Terms.Registry.Operator },
		"is a witness already":     func(p *Proposal) { p.Request, p.Member = nil, "jp-minato" },
		"is no member":             func(p *Proposal) { p.Request, p.Member = nil, "nl-archive" },
		"not on file":              func(p *Proposal) { p.Holders = Holders{} },
		"is no root key":           func(p *Proposal) { p.OldKey = alliancetest.Public("stranger") },
		"carries another root key": func(p *Proposal) { p.NewKey = alliancetest.Public("stranger") },
		"on file for jp-minato": func(p *Proposal) {
			p.OldKey = alliancetest.Public("root 2")
			p.Holders.Set(p.OldKey, "jp-minato")
		},
		"lacks a required signature": func(p *Proposal) { // Somebody has swapped the key on the way.
			swapped := *p.Request.Envelope
			swapped.Payload = []byte(strings.Replace(string(swapped.Payload), keyText(alliancetest.Public("archive root")), keyText(alliancetest.Public("stranger")), 1))
			p.Request, _ = act.Parse(swapped.Format())
		},
	} {
		p := proposalIn(t, n)
		edit(&p)
		if _, err := propose(n, p); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Propose() = %v, want %q in it", err, want)
		}
	}
}

func TestReplacementHidesNoOtherDecision(t *testing.T) {
	n := alliancetest.NewInternet(t)
	prev, other := n.Roster.Root(), alliancetest.NewCity(t, "nl-other")
	paper := func(a *act.Act) *Paper { return &Paper{What: a.Message, Signed: a} }
	withKeys := func(r *Replacement, names ...string) {
		d := NextVersion(prev)
		d.Terms, d.Keys = r.Root.Terms, nil
		for _, name := range names {
			d.Keys = append(d.Keys, alliancetest.Public(name))
		}
		r.Root, _ = root.New(d)
	}
	for want, edit := range map[string]func(*Replacement){
		"": func(*Replacement) {},
		"it removes jp-minato": func(r *Replacement) {
			r.Remove = paper(n.Cities["jp-minato"].Act(t, n.Roster, act.Remove, alliancetest.Holders()...))
		},
		"it admits nl-other":         func(r *Replacement) { r.Admit = paper(other.Act(t, n.Roster, act.Admit, other.AllKeys()...)) },
		"one root key in the place":  func(r *Replacement) { withKeys(r, "root 1", "root 2", "root 3", "stranger", "archive root") },
		"not the one in the request": func(r *Replacement) { withKeys(r, "root 1", "root 2", "root 3", "root 5", "stranger") },
	} {
		r, err := propose(n, proposalIn(t, n))
		if err != nil {
			t.Fatal(err)
		}
		edit(r)
		text, err := r.Format()
		if err != nil {
			t.Fatal(err)
		}
		if r, err = ParseReplacement(text); err != nil {
			t.Fatal(err)
		}
		if _, err := r.Swap(prev); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("Swap() = %v, want %q", err, want)
		}
	}
}

func TestHoldersFileKeepsEarlierHoldersAndTakesOnlyIDs(t *testing.T) {
	dir := t.TempDir()
	keys := map[string]ed25519.PublicKey{"nl-library": alliancetest.Public("root 1"), "nl-archive": alliancetest.Public("root 2")}
	for id, key := range keys {
		if err := (Holders{keyText(key): id}).Save(dir); err != nil {
			t.Fatal(err)
		}
	}
	got, err := ReadHolders(t.TempDir(), dir)
	for id, key := range keys {
		if got.Of(key) != id {
			t.Errorf("ReadHolders() = %v, %v, want %s in it", got, err, id)
		}
	}
	if err := os.WriteFile(filepath.Join(dir, HoldersFile), []byte(`{"a": "\u001b[2J"}`), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := ReadHolders(dir); err == nil {
		t.Error("ReadHolders takes a holder that is no member's id")
	}
}

func FuzzParseReplacement(f *testing.F) {
	f.Add([]byte(`{"cityproof_replacement":1,"root":"{}"}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		r, err := ParseReplacement(text)
		if err != nil {
			return
		}
		again, err := r.Format()
		if err != nil {
			t.Fatal(err)
		}
		if same, err := ParseReplacement(again); err != nil || same.Fingerprint() != r.Fingerprint() {
			t.Errorf("ParseReplacement(%q) = %v, or another replacement", again, err)
		}
	})
}
