package roster_test

import (
	"crypto/ed25519"
	"fmt"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// thief has keys that are others'. He makes more keys himself: those named "thief …", and all of the city xx-straw.
type thief struct {
	name string
	keys []string
	// accuses says that the keys can prove something against the victim; admits, that they admit members.
	accuses, admits bool
}

// Honest people replace the victim's keys in some states. So the thief of an officer's or a log's key has a stopped one there.
var thieves = []thief{
	{name: "nobody"},
	{name: "the secretariat", keys: []string{"secretariat 1", "secretariat 2", "secretariat 3"}, admits: true},
	{name: "one officer", keys: []string{victim + " officer-1"}},
	{name: "one officer and the secretariat", keys: []string{victim + " officer-1", "secretariat 1", "secretariat 2"}, admits: true},
	{name: "the recovery key", keys: []string{victim + " recovery"}},
	{name: "the keys of a log", keys: []string{victim + " log"}, accuses: true},
	{name: "the key of a witness", keys: []string{victim + " witness"}, accuses: true},
	{name: "the keys of the registry", keys: []string{"registry " + alliancetest.RegistryOrigin}},
	{name: "two root keys", keys: []string{"root 1", "root 2"}},
}

const (
	straw  = "xx-straw"
	stolen = "with the victim's officer"
)

// loot is another entry for a city, and the new keys in it that the thief has.
type loot struct {
	what string
	keys []string
	edit func(x *signatures, c *alliancetest.City) *alliancetest.City
}

func swap(role, key string) loot {
	return loot{"with another " + role + " key", []string{key}, func(x *signatures, c *alliancetest.City) *alliancetest.City {
		return c.Renew(x.t, "", map[string]string{role: key})
	}}
}

var (
	nothing = loot{"as it is", nil, func(_ *signatures, c *alliancetest.City) *alliancetest.City { return c }}
	moved   = loot{"with another origin", []string{"thief log"}, func(x *signatures, c *alliancetest.City) *alliancetest.City {
		return c.Renew(x.t, "thief.example/log", map[string]string{"log": "thief log"})
	}}
	recovery = swap("recovery", "thief recovery")
	changes  = []loot{
		{"with one officer less", nil, func(_ *signatures, c *alliancetest.City) *alliancetest.City { return c.Edit(dropOfficer) }},
		{"with another officer", []string{victim + " thief"}, func(_ *signatures, c *alliancetest.City) *alliancetest.City {
			return c.WithOfficer("officer-2", "thief")
		}},
		recovery, swap("log", "thief log"), swap("tls", "thief tls"), swap("node", "thief node"), swap("witness", "thief witness"),
		{"with the key of another city", nil, func(x *signatures, c *alliancetest.City) *alliancetest.City {
			return c.Renew(x.t, "", map[string]string{"tls": "kr-busan tls"})
		}},
		moved,
	}
)

// files are all that the thief may try in a scene.
func (th thief) files(x *signatures, s *scene) []file {
	out := slices.Concat(th.acts(x, s), th.heads(x, s), th.proofs(x))
	if th.keys == nil {
		for _, f := range slices.Concat(x.founding, s.files) {
			out = append(out, file{what: "once more: " + f.what, b: f.b})
		}
	}
	return append(out, th.version(x, s))
}

// acts are the same as long as no act about the victim or the thief's own city comes in.
func (th thief) acts(x *signatures, s *scene) []file {
	var last [2]act.Hash
	for i, id := range []string{victim, straw} {
		if m := s.r.Member(id); m != nil {
			last[i] = m.LastAct
		}
	}
	key := fmt.Sprint(th.name, last, len(s.r.Roots()))
	if x.acts[key] == nil {
		x.acts[key] = th.makeActs(x, s)
	}
	return x.acts[key]
}

func (th thief) makeActs(x *signatures, s *scene) []file {
	c := s.cities[victim]
	var out []file
	try := func(kind act.Kind, l loot) {
		key := fmt.Sprint(l.what, s.r.Member(victim).LastAct)
		if x.edited[key] == nil {
			x.edited[key] = l.edit(x, c)
		}
		out = append(out, th.act(x, s, kind, x.edited[key], l)...)
	}
	for _, l := range changes {
		try(act.Change, l)
	}
	for _, kind := range []act.Kind{act.Change, act.Leave, act.Remove, act.Restore, act.Admit} {
		try(kind, nothing)
	}
	try(act.Restore, recovery)
	try(act.Move, moved)
	if th.admits {
		out = append(out, th.straws(x, s)...)
	}
	return out
}

// act is an act signed by the stolen keys that have a say in it, or else by all, with and without the thief's new keys.
func (th thief) act(x *signatures, s *scene, kind act.Kind, c *alliancetest.City, l loot) []file {
	m := s.r.Member(victim)
	may := s.r.Root().Keys
	switch kind {
	case act.Change, act.Leave:
		may = slices.Concat(may, m.Officers(), []ed25519.PublicKey{m.Entry.GetRecoveryKey()})
	case act.Admit:
		may = nil
		for _, k := range s.r.Root().Terms.Secretariat.Keys {
			may = append(may, k)
		}
	}
	say := slices.DeleteFunc(slices.Clone(th.keys), func(k string) bool { return !x.has(may, k) })
	if len(say)+len(l.keys) == 0 {
		say = th.keys
	}
	var out []file
	for _, signers := range [][]string{slices.Concat(say, l.keys), say} {
		if len(signers) > 0 && (len(out) == 0 || len(l.keys) > 0) {
			f := x.act(s, fmt.Sprintf("thief: %s the city %s, signed by %q", act.Word(kind), l.what, signers), kind, c, previous(kind), signers...)
			f.city = nil
			out = append(out, f)
		}
	}
	return out
}

// previous makes an ADMIT of a member one in form.
func previous(kind act.Kind) func(*registryv1.Act) {
	return func(m *registryv1.Act) {
		if kind == act.Admit {
			m.Previous = nil
		}
	}
}

// heads are old heads of the victim's logs, and of the registry; a corrupt witness dates them as it likes.
func (th thief) heads(x *signatures, s *scene) (out []file) {
	late := map[string]int64{}
	if slices.Contains(th.keys, victim+" witness") {
		late[victim] = timeAt(s.step()) + 9
	}
	logs := []*alliancetest.City{s.cities[victim]}
	if s.old != nil {
		logs = append(logs, s.old)
	}
	for at := max(0, s.step()-2); at <= s.step(); at++ {
		for _, log := range logs {
			out = append(out, x.head(s, fmt.Sprintf("thief: the head of %s of step %d", log.Origin, at+1), log, sizeAt(at), rootAt(sizeAt(at)), timeAt(at), late))
		}
	}
	fork := x.registry.Cosigned(x.t, s.r.Size(), seven, alliancetest.Cosignature{By: x.cities[victim], At: timeAt(s.step())})
	return append(out, file{what: "thief: another history of the registry", b: fork})
}

// proofs accuse the victim, by its keys if the thief has them.
func (th thief) proofs(x *signatures) []file {
	log, witness := map[string]string{"log": "thief log"}, map[string]string{"witness": "thief witness"}
	if slices.Contains(th.keys, victim+" log") {
		log = nil
	}
	if slices.Contains(th.keys, victim+" witness") {
		witness = nil
	}
	return []file{
		{what: "thief: a proof against the log", b: x.once(fmt.Sprint("E1", log), func() []byte {
			return x.cities[victim].Renew(x.t, "", log).TwoRoots(x.t, 7)
		})},
		{what: "thief: a proof against the witness", b: x.once(fmt.Sprint("E4", witness), func() []byte {
			return x.cities[victim].Renew(x.t, "", witness).BothSides(x.t, x.cities[busan])
		})},
		{what: "thief: a proof against the registry", b: x.once("registry", func() []byte { return x.registry.TwoRoots(x.t, 7) })},
	}
}

// straws are cities of the thief's, as the secretariat may admit them, and what they may take from others.
func (th thief) straws(x *signatures, s *scene) (out []file) {
	c := x.cities[straw]
	own := []string{straw + " officer-1", straw + " officer-2"}
	for _, l := range []loot{
		nothing, moved, {"with the origin of the victim", nil, func(x *signatures, c *alliancetest.City) *alliancetest.City {
			return c.Renew(x.t, x.cities[victim].Origin, nil)
		}},
		{"with an id like the victim's", nil, func(_ *signatures, c *alliancetest.City) *alliancetest.City {
			return c.Edit(func(m *registryv1.Member) { m.Id, m.Country = proto.String("nl-kanaa1stad"), proto.String("NL") })
		}},
		{stolen, nil, func(x *signatures, c *alliancetest.City) *alliancetest.City {
			return c.Edit(func(m *registryv1.Member) { m.Publishers[1].Key = alliancetest.Public(victim + " officer-1") })
		}},
	} {
		if l.what == stolen && slices.Contains(th.keys, victim+" officer-1") {
			l.keys = []string{victim + " officer-1"}
		}
		next, kind, signers := l.edit(x, c), act.Change, slices.Concat(own, l.keys)
		if s.r.Member(straw) == nil {
			kind, signers = act.Admit, append([]string{"secretariat 1", "secretariat 2"}, l.keys...)
			for _, role := range []string{"log", "witness", "mirror", "node", "recovery", "tls", "officer-1", "officer-2"} {
				signers = append(signers, straw+" "+role)
			}
		}
		f := x.act(s, fmt.Sprintf("thief: %s a straw city %s", act.Word(kind), l.what), kind, next, previous(kind), signers...)
		f.city = nil
		out = append(out, f)
	}
	return out
}

// version is the next root.json with the thief's keys, signed by those and by the stolen ones.
func (th thief) version(x *signatures, s *scene) file {
	signers := []string{"thief 1", "thief 2", "thief 3"}
	for _, k := range th.keys {
		if strings.HasPrefix(k, "root ") {
			signers = append(signers, k)
		}
	}
	return file{what: "thief: root.json", b: x.once(fmt.Sprint(signers, len(s.r.Roots())), func() []byte {
		d := alliancetest.NextDraft(s.r.Root())
		d.Keys = append(slices.Clone(d.Keys[:2]), alliancetest.Public("thief 1"), alliancetest.Public("thief 2"), alliancetest.Public("thief 3"))
		return x.format(alliancetest.SignRoot(x.t, s.r.Root(), d, signers...))
	})}
}

func (x *signatures) format(v *root.Root) []byte {
	b, err := v.Format()
	if err != nil {
		x.t.Fatal(err)
	}
	return b
}

// Two stolen keys of a city could change its log keys for ever, and every receipt would carry them all.
func TestTwoKeysMakeNoStandingTooLargeForReceipts(t *testing.T) {
	testenv.Variant(t)
	a := newAlliance(t)
	id := "kr-busan"
	change := func(i int, signers ...string) error {
		log := fmt.Sprintf("log %d", i)
		next := a.Cities[id].Renew(t, "", map[string]string{"log": log})
		_, err := a.Try(next.Act(t, a.Roster, act.Change, alliancetest.Named(append(signers, log)...)...).Format())
		if err == nil {
			a.Cities[id] = next
		}
		return err
	}
	var err error
	n := 0
	for ; err == nil && n < 100; n++ {
		err = change(n, id+" officer-1", id+" officer-2")
	}
	if err == nil || !strings.Contains(err.Error(), "only the root holders") || n < 10 {
		t.Errorf("the change %d of the log's keys: %v", n, err)
	}
	if size := len(a.Roster.Prove(id).Standing); size > 48<<10 {
		t.Errorf("the standing has %d bytes", size)
	}
	if err := change(n, "root 1", "root 2", "root 3"); err != nil {
		t.Errorf("the holders: %v", err)
	}
}
