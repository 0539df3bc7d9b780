package gate

import (
	"strings"
	"testing"
)

func TestAnInvitationLeadsToTheSignOnOnlyWhoHasNoLogin(t *testing.T) {
	s := newScene(t)
	s.opts.Header, s.opts.ProxySecret = "X-Forwarded-Email", "secret"
	for _, c := range []struct{ page, address, want string }{
		{"join", "", `data-keep-invitation="nl-zee" href="/nl-zee/signed-on-join"`},
		{"join", officer, `name="code"`},
		{signedOnJoin, officer, `name="code"`},
		{signedOnJoin, "", `name="code"`}, // A proxy that asks for no login must not send her round in circles.
	} {
		headers := []string{ProxyHeader, "secret"}
		if c.address != "" { // oauth2-proxy sends no empty one.
			headers = append(headers, s.opts.Header, c.address)
		}
		page := s.wants(200, "GET /nl-zee/"+c.page, headers...).Body.String()
		if !strings.Contains(page, c.want) {
			t.Errorf("%s for %q lacks %s:\n%s", c.page, c.address, c.want, page)
		}
	}
}
