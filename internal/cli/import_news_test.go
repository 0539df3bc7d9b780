package cli_test

import (
	"fmt"
	"html"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

var markup = regexp.MustCompile(`<[^>]+>`)

// awaitWords returns the words of a public page, once it has a text.
func (f *folders) awaitWords(path, want string) string {
	f.t.Helper()
	for tick, end := time.Tick(20*time.Millisecond), time.Now().Add(time.Minute); ; <-tick {
		text := strings.Join(strings.Fields(html.UnescapeString(markup.ReplaceAllString(f.request("/en/"+path, "").out, " "))), " ")
		if strings.Contains(text, want) {
			return text
		}
		if time.Now().After(end) {
			f.t.Fatalf("/%s never says %q:\n%s", path, want, text)
		}
	}
}

func (f *folders) notices() uint32 {
	f.t.Helper()
	next, err := f.cl.NextNumber(f.t.Context(), declaration.Notice)
	must(f.t, err)
	return next - 1
}

func toolTable(from, to int, status string) string {
	var rows strings.Builder
	for i := from; i < to; i++ {
		fmt.Fprintf(&rows, "Tool %d,Sorts post for office %d.,%s\n", i, i, status)
	}
	return rows.String()
}

func TestUpdateIsOneItemOfNews(t *testing.T) {
	const head, title = "Name,Purpose,Status\n", "updates its list: 4 added, 2 gone, 58 changed"
	f := startFolders(t)
	f.job(head+toolTable(0, 60, "Pilot")).exit(t, 0)
	if n := f.notices(); n != 0 {
		t.Errorf("a first import signs %d notices", n)
	}
	f.awaitWords("cities/"+towntest.City, "Published here: ")

	update := f.bareJob(head+toolTable(2, 60, "In use")+"Rent score,Ranks tenants.,In use\nBin forecast,Predicts full bins.,In use\n"+
		"Boat check,Checks moorings.,In use\nPhoto matcher,Face recognition for the police.,In use\n", "--withdraw-missing")
	update.exit(t, 0, title, "Added: Photo matcher")
	if n := f.notices(); n != 2 {
		t.Errorf("64 records get %d notices, want 2", n)
	}
	for _, page := range []string{"", "cities/" + towntest.City, "new", "new.atom", "new?update=" + towntest.City + "/not/2"} {
		if text := f.awaitWords(page, title); !strings.Contains(text, "Added: Photo matcher") {
			t.Errorf("/%s lacks the watched system:\n%s", page, text)
		}
	}
	if n := strings.Count(f.request("/en/new.atom", "").out, "<entry>"); n != 2 {
		t.Errorf("the feed has %d entries, want the import and the update", n)
	}
	rows := f.request("/en/new.csv", "").out
	if n := strings.Count(rows, "\nnew,"); n != 4 || strings.Count(rows, "\nimported,") != 60 || strings.Contains(rows, "/not/") {
		t.Errorf("new.csv has %d new rows, want 4 beside 60 imported ones and no notice:\n%s", n, rows)
	}
	if strings.Contains(f.request("/en/records.csv", "").out, "/not/") || !strings.Contains(f.request("/en/records.csv?notice=CHANGE", "").out, "/not/2") {
		t.Error("notices of changes must be listed by their own filter, and only by that")
	}
	f.awaitWords("records/"+towntest.City+"/not/1", title)
	f.awaitWords("new?update="+towntest.City+"/not/1", "only got another name")
	f.awaitWords("records/"+towntest.City+"/dep/3/revisions", "Notice of this change")

	f.erase("dep/1").exit(t, 0)
	for _, notice := range []string{"not/1", "not/2"} {
		f.ask("show", notice).exit(t, 0, "The list is updated", "one of several")
	}
}

// TestPlacesAreCountedAlikeEverywhere draws edits of a list of places, and holds the counts of the
// preview, the notice and the page against them.
func TestPlacesAreCountedAlikeEverywhere(t *testing.T) {
	type place struct{ id, name, north int }
	const mapping = "rows: places\ntype: camera_system\nname: Street cameras\nours: yes\npublic: yes\nhave: yes\ndevices: yes\n" +
		"columns: {ID: site.id, Location: site.label, Latitude: site.latitude, Longitude: site.longitude}\n"
	f, random := startFolders(t), rand.New(rand.NewPCG(7, 11))
	var all []place
	fresh := 0
	next := func() int { fresh++; return fresh }
	add := func(n int) {
		for range n {
			all = append(all, place{next(), next(), next()})
		}
	}
	bring := func() ran {
		table := "ID,Location,Latitude,Longitude\n"
		for _, p := range all {
			table += fmt.Sprintf("C%d,Corner %d,%.4f,4.9\n", p.id, p.name, 52+float64(p.north)/2000)
		}
		return f.bareJob(table, append(mappingFlag(t, mapping), "--as", "cams", "--withdraw-missing")...)
	}
	add(30)
	bring().exit(t, 0)

	for round := range 6 {
		added, gone, moved, renamed, renumbered := 1+random.IntN(25), random.IntN(4), random.IntN(4), random.IntN(6), random.IntN(6)
		random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		all = slices.Delete(all, 0, gone)
		for i := range moved + renamed + renumbered {
			switch p := &all[i]; {
			case i < moved:
				p.north = next()
			case i < moved+renamed:
				p.name = next()
			default:
				p.id = next()
			}
		}
		add(added)

		var counts []string
		for i, n := range []int{added, gone, moved, renamed, renumbered} {
			if n > 0 {
				counts = append(counts, fmt.Sprint(n, " ", []string{"added", "gone", "moved", "renamed", "renumbered"}[i]))
			}
		}
		want := ": " + strings.Join(counts, ", ") + " among its places"
		preview := bring()
		if preview.exit(t, 0); !strings.Contains(strings.Join(strings.Fields(preview.out), " "), want) {
			t.Fatalf("round %d: the preview lacks %q:\n%s", round, want, preview.out)
		}
		notice := fmt.Sprint(towntest.City, "/not/", f.notices())
		f.awaitWords("records/"+notice, want)
		f.awaitWords("new?update="+notice, want)
	}
}
