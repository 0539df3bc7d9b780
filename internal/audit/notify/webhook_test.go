package notify

import (
	"context"
	"encoding/json"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"
)

// shownBy returns what a service shows of a request, or "" if its documentation says that it fails.
func shownBy(format string, r *http.Request) string {
	raw, _ := io.ReadAll(r.Body)
	var body struct {
		Text, Content, Type string
		Mentions            struct{ Parse []string } `json:"allowed_mentions"`
		Attachments         []struct {
			ContentType string
			Content     struct {
				Type          string
				Body, Actions []struct{ Text, URL string }
			}
		}
	}
	switch {
	case format == "ntfy" && len(raw) <= 4096 && utf8.Valid(raw): // Any other body becomes an attachment.
		return string(raw)
	case r.Header.Get("Content-Type") != "application/json" || json.Unmarshal(raw, &body) != nil:
	case format == "discord" && utf8.RuneCountInString(body.Content) <= 2000 && body.Mentions.Parse != nil:
		return body.Content
	case format == "teams" && len(raw) < 28_000 && body.Type == "message" && len(body.Attachments) == 1:
		if a := body.Attachments[0]; a.ContentType == "application/vnd.microsoft.card.adaptive" && a.Content.Type == "AdaptiveCard" {
			return a.Content.Body[0].Text + "\n" + a.Content.Actions[0].URL
		}
	case format == "slack":
		return strings.ReplaceAll(body.Text, "&amp;", "&")
	case format == "mattermost" || format == "json":
		return body.Text
	}
	return ""
}

func TestNoTextRingsAChatOrHidesALink(t *testing.T) {
	parts := []string{"@", "channel", "everyone", "<", "!here", "at>", "https://x.example", "|", "[", "](", ")", "&", "#64;", "commat;", "\\", "\n", "```", strings.Repeat("港", 900)}
	active := regexp.MustCompile("[@<`]|\\]\\(|\\|\\||&#?\\w+;")
	draw, shown := rand.New(rand.NewPCG(1, 2)), make(chan string, 1)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { shown <- shownBy(r.URL.Path[1:], r) }))
	defer server.Close()
	for format := range strings.SplitSeq(Formats, ", ") {
		for range 100 {
			m := Message{Text: "Dorp: ", URL: "https://dorp.example/records/nl-dorp/dep/1"}
			for range 30 {
				m.Text += parts[draw.IntN(len(parts))]
			}
			m.Text += " This is a pilot."
			if err := (Webhook{server.URL + "/" + format, format}).Send(t.Context(), m, m); err != nil {
				t.Fatal(err)
			}
			if got := <-shown; !strings.HasPrefix(got, "Dorp:") || !strings.HasSuffix(got, "\n"+m.URL) || !strings.Contains(got, "a pilot.") || active.MatchString(got) {
				t.Fatalf("%s shows %q as %q", format, m.Text, got)
			}
		}
	}
}

func TestAlarmGoesFirstAndABusyChatIsWaitedFor(t *testing.T) {
	waits := make(chan string, 5)
	for _, wait := range []string{"0.1", "", "0", "", "3600"} {
		waits <- wait
	}
	close(waits)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if wait := <-waits; wait != "" {
			w.Header().Set("Retry-After", wait)
			w.WriteHeader(http.StatusTooManyRequests)
		}
	}))
	defer server.Close()
	var queue []*Waiting[Message]
	for _, id := range []string{"first", "second", "alarm"} {
		queue = append(queue, &Waiting[Message]{Event: Message{ID: id, Urgent: id == "alarm"}, Tries: map[string]int{"chat": 0}})
	}
	chat := Channel[Message]{Name: "chat", Send: func(ctx context.Context, m Message) error { return Post(ctx, server.URL, m) }}
	for run, want := range [][]string{{"alarm", "first"}, {"second"}} {
		var got []string
		err := Deliver(t.Context(), queue, chat, func(m Message) error { got = append(got, m.ID); return nil })
		if !slices.Equal(got, want) || (err != nil) != (run == 0) {
			t.Errorf("run %d sent %q (%v), want %q", run, got, err, want)
		}
	}
}

func TestOnlyDiscordsOwnAddressCountsMilliseconds(t *testing.T) {
	for _, c := range []struct {
		path, after, reset string
		want               time.Duration
	}{
		{"/api/webhooks/1/secret", "1500", "", 1500 * time.Millisecond},
		{"/api/webhooks/1/secret/slack", "2", "2", 2 * time.Second},
		{"/api/v10/webhooks/1/secret", "2", "1", 2 * time.Second},
		{"/hooks/secret", "1500", "", 25 * time.Minute},
		{"/hooks/secret", "soon", "", 5 * time.Second},
	} {
		resp := &http.Response{Request: &http.Request{URL: &url.URL{Path: c.path}}, Header: http.Header{"Retry-After": {c.after}, "X-Ratelimit-Reset-After": {c.reset}}}
		if got := waitOf(resp); got != c.want {
			t.Errorf("waitOf(%v) = %v", c, got)
		}
	}
}
