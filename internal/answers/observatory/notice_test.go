package observatory

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestAQuietReadingLeavesItsDayInTheLog(t *testing.T) {
	testenv.Variant(t)
	r := newRegister(t, "CC0-1.0")
	var logged Record
	for _, step := range []struct {
		name   string
		after  time.Duration
		status string // of the first row
		want   declaration.Operation
	}{
		{"the day of the first reading is in the log", time.Hour, "ontwikkeling", ""},
		{"a quiet day", 24 * time.Hour, "ontwikkeling", declaration.Publish},
		{"the same day again", time.Hour, "ontwikkeling", ""},
		{"a published row shows its day", 24 * time.Hour, "in_gebruik", ""},
		{"the next quiet day", 24 * time.Hour, "in_gebruik", declaration.Amend},
	} {
		r.now = r.now.Add(step.after)
		r.set(1, "status", step.status)
		data, err := json.Marshal(map[string]any{"algoritmes": r.rows})
		if err != nil {
			t.Fatal(err)
		}
		reading, err := r.source.Read(data, r.now, r.now)
		if err != nil {
			t.Fatal(err)
		}
		events, err := r.Compare(r.published, reading, Alarm{})
		if err != nil {
			t.Fatal(err)
		}
		var got declaration.Operation
		if d := r.source.ReadNotice(&r.State, reading, events, logged); d != nil {
			got, logged = d.Operation, Record{Subject: "not/1", Body: d.Body}
			if d.EffectiveOn != declaration.DateOf(r.now) {
				t.Errorf("%s: the notice is of %v, want %v", step.name, d.EffectiveOn, declaration.DateOf(r.now))
			}
			if again := r.source.ReadNotice(&r.State, reading, events, logged); again != nil {
				t.Errorf("%s: a run that is repeated after a crash publishes the notice again", step.name)
			}
		}
		if got != step.want {
			t.Errorf("%s: ReadNotice makes %q, want %q", step.name, got, step.want)
		}
		r.Commit(r.published, reading, events)
	}
}
