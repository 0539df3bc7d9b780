package monitor

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/watch"
)

// Through a day of imports, a chat gets each alarm at once, hears of every other event, and stays below its service's limits.
func TestNoImportCrowdsAnAlarmOutOfAChat(t *testing.T) {
	f, err := Open(t.TempDir())
	must(t, err)
	defer f.Close()
	f.write = os.WriteFile
	var got []watch.Event
	chat := Channel{Name: "chat", Send: func(_ context.Context, e watch.Event) error { got = append(got, e); return nil }}
	budget, now, draw, news := NewChatBudget(), time.Now(), rand.New(rand.NewPCG(1, 2)), 0
	round := func(declared int, more ...watch.Kind) []watch.Event {
		var events []watch.Event
		for range declared {
			events = append(events, watch.Event{Kind: watch.Declared, City: city, Subject: "dep/1", Title: "Counter"})
		}
		for _, kind := range more {
			events = append(events, watch.Event{Kind: kind, City: city})
		}
		before := len(got)
		news += len(events)
		must(t, f.Commit(events, []Channel{chat}))
		must(t, f.DeliverToChat(t.Context(), chat, budget, now))
		return got[before:]
	}
	if sent := round(500, watch.Weakened, watch.Alarm); len(sent) != 3 || sent[0].Kind != watch.Alarm || sent[1].Kind != watch.Weakened ||
		!strings.HasPrefix(sent[2].Text, `500 events (500 declared): dep/1 "Counter"`) || len(sent[2].Text) > 1200 {
		t.Fatalf("an import gives %d messages: %.2000v", len(sent), fmt.Sprint(sent))
	}
	const rounds = 24 * 12
	for range rounds {
		now = now.Add(5 * time.Minute)
		if sent := round(draw.IntN(12), watch.Alarm); len(sent) == 0 || sent[0].Kind != watch.Alarm || len(sent) > 11 {
			t.Fatalf("a round sends %v", sent)
		}
	}
	now = now.Add(time.Hour)
	round(0)
	for _, e := range got {
		n := 1
		_, _ = fmt.Sscanf(e.Text, "%d events", &n)
		news -= n
	}
	if news != 0 || len(got)-rounds > 170 {
		t.Errorf("%d events are untold after %d messages", news, len(got)-rounds)
	}
}
