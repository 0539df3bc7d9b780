package web

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
)

// erasure is an erased revision with what its notice says.
type erasure struct {
	link
	Why    words.Phrase
	Notice link
	item   item
}

// erased lists every erased text.
func (v *visit) erased(ctx context.Context) (*page, error) {
	if err := v.checkFilters(); err != nil {
		return nil, err
	}
	rows, l, err := paginate(v, func(cursor *paging.Cursor, offset, limit int) (rows []erasure, total int, err error) {
		records, total, err := v.view.Erasures(ctx, v.Param("city"), cursor, offset, limit)
		for _, r := range records {
			notice, err := v.view.ErasureNotice(ctx, r)
			if err != nil {
				return nil, 0, err
			}
			rows = append(rows, v.erasure(r, notice))
		}
		return rows, total, err
	})
	if err != nil {
		return nil, err
	}
	l.tally = v.erasureTally()
	l.columns = []string{"record", "revision", "logged_on", "erased_on", "notice", "why"}
	for _, row := range rows {
		l.items = append(l.items, row.item)
	}
	lede := v.Say("gaps.erased.lede")
	if v.Observatory() {
		lede = v.Say("gaps.copied.erasures", "observer", v.SiteName())
	}
	return &page{Template: "erased", Title: v.Say("gaps.erased.count", "count", l.Total), Lede: lede, List: l, Data: rows}, nil
}

func (v *visit) erasure(r, notice *index.Record) erasure {
	name := join(" · ", v.cityName(r.City), v.recordName(r), v.Say("pages.version", "version", r.Revision), words.Plain(v.Date(dayOf(r))))
	e := erasure{link: link{name, v.Link("/records/"+r.Key(), "revision", fmt.Sprint(r.Revision))}, Why: v.whyErased(notice), Notice: v.noticeLink(r)}
	e.item = item{
		id: "erased " + r.Leaf.String(), link: e.link, summary: e.Why, updated: notice.LoggedAt,
		cells: []any{r.Key(), r.Revision, loggedOn(r), loggedOn(notice), notice.Key(), e.Why.String()},
	}
	return e
}

func (v *visit) whyErased(notice *index.Record) words.Phrase {
	n := notice.Body.GetNotice()
	return v.Say("gaps.erased.why", "date", v.Date(dayOf(notice)), "ground", v.Enum(n.GetErasure().GetGround()),
		"authority", shorten(words.Own(n.GetErasure().GetAuthority(), ""), nameChars), "text", v.Quote(shorten(v.Own(n.GetText()), sentenceChars)))
}

// noticeLink leads to the notice that erased r. An erasure holds on every day, so the link drops the reader's day.
func (v *visit) noticeLink(r *index.Record) link {
	return link{v.Say("pages.record.erasure"), v.File("/" + v.Tag() + "/records/" + r.City + "/" + r.ErasedBy.String())}
}

// Erased returns the note by which a page admits that its lists and counts lack erased texts, or nil if there are none.
// A record's pages have it too, because nobody can tell whether an erased notice was about that record.
func (f frame) Erased() *caveat {
	if slices.Contains([]string{"erased", "error", "about", "verify"}, f.Template) {
		return nil
	}
	cities, to, n := f.query["city"], f.Link("/erased"), 0
	if f.Template == "city" || strings.HasPrefix(f.path, "/records/") {
		cities = first(f.args, 1)
	}
	if len(cities) == 1 {
		to = f.Link("/erased", "city", cities[0])
	}
	for id, m := range f.members {
		if len(cities) == 0 || slices.Contains(cities, id) {
			n += m.Erased
		}
	}
	if n == 0 {
		return nil
	}
	return &caveat{f.Say("gaps.erased.note", "count", n), link{f.Say("gaps.erased.which"), to}}
}

// gaps explains what is or was withheld in r, and which of its earlier revisions are erased.
func (v *visit) gaps(ctx context.Context, r *index.Record) (out []caveat, err error) {
	var all []*index.Record
	if r.Revision > 1 {
		if all, err = v.view.Revisions(ctx, r.Key()); err != nil {
			return nil, err
		}
	}
	var history []withholding.Revision
	var erased []caveat
	for _, old := range append(slices.DeleteFunc(all, func(old *index.Record) bool { return old.Revision >= r.Revision }), r) {
		history = append(history, withholding.Revision{Number: old.Revision, Body: old.Body})
		if old != r && !old.ErasedBy.IsZero() {
			erased = append(erased, caveat{v.Say("gaps.erased.version", "version", old.Revision), v.noticeLink(old)})
		}
	}
	for _, o := range withholding.Outcomes(r.Subject, history) {
		out = append(out, caveat{Text: shorten(o.Sentence(v.Language), sentenceChars)})
	}
	if out = append(out, erased...); len(out) > maxRelated {
		out = append(out[:maxRelated], caveat{v.Say("pages.more", "n", len(out)-maxRelated), link{v.Say("pages.versions"), v.Link("/records/" + r.Key() + "/revisions")}})
	}
	return out, nil
}

// addGaps adds the gaps of a record to its page, and points to its data uses that withhold something.
func (v *visit) addGaps(ctx context.Context, p *recordPage) error {
	gone, err := v.view.ErasedAbout(ctx, p.Record)
	if err != nil {
		return err
	}
	if gone != nil {
		text := v.ownOrCopied(p.Record, "gaps.erased.about", "gaps.copied.erased", "date", v.Date(dayOf(gone)))
		p.Caveats = append(p.Caveats, caveat{text, v.noticeLink(gone)})
	}
	own, err := v.gaps(ctx, p.Record)
	p.Caveats = append(p.Caveats, own...)
	for _, use := range first(p.uses, maxRelated) {
		if use.ID != p.ID && len(use.Body.GetWithheld()) > 0 {
			p.Caveats = append(p.Caveats, caveat{v.Say("gaps.withheld.use"), v.recordLink(use)})
		}
	}
	return err
}

// warnOfCopies says that a proof of absence shows nothing about the bodies that a log copies. If the
// log has nothing else, that comes before the title, which the command prints and people quote.
func (v *visit) warnOfCopies(d *dossier) {
	r := d.Absence
	name := v.cityName(r.Head.City)
	if r.OnlyCopies {
		d.Title = join(" ", v.Say("gaps.absent.only_copies", "observer", name), d.Title)
	} else if r.HasCopies {
		d.Caveats = append(d.Caveats, caveat{Text: v.Say("gaps.absent.copies", "city", name)})
	}
}
