package office_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func erasedNames(n int) (entries []stoplist.Entry) {
	for i := range n {
		e, _ := stoplist.WordsEntry(towntest.City, "dep/9", fmt.Sprint("Resident number ", i))
		entries = append(entries, e)
	}
	return entries
}

func TestLongStopListGoesInPages(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newClerk(t)
	const n = stoplist.PageSize + 1
	c.Home = office.Folder(t.TempDir())
	must(t, c.ExchangeStopList(t.Context(), erasedNames(n)...).Unshared)
	c.Home = office.Folder(t.TempDir())
	if list := c.ExchangeStopList(t.Context()); list.Unshared != nil || list.Len() != n {
		t.Errorf("another folder gets %d entries, %v; want %d", list.Len(), list.Unshared, n)
	}
}

func TestOnlyOfficersReadTheStopList(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	town := towntest.Start(t)
	officer, stranger := town.Office(t, towntest.Officer()), town.Office(t, towntest.Colleague())
	officer.Home, stranger.Home = office.Folder(t.TempDir()), office.Folder(t.TempDir())
	must(t, officer.ExchangeStopList(t.Context(), erasedNames(1)...).Unshared)
	if list := stranger.ExchangeStopList(t.Context()); list.Unshared == nil || list.Len() > 0 {
		t.Errorf("a key of no officer gets %d entries, %v", list.Len(), list.Unshared)
	}
}

func TestAnswerWithoutAStopListStopsAPublication(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newClerk(t)
	listless := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, `{"letters":null}`) }))
	defer listless.Close()
	web, err := client.NewWeb(listless.URL, client.HTTPOptions{})
	must(t, err)
	defer web.Close()
	warnings := ""
	c.Home, c.Warn = office.Folder(c.dir), func(text string) { warnings += text }
	c.Web = func() (*client.Web, error) { return web, nil }
	_, err = c.prepare(c.write("cameras.yaml", towntest.Cameras()))
	wantFault(t, err, office.Outage, "erased words could be published again")
	if !strings.Contains(warnings, "Only withdrawals and erasures") {
		t.Errorf("Prepare() warns %q", warnings)
	}
}

func TestResendStopsWhatWasErasedSinceTheLoss(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	var lost []*office.Lost
	for _, file := range newClerk(t).publish("cameras.yaml", towntest.Cameras()).Files {
		content, err := os.ReadFile(file)
		must(t, err)
		r, err := receipt.Parse(content)
		must(t, err)
		l := &office.Lost{File: file}
		l.Signed, err = declaration.ParseSigned(r.Statement)
		must(t, err)
		l.Body, err = declaration.ParseBody(r.Body)
		must(t, err)
		lost = append(lost, l)
	}
	restored := newClerk(t) // Its log lacks both records.
	restored.Home = office.Folder(restored.dir)
	e, _ := stoplist.WordsEntry(towntest.City, "dep/9", "Station Square")
	restored.ExchangeStopList(t.Context(), e)
	restored.Home = office.Folder(t.TempDir())
	restored.Resend(t.Context(), restored.dir, lost)
	for _, l := range lost {
		if !errors.As(l.Err, new(*office.ErasedError)) {
			t.Errorf("Resend() gives %s the error %v", l.Statement.Subject, l.Err)
		}
	}
	restored.wantSize(0)
}
