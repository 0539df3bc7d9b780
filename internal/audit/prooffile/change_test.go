package prooffile

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func printed(before, after string) (lines []string) {
	for _, c := range changesBetween([]byte(before), []byte(after)) {
		lines = append(lines, c.String())
	}
	return lines
}

func TestChangesStandSideBySide(t *testing.T) {
	kept := func(what, duration string) string {
		return `{"duration":"` + duration + `","what":{"texts":[{"lang":"en","value":"` + what + `"}]}}`
	}
	list := func(items ...string) string { return `{"retention":[` + strings.Join(items, ",") + `]}` }
	long := strings.Repeat("x", 300)
	for name, c := range map[string]struct {
		before, after string
		want          []string
	}{
		"each period goes with its own data": {list(kept("video", "P7D"), kept("sound", "PT1H")), list(kept("sound", "P1M"), kept("video", "P28D")),
			[]string{"Time kept › video: before “7 days”, after “28 days”", "Time kept › sound: before “1 hour”, after “1 month”"}},
		"other data are not paired": {list(kept("video", "P7D")), list(kept("plates", "P1DT2H")),
			[]string{"Time kept: removed “video (Duration: 7 days)”, added “plates (Duration: P1DT2H)”"}},
		"a list keeps its other items":            {`{"a":["x"]}`, `{"a":["x","y"]}`, []string{"a: added “y”"}},
		"one of two equal items is gone":          {`{"a":["x","x"]}`, `{"a":["x"]}`, []string{"a: removed “x”"}},
		"the order, nonce and reason don't count": {`{"a":[1,2],"nonce":"x"}`, `{"a":[2,1],"nonce":"y","reason":"z"}`, nil},
		"a value comes and another goes": {`{"b":false}`, `{"a":9007199254740991}`,
			[]string{"b: before “no”, after not stated", "a: before not stated, after “9007199254740991”"}},
		"a translation alone is changed": {`{"name":{"texts":[{"lang":"en","value":"Quay"},{"lang":"nl","value":"Kade"}]}}`,
			`{"name":{"texts":[{"lang":"en","value":"Quay"},{"lang":"nl","value":"Haven"}]}}`, []string{"Name › nl: before “Kade”, after “Haven”"}},
		"a long text is cut to its change": {`{"a":"` + long + ` never"}`, `{"a":"` + long + ` always"}`,
			[]string{"a: before “…" + long[:39] + " never”, after “…" + long[:39] + " always”"}},
		"a value can't close its quotes": {`{"a":"1"}`, `{"a":"2”\nTRUE"}`, []string{"a: before “1”, after “2' TRUE”"}},
	} {
		if diff := cmp.Diff(c.want, printed(c.before, c.after)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// drawValue returns a drawn value twice. In the second, the number that counts down to edit is another.
func drawValue(r *rand.Rand, depth int, edit *int) (before, after any) {
	kind := r.IntN(3)
	if depth == 0 || kind == 0 {
		*edit--
		if *edit == 0 {
			return 7777, 8888
		}
		n := r.IntN(3)
		return n, n
	}
	oldMembers, newMembers := map[string]any{}, map[string]any{}
	var oldItems, newItems []any
	for _, name := range []string{"what", "label", "zeal"}[r.IntN(3):] {
		was, is := drawValue(r, depth-1, edit)
		oldMembers[name], newMembers[name] = was, is
		oldItems, newItems = append(oldItems, was), slices.Insert(newItems, 0, is)
	}
	if kind == 1 {
		return oldItems, newItems
	}
	return oldMembers, newMembers
}

func TestNoChangedValueIsLeftOut(t *testing.T) {
	for seed := range uint64(500) {
		r := rand.New(rand.NewPCG(seed, 0))
		edit := 1 + r.IntN(4)
		was, is := drawValue(r, 4, &edit)
		if edit > 0 {
			continue
		}
		before, _ := json.Marshal(map[string]any{"record": was})
		after, _ := json.Marshal(map[string]any{"record": is})
		changes := changesBetween(before, after)
		hasBoth := func(c Change) bool { return strings.Contains(c.Before, "7777") && strings.Contains(c.After, "8888") }
		if !slices.ContainsFunc(changes, hasBoth) {
			t.Errorf("seed %d: from %s to %s, the changes are %s", seed, before, after, fmt.Sprint(changes))
		}
	}
}
