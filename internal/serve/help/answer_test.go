package help

import (
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
)

var town = Place{Base: "/town", Static: "/town/static/", Back: "Back"}

func TestAnswers(t *testing.T) {
	for _, tc := range []struct {
		path, query string
		status      int
		kind, has   string
	}{
		{"/help", "", 200, "text/html", `href="/town/help/backups"`},
		{"/help/", "back up", 200, "text/html", "<mark>"},
		{"/help", `"><script>zebra`, 200, "text/html", "&#34;&gt;&lt;script&gt;zebra"},
		{"/help", strings.Repeat("語", 9999), 200, "text/html", "Nothing was found"},
		{"/help/spec/README.md", "", 200, "text/html", `id="rootjson"`},
		{"/help/deploy/nginx.conf", "", 200, "text/plain", "proxy_pass"},
		{"/help/internal/demo/home.png", "", 200, "image/png", "PNG"},
		{"/help/officer", "", 200, "text/html", `<a href="/town/help/images/officer-sign.png"><img src="/town/help/images/officer-sign.png"`},
		{"/help/backup", "", 404, "text/html", `href="/town/help/backups"`},
		{"/help/../go.mod", "", 404, "text/html", "no such page"},
	} {
		a := town.Answer(tc.path, url.Values{"q": {tc.query}})
		if a.Status != tc.status || !strings.HasPrefix(a.ContentType, tc.kind) || !strings.Contains(string(a.Body), tc.has) {
			t.Errorf("Answer(%q, %.20q) = %d %s, want %d %s with %q", tc.path, tc.query, a.Status, a.ContentType, tc.status, tc.kind, tc.has)
		}
		if strings.Contains(string(a.Body), "<script") || a.Policy != policy {
			t.Errorf("Answer(%q, %.20q) has a script, or the policy %q", tc.path, tc.query, a.Policy)
		}
	}
}

func TestEveryLinkLeadsSomewhere(t *testing.T) {
	link := regexp.MustCompile(`(?:href|src)="([^"#]+)`)
	elsewhere := regexp.MustCompile(`^(https?:|mailto:|/town/static/|/town/$)`)
	seen := map[string]bool{}
	for queue := []string{"/town/help"}; len(queue) > 0; queue = queue[1:] {
		path, isBelow := strings.CutPrefix(queue[0], town.Base)
		a := town.Answer(path, nil)
		if !isBelow || !Takes(path) || a.Status != http.StatusOK {
			t.Errorf("a page links to %s, which is not in the manual", queue[0])
		}
		if !strings.HasPrefix(a.ContentType, "text/html") {
			continue
		}
		if strings.Contains(string(a.Body), ` style="`) {
			t.Errorf("%s has a style that the policy forbids", path)
		}
		for _, m := range link.FindAllStringSubmatch(string(a.Body), -1) {
			if !seen[m[1]] && !elsewhere.MatchString(m[1]) {
				seen[m[1]] = true
				queue = append(queue, m[1])
			}
		}
	}
}
