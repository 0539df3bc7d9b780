package web

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// erasure is an erased revision with what its notice says.
type erasure struct {
	words.Link
	Why    words.Phrase
	Notice words.Link
	item   listing.Item
}

// erased lists every erased text.
func (v *visit) erased(ctx context.Context) (*page, error) {
	if err := v.checkFilters(); err != nil {
		return nil, err
	}
	if v.Param(describe.ErasureParam) != "" {
		return v.erasedByOneOrder(ctx)
	}

	ofCity := func(cursor *paging.Cursor, offset, limit int) ([]*index.Record, int, error) {
		return v.View.Erasures(ctx, v.Param("city"), cursor, offset, limit)
	}
	return erasedPageOf(ctx, v.Reader, v.part(), ofCity, v.erasureTally())
}

// erasedByOneOrder lists the texts of the erasure that the address names.
func (v *visit) erasedByOneOrder(ctx context.Context) (*page, error) {
	key := v.Param(describe.ErasureParam)
	e, err := v.View.Erasure(ctx, key)
	if errors.Is(err, index.ErrNotFound) || err == nil && v.query.Has("city") && v.Param("city") != e.Notice.City {
		return nil, v.badValue(describe.ErasureParam, key)
	} else if err != nil {
		return nil, err
	}

	ofOrder := func(cursor *paging.Cursor, offset, limit int) ([]*index.Record, int, error) {
		return v.View.ErasedIn(ctx, e, cursor, offset, limit)
	}
	p, err := erasedPageOf(ctx, v.Reader, v.part(), ofOrder, nil)
	if err != nil {
		return nil, err
	}
	p.Title = describe.ErasureLink(v.Reader, e).Text
	return p, nil
}

// erasedTexts returns one page of some erased revisions, and the number of all.
type erasedTexts func(cursor *paging.Cursor, offset, limit int) ([]*index.Record, int, error)

// erasedPageOf lists some erased texts.
func erasedPageOf(ctx context.Context, rd *describe.Reader, part listing.Part, find erasedTexts, tally *listing.Tally) (*page, error) {
	rows, l, err := listing.Fetch(part, func(cursor *paging.Cursor, offset, limit int) (rows []erasure, total int, err error) {
		records, total, err := find(cursor, offset, limit)
		for _, r := range records {
			notice, err := rd.View.ErasureNotice(ctx, r)
			if err != nil {
				return nil, 0, err
			}
			rows = append(rows, erasureOf(rd, r, notice))
		}
		return rows, total, err
	})
	if err != nil {
		return nil, err
	}
	l.Tally = tally
	l.Columns = []string{"record", "revision", "logged_on", "erased_on", "notice", "why"}
	for _, row := range rows {
		l.Items = append(l.Items, row.item)
	}
	lede := rd.Say("gaps.erased.lede")
	if rd.Observatory() {
		lede = rd.Say("gaps.copied.erasures", "observer", rd.SiteName())
	}
	return &page{Template: "erased", Title: rd.Say("gaps.erased.count", "count", l.Total), Lede: lede, List: l, Data: rows}, nil
}

func erasureOf(rd *describe.Reader, r, notice *index.Record) erasure {
	name := words.Join(" · ", rd.CityName(r.City), describe.RecordName(rd.Language, r),
		rd.Say("pages.version", "version", r.Revision), words.Plain(rd.Date(r.KnownOn)))
	e := erasure{Link: words.Link{Text: name, Href: rd.Link("/records/"+r.Key(), "revision", fmt.Sprint(r.Revision))},
		Why: describe.WhyErased(rd.Language, notice), Notice: describe.NoticeLink(rd, r)}
	e.item = listing.Item{
		ID: "erased " + r.Leaf.String(), Link: e.Link, Summary: e.Why, Updated: notice.LoggedAt,
		Cells: []any{r.Key(), r.Revision, describe.LoggedOn(r), describe.LoggedOn(notice), notice.Key(), e.Why.String()},
	}
	return e
}

// Erased returns the note by which a page admits that its lists and counts lack erased texts, or nil if there are none.
// A record's pages have it too, because nobody can tell whether an erased notice was about that record.
func (f frame) Erased() *describe.Caveat {
	if slices.Contains([]string{"erased", "error", "about", "verify"}, f.Template) {
		return nil
	}
	cities, to, n := f.query["city"], f.Link("/erased"), 0
	if f.Template == "city" || strings.HasPrefix(f.path, "/records/") {
		cities = first(f.args, 1)
	}
	if town := f.OwnTown(); town != "" {
		cities = []string{town}
	}
	if len(cities) == 1 {
		to = f.Link("/erased", "city", cities[0])
	}
	for _, id := range cities {
		n += f.Members[id].Erased
	}
	if len(cities) == 0 {
		for _, m := range f.Members {
			n += m.Erased
		}
	}
	if n == 0 {
		return nil
	}
	return &describe.Caveat{Text: f.Say("gaps.erased.note", "count", n), More: words.Link{Text: f.Say("gaps.erased.which"), Href: to}}
}
