package frame

import (
	"errors"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

func TestGuardTakesFormsOnlyFromItsOrigin(t *testing.T) {
	const own, other = "https://desk.example", "https://other.example"
	for _, c := range []struct {
		method, to, from string
		want             bool
	}{
		{http.MethodGet, own, "", true},
		{http.MethodPost, own, own, true},
		{http.MethodGet, other, "", false},
		{http.MethodPost, own, "", false},
		{http.MethodPost, own, other, false},
		{http.MethodPut, own, own, false},
	} {
		w := httptest.NewRecorder()
		r := httptest.NewRequest(c.method, c.to, nil)
		r.Header.Set("Origin", c.from)
		if got := Guard(w, r, own); got != c.want {
			t.Errorf("Guard(%s %s from %q) = %v, want %v", c.method, c.to, c.from, got, c.want)
		}
		if w.Header().Get("Content-Security-Policy") != policy {
			t.Errorf("Guard(%s %s from %q) sets no policy", c.method, c.to, c.from)
		}
	}
}

func TestStaticFilesAreServed(t *testing.T) {
	for name, want := range map[string]int{"desk.css": 200, "desk.js": 200, "site.css": 200, "once.js": 200, "frame.html": 404} {
		w := httptest.NewRecorder()
		r := httptest.NewRequest(http.MethodGet, "/", nil)
		r.SetPathValue("name", name)
		ServeStatic(w, r)
		if w.Code != want {
			t.Errorf("ServeStatic(%q) = %d, want %d", name, w.Code, want)
		}
	}
}

func TestFrameFitsItsReader(t *testing.T) {
	templates := &describe.Templates{Folders: []fs.FS{Parts}}
	for name, c := range map[string]struct {
		banner     Banner
		served     *Served
		has, lacks string
	}{
		"an officer brings tables":      {Banner{}, nil, "/base/bring", "/base/admit"},
		"the secretariat admits":        {Banner{Oversees: true}, nil, "/base/admit", "/base/bring"},
		"the first start has no menu":   {Banner{NeedsSetup: true, MayClose: true}, nil, "/base/close", "/base/records"},
		"stale trust leads to the key":  {Banner{Stale: true}, nil, "/base/start?back=%2Fhere", "/base/close"},
		"a colleague has no key":        {Banner{}, &Served{}, "/base/logout", "/base/start"},
		"a server's folders are hidden": {Banner{}, &Served{Paths: []string{"/srv/a&b"}}, "…/plaza.yaml", "/srv/"},
	} {
		t.Run(name, func(t *testing.T) {
			w := httptest.NewRecorder()
			v := &Visit{Language: words.English(), W: w, R: httptest.NewRequest(http.MethodGet, "/here", nil), Base: "/base", Served: c.served}
			v.ReadBanner = func() Banner { return c.banner }
			why := v.TroubleOf("desk.error.other", errors.New("reading /srv/a&b/plaza.yaml"))
			if err := v.Show(http.StatusConflict, Page{Templates: templates, Name: "error", Dot: v, Data: why}); err != nil {
				t.Fatal(err)
			}
			page := w.Body.String()
			if w.Code != http.StatusConflict || !strings.Contains(page, c.has) || strings.Contains(page, c.lacks) {
				t.Errorf("status %d, want 409 with %q and without %q:\n%s", w.Code, c.has, c.lacks, page)
			}
		})
	}
}
