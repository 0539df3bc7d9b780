package web

import (
	"encoding/xml"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const erasureReason = "It named <b>a resident</b>."

// meter says a revision of a system, and returns its entry.
func (w *world) meter(city string, number int, op declaration.Operation, summary, reason string) int {
	text := fmt.Sprintf(`deployment {name %s summary %s}`, english(fmt.Sprint("Meter ", number)), english(summary))
	if reason != "" {
		text += " reason " + english(reason)
	}
	return w.say(fmt.Sprint(city, "/dep/", number), op, text)
}

// eraseFor signs a notice some minutes after all else, and returns its key.
func (w *world) eraseFor(city string, entry int, reason string, minutes int) string {
	log := w.Logs[city]
	notice := fmt.Sprint("not/", len(log.Entries))
	log.EraseFor(notice, entry, reason, alliancetest.FoundedAt.Add(time.Duration(minutes)*time.Minute))
	return city + "/" + notice
}

type erasureEntry struct {
	ID      string `xml:"id"`
	Title   string `xml:"title"`
	Updated string `xml:"updated"`
}

// erasuresIn returns the entries of a feed whose titles tell of an erasure.
func (w *world) erasuresIn(path string) []erasureEntry {
	w.t.Helper()
	var feed struct {
		Entries []erasureEntry `xml:"entry"`
	}
	if err := xml.Unmarshal(w.get(path, ok).Body.Bytes(), &feed); err != nil {
		w.t.Fatal(err)
	}
	return slices.DeleteFunc(feed.Entries, func(e erasureEntry) bool { return !strings.Contains(strings.ToLower(e.Title), "eras") })
}

func TestAGrowingErasureIsOneItemEverywhere(t *testing.T) {
	testenv.Variant(t)
	const records = 60 // Their notices fill several pages.
	w := newWorld(t)
	var older, newest [records + 1]int
	for n := 1; n <= records; n++ {
		older[n] = w.meter(town, n, declaration.Publish, "For Quillfeather.", "")
		newest[n] = w.meter(town, n, declaration.Amend, "Still for Quillfeather.", "Review")
	}
	w.endDay()

	w.meter(town, 1, declaration.Amend, "For somebody.", erasureReason)
	notice := w.eraseFor(town, newest[1], erasureReason, 0)
	w.endDay()
	first := w.erasuresIn("/en/new.atom")

	for n := 2; n <= records; n++ {
		w.eraseFor(town, newest[n], erasureReason, 1)
		w.eraseFor(town, older[n], erasureReason, 1)
	}
	w.eraseFor(town, older[1], erasureReason, 2)
	w.endDay()
	for n := 2; n <= records; n++ { // These come after their notices, and in a turn that erases nothing.
		w.meter(town, n, declaration.Amend, "For somebody.", erasureReason)
	}
	w.meter(town, 7, declaration.Amend, "Counts bicycles too.", erasureReason)
	w.endDay()

	const title = "City of kanaalstad erases 120 versions of 60 records"
	for _, path := range []string{"/en/new.atom", "/en/new.atom?what=new", "/en/new.atom?what=changed", "/en/new.atom?kind=deployment&city=" + town, "/en/changes.atom"} {
		got := w.erasuresIn(path)
		if len(got) != 1 || len(first) != 1 || !strings.Contains(got[0].Title, "120 versions of 60 records") || got[0].Updated <= first[0].Updated {
			t.Fatalf("%s has %v, want one entry that is later than %v", path, got, first)
		}
		if path == "/en/new.atom" && got[0].ID != first[0].ID {
			t.Errorf("the entry's id has changed from %s to %s", first[0].ID, got[0].ID)
		}
	}
	for _, path := range []string{"/en/new", "/en/changes", "/en/", "/en/cities/" + town} {
		page := w.get(path, ok).says(title)
		page.lacks("Quillfeather", "could not be compared", "Erasure of", "no difference")
		if strings.Contains(page.Body.String(), "<b>a resident") {
			t.Errorf("%s has the reason as markup", path)
		}
	}
	w.get("/en/new", ok).says("1 changed, 0 gone, 1 erasure", "Erasures (1)", "Meter 1", "Further records: 57", "Counts bicycles too.")
	w.get("/en/changes", ok).says("2 changes", "Counts bicycles too.")
	w.get("/en/changes?record="+town+"/dep/1", ok).says("could not be compared")
	w.get("/en/records/"+notice, ok).says("The whole erasure").click(title).says(title, "System no. 1")

	if got := len(w.get("/en/erased.csv?erasure="+notice, ok).csvRows()); got != 2*records {
		t.Errorf("the erasure lists %d revisions, want %d", got, 2*records)
	}
	if got := len(w.get("/en/new.csv?what=new&kind=notice", ok).csvRows()); got != 2*records {
		t.Errorf("programs get %d notices, want %d", got, 2*records)
	}
	w.get("/en/erased?erasure="+town+"/dep/2", http.StatusBadRequest)
}

func TestAnErasedNoticeOfChangeBecomesNoNews(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.meter(town, 1, declaration.Publish, "Measures noise.", "")
	quote := w.say(town+"/not/1000", declaration.Publish, `notice {type: NOTICE_TYPE_CHANGE about: "dep/1" text `+english("For Quillfeather.")+`}`)
	w.eraseFor(town, quote, erasureReason, 0)
	w.endDay()

	w.get("/en/new", ok).says("1 new, 0 changed, 0 gone, 1 erasure")
	if got := strings.Count(w.get("/en/new.atom", ok).Body.String(), "<entry"); got != 2 {
		t.Errorf("the feed has %d entries, want the system and the erasure", got)
	}
}

func TestOtherOrdersAndCitiesAreOtherItems(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	other := ""
	for id := range w.Logs {
		if id != town {
			other = max(other, id)
		}
	}

	published := w.meter(town, 1, declaration.Publish, "For Quillfeather.", "")
	withdrawn := w.meter(town, 1, declaration.Withdraw, "For Quillfeather.", "Taken down")
	notice := w.eraseFor(town, published, erasureReason, 0)
	w.eraseFor(town, w.meter(town, 2, declaration.Publish, "For Marrowgate.", ""), "A court said so.", 1)
	w.meter(town, 2, declaration.Amend, "Measures noise.", "A new purpose")
	w.eraseFor(town, withdrawn, erasureReason, 2)
	w.eraseFor(town, w.meter(town, 3, declaration.Publish, "For Varnhagen.", ""), erasureReason, 61)
	w.eraseFor(other, w.meter(other, 1, declaration.Publish, "For Quillfeather.", ""), erasureReason, 0)
	w.endDay()

	for path, want := range map[string]int{"/en/new.atom": 4, "/en/new.atom?city=" + town: 3, "/en/records.atom?city=" + town: 3, "/en/new.atom?city=" + other: 1, "/en/new.atom?what=gone": 0} {
		if got := w.erasuresIn(path); len(got) != want {
			t.Errorf("%s has %v, want %d erasures", path, got, want)
		}
	}
	w.get("/en/new", ok).says("1 changed, 1 gone, 4 erasures", "2 versions of 1 record")
	w.get("/en/new?what=erasures", ok).says("Erasures (4)")
	w.get("/en/new?what=new", ok).lacks("erases", "Erasure of")
	if got := len(w.get("/en/erased.csv?erasure="+notice, ok).csvRows()); got != 2 {
		t.Errorf("the first erasure lists %d revisions, want 2", got)
	}
}
