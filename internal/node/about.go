package node

import (
	"cmp"
	"encoding/json"
	"net/http"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/node/reply"
)

func answerAnybody(w http.ResponseWriter, value any) {
	reply.OpenToAll(w)
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(value) // The client is gone.
}

// serveAbout answers GET /api/v1/about.
func (s *site) serveAbout(w http.ResponseWriter, r *http.Request) {
	about := client.About{Copies: append([]string{}, s.whole.Copies...)}
	_ = s.index.Read(r.Context(), "", func(v *index.View) error { // The copies need no index.
		cities, err := v.CitiesByID(r.Context())
		about.Name = cities[s.cfg.City].Name
		return err
	})
	links := s.whole.LinksOf(s.cfg)
	if s.cfg.Follow && about.Name == "" { // A copy has no records of its own.
		links.Licence = ""
	}
	about.Links = links.Map()
	if s.alliance != nil && !s.cfg.Follow {
		about.Operator = s.alliance.Root().OperatorName()
	}
	answerAnybody(w, about)
}

// serveDates answers GET /api/v1/dates.
func (s *site) serveDates(w http.ResponseWriter, r *http.Request) {
	marks, err := s.judge.Marks(r.Context(), "", []string{s.cfg.City}, "", 10*time.Second)
	if err != nil || len(marks) == 0 {
		http.Error(w, "the city's duties can't be judged now", http.StatusServiceUnavailable)
		return
	}
	var dates client.Dates
	today := s.whole.Now().UTC().Format(time.DateOnly)
	for _, m := range marks {
		if m.Verdict == rulebook.Overdue {
			dates.Overdue++
		} else if m.Owed(today) {
			dates.NextDueOn = min(m.DueOn, cmp.Or(dates.NextDueOn, m.DueOn))
		}
	}
	answerAnybody(w, dates)
}
