package web

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/geo"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// TestPageDataNeedsNoRequest makes the data of the main pages from a reader alone.
func TestPageDataNeedsNoRequest(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	firstDay, _, _ := w.square()
	reg := describe.Register{Index: w.index, Root: w.Roster.Root, Now: func() time.Time { return w.Now }, Base: "/elsewhere"}
	judge := rulebook.New(w.index, rulebook.Options{})
	today, err := judge.Report(t.Context(), "", 0)
	earlier, earlierErr := judge.Report(t.Context(), firstDay, 0)
	if err = errors.Join(err, earlierErr); err != nil {
		t.Fatal(err)
	}
	for name, check := range map[string]func(*testing.T, *duties.Review) error{
		"record":      checkRecordData,
		"versions":    checkVersionsData,
		"city":        checkCityData,
		"home":        checkHomeData,
		"record page": checkRecordPage,
		"map page":    checkMapPage,
		"parts":       checkRecordParts,
		"map":         checkMapData,
		"group":       func(t *testing.T, rv *duties.Review) error { return checkGroupData(t, rv, earlier) },
	} {
		t.Run(name, func(t *testing.T) {
			err := reg.Read(t.Context(), "en", "", func(rd *describe.Reader) error {
				return check(t, &duties.Review{Reader: rd, Report: today})
			})
			if err != nil {
				t.Fatal(err)
			}
		})
	}
}

func checkRecordData(t *testing.T, rv *duties.Review) error {
	r, err := rv.View.Record(t.Context(), town+"/dep/1")
	if err != nil {
		return err
	}
	for _, pinned := range []bool{false, true} {
		d, err := describe.Revision(t.Context(), rv.In(words.In("nl")), r, r, pinned, nil)
		if err != nil {
			return err
		}
		if kept := words.Typed(d.Kept.Text.String()); kept != "28 dagen" || d.Change.Effect != describe.Weakens {
			t.Errorf("the video is kept for %q after a change that %s, want 28 dagen after a weakening", kept, d.Change.Effect)
		}
		if to := d.Where.Map.View.Page; !strings.HasPrefix(to, "/elsewhere/nl/map?") || strings.Contains(to, "revision=1") != pinned {
			t.Errorf("with pinned = %v, the map is at %s", pinned, to)
		}
	}
	if rv.Tag() != "en" {
		t.Errorf("In has changed its reader's language to %s", rv.Tag())
	}
	return nil
}

func checkVersionsData(t *testing.T, rv *duties.Review) error {
	r, err := rv.View.Record(t.Context(), town+"/use/1")
	if err != nil {
		return err
	}
	here := func(...string) string { return "" }
	if _, err := describe.VersionsOf(t.Context(), rv.Reader, r, "999", here); !errors.Is(err, index.ErrNotFound) {
		t.Errorf("VersionsOf(999) = %v, want ErrNotFound", err)
	}
	table, err := describe.VersionsOf(t.Context(), rv.Reader, r, "", here)
	if err == nil && (len(table.Columns) != 2 || len(table.Rows) != 1 || rv.AsOf != "") {
		t.Errorf("there are %d versions and %d changes as of %q, want 2 and 1 today", len(table.Columns), len(table.Rows), rv.AsOf)
	}
	return err
}

func checkCityData(t *testing.T, rv *duties.Review) error {
	p, err := cityPageOf(t.Context(), rv.Reader, index.Contents{}, town, false)
	if err != nil {
		return err
	}
	if data := p.Data.(*cityPage); data.Systems != 1 || len(data.Watch.Cells) != 1 {
		t.Errorf("the city has %d systems and %d watched technologies, want 1 of each", data.Systems, len(data.Watch.Cells))
	}
	return nil
}

func checkHomeData(t *testing.T, rv *duties.Review) error {
	p, err := homePageOf(t.Context(), rv.Reader, index.Contents{Changes: true})
	if err != nil {
		return err
	}
	if lead := p.Data.(*homePage).Weakened[0].Lead; !strings.Contains(lead.Reason.String(), "Reports come late.") {
		t.Errorf("the home page leads with %q, want the weakening", lead.Text)
	}
	return nil
}

func checkMapData(t *testing.T, rv *duties.Review) error {
	for showsAll, want := range map[bool]int{false: 1, true: 2} {
		m := &geo.Selection{Query: index.Query{Text: "North gate", Filter: filter{}}, ShowsAll: showsAll}
		if err := m.Choose(t.Context(), rv.View, "kr-busan"); err != nil {
			return err
		}
		if m.City != town || m.Found.Len() != 1 || m.Sites.Len() != want {
			t.Errorf("with ShowsAll = %v, the map marks %d of %d places in %s, want 1 of %d", showsAll, m.Found.Len(), m.Sites.Len(), m.City, want)
		}
	}
	return nil
}

func checkGroupData(t *testing.T, rv *duties.Review, earlier *rulebook.Report) error {
	for city, weakened := range map[string]int{town: 1, "kr-busan": 0} {
		rv.Group = describe.Group{Regions: []string{"North"}, Members: map[string]bool{city: true}}
		board, err := duties.BoardOf(t.Context(), rv, earlier)
		if err != nil {
			return err
		}
		if len(board.Weakened) != weakened || !strings.Contains(board.AllWeakened.Href, "region=North") {
			t.Errorf("the board of %s has %d weakenings at %s, want %d in its region", city, len(board.Weakened), board.AllWeakened.Href, weakened)
		}
		if _, scores := duties.ScoreTableOf(rv, 0); len(scores.Items) != 1 || scores.Items[0].Cells[0] != city {
			t.Errorf("the scores of %s are %v", city, scores.Items)
		}
	}
	return nil
}

// oneRow asks for a part of one row. Its links only repeat their parameters.
func oneRow(rd *describe.Reader, number string) listing.Part {
	return listing.Part{
		Size: 1, Number: number, IsFixed: true, Bookmarks: &paging.Memory{}, Release: rd.View.Release,
		Link:     func(params ...string) string { return strings.Join(params, "=") },
		Absolute: func(address string) string { return address },
	}
}

func checkRecordPage(t *testing.T, rv *duties.Review) error {
	r, err := rv.View.Record(t.Context(), town+"/dep/1")
	if err != nil {
		return err
	}
	for _, framed := range []bool{false, true} {
		p, err := recordPageOf(t.Context(), rv, r, r, recordOptions{IsFramed: framed})
		if err != nil {
			return err
		}
		if data := p.Data.(*recordPage); (data.LastWord == "") != framed || (data.Lineage == nil) != framed {
			t.Errorf("with IsFramed = %v, the proof is %q and the lineage %v; want both only outside a frame", framed, data.LastWord, data.Lineage)
		}
	}
	return nil
}

func checkMapPage(t *testing.T, rv *duties.Review) error {
	m, part := &geo.Selection{Query: index.Query{Filter: filter{}}}, oneRow(rv.Reader, "")
	if err := m.Choose(t.Context(), rv.View, town); err != nil {
		return err
	}
	p, err := mapPageOf(t.Context(), rv.Reader, part, m, part.Link)
	if err != nil {
		return err
	}
	if data := p.Data.(*mapPage); len(data.Rows) != 1 || p.List.Next != "page=2" || data.Systems[0].Places != 2 {
		t.Errorf("the map lists %d of %d places and goes on at %q, want 1 of 2 and page=2", len(data.Rows), data.Systems[0].Places, p.List.Next)
	}
	return nil
}

func checkRecordParts(t *testing.T, rv *duties.Review) error {
	for number, want := range map[string]error{
		"x": listing.ErrNumber, "-1": listing.ErrNumber, "0": listing.ErrNoPart, "999": listing.ErrNoPart, "1000001": listing.ErrNoPart,
	} {
		if _, _, err := recordList(t.Context(), rv.Reader, oneRow(rv.Reader, number), index.Query{}); !errors.Is(err, want) {
			t.Errorf("part %s gives %v, want %v", number, err, want)
		}
	}
	rows, l, err := recordList(t.Context(), rv.Reader, oneRow(rv.Reader, "2"), index.Query{})
	if err == nil && (len(rows) != 1 || l.From != 2 || l.Previous != "page=") {
		t.Errorf("the second part has %d rows from row %d, after %q; want one from row 2, after page=", len(rows), l.From, l.Previous)
	}
	return err
}
