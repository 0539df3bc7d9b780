package web

import (
	"bytes"
	"context"
	"fmt"
	"html"
	"strings"

	"github.com/rivo/uniseg"

	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
)

const badgePattern = "/cities/*/badge"

// badgePage is a picture of a city's score for other sites. It is this site's word, so it calls nothing verified (I10).
type badgePage struct {
	Lines   []badgeLine
	Alt     string // It names no number, because the snippet outlives the score.
	Snippet string
}

type badgeLine struct {
	Text         string
	Y            int
	Size, Weight int
}

// Squeezed reports whether the line may be wider than the badge. The reader's font is unknown, so this is an estimate.
func (l badgeLine) Squeezed() bool {
	const room, percentOfSize = 248, 58
	return uniseg.StringWidth(l.Text)*l.Size*percentOfSize > room*100
}

func (v *visit) badge(context.Context) (*page, error) {
	id := v.args[0]
	if err := v.checkCities(id); err != nil {
		return nil, err
	}
	m := v.Member(id)
	name := words.Shorten(m.Link.Text, words.BriefChars)
	alt, lede := "sign.badge.alt", "sign.badge.lede"
	if !v.Scored() {
		alt, lede = "look.badge.alt", "look.badge.lede"
	}
	said, isScore := badgeScore(v.Review, m)
	dated, text := "sign.badge.dated", v.Say(lede)
	if isScore {
		dated, text = "fair.badge.dated", words.Join(" ", v.Say("fair.provisional.text"), text)
	}
	p := &badgePage{Alt: v.Text(alt, "city", name), Lines: []badgeLine{
		{name.String(), 26, 17, 700},
		{said.String(), 48, 15, 400},
		{v.Text(dated, "date", v.Date(v.Day)), 68, 11, 400},
	}}
	p.Snippet = fmt.Sprintf(`<a href="%s"><img src="%s" width="320" height="80" alt="%s"></a>`,
		html.EscapeString(v.Absolute(m.Link.Href)), html.EscapeString(v.Absolute(v.HereAs(".svg"))), html.EscapeString(p.Alt))
	return &page{
		Template: "badge", Title: v.Say("sign.badge.title"), Lede: text, Data: p,
		Crumbs: []words.Link{{Text: v.Say("pages.menu.cities"), Href: v.Link("/cities")}, m.Link},
	}, nil
}

// badgeScore returns a city's score, or what stands in its place. A badge has no room for
// reservations, so a score that needs one is left out.
func badgeScore(rv *duties.Review, m describe.Member) (text words.Phrase, isScore bool) {
	if m.InDoubt {
		return rv.Say("pages.doubt"), false
	}
	if !rv.Scored() {
		return rv.Say("look.badge.text"), false
	}
	if a := rv.Report.Account(m.ID); a != nil && !rv.Observatory() {
		switch row := duties.ScoreRowOf(rv, a); {
		case row.Ranked && row.Score.Href != "" && rv.Report.Book.RanksDuties():
			return rv.Say("pages.pair", "name", rv.Report.Book.SayColumn(rv.Language, 0), "value", row.Score.Text), true
		case row.Ranked && row.Score.Href != "":
			return rv.Say("sign.badge.score", "score", row.Score.Text), true
		case row.NewUntil != "":
			return rv.Say("trend.new.badge"), false
		}
	}
	return rv.Say("sign.badge.unranked"), false
}

func (v *visit) writeBadge(p *page, b *bytes.Buffer) error {
	if err := templates.Execute(b, v.Language, "badge-picture", v.frame(p)); err != nil {
		return err
	}
	// XML forbids these two characters, and html/template lets them pass.
	*b = *bytes.NewBufferString(strings.NewReplacer("\ufffe", "\ufffd", "\uffff", "\ufffd").Replace(b.String()))
	return nil
}
