package cli_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestEveryCommandTakesEveryAddress(t *testing.T) {
	c := startTown(t)
	first := c.publish("com/1", pledge("faces", texts("nl", "Nooit.")), nil)
	second := pledge("faces", texts("nl", "Echt nooit."))
	second.Reason = texts("nl", "Duidelijker.")
	c.publish("com/1", second, &first)
	page := c.url + "/nl/records/" + owner + "/com/1"
	for _, at := range []string{"com/1", owner + "/com/1", page + "/revisions#top", c.url + "/r/com/1", owner + "/com/1@1", page + "?revision=1"} {
		t.Chdir(t.TempDir())
		text, file := "Echt nooit.", "com-1.r2.receipt"
		if strings.ContainsAny(at, "@?") {
			text, file = "revision 1 (published)", "com-1.receipt"
		}
		for command, want := range map[string]string{"show": text, "history": "Duidelijker.", "receipt": file, "diff": "", "dossier": owner + "-com-1", "search": "1 record"} {
			c.ask(command, at).exit(t, 0, want)
		}
	}
	run(t, "show", page, "--trust", c.trust).exit(t, 0, "Echt nooit.")
	run(t, "diff", page, "--trust", c.trust).exit(t, 0, "Duidelijker.")
	for _, site := range []string{c.url + "/nl/", c.url + "/en/about#check", c.url + "/log", page} {
		run(t, "audit", site, "--trust", c.trust).exit(t, 0)
		run(t, "show", "com/1", "--node", site, "--trust", c.trust).exit(t, 0)
	}
	run(t, "audit", c.url+"/other/nl/", "--trust", c.trust).exit(t, 3, "has no log")
	c.ask("changes", "--city", c.url+"/en/cities/"+owner, "--organisation", c.url+"/en/organisations/"+owner).exit(t, 0, "Duidelijker.")
	c.ask("show", "com/1@1", "--revision", "2").exit(t, 2, "leave out one")
	c.ask("history", "com/1@1").exit(t, 0, "has no effect")
	c.ask("show", c.url+"/en/").exit(t, 2, "names no record")
	c.ask("receipt", owner+"/com/1", "jp-minato/com/1").exit(t, 2, "once for each city")

	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { c.poseAs("jp-minato", w, r.URL.Path) }))
	defer other.Close()
	write(t, ".", "cityproof.yaml", []byte("language: nl\ncountry: NL\n"))
	write(t, ".", "o.key", towntest.KeyFile(towntest.Officer()))
	const signed = " --reason Klaar. --key o.key --yes"
	for _, at := range []string{"jp-minato/com/1", c.url + "/en/records/jp-minato/com/1", other.URL + "/r/com/1"} {
		for _, line := range []string{"show", "history", "receipt", "dossier", "withdraw" + signed, "erase --ground court_order --authority Hof" + signed} {
			c.ask(append(strings.Fields(line), at)...).exit(t, 2, "jp-minato")
		}
		c.ask("search", at).exit(t, 0, "No record fits")
	}
	c.ask(strings.Fields("withdraw com/1@1"+signed)...).exit(t, 2, "takes none")
	c.ask(strings.Fields("withdraw "+page+signed)...).exit(t, 0)
}

// poseAs answers as the town's node does, under another city's id.
func (c *town) poseAs(city string, w http.ResponseWriter, path string) {
	resp, err := http.Get(c.url + path) //nolint:gosec // the test's own node
	if err != nil {
		c.t.Error(err)
		return
	}
	defer resp.Body.Close()
	body, _ := io.ReadAll(resp.Body)
	w.WriteHeader(resp.StatusCode)
	_, _ = io.WriteString(w, strings.ReplaceAll(string(body), owner, city))
}

func TestAnAddressOnOneMembersSiteNamesAnother(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w, _ := askWorld(t)
	site := w.url + "/jp-minato/ja/"
	w.do("use", site+"about").exit(t, 0, "You know it")
	w.do("diff", site+"records/nl-kanaalstad/use/1?revision=2").exit(t, 0, "28 days")
	w.do("alliance", "show", site+"cities/nl-kanaalstad").exit(t, 0, "nl-kanaalstad")
	w.do("search", w.url+"/nl-kanaalstad/r/dep/1").exit(t, 0, "1 record")
	w.do("search", w.url+"/jp-minato/r/dep/1").exit(t, 0, "No record fits")
	w.do("dossier", "dep/1", "--out", filepath.Join(w.dir, "d.html")).exit(t, 2, "name a record like")
	w.do("show", "fr-lyon/dep/1").exit(t, 2, "no member")
	// These nodes have no API, so the error shows which one was asked.
	w.do("show", site+"records/nl-kanaalstad/dep/1").exit(t, 3, w.url+"/nl-kanaalstad")
}
