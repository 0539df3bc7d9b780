package office_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// fate writes a file with a time that is so far from now, and says what a plan for several does with it.
func (c *clerk) fate(name, text string, age time.Duration) string {
	c.t.Helper()
	must(c.t, os.Chtimes(c.write(name, text), time.Time{}, time.Now().Add(age)))
	plan, err := c.prepare(c.path(name), c.write("other.yaml", pledge("other")))
	switch {
	case err != nil:
		return "refused"
	case plan.Parts[0].Skipped == nil:
		return "sent"
	}
	return map[office.Likeness]string{office.Same: "same", office.Untold: "untold", office.Edited: "edited"}[plan.Parts[0].Skipped.Likeness]
}

func TestContentDecidesWhatIsSkipped(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newClerk(t)
	const (
		amendQ = "amend: q\nreason: Clearer.\nset:\n  text: We keep it.\n"
		gone   = "withdraw: gone\nreason: Gone.\n"
		none   = "declares_none: [FaceRecognition]\nsince: 2026-01-01\nuntil: 2099-12-01\n"
		older  = -time.Hour
		newer  = time.Hour
	)
	cameras := strings.Replace(towntest.Cameras(), "space:", "units: 7\nwithheld: {field_path: deployment.units, reason: security}\nspace:", 1)
	two := pledge("a") + "---\n" + pledge("gone")
	var many []string
	for _, letter := range "abcdefghijklmnopqrstuv" {
		many = append(many, pledge("many-"+string(letter)))
	}
	files := [][2]string{
		{"q.yaml", pledge("q")}, {"cameras.yaml", cameras}, {"two.yaml", two}, {"gone.yaml", gone}, {"none.yaml", none},
		{"many.yaml", strings.Join(many, "---\n")}, {"keep-5.yaml", keep(5)}, {"keep-3.yaml", keep(3)},
	}
	for _, f := range files {
		c.publish(f[0], f[1])
	}
	c.Now = func() time.Time { return time.Now().AddDate(0, 0, 2) } // "Today" is the day of signing.
	c.SkipsStopList = true                                          // The tray would refuse that time.
	for _, f := range files {
		for _, age := range []time.Duration{older, newer} {
			if got := c.fate(f[0], "# Rewritten.\n"+f[1], age); got != "same" {
				t.Errorf("%s, with a comment and a time of %v, is %s", f[0], age, got)
			}
		}
	}
	c.Now = time.Now
	c.SkipsStopList = false
	for _, tc := range []struct{ fact, file, text, want string }{
		{"an amendment in place of its record", "q.yaml", amendQ, "sent"},
		{"another record", "q.yaml", pledge("r"), "sent"},
		{"other words", "q.yaml", strings.Replace(pledge("q"), "We keep", "We drop", 1), "edited"},
		{"another withheld value", "cameras.yaml", strings.Replace(cameras, "units: 7", "units: 8", 1), "edited"},
		{"other words in the second record", "cameras.yaml", strings.Replace(cameras, "7 days", "8 days", 1), "edited"},
		{"a further record", "two.yaml", two + "---\n" + amendQ, "refused"},
		{"another amendment", "keep-3.yaml", keep(2), "sent"},
		{"another day", "keep-3.yaml", keep(3) + "effective: 2099-01-01\n", "sent"},
		{"an amendment that may undo a later one", "keep-5.yaml", keep(4), "refused"},
		{"the withdrawal of another record", "gone.yaml", strings.Replace(gone, "gone", "a", 1), "sent"},
	} {
		if got := c.fate(tc.file, tc.text, older); got != tc.want {
			t.Errorf("%s is %s, want %s", tc.fact, got, tc.want)
		}
	}
	lost, err := filepath.Glob(c.path("withheld-*.secret"))
	must(t, err)
	must(t, os.Remove(lost[0]))
	if got := c.fate("cameras.yaml", cameras, newer); got != "untold" {
		t.Errorf("a file without its secret is %s", got)
	}
	must(t, os.Remove(c.path("two.gone.receipt")))
	if got := c.fate("two.yaml", two, newer); got != "same" {
		t.Errorf("a file without its second receipt is %s", got)
	}
}

func TestNicknameOfAWithdrawnRecordNamesReinstate(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.publish("a.yaml", pledge("a")+"---\n"+pledge("b"))
	c.publish("gone.yaml", "withdraw: a\nreason: Gone.\n")
	for nickname, want := range map[string]string{"a": "reinstate: a", "b": "amend: b"} {
		if _, err := c.prepare(c.write("again.yaml", pledge(nickname))); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
