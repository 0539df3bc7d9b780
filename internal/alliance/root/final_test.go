package root_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// cosigned is a head of a city's log, signed by it and by others at these times after the founding.
func cosigned(t *testing.T, log *alliancetest.City, by map[*checkpoint.Signer]int64) []byte {
	t.Helper()
	n, err := checkpoint.ParseNote(log.Note(t, 7, proof.LeafHash(nil), alliancetest.FoundedAt))
	if err != nil {
		t.Fatal(err)
	}
	for s, after := range by {
		sig, err := s.Sign(n.Text, alliancetest.FoundedAt.Add(time.Duration(after)*time.Second))
		if err != nil {
			t.Fatal(err)
		}
		n.Sigs = append(n.Sigs, sig)
	}
	b, err := checkpoint.FormatNote(n)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func logKeys(t *testing.T, c *alliancetest.City) []*checkpoint.Verifier {
	t.Helper()
	m, err := act.NewMember(c.Entry)
	if err != nil {
		t.Fatal(err)
	}
	keys, err := m.LogVerifiers()
	if err != nil {
		t.Fatal(err)
	}
	return keys
}

func TestFinalNeedsAQuorum(t *testing.T) {
	r, all := first(t), cities(t)
	log := all[1]
	w := func(i int) *checkpoint.Signer { return all[i].Witness(t) }
	start := alliancetest.FoundedAt.Unix()
	for name, c := range map[string]struct {
		by    map[*checkpoint.Signer]int64
		times map[string]int64
		final bool
	}{
		"three of four":                     {map[*checkpoint.Signer]int64{w(0): 5, w(2): 7, w(3): 6}, map[string]int64{"jp-minato": start + 5, "nl-kanaalstad": start + 7, "xx-secretariat": start + 6}, true},
		"the log's own witness counts":      {map[*checkpoint.Signer]int64{w(0): 5, w(1): 5, w(2): 5}, map[string]int64{"jp-minato": start + 5, "kr-busan": start + 5, "nl-kanaalstad": start + 5}, true},
		"two of four":                       {map[*checkpoint.Signer]int64{w(0): 5, w(2): 7}, map[string]int64{"jp-minato": start + 5, "nl-kanaalstad": start + 7}, false},
		"nobody":                            {nil, map[string]int64{}, false},
		"a stranger does not count":         {map[*checkpoint.Signer]int64{w(0): 5, w(2): 7, alliancetest.NewCity(t, "fr-lyon").Witness(t): 6}, map[string]int64{"jp-minato": start + 5, "nl-kanaalstad": start + 7}, false},
		"a mirror is no witness":            {map[*checkpoint.Signer]int64{w(0): 5, w(2): 7, all[3].Mirror(t): 6}, map[string]int64{"jp-minato": start + 5, "nl-kanaalstad": start + 7}, false},
		"a witness with its key of earlier": {map[*checkpoint.Signer]int64{w(0): 5, w(2): 7, all[3].Renew(t, "", map[string]string{"witness": "earlier"}).Witness(t): 6}, map[string]int64{"jp-minato": start + 5, "nl-kanaalstad": start + 7}, false},
	} {
		note := cosigned(t, log, c.by)
		some, err := r.Cosigned(note, logKeys(t, log))
		if err != nil {
			t.Fatalf("%s: Cosigned = %v", name, err)
		}
		if diff := cmp.Diff(c.times, some.Times); diff != "" || some.Head.Size != 7 || some.Head.Origin != log.Origin {
			t.Errorf("%s: Cosigned is of %+v, times (-want +got):\n%s", name, some.Head, diff)
		}
		if _, err := r.Final(note, logKeys(t, log)); (err == nil) != c.final || err != nil && !errors.Is(err, root.ErrNotFinal) {
			t.Errorf("%s: Final = %v", name, err)
		}
	}
}

// What is false is not just "not final": a reader must not be told to wait.
func TestFinalRefusesWhatTheLogDidNotSign(t *testing.T) {
	r, all := first(t), cities(t)
	by := map[*checkpoint.Signer]int64{all[0].Witness(t): 5, all[2].Witness(t): 5, all[3].Witness(t): 5}
	note := cosigned(t, all[1], by)
	if _, err := r.Final(note, logKeys(t, all[0])); !errors.Is(err, checkpoint.ErrOrigin) {
		t.Errorf("by the keys of another log: %v, want ErrOrigin", err)
	}
	renewed := all[1].Renew(t, "", map[string]string{"log": "renewed"})
	if _, err := r.Final(note, logKeys(t, renewed)); !errors.Is(err, checkpoint.ErrSignature) || errors.Is(err, root.ErrNotFinal) {
		t.Errorf("by other keys of the log: %v, want ErrSignature", err)
	}
	n, err := checkpoint.ParseNote(note)
	if err != nil {
		t.Fatal(err)
	}
	n.Sigs[len(n.Sigs)-1].Sig[20] ^= 1
	if note, err = checkpoint.FormatNote(n); err != nil {
		t.Fatal(err)
	}
	if _, err := r.Final(note, logKeys(t, all[1])); !errors.Is(err, checkpoint.ErrSignature) || errors.Is(err, root.ErrNotFinal) {
		t.Errorf("with a changed cosignature: %v, want ErrSignature", err)
	}
}

func TestCheckMirroredWantsTwoOthers(t *testing.T) {
	r, all := first(t), cities(t)
	log := all[1]
	m := func(i int) *checkpoint.Signer { return all[i].Mirror(t) }
	for name, c := range map[string]struct {
		by       map[*checkpoint.Signer]int64
		operator string
		held     bool
	}{
		"two others":                      {map[*checkpoint.Signer]int64{m(0): 1, m(2): 1}, "kr-busan", true},
		"one other":                       {map[*checkpoint.Signer]int64{m(0): 1}, "kr-busan", false},
		"one other and its own":           {map[*checkpoint.Signer]int64{m(0): 1, m(1): 1}, "kr-busan", false},
		"its own, where another hosts it": {map[*checkpoint.Signer]int64{m(0): 1, m(1): 1}, "fr-lyon", true},
		"its host's and another":          {map[*checkpoint.Signer]int64{m(0): 1, m(2): 1}, "jp-minato", false},
		"witnesses are no mirrors":        {map[*checkpoint.Signer]int64{all[0].Witness(t): 1, all[2].Witness(t): 1}, "kr-busan", false},
	} {
		if err := r.CheckMirrored(cosigned(t, log, c.by), logKeys(t, log), r.Mirrors(), c.operator); (err == nil) != c.held {
			t.Errorf("%s: CheckMirrored = %v", name, err)
		}
	}
}

// No minority of witnesses moves the time out of what the others say.
func TestTimeIsTheMedian(t *testing.T) {
	for _, c := range []struct {
		times map[string]int64
		want  int64
	}{
		{map[string]int64{"a": 10, "b": 30, "c": 20}, 20},
		{map[string]int64{"a": 10, "b": 40, "c": 20, "d": 30}, 30}, // of two the later
		{map[string]int64{"a": 10, "b": 1 << 60, "c": 20}, 20},
		{map[string]int64{"a": 10, "b": 1, "c": 20}, 10},
	} {
		if got := (&root.Final{Times: c.times}).Time(); got != c.want {
			t.Errorf("Time of %v = %d, want %d", c.times, got, c.want)
		}
	}
}

func TestSignedAfterCountsWhoSignedBoth(t *testing.T) {
	before := &root.Final{Times: map[string]int64{"a": 10, "b": 10, "c": 10, "d": 10}}
	for name, c := range map[string]struct {
		times map[string]int64
		gap   int64
		want  int
	}{
		"all later":                     {map[string]int64{"a": 11, "b": 12, "c": 13, "d": 14}, 1, 4},
		"in the same second, no gap":    {map[string]int64{"a": 10, "b": 10, "c": 10}, 0, 3},
		"in the same second, with one":  {map[string]int64{"a": 10, "b": 10, "c": 11}, 1, 1},
		"one earlier":                   {map[string]int64{"a": 9, "b": 10, "c": 10}, 0, 2},
		"one that signed only this one": {map[string]int64{"a": 11, "b": 11, "e": 11}, 0, 2},
	} {
		after := &root.Final{Times: c.times}
		if got := after.SignedAfter(before, c.gap); got != c.want {
			t.Errorf("%s: SignedAfter = %d, want %d", name, got, c.want)
		}
	}
}

func TestTrimLeavesWhatMakesAHeadFinal(t *testing.T) {
	r, all := first(t), cities(t)
	log := all[1]
	by := map[*checkpoint.Signer]int64{all[0].Witness(t): 5, all[2].Witness(t): 5, all[3].Witness(t): 5, all[3].Mirror(t): 5, alliancetest.NewCity(t, "fr-lyon").Witness(t): 5}
	keys := logKeys(t, log)
	note, err := r.Trim(cosigned(t, log, by), keys[0].Key())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := r.Final(note, keys[:1]); err != nil || strings.Count(string(note), "\n— ") != 4 {
		t.Errorf("Final = %v, want four lines that make it final:\n%s", err, note)
	}
}

func TestPolicy(t *testing.T) {
	r, log := first(t), cities(t)[2]
	key := logKeys(t, log)[0].Key()
	got := string(r.Policy(key, "https://kanaalstad.example"))
	want := "# kanaalstad.example/log, root.json version 1\nlog " + log.Entry.GetLogVkeys()[0] + " https://kanaalstad.example\n"
	for i, c := range cities(t) {
		want += "witness w" + string(rune('1'+i)) + " " + c.Entry.GetWitnessVkey() + " " + c.Entry.GetHttp() + "/witness\n"
	}
	want += "group witnesses 3 w1 w2 w3 w4\nquorum witnesses\n"
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("Policy (-want +got):\n%s", diff)
	}
}

func TestLiarsAreNeverAllMirrors(t *testing.T) {
	for n, want := range map[int]int{4: 2, 6: 2, 7: 3, 13: 5} {
		r := &root.Root{Witnesses: make([]root.Witness, n), Terms: root.Terms{Quorum: root.Quorum(n)}}
		if got := r.Mirrors(); got != want {
			t.Errorf("with %d witnesses Mirrors() = %d, want %d", n, got, want)
		}
	}
}
