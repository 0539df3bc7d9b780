package gate

import (
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

func openAt(t *testing.T, address string) (*Gate, error) {
	return Open(t.Context(), Options{
		Settings: Settings{URL: address, Node: "http://127.0.0.1:1"}, Folder: Folder(t.TempDir()), Now: time.Now, Logger: slog.New(slog.DiscardHandler),
	})
}

func TestAGateKnowsItsNameInEverySpelling(t *testing.T) {
	const spelled = "https://werkplek.xn--sdwl-doa5l.example"
	for _, address := range []string{spelled, "https://werkplek.súdwâl.example", "https://WERKPLEK.SÚDWÂL.example.:443"} {
		g, err := openAt(t, address)
		check(t, err)
		t.Cleanup(g.Close)
		check(t, g.opts.Folder.Appoint(t.Context(), city, officer))
		for browser, want := range map[string]int{
			spelled: 303, spelled + ".": 303, spelled + ":443": 303, spelled + ":8443": 403, spelled + "..": 403, "https://werkplek.sudwal.example": 403,
		} {
			to, err := g.opts.Folder.Link(browser, city, officer, time.Now().Add(time.Hour))
			check(t, err)
			r, w := httptest.NewRequestWithContext(t.Context(), "POST", to, nil), httptest.NewRecorder()
			r.Header.Set("Origin", browser)
			g.ServeHTTP(w, r)
			// She must stay at the name that has got her cookie.
			if next := w.Header().Get("Location"); w.Code != want || want == 303 && !strings.HasPrefix(next, browser+"/") {
				t.Errorf("a gate at %s answers a form of %s with %d %s, want %d", address, browser, w.Code, next, want)
			}
		}
	}
}

func TestAGateDoesNotStartUnderANameThatNobodyCanSend(t *testing.T) {
	if _, err := openAt(t, "https://a\u200db.example"); err == nil || !strings.Contains(err.Error(), "can't spell") {
		t.Errorf("Open = %v, want a refusal of the name", err)
	}
}
