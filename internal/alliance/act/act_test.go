package act_test

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/testing/protocmp"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// roll is the roster of an alliance that has no members.
var roll = &roster.Roster{}

// sample is the ADMIT of a city.
func sample(t testing.TB) *act.Act {
	t.Helper()
	c := alliancetest.NewCity(t, "jp-tsukuba")
	return c.Act(t, roll, act.Admit, append(c.AllKeys(), alliancetest.Secretariat()...)...)
}

func TestActIsReadAsWritten(t *testing.T) {
	a := sample(t)
	again, err := act.Parse(a.Format())
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(a.Message, again.Message, protocmp.Transform()); diff != "" {
		t.Errorf("Parse(Format(a)) (-want +got):\n%s", diff)
	}
	if again.Kind() != act.Admit || act.Word(again.Kind()) != "admit" || again.Member.ID() != "jp-tsukuba" || again.Hash() != a.Hash() {
		t.Errorf("Parse(Format(a)) = %s about %s", act.Word(again.Kind()), again.Member.ID())
	}
}

func TestCountersignAddsOneSignature(t *testing.T) {
	one := sample(t)
	two, err := one.Countersign(alliancetest.Key("root 1"))
	if err != nil {
		t.Fatal(err)
	}
	if one.SignedBy(alliancetest.Public("root 1")) || !two.SignedBy(alliancetest.Public("root 1")) || two.Hash() != one.Hash() {
		t.Errorf("root 1 signed the first: %v, the second: %v, hashes %x and %x", one.SignedBy(alliancetest.Public("root 1")), two.SignedBy(alliancetest.Public("root 1")), one.Hash(), two.Hash())
	}
	if _, err := two.Countersign(alliancetest.Key("root 1")); err == nil {
		t.Error("one key signs twice")
	}
}

// TestActWithBadForm breaks each rule of an act's form once. The first edit makes the act what it has to be for the second.
func TestActWithBadForm(t *testing.T) {
	as := func(k act.Kind) func(*registryv1.Act) {
		return func(a *registryv1.Act) { a.Kind, a.Previous = k.Enum(), bytes.Repeat([]byte{1}, 32) }
	}
	end := func(edit func(*registryv1.LogHead)) func(*registryv1.Act) {
		return func(a *registryv1.Act) {
			a.End = &registryv1.LogHead{Origin: new("old.example/log"), Size: new(uint64(0)), Root: make([]byte, 32)}
			edit(a.End)
		}
	}
	for name, c := range map[string]struct {
		good, bad func(*registryv1.Act)
		says      string
	}{
		"no alliance":               {as(act.Change), func(a *registryv1.Act) { a.Alliance = nil }, "alliance"},
		"a first act with previous": {as(act.Change), func(a *registryv1.Act) { a.Kind = act.Admit.Enum() }, "every act but ADMIT"},
		"no previous":               {as(act.Change), func(a *registryv1.Act) { a.Previous = nil }, "every act but ADMIT"},
		"previous of zeros":         {as(act.Change), func(a *registryv1.Act) { a.Previous = make([]byte, 32) }, "every act but ADMIT"},
		"short previous":            {as(act.Change), func(a *registryv1.Act) { a.Previous = a.Previous[1:] }, "32 bytes"},
		"no time":                   {as(act.Change), func(a *registryv1.Act) { a.DeclaredAt = nil }, "declared_at"},
		"time with fractions":       {as(act.Change), func(a *registryv1.Act) { a.DeclaredAt = new("2026-11-24T04:00:00.5Z") }, "declared_at"},
		"time elsewhere":            {as(act.Change), func(a *registryv1.Act) { a.DeclaredAt = new("2026-11-24T04:00:00+01:00") }, "declared_at"},
		"long reason":               {as(act.Change), func(a *registryv1.Act) { a.Reason = new(strings.Repeat("x", 2001)) }, "reason has 2001 bytes"},
		"no kind":                   {as(act.Change), func(a *registryv1.Act) { a.Kind = nil }, "kind"},
		"no member":                 {as(act.Change), func(a *registryv1.Act) { a.Member = nil }, "member is missing"},
		"a member with bad form":    {as(act.Change), func(a *registryv1.Act) { a.Member.Name = nil }, "name"},
		"long checkpoint":           {as(act.Change), func(a *registryv1.Act) { a.Checkpoint = make([]byte, act.CheckpointLimit+1) }, "checkpoint"},
		"proofs settled by CHANGE":  {as(act.Change), func(a *registryv1.Act) { a.Settled = [][]byte{make([]byte, 32)} }, "only RESTORE"},
		"one proof settled twice":   {as(act.Restore), func(a *registryv1.Act) { a.Settled = [][]byte{make([]byte, 32), make([]byte, 32)} }, "ascending"},
		"a proof of 31 bytes":       {as(act.Restore), func(a *registryv1.Act) { a.Settled = [][]byte{make([]byte, 31)} }, "SHA-256"},
		"65 proofs":                 {as(act.Restore), func(a *registryv1.Act) { a.Settled = make([][]byte, 65) }, "at most 64"},
		"end in RESTORE":            {as(act.Restore), end(func(*registryv1.LogHead) {}), "only MOVE"},
		"end without size":          {as(act.Move), end(func(h *registryv1.LogHead) { h.Size = nil }), "a size and a root"},
		"end with a short root":     {as(act.Move), end(func(h *registryv1.LogHead) { h.Root = h.Root[1:] }), "a size and a root"},
		"end without origin":        {as(act.Move), end(func(h *registryv1.LogHead) { h.Origin = nil }), "origin"},
	} {
		t.Run(name, func(t *testing.T) {
			m := proto.CloneOf(sample(t).Message)
			c.good(m)
			if _, err := act.Sign(m, alliancetest.Key("root 1")); err != nil {
				t.Fatalf("before the change: %v", err)
			}
			c.bad(m)
			if _, err := act.Sign(m, alliancetest.Key("root 1")); err == nil || !strings.Contains(err.Error(), c.says) {
				t.Errorf("Sign = %v, want an error with %q", err, c.says)
			}
		})
	}
}

func TestOtherEnvelopesAreNoActs(t *testing.T) {
	for typ, says := range map[string]string{
		"application/vnd.cityproof.act.v2+json": "newer version",
		declaration.PayloadType:                 "payload type",
		act.PayloadType:                         "every act but ADMIT", // an empty object
	} {
		e, err := declaration.Sign(typ, []byte("{\"alliance\":\"a.example/log\"}"), alliancetest.Key("root 1"))
		if err != nil {
			t.Fatal(err)
		}
		if a, err := act.Parse(e.Format()); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("Parse of type %s = %v, %v, want an error with %q", typ, a, err, says)
		}
	}
}

func TestT06AdmissionShowsPossessionOfEveryKey(t *testing.T) {
	c := alliancetest.NewCity(t, "jp-tsukuba")
	all := c.AllKeys()
	if err := c.Act(t, roll, act.Admit, all...).VerifyPossession(nil); err != nil {
		t.Fatalf("VerifyPossession = %v", err)
	}
	for i := range all {
		rest := slices.Delete(slices.Clone(all), i, i+1)
		if err := c.Act(t, roll, act.Admit, rest...).VerifyPossession(nil); !errors.Is(err, act.ErrNotSigned) {
			t.Errorf("VerifyPossession without key %d of %d = %v, want ErrNotSigned", i, len(all), err)
		}
	}
	// The ML-DSA-44 key of another city can't sign an envelope; the checkpoint shows that it isn't this city's.
	victim := alliancetest.NewCity(t, "kr-busan")
	stolen, err := checkpoint.ParseVKey(victim.Entry.GetLogVkeys()[1])
	if err != nil {
		t.Fatal(err)
	}
	own, err := checkpoint.NewVKey(c.Origin, checkpoint.TypeMLDSA44, stolen.Key)
	if err != nil {
		t.Fatal(err)
	}
	thief := c.Edit(func(m *registryv1.Member) { m.LogVkeys[1] = checkpoint.FormatVKey(own) })
	if err := thief.Act(t, roll, act.Admit, all...).VerifyPossession(nil); !errors.Is(err, act.ErrNotSigned) {
		t.Errorf("VerifyPossession with another's ML-DSA-44 key = %v, want ErrNotSigned", err)
	}
}

// Of a member that is known only what is new shows itself.
func TestT06ChangeShowsPossessionOfNewKeys(t *testing.T) {
	c := alliancetest.NewCity(t, "jp-tsukuba")
	old, err := act.NewMember(c.Entry)
	if err != nil {
		t.Fatal(err)
	}
	officer := c.Edit(func(m *registryv1.Member) { m.Publishers = append(m.Publishers, c.Publisher("officer-3")) })
	node := c.Renew(t, "", map[string]string{"node": "jp-tsukuba node 2"})
	log := c.Renew(t, "", map[string]string{"log": "jp-tsukuba log 2"})
	noNote := func(a *registryv1.Act) { a.Checkpoint = nil }
	for name, tc := range map[string]struct {
		city *alliancetest.City
		edit func(*registryv1.Act)
		by   string
		good bool
	}{
		"nothing new":                     {c, noNote, "root 1", true},
		"a new officer signs":             {officer, noNote, "jp-tsukuba officer-3", true},
		"a new officer does not sign":     {officer, noNote, "jp-tsukuba officer-1", false},
		"a new node key signs":            {node, noNote, "jp-tsukuba node 2", true},
		"a new node key does not sign":    {node, noNote, "jp-tsukuba node", false},
		"new log keys sign a checkpoint":  {log, func(*registryv1.Act) {}, "jp-tsukuba log 2", true},
		"new log keys sign no checkpoint": {log, noNote, "jp-tsukuba log 2", false},
		"the old log keys sign the new one": {log, func(a *registryv1.Act) {
			a.Checkpoint = c.Note(t, 0, proof.EmptyRoot(), alliancetest.FoundedAt)
		}, "jp-tsukuba log 2", false},
	} {
		a := tc.city.ActWith(t, roll, act.Admit, tc.edit, alliancetest.Named(tc.by)...)
		if err := a.VerifyPossession(old); (err == nil) != tc.good || err != nil && !errors.Is(err, act.ErrNotSigned) {
			t.Errorf("%s: VerifyPossession = %v", name, err)
		}
	}
}

func TestVerifyTakesNoOtherSigner(t *testing.T) {
	c := alliancetest.NewCity(t, "jp-tsukuba")
	signers := append(c.AllKeys(), alliancetest.Secretariat()...)
	a := c.Act(t, roll, act.Admit, signers...)
	var keys []ed25519.PublicKey
	for _, s := range signers {
		keys = append(keys, s.Public().(ed25519.PublicKey))
	}
	if err := a.Verify(keys...); err != nil {
		t.Errorf("Verify = %v", err)
	}
	if err := a.Verify(keys[1:]...); !errors.Is(err, act.ErrNotSigned) {
		t.Errorf("Verify without one of the signers' keys = %v, want ErrNotSigned", err)
	}
	a.Envelope.Signatures[0].Sig[7] ^= 1
	if err := a.Verify(keys...); !errors.Is(err, act.ErrNotSigned) {
		t.Errorf("Verify with a changed signature = %v, want ErrNotSigned", err)
	}
}

// TestT06T07RoleMatrix gives each key of an entry in the place of each other, and keys that prove nothing.
func TestT06T07RoleMatrix(t *testing.T) {
	place := map[string]func(*registryv1.Member, []byte){
		"node":      func(m *registryv1.Member, k []byte) { m.NodeKey = k },
		"recovery":  func(m *registryv1.Member, k []byte) { m.RecoveryKey = k },
		"tls":       func(m *registryv1.Member, k []byte) { m.TlsKey = k },
		"publisher": func(m *registryv1.Member, k []byte) { m.Publishers[1].Key = k },
		"witness": func(m *registryv1.Member, k []byte) {
			if v, err := checkpoint.NewVKey("tsukuba.example/witness", checkpoint.TypeEd25519Cosignature, k); err == nil {
				m.WitnessVkey = proto.String(checkpoint.FormatVKey(v))
			}
		},
	}
	keys := map[string][]byte{}
	good, err := act.NewMember(alliancetest.NewCity(t, "jp-tsukuba").Entry)
	if err != nil {
		t.Fatal(err)
	}
	for _, k := range good.Keys() {
		if k.Ed25519() {
			keys[string(k.Role)] = k.Raw // of the publishers the last one
		}
	}
	for from, raw := range keys {
		for to, put := range place {
			c := alliancetest.NewCity(t, "jp-tsukuba")
			put(c.Entry, raw)
			if _, err := act.NewMember(c.Entry); (err == nil) != (from == to) {
				t.Errorf("the %s key as %s key: %v", from, to, err)
			}
		}
	}
	for to, put := range place {
		if to == "witness" {
			continue // NewVKey refuses it already
		}
		for _, raw := range [][]byte{nil, make([]byte, 31), make([]byte, 32), append([]byte{1}, make([]byte, 31)...)} {
			c := alliancetest.NewCity(t, "jp-tsukuba")
			put(c.Entry, raw)
			if _, err := act.NewMember(c.Entry); err == nil {
				t.Errorf("the key %x is taken as %s key", raw, to)
			}
		}
	}
}

func TestT04EntryWithBadForm(t *testing.T) {
	for name, edit := range map[string]func(*registryv1.Member){
		"id in capitals":              func(m *registryv1.Member) { m.Id = proto.String("JP-tsukuba") },
		"id with Cyrillic":            func(m *registryv1.Member) { m.Id = proto.String("jp-tsukubа") },
		"another country":             func(m *registryv1.Member) { m.Country = proto.String("KR") },
		"country in lower":            func(m *registryv1.Member) { m.Country = proto.String("jp") },
		"no operator":                 func(m *registryv1.Member) { m.Operator = nil },
		"no kind":                     func(m *registryv1.Member) { m.Kind = nil },
		"no name":                     func(m *registryv1.Member) { m.Name = nil },
		"name with override":          func(m *registryv1.Member) { m.Name = proto.String("City \u202eabc") },
		"name with line break":        func(m *registryv1.Member) { m.Name = proto.String("City\nof") },
		"empty region":                func(m *registryv1.Member) { m.Region = proto.String("") },
		"origin with scheme":          func(m *registryv1.Member) { m.Origin = proto.String("https://tsukuba.example/log") },
		"keys swapped":                func(m *registryv1.Member) { m.LogVkeys[0], m.LogVkeys[1] = m.LogVkeys[1], m.LogVkeys[0] },
		"one log key":                 func(m *registryv1.Member) { m.LogVkeys = m.LogVkeys[:1] },
		"witness as mirror":           func(m *registryv1.Member) { m.MirrorVkey = m.WitnessVkey },
		"no publishers":               func(m *registryv1.Member) { m.Publishers = nil },
		"a label twice":               func(m *registryv1.Member) { m.Publishers[1].Label = m.Publishers[0].Label },
		"a person's name":             func(m *registryv1.Member) { m.Publishers[1].Label = proto.String("Jan Jansen") },
		"http in the open":            func(m *registryv1.Member) { m.Http = proto.String("http://tsukuba.example") },
		"http with a query":           func(m *registryv1.Member) { m.Http = proto.String("https://tsukuba.example?") },
		"http with a user":            func(m *registryv1.Member) { m.Http = proto.String("https://a:b@tsukuba.example") },
		"http with a slash":           func(m *registryv1.Member) { m.Http = proto.String("https://tsukuba.example/") },
		"a file":                      func(m *registryv1.Member) { m.Http = proto.String("file:///etc/passwd") },
		"grpc without port":           func(m *registryv1.Member) { m.Grpc = proto.String("tsukuba.example") },
		"grpc that is read backwards": func(m *registryv1.Member) { m.Grpc = proto.String("tsukuba\u202e.example:9090") },
		"grpc with port 0":            func(m *registryv1.Member) { m.Grpc = proto.String("tsukuba.example:0") },
	} {
		c := alliancetest.NewCity(t, "jp-tsukuba")
		edit(c.Entry)
		if _, err := act.NewMember(c.Entry); err == nil {
			t.Errorf("%s: NewMember takes it", name)
		}
	}
	local := alliancetest.NewCity(t, "jp-tsukuba")
	local.Entry.Http = proto.String("http://127.0.0.1:8080")
	if _, err := act.NewMember(local.Entry); err != nil {
		t.Errorf("NewMember with a loopback address = %v", err)
	}
}

func TestT04Skeleton(t *testing.T) {
	for _, same := range [][2]string{
		{"nl-arnhem", "nl-amhem"}, {"jp-tsukuba1", "jp-tsukubal"}, {"kr-busan", "kr-bu-san"}, {"us-0range", "us-orange"}, {"fr-lille", "fr-1i11e"},
		{"nl-club", "nl-c1ub"}, {"nl-arnhem", "nl-ar-nhem"},
	} {
		if act.Skeleton(same[0]) != act.Skeleton(same[1]) {
			t.Errorf("%s and %s are told apart", same[0], same[1])
		}
	}
	if act.Skeleton("jp-tsukuba") == act.Skeleton("jp-tsuruoka") {
		t.Error("two cities are taken for one")
	}
}

func TestVerifyLogNoteWantsBothSignatures(t *testing.T) {
	c := alliancetest.NewCity(t, "jp-tsukuba")
	m, err := act.NewMember(c.Entry)
	if err != nil {
		t.Fatal(err)
	}
	note := c.Note(t, 0, proof.EmptyRoot(), time.Unix(1780000000, 0))
	if _, err := m.VerifyLogNote(note); err != nil {
		t.Errorf("VerifyLogNote = %v", err)
	}
	n, err := checkpoint.ParseNote(note)
	if err != nil {
		t.Fatal(err)
	}
	for i := range n.Sigs {
		one, err := checkpoint.FormatNote(&checkpoint.Note{Text: n.Text, Sigs: n.Sigs[i : i+1]})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := m.VerifyLogNote(one); err == nil {
			t.Errorf("VerifyLogNote takes a note with line %d alone (T-12)", i)
		}
	}
}

func FuzzParse(f *testing.F) {
	a := sample(f)
	f.Add(a.Envelope.Payload)
	f.Add([]byte(`{"kind":"ACT_KIND_MOVE","end":{"size":"0"}}`))
	f.Fuzz(func(t *testing.T, payload []byte) {
		e := declaration.Envelope{PayloadType: act.PayloadType, Payload: payload, Signatures: a.Envelope.Signatures}
		got, err := act.Parse(e.Format())
		if err != nil {
			return
		}
		again, err := act.Sign(got.Message, alliancetest.Key("root 1"))
		if err != nil || !bytes.Equal(again.Envelope.Payload, payload) {
			t.Errorf("written again %q: %v", payload, err)
		}
	})
}

func TestFormatShowsAnAct(t *testing.T) {
	c := alliancetest.NewCity(t, "jp-tsukuba").WithOfficer("officer-2", "officer-3")
	first := sample(t).Hash()
	a := c.ActWith(t, roll, act.Change, func(m *registryv1.Act) {
		m.Previous, m.Reason, m.Checkpoint = first[:], new("officer-2 has left"), nil
	}, c.Keys("officer-1", "officer-3", "recovery")...)
	alliancetest.CheckExample(t, "../../../docs/spec/registry.md", a.Envelope.Payload)
}
