package policy_test

import (
	"crypto/mldsa"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	formats "github.com/transparency-dev/formats/policy"

	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/policy"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func cosigner(name, key string) *checkpoint.Signer {
	return must(checkpoint.NewSigner(name, checkpoint.TypeEd25519Cosignature, alliancetest.Key(key)))
}

func mldsaCosigner(name string) *checkpoint.Signer {
	seed := sha256.Sum256([]byte(name))
	key := must(mldsa.NewPrivateKey(mldsa.MLDSA44(), seed[:]))
	return must(checkpoint.NewSigner(name, checkpoint.TypeMLDSA44, key))
}

// listed returns the key by which a witness stands in a policy. Those of b and c2 are ML-DSA-44.
func listed(name string) *checkpoint.Signer {
	if name == "b" || name == "c2" {
		return mldsaCosigner(name + ".example")
	}
	return cosigner(name+".example", name)
}

func witness(name string) string {
	return "witness " + name + " " + checkpoint.FormatVKey(listed(name).Key())
}

var log = must(checkpoint.NewSigner("log.example", checkpoint.TypeEd25519, alliancetest.Key("log")))

// sample wants two of three operators. The third runs two witnesses.
var sample = "# Ours\nlog " + checkpoint.FormatVKey(log.Key()) + "\n" + witness("a") + " https://a.example/\n" + witness("b") + "\n" +
	witness("c1") + "\ngroup just-b all b\n" + witness("c2") + "\ngroup c any c1 c2\n\n\tgroup most  2 a just-b c\nquorum most\n"

func TestParse(t *testing.T) {
	p := must(policy.Parse([]byte(sample)))
	if got, want := p.Rule(), "2 of (a.example, 1 of (b.example), 1 of (c1.example, c2.example))"; got != want {
		t.Errorf("Rule = %q, want %q", got, want)
	}
	want := []string{witness("a"), witness("b"), witness("c1"), witness("c2"), "group just-b 1 b", "group c 1 c1 c2", "group most 2 a just-b c", "quorum most"}
	if !slices.Equal(p.Lines(), want) || p.Witnesses[0].URL != "https://a.example" || len(p.Logs) != 1 {
		t.Errorf("Parse = %+v with the lines %q, want %q", p, p.Lines(), want)
	}
	if _, err := policy.ParseLines(strings.Split(sample, "\n")); err == nil {
		t.Error("ParseLines accepts a second spelling")
	}
}

func TestParseRefuses(t *testing.T) {
	many := ""
	for i := range policy.MaxWitnesses {
		many += witness(fmt.Sprint("w", i)) + "\n"
	}
	must(policy.Parse([]byte(many + "quorum w0")))
	a := witness("a") + "\n"
	other := func(name, key string) string {
		return a + "witness b " + checkpoint.FormatVKey(cosigner(name, key).Key()) + "\nquorum a"
	}
	for name, tc := range map[string]struct{ text, want string }{
		"nobody must sign":        {a + "quorum none", "quorum none"},
		"a threshold of 0":        {a + "group g 0 a\nquorum g", "threshold"},
		"a witness counts twice":  {a + "group g 2 a a\nquorum g", "more than once"},
		"a key has two names":     {other("b.example", "a"), "duplicate"},
		"two keys have one name":  {other("a.example", "b"), "two witness keys"},
		"a name can mislead":      {other("а.example", "b"), "ASCII"},
		"a log's key":             {"witness a " + checkpoint.FormatVKey(log.Key()) + "\nquorum a", "key type"},
		"no room in the receipt":  {many + a + "quorum a", "room for 14"},
		"the file is too large":   {a + "quorum a" + strings.Repeat("\n", policy.MaxFile), "bytes"},
		"the quorum is not given": {a, "quorum"},
	} {
		if _, err := policy.Parse([]byte(tc.text)); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: Parse: %v, want %q in it", name, err, tc.want)
		}
	}
}

// TestI10CountAgreesWithFormats tries every set of cosignatures, and each again with its last one forged.
func TestI10CountAgreesWithFormats(t *testing.T) {
	p, keys := must(policy.Parse([]byte(sample))), []*checkpoint.Verifier{must(checkpoint.NewVerifier(log.Key()))}
	var theirs formats.TLogPolicy
	if err := theirs.Unmarshal([]byte(sample)); err != nil {
		t.Fatal(err)
	}
	now, finals := time.Unix(1_800_000_000, 0), 0
	for bits := 1; bits < 16; bits++ {
		n := must(checkpoint.ParseNote(must(checkpoint.Sign(checkpoint.Checkpoint{Origin: "log.example", Size: 1, Root: proof.LeafHash(nil)}, now, log))))
		n.Sigs = append(n.Sigs, must(cosigner("stranger.example", "stranger").Sign(n.Text, now)))
		var names []string
		var last *checkpoint.Signer
		for i, name := range []string{"a", "b", "c1", "c2"} {
			if bits>>i&1 == 1 {
				last, names = listed(name), append(names, name+".example")
				n.Sigs = append(n.Sigs, must(last.Sign(n.Text, now)))
			}
		}
		note := must(checkpoint.FormatNote(n))
		got := must(p.Count(note, keys))
		if got.Final != theirs.Satisfied(note) || !slices.Equal(got.Signed, names) {
			t.Errorf("signed by %q: Count = %+v, want Final to be %v", names, got, theirs.Satisfied(note))
		}
		if got.Final {
			finals++
		}
		n.Sigs[len(n.Sigs)-1] = must(last.Sign(strings.Replace(n.Text, "\n1\n", "\n2\n", 1), now))
		if got, err := p.Count(must(checkpoint.FormatNote(n)), keys); !errors.Is(err, checkpoint.ErrSignature) {
			t.Errorf("signed by %q, the last for another head: Count = %+v, %v", names, got, err)
		}
	}
	if finals != 10 {
		t.Errorf("%d sets are a quorum, want 10", finals)
	}
}

func TestWitnessWithTwoKeysCountsOnce(t *testing.T) {
	classical, quantum := cosigner("a.example", "a"), mldsaCosigner("a.example")
	parse := func(first, second *checkpoint.Signer, url string) (*policy.Policy, error) {
		return policy.Parse(fmt.Appendf(nil, "witness x %s https://a.example\nwitness y %s %s\ngroup g 2 x y\nquorum g",
			checkpoint.FormatVKey(first.Key()), checkpoint.FormatVKey(second.Key()), url))
	}
	for name, tc := range map[string]struct {
		first, second *checkpoint.Signer
		url           string // of the second
		refused       bool
	}{
		"two types under one name":        {classical, quantum, "https://b.example", true},
		"the same, in the other order":    {quantum, classical, "", true},
		"two types at one address":        {classical, mldsaCosigner("a.example/pq"), "https://a.example/", true},
		"two witnesses behind one server": {classical, cosigner("a.example/2", "2"), "https://a.example", false},
		"two types of two witnesses":      {classical, listed("b"), "https://b.example", false},
	} {
		_, err := parse(tc.first, tc.second, tc.url)
		if (err != nil) != tc.refused || tc.refused && !strings.Contains(err.Error(), "keep only one") {
			t.Errorf("%s: Parse: %v, want a refusal: %t", name, err, tc.refused)
		}
	}

	now, head := time.Unix(1_800_000_000, 0), checkpoint.Checkpoint{Origin: "log.example", Size: 1}
	n := must(checkpoint.ParseNote(must(checkpoint.Sign(head, now, log))))
	n.Sigs = append(n.Sigs, must(classical.Sign(n.Text, now)), must(quantum.Sign(n.Text, now)))
	keys := []*checkpoint.Verifier{must(checkpoint.NewVerifier(log.Key()))}
	for _, named := range []*checkpoint.Signer{classical, quantum} {
		got := must(must(parse(named, listed("b"), "")).Count(must(checkpoint.FormatNote(n)), keys))
		if got.Final || !slices.Equal(got.Signed, []string{"a.example"}) {
			t.Errorf("with %v in the policy, both lines of that witness count as %+v", named.Key(), got)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add([]byte(sample))
	f.Fuzz(func(t *testing.T, b []byte) {
		p, err := policy.Parse(b)
		if err != nil {
			return
		}
		if q, err := policy.ParseLines(p.Lines()); err != nil || q.Rule() != p.Rule() {
			t.Errorf("ParseLines(%q) = %v, %v", p.Lines(), q, err)
		}
		if p.Met(func(policy.Witness) bool { return false }) || !p.Met(func(policy.Witness) bool { return true }) {
			t.Errorf("%q is met by nobody, or not by all", p.Lines())
		}
	})
}
