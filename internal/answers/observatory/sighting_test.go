package observatory

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestAnAcceptedChangeHasTheReadingThatFirstShowedIt(t *testing.T) {
	testenv.Variant(t)
	r := newRegister(t, "CC0")
	read := func() {
		data, _ := json.Marshal(r.rows)
		r.read(data)
		saved, _ := json.Marshal(r.State)
		r.State = State{}
		if err := json.Unmarshal(saved, &r.State); err != nil {
			t.Fatal(err)
		}
	}
	read() // 3 July
	r.set(3, "impactassessment", "Nee")
	read()
	r.set(4, "impactassessment", "Nee") // One row joins the hold,
	r.set(1, "status", "in_gebruik")    // and one changes again.
	read()
	read()
	r.decide(Accepted)
	r.want("0 new. 4 changed.", 4)
	for i, want := range []struct{ from, to int }{{3, 5}, {3, 4}, {3, 4}, {4, 5}} {
		d, day := r.drafts[i], fmt.Sprint("2026-07-0", want.to)
		source := d.Body.GetSource()
		if d.EffectiveOn.String() != day || !strings.HasPrefix(source.GetReadAt(), day) {
			t.Errorf("row %d is of %s, read at %s, want %s", i, d.EffectiveOn, source.GetReadAt(), day)
		}
		if got, want := hex.EncodeToString(source.GetFile().GetSha256()), r.Readings[want.to-2].SHA256; got != want {
			t.Errorf("row %d names the file %s, want %s", i, got, want)
		}
		if got, want := changes.ReadBefore(d.Body), fmt.Sprint("2026-07-0", want.from); got != want {
			t.Errorf("row %d changed after %q, want %s", i, got, want)
		}
	}
	r.want(quiet, 0)
}

func TestARowGoesFromFilesThatAllStateOneTime(t *testing.T) {
	r := newRegister(t, "CC0")
	stated := r.now.AddDate(0, 0, 1)
	for i, want := range []string{quiet, quiet + " 1 missing for the first time.", quiet + " 1 gone."} {
		data, _ := json.Marshal(map[string]any{"fetched_at": stated, "algoritmes": r.rows[:200-min(i, 1)]})
		if got := r.read(data); got != want || !r.Last().At.Equal(r.now) {
			t.Errorf("file %d: got %q at %v, want %q at %v", i, got, r.Last().At, want, r.now)
		}
	}
}
