package look

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/quick"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestParseLink(t *testing.T) {
	for _, c := range []struct{ key, written, want, refusal string }{
		{"contact", "security@league.example", "mailto:security@league.example", ""},
		{"contact", "mailto:a+b@League.example", "mailto:a+b@league.example", ""},
		{"contact", "a?cc=b@bücher.example", "mailto:a%3Fcc%3Db@xn--bcher-kva.example", ""},
		{"contact", "https://league.example/contact", "https://league.example/contact", ""},
		{"contact", "mailto:a%3Fb@league.example", "mailto:a%3Fb@league.example", ""},
		{"contact", "HTTP://league.example/contact", "", "https://"},
		{"contact", "mailto:a@league.example?cc=b", "", "neither"},
		{"contact", "a@league.example,b@league.example", "", "neither"},
		{"contact", "<a@league.example>", "", "neither"},
		{"contact", "root@localhost", "", "neither"},
		{"contact", "a@league.example\nExpires: never", "", "line break"},
		{"terms", "javascript:alert(1)", "", "no web address"},
		{"terms", "https://league.example/" + strings.Repeat("a", maxLinkBytes), "", "may have"},
		{"licence", "CC0", "", "licence's text"},
		{"licence", `https://league.example/é>;rel="x"`, "https://league.example/%C3%A9%3E;rel=%22x%22", ""},
		{"privacy", "https://league.example/our statement.pdf", "https://league.example/our%20statement.pdf", ""},
	} {
		got, err := ParseLink(c.key, c.written)
		if got != c.want || (err == nil) != (c.refusal == "") || err != nil && !strings.Contains(err.Error(), c.refusal) {
			t.Errorf("ParseLink(%q, %q) = %q, %v, want %q, %q", c.key, c.written, got, err, c.want, c.refusal)
		}
	}
}

func TestEveryLinkIsFitForAHeader(t *testing.T) {
	isFit := func(tail []byte) bool {
		for _, written := range []string{"https://league.example/?" + string(tail[:min(4, len(tail))]), string(tail[:min(2, len(tail))]) + "@league.example"} {
			for _, link := range (Links{}).All() {
				uri, _ := ParseLink(link.Key, written)
				if again, _ := ParseLink(link.Key, uri); again != uri { // Desks check what the node has sent.
					return false
				}
				if strings.ContainsFunc(uri, func(r rune) bool { return r <= ' ' || r > '~' || strings.ContainsRune(`"<>`, r) }) {
					return false
				}
			}
		}
		return true
	}
	if err := quick.Check(isFit, &quick.Config{MaxCount: 1000}); err != nil {
		t.Error(err)
	}
}

func TestACityInheritsOnlyTheLinksThatItLacks(t *testing.T) {
	host := Look{City: "xx-host", Name: "League", Links: Links{Privacy: "https://league.example/p", Terms: "https://league.example/t"}}
	town := Look{City: "nl-dorp", Links: Links{Privacy: "https://dorp.example/p"}}
	want := Look{
		City: "nl-dorp", Host: "xx-host",
		Links:     Links{Privacy: town.Privacy, Terms: host.Terms},
		Inherited: Links{Terms: host.Terms},
	}
	if diff := cmp.Diff(want, town.Inherit(host)); diff != "" {
		t.Error(diff)
	}
}

func TestSecurityTxtNeedsAContact(t *testing.T) {
	now := time.Date(2027, 1, 1, 23, 0, 0, 0, time.UTC)
	with, without := httptest.NewRecorder(), httptest.NewRecorder()
	Links{Contact: "mailto:a@league.example"}.ServeSecurityTxt(with, now)
	Links{Site: "https://league.example"}.ServeSecurityTxt(without, now)
	const want = "Contact: mailto:a@league.example\nExpires: 2027-06-30T00:00:00Z\n"
	if with.Body.String() != want || without.Code != http.StatusNotFound {
		t.Errorf("it answers %q, and %d without a contact", with.Body, without.Code)
	}
}
