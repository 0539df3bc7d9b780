package notify

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// Webhook is an address that takes messages, and the form in which it wants them.
type Webhook struct{ URL, Format string }

// Formats lists the forms. The first is the default.
const Formats = "json, slack, mattermost, teams, discord, ntfy"

// Check refuses an unknown format.
func (w Webhook) Check() error {
	if w.Format != "" && !slices.Contains(strings.Split(Formats, ", "), w.Format) {
		return fmt.Errorf("%q is none of the formats %s", w.Format, Formats)
	}
	return nil
}

// IsChat reports whether the format is not that for programs.
func (w Webhook) IsChat() bool { return w.Format != "" && w.Format != "json" }

// entity matches what Markdown would turn into any character.
var entity = lazy.Regexp(`&(#?\w+;)`)

// defused replaces the signs by which chats make a mention, a link under other words or hidden text
// with ones that look alike. Each chat escapes in its own way, and none reads these.
func defused(text string) string {
	return strings.NewReplacer("<", "‹", ">", "›", "@", "＠", "[", "［", "]", "］", "`", "ˋ", "|", "¦").Replace(entity.ReplaceAllString(text, "＆$1"))
}

// Send posts a message. In the format json, the body has the keys of fields. Chats show only "text", so
// that is the defused message, and "plain_text" has the value of fields.
func (w Webhook) Send(ctx context.Context, m Message, fields any) error {
	type object = map[string]any
	// Discord takes 2,000 characters, and ntfy 4,096 bytes. The end has caveats, such as that of a pilot.
	const most, end = 1500, 300 // bytes
	if m.Text = defused(m.Text); len(m.Text) > most && (w.Format == "discord" || w.Format == "ntfy" || w.Format == "teams") {
		m.Text = strings.ToValidUTF8(m.Text[:most-end]+" … "+m.Text[len(m.Text)-end:], "")
	}
	if m.URL != "" { // A member has chosen its address.
		m.URL = strings.NewReplacer("@", "%40", "(", "%28", "<", "%3C", "`", "%60", "|", "%7C").Replace(m.URL)
	}
	text := strings.TrimSpace(m.String())
	switch w.Format {
	case "slack":
		return Post(ctx, w.URL, object{"text": strings.ReplaceAll(text, "&", "&amp;"), "unfurl_links": false, "unfurl_media": false})
	case "mattermost":
		return Post(ctx, w.URL, object{"text": text})
	case "discord":
		const suppressEmbeds = 4
		return Post(ctx, w.URL, object{"content": text, "allowed_mentions": object{"parse": []string{}}, "flags": suppressEmbeds})
	case "teams":
		card := object{"type": "AdaptiveCard", "version": "1.2", "body": []object{{"type": "TextBlock", "wrap": true, "text": m.Text}}}
		if m.URL != "" {
			card["actions"] = []object{{"type": "Action.OpenUrl", "title": "Open the page", "url": m.URL}}
		}
		return Post(ctx, w.URL, object{"type": "message", "attachments": []object{{"contentType": "application/vnd.microsoft.card.adaptive", "content": card}}})
	case "ntfy":
		return post(ctx, w.URL, []byte(text), http.Header{"Click": {m.URL}, "Priority": {map[bool]string{true: "urgent", false: "default"}[m.Urgent]}})
	}
	var body map[string]json.RawMessage
	b, err := json.Marshal(fields)
	if err = cmp.Or(err, json.Unmarshal(b, &body)); err != nil {
		return err
	}
	body["plain_text"] = body["text"]
	body["text"], _ = json.Marshal(text) // It is a string.
	return Post(ctx, w.URL, body)
}

// Post sends a value as JSON. Its errors leave out the address, which often holds a secret.
func Post(ctx context.Context, address string, value any) error {
	body, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return post(ctx, address, body, http.Header{"Content-Type": {"application/json"}})
}

// busyError is a server's request to wait so long.
type busyError time.Duration

func (e busyError) Error() string {
	return fmt.Sprintf("it answers 429, and asks to wait %v", time.Duration(e))
}

func post(ctx context.Context, address string, body []byte, header http.Header) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(body))
	if err != nil {
		return errors.New("its address is no URL")
	}
	req.Header = header
	resp, err := http.DefaultClient.Do(req)
	if named, ok := errors.AsType[*url.Error](err); ok {
		err = named.Err
	}
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	switch {
	case resp.StatusCode == http.StatusTooManyRequests:
		return busyError(max(waitOf(resp), time.Second/10))
	case resp.StatusCode >= http.StatusMultipleChoices:
		return fmt.Errorf("it answers %s", resp.Status)
	case resp.Request.Method != http.MethodPost:
		return errors.New("it redirects to a page that does not get the message")
	}
	return nil
}

// discordPath is that of the address that Discord hands out. It names no version of the API, and the
// one that then answers counts Retry-After in milliseconds.
var discordPath = lazy.Regexp(`^/api/webhooks/\d+/`)

// waitOf returns how long a server with too many requests asks to wait.
func waitOf(resp *http.Response) time.Duration {
	after, unit := resp.Header.Get("Retry-After"), "s"
	if at, err := http.ParseTime(after); err == nil {
		return time.Until(at)
	}
	if discordPath.MatchString(resp.Request.URL.Path) {
		unit = "ms"
	}
	wait, err := time.ParseDuration(after + unit)
	if err != nil {
		return 5 * time.Second
	}
	reset, _ := time.ParseDuration(resp.Header.Get("X-RateLimit-Reset-After") + "s") // Discord's has seconds in every version.
	return max(wait, reset)
}
