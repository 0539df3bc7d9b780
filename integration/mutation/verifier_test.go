package mutation

import (
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// never and always take a condition's effect away, and keep its variables in use.
func never(condition string) edit  { return edit{condition, "false && (" + condition + ")"} }
func always(condition string) edit { return edit{condition, "(true || " + condition + ")"} }

// ignored drops the error of a call in "if err := CALL; err != nil".
func ignored(callEnd string) edit {
	return edit{callEnd + "; err != nil", callEnd + "; false && err != nil"}
}

// verifierMutants are by file, and by the check of docs/spec that a vector must then fail.
var verifierMutants = map[string]map[string]edit{
	"verify/verify.go": {"K3 root.json is not verified": {"err = v.Verify()", "_ = v.Verify()"}},
	"internal/tlog/checkpoint/ed25519key.go": {
		"K1 weak keys are taken":            never("hasSmallOrder(p)"),
		"R8 a point R may have small order": always("!slices.Contains(smallOrderPoints(), [32]byte(sig))"),
	},
	"internal/tlog/checkpoint/verifier.go": {
		"R5 the log's Ed25519 line is not verified": {"if !VerifyEd25519(", "if v.key.Type != TypeEd25519 && !VerifyEd25519("},
		"R5 ML-DSA is not verified":                 ignored("msg, sig, nil)"),
		"R16 cosignatures are not verified":         {"if !VerifyEd25519(", "if v.key.Type == TypeEd25519 && !VerifyEd25519("},
	},
	"internal/tlog/checkpoint/verify.go": {
		"R5 one key of the log is enough": {"for _, l := range log {", "for _, l := range log[:1] {"},
		"A4 no key of the log is needed":  {"for _, l := range log {", "for _, l := range log[1:] {"},
		"A2 any origin will do":           never("c.Origin != origin"),
		"R16 a key may sign twice":        never("k.line >= 0"),
		"R17 a line of time 0 counts":     always("s.Timestamp != 0"),
	},
	"internal/tlog/policy/policy.go": {"R17 a group needs one member less": {"n >= g.Threshold", "n+1 >= g.Threshold"}},
	"internal/register/declaration/envelope.go": {
		"R2 an officer may sign twice":   {"s.KeyID[:]) >= 0", "s.KeyID[:]) > 0"},
		"R8 statements are not verified": never("!checkpoint.VerifyEd25519(pub, pae, s.Sig)"),
		"R8 only the first signature is": {"range e.Signatures {\n\t\tpub, ok", "range e.Signatures[:1] {\n\t\tpub, ok"},
		"R7 unknown signers are skipped": {`return fmt.Errorf("%w (key id %s)", ErrUnknownKey, s.KeyID)`, "continue"},
	},
	"internal/register/declaration/chain.go": {"R10 any log will do": never("s.Log != origin"), "R11 any city will do": never("s.City != city")},
	"internal/register/declaration/body.go":  {"R13 any body will do": never("sum != s.BodySHA256")},
	"internal/alliance/root/root.go":         {"K2 one holder is enough": never("role.Threshold < MinKeys")},
	"internal/alliance/root/terms.go": {
		"K2 any quorum will do":        never("t.Quorum != Quorum(n)"),
		"K2 a key may have two uses":   {"used[string(key)] = what", "_ = what"},
		"K2 one may run two witnesses": {"operators[p.Operator] = true", ""},
	},
	"internal/alliance/root/sign.go":  {"K3 holders' signatures are not verified": {"err == nil && checkpoint.VerifyEd25519(", "err == nil || checkpoint.VerifyEd25519("}},
	"internal/alliance/root/chain.go": {"D4 any earlier version is taken": {"chain[0].Follows", "func(o *Root) bool { return o.Version+1 == chain[0].Version }"}},
	"internal/alliance/root/final.go": {
		"D4 a quorum is one less":            {"len(f.Times) < r.Terms.Quorum", "len(f.Times)+1 < r.Terms.Quorum"},
		"R17 a log's key may be a witness's": never("bytes.Equal(l.Key().Key, cosigner.Key().Key)"),
		"A12 the order of heads is free":     always("t >= at+gap"),
		"N11 the median is a quorum's time":  {"times[len(times)-quorum]", "times[len(times)/2]"},
	},
	"internal/alliance/root/verify.go": {
		"V1 any version may be the one before": {"bytes.Equal(r.Terms.Previous, prev.ID[:])", "r.Version == prev.Version+1"},
		"V2 the old holders need one less":     {"next.Signed(r); have < want", "next.Signed(r); have+1 < want"},
		"V3 the new holders need not sign":     ignored("next.Verify()"),
		"V4 strangers may sign":                {"range next.file.Signatures {", "range next.file.Signatures[:0] {"},
		"V5 a crossing needs nobody":           never("next.IsCrossing()"),
		"V10 a pilot's key may come back":      never("next.IsGrown()"),
		"V6 witnesses may change in silence":   never("next.Terms.WitnessesSince != since"),
		"V7 a registry may keep its keys":      never("bytes.Equal(k.Key, r.Log[i].Key)"),
		"V8 a key may change its use":          never("what != was"),
		"V9 a witness may come back":           never("!last.hasWitness(w)"),
		"V9 few witnesses may follow many":     never("others >= enough"),
	},
	"internal/alliance/root/crossing.go": {
		"K2 grown may be the first version": never("t.Grown < 2"),
		"K2 grown may follow the witnesses": never("t.Grown > t.WitnessesSince"),
		"K2 a pilot may have grown":         {"if r.IsPilot() {", "if false {"},
		"V5 a pilot may become an alliance": never("r.IsPilot() != next.IsPilot()"),
		"V5 the pilot's end may change":     never("r.Terms.Sealed != next.Terms.Sealed"),
	},
	"internal/alliance/authority/authority.go": {
		"A6 any entry of the registry will do": ignored("a.message.GetPath(), head.Root)"),
		"A7 any standing will do":              ignored("last.Roster)"),
	},
	"internal/alliance/roster/member.go": {"A11 stopped log keys have no end": always("size <= *s.End")},
	"internal/audit/receipt/trust.go": {
		"K1 a key may be listed twice": {"if seen[string(p.Key)] {", "if false {"},
		"R7 a key has no beginning":    always("p.FromSize <= index"),
		"R7 a key may sign at its end": {"p.ToSize == nil || index < *p.ToSize", "p.ToSize == nil || index <= *p.ToSize"},
	},
	"internal/audit/receipt/verify.go": {"R6 inclusion is not verified": ignored("v.inclusion(r.Proof)")},
	"internal/audit/receipt/policy.go": {"R17 a policy need not be met": never("!tally.Final")},
	"internal/audit/receipt/authority.go": {
		"R7 stopped officers have no end":      {", ToSize: s.End}", "}"},
		"R17 the city's head needs no witness": ignored("trust, known.Registry)"),
		"A12 one witness less is in order":     {"n < r.Terms.Quorum", "n+1 < r.Terms.Quorum"},
		"A13 a stopped key needs no end":       never("m.Pending(id)"),
	},
	"internal/audit/receipt/date.go": {
		"D1 a pilot's dates count":          never("trusted.IsPilot()"),
		"D7 a grown pilot's dates count":    never("d.Versions[by].IsPilot()"),
		"D5 any head dates an entry":        never("proof.VerifyInclusion(p.Index, f.Head.Size, leaf, p.Path, f.Head.Root) != nil"),
		"D6 former witnesses are believed":  always("by == len(d.Versions)-1"),
		"D7 they may be confirmed too late": never("d.Versions[by+1].ExpiredAt(out.At)"),
	},
	"internal/audit/prooffile/keys.go": {"A5 an earlier version decides": {"return out.fail(replaced(then, known[n], root.Span(root.Losses(known[n-1:]))))", "return then"}},
	"internal/audit/absence/proof.go":  {"N3 a median closes the day": {"final.NewestAt(h.root.Terms.Quorum) >", "final.Time() >"}},
	"internal/audit/absence/verify.go": {"N2 any entries will do": ignored("p.Consistency)")},
	"internal/audit/absence/whole.go":  {"L2 any entries will do": never("tree.Root() != h.Root")},
	"internal/audit/bundle.go": {
		"C3 an audit verifies no entry": {"return key, ok\n\t})\n\tif err != nil {", "return key, ok\n\t})\n\tif false {"},
		"C9 late entries count":         {"l.late = l.late || ok", ""},
	},
}

func mutantsOfTheVerifier() (all []mutant) {
	for file, edits := range verifierMutants {
		for name, e := range edits {
			check, _, _ := strings.Cut(name, " ")
			m := mutant{name, file, []edit{e}, []string{"./verify"}, "Vectors/^" + check + "-"}
			if check[0] == 'C' {
				m.tests = []string{"./integration/spec"}
			}
			all = append(all, m)
		}
	}
	slices.SortFunc(all, func(a, b mutant) int { return strings.Compare(a.name, b.name) })
	return all
}

// Only the vectors of a mutant's own check are run, so this also shows that they fail nowhere else.
func TestAVectorCatchesEachMutantOfTheVerifier(t *testing.T) {
	testenv.Deep(t)
	for _, m := range mutantsOfTheVerifier() {
		t.Run(m.name, func(t *testing.T) {
			if out, _ := m.test(t, testenv.Root(t), m.tests, m.run); !strings.Contains(out, "    --- FAIL: ") {
				t.Errorf("no vector fails:\n%s", out)
			}
		})
	}
}
