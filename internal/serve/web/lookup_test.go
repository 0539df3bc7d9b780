package web

import (
	"net/http"
	"net/url"
	"testing"
)

func TestTheSiteTakesEveryAddress(t *testing.T) {
	w := newWorld(t)
	w.square()
	search := func(text string) reply { return w.get("/en/records?q="+url.QueryEscape(text), ok) }
	own, other := w.Roster.Member(town).Entry.GetHttp(), w.Roster.Member("jp-minato").Entry.GetHttp()
	for _, at := range []string{
		"dep/1", town + "/dep/1@1", own + "/r/dep/1", other + "/ja/records/" + town + "/dep/1/sign#x",
		other + "/ja/cities/" + town, other + "/nl/organisations/publicspaceoffice",
	} {
		search(at).says("Square cameras")
	}
	search(other + "/r/dep/1").lacks("Square cameras")
	search("https://stranger.example/r/dep/1").lacks("Square cameras")
	const first = "/en/records/" + town + "/use/1?revision=1"
	if got := search(town + "/use/1@1").target("ersion 1"); got != first {
		t.Errorf("the search leads to %s, want %s", got, first)
	}
	for _, path := range []string{"/en/r/use/1@1", "/en/records/" + town + "/use/1@1"} {
		if got := w.get(path, http.StatusFound).Header().Get("Location"); got != base+first {
			t.Errorf("%s leads to %s, want %s", path, got, first)
		}
	}
}
