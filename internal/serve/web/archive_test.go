package web

import (
	"fmt"
	"io/fs"
	"net/url"
	"path"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

type memoryFolder map[string]string

func (f memoryFolder) WriteFile(name string, data []byte) error {
	if !fs.ValidPath(name) {
		return fs.ErrInvalid
	}
	f[name] = string(data)
	return nil
}

func (f memoryFolder) Has(name string) bool {
	return f[name] != "" || f[path.Join(name, "index.html")] != ""
}

func TestArchiveNeedsNoServer(t *testing.T) {
	testenv.Long(t)
	w := newWorld(t)
	w.square()
	const hostile = `../../x href="/town/evil" <form action=x>`
	w.say(town+"/svc/1", declaration.Publish, `service {name `+english(hostile)+` parties {name: "../../index.html" role: PARTY_ROLE_VENDOR}}`)
	w.say(town+"/svc/2", declaration.Publish, `service {name `+english("Ferry")+`}`)
	w.say(town+"/svc/2", declaration.Withdraw, `service {name `+english("Ferry")+`}`)
	w.endDay()
	folder := memoryFolder{"root.json": "{}"}
	_, err := Archive(t.Context(), w.index, w.site.opts, ArchiveOptions{
		Folder: folder, Languages: []string{"en", "ar"}, Progress: func(uint64, uint64) {},
		Failed: func(address string, err error) { t.Errorf("writing %s: %v", address, err) },
	})
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{
		"index.html":                               "url=/town/en/",
		"r/" + town + "/dep/1/index.html":          "url=/town/en/records/" + town + "/dep/1/",
		"ar/records/" + town + "/svc/2/index.html": "Ferry",
		"en/records/" + town + "/svc/1/index.html": html.EscapeString(hostile),
		"en/index.html":                            `http-equiv="Content-Security-Policy"`,
		"en/about/index.html":                      `href="/town/root.json"`,
		"ar/scores/index.html":                     "/town/ar/scores.csv",
		"en/findings.csv":                          "told_on",
		"en/erased.json":                           `"rows":[]`,
		w.site.staticAddress(base + "/en/reports/summary.csv?table=members&year=2026")[len(base)+1:]: "log_root",
		"en/commitments.csv": "jp-minato/com/1",
		w.site.staticAddress(base + "/en/commitments?city=jp-minato")[len(base)+1:] + "index.html": `data-record="jp-minato/com/1"`,
		"en/records.csv": "https://site.example/town/en/records/" + town + "/dep/1/",
		w.site.staticAddress(base + "/en/changes?effect=WEAKENS")[len(base)+1:] + "index.html": "Reports come late.",
	} {
		if !strings.Contains(folder[name], want) {
			t.Errorf("%s (%d bytes) lacks %q", name, len(folder[name]), want)
		}
	}
	for name, text := range folder {
		if strings.Contains(name, "/sign/") || strings.Contains(name, "/badge") {
			t.Errorf("the archive holds %s, which speaks of today", name)
		}
		if path.Base(name) != "index.html" {
			continue
		}
		page, _ := html.Parse(strings.NewReader(text))
		for n := range page.Descendants() {
			if attribute(n, "action") != "" {
				t.Errorf("%s has a form that needs a server", name)
			}
			u, err := url.Parse(attribute(n, "href") + attribute(n, "src"))
			if err != nil || u.Host == "" && u.Path != "" && (u.RawQuery != "" || !folder.Has(strings.TrimPrefix(u.Path, base+"/"))) {
				t.Fatalf("%s links to %v, which is not in the archive (%v)", name, u, err)
			}
		}
	}
}

func TestArchiveHasEachPartOfARulesListOnce(t *testing.T) {
	testenv.Long(t)
	const marks, parts = 2*listing.PageRows + 1, 3
	w := newWorld(t)
	for n := range marks {
		w.imports(town, "", n+1)
	}
	w.endDay()
	w.Now = w.Now.AddDate(0, 0, 200) // The records should be complete by now.
	w.endDay()
	folder := memoryFolder{}
	_, err := Archive(t.Context(), w.index, w.site.opts, ArchiveOptions{
		Folder: folder, Languages: []string{"en"}, Progress: func(uint64, uint64) {},
		Failed: func(address string, err error) { t.Errorf("writing %s: %v", address, err) },
	})
	if err != nil {
		t.Fatal(err)
	}

	addressOf := func(query string) string { return w.site.staticAddress(base + "/en/rules/O-30" + query) }
	pageAt := func(address string) string { return folder[address[len(base)+1:]+"index.html"] }
	second := addressOf("?city=" + town + "&page=2")
	for n := range marks {
		about := url.QueryEscape(fmt.Sprint(town, "/dep/", n+1))
		if page := pageAt(addressOf("?about=" + about + "&city=" + town)); !strings.Contains(page, `href="`+second) {
			t.Fatalf("the page of mark %d (%d bytes) does not lead to the list's second part", n+1, len(page))
		}
	}

	pages := 0
	for name := range folder {
		if strings.HasPrefix(base+"/"+name, addressOf("")) {
			pages++
		}
	}
	if want := 1 + marks + parts; pages != want {
		t.Errorf("the rule has %d pages, want %d", pages, want)
	}
}
