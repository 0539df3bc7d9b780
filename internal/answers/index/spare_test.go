package index_test

import (
	"cmp"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// A session that is used again has nothing of its last use: not the snapshot, the day, the city or the book.
func TestSessionsShareOnlyTheirPlans(t *testing.T) {
	w := newWorld(t)
	var last *index.Session
	ask := func(day, views, want string, wantResumed bool) {
		t.Helper()
		must(t, w.x.Session(t.Context(), day, func(s *index.Session) error {
			if err := s.Define(t.Context(), views); err != nil {
				return err
			}
			got, err := s.Select(t.Context(), "SELECT * FROM asked", 1)
			must(t, cmp.Or(err, s.Show(t.Context(), minato)))
			if w.want(day+" "+views, got.Rows, want); (s == last) != wantResumed {
				t.Errorf("%s %s: resumed is %t", day, views, s == last)
			}
			last = s
			return nil
		}))
	}
	const count, other = "CREATE TEMP VIEW asked AS SELECT count(*) FROM record", "CREATE TEMP VIEW asked AS SELECT 7"
	w.publish("use/1", video("video", "P7D"))
	w.endDay()
	ask("", count, "[[1]]", false)
	w.publish("use/2", video("sound", "P7D"))
	w.update()
	ask("", count, "[[2]]", true)
	ask(day1, count, "[[1]]", true)
	w.erase(0)
	w.update()
	w.wantSQL("", "SELECT count(*) FROM purge", "[[0]]") // A snapshot that was left open would keep the erased text.
	ask(day1, count, "[[1]]", true)
	ask("", other, "[[7]]", false)
	for range 2 {
		ask("", other+"; CREATE TEMP VIEW Heartbeat AS SELECT 1", "[[7]]", false)
	}
}
