package web

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/geo"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/serve/manners"
)

// format is a way to write a list, a map, a chart or a badge as a file.
type format struct {
	contentType string
	rows        int // in one part of a long list
	write       func(*visit, *page, *bytes.Buffer) error
	served      bool // an archive leaves it out
}

var formats = map[string]format{
	".csv":     {"text/csv; charset=utf-8", listing.FileRows, (*visit).writeList, false},
	".json":    {"application/json", listing.FileRows, (*visit).writeJSON, false},
	".geojson": {"application/geo+json", listing.FeatureRows, (*visit).writeGeoJSON, true},
	".atom":    {"application/atom+xml; charset=utf-8", listing.FeedRows, (*visit).writeAtom, true},
	".ics":     {"text/calendar; charset=utf-8", listing.FileRows, (*visit).writeList, true},
	".sql":     {"text/plain; charset=utf-8", listing.FeedRows, (*visit).writeRule, true},
	".svg":     {"image/svg+xml", listing.FeedRows, (*visit).writeSVG, true},
	".png":     {"image/png", listing.FileRows, (*visit).writePNG, true},
	".embed":   {"text/html; charset=utf-8", listing.FeedRows, (*visit).writeEmbed, true},
	".xlsx":    {spreadsheet.ContentType, listing.WorkbookRows, (*visit).writeList, true},
	".yaml":    {"application/yaml", listing.FeedRows, (*visit).writeDraft, true},
}

// isWhole reports whether a format is for programs that follow no link to a next part.
func isWhole(format string) bool { return format == ".csv" || format == ".xlsx" || format == ".ics" }

// offers reports whether a page comes in the format that the address asks for.
func (v *visit) offers(p *page) bool {
	_, isChart := p.Data.(*listing.Chart)
	_, isTrend := p.Data.(*duties.Trend)
	_, isPolicies := p.Data.(*duties.PolicyTable)
	switch v.format {
	case ".svg":
		return isChart || isTrend || isPolicies || v.route.pattern == badgePattern
	case ".png":
		return isChart || isTrend || isPolicies
	case ".embed":
		return isChart
	case ".geojson":
		_, hasPlaces := p.Data.(*geo.Features)
		return hasPlaces
	case ".yaml":
		return v.route.pattern == startPattern
	case ".atom":
		return p.List != nil && !isChart
	case ".ics":
		return p.List != nil && p.List.Dated
	case ".sql":
		return p.List != nil && !isChart && v.route.pattern == rulePattern
	}
	return p.List != nil
}

func (v *visit) export(p *page) (*response, error) {
	var b bytes.Buffer
	f := formats[v.format]
	if err := f.write(v, p, &b); err != nil {
		return nil, fmt.Errorf("writing the list as %s: %w", v.format, err)
	}
	body := b.Bytes()
	switch v.format {
	case ".ics", ".xlsx", ".png": // Their own bytes are control characters, so they clean each text.
	default:
		body = bytes.Map(words.Inert, body)
	}
	out := newResponse(f.contentType, body)
	if v.format == ".embed" { // It has no form and no button, so a site that frames it can't misuse a click.
		policy := strings.Replace(contentSecurityPolicy, "frame-ancestors 'none'", "frame-ancestors *", 1)
		out.header.Set("Content-Security-Policy", policy)
	}
	v.describeFile(out.header, p)
	return out, nil
}

// describeFile adds to a file's header its licence, and where it stands in its list.
func (v *visit) describeFile(header http.Header, p *page) {
	if p.List != nil && p.List.Next != "" {
		header.Set("Link", "<"+p.List.Next+`>; rel="next"`)
	}
	addLicence(header, v.site.licences.ofFile(citiesShown(v), v.Members, v.Registers, v.compared))
	if p.List != nil && p.List.Restarted {
		header.Set(manners.RestartedHeader, "true")
	}
}

func (v *visit) files() listing.Export {
	notices := v.notices()
	notices.Incomplete = cmp.Or(notices.Incomplete, v.cut.String())
	return listing.Export{Language: v.Language, Absolute: v.absoluteOrNone, Notices: notices}
}

// absoluteOrNone is like Absolute, but keeps an empty address empty.
func (v *visit) absoluteOrNone(address string) string {
	if address == "" {
		return ""
	}
	return v.Absolute(address)
}

func (v *visit) writeJSON(p *page, b *bytes.Buffer) error {
	out := v.files().JSON(p.List)
	out["title"], out["as_of"] = p.Title.String(), v.Day
	maps.Copy(out, p.List.Extra)
	if notice := pilotNotice(v.Reader); notice != "" {
		out["pilot"] = notice
	}
	if notice := grownNotice(v.Reader); notice != "" {
		out["grown"] = notice
	}
	if len(v.unknown) > 0 {
		out["unknown_parameters"] = v.unknown
	}
	if p.List.Meant != nil {
		out["did_you_mean"] = p.List.Meant.Text
	}
	return json.NewEncoder(b).Encode(out)
}

func (v *visit) writeList(p *page, b *bytes.Buffer) error { return v.streamList(p.List, b) }

// streamList writes a list in one of the formats for which isWhole holds.
func (v *visit) streamList(l *listing.List, w io.Writer) error {
	switch v.format {
	case ".csv":
		return v.files().CSV(w, l)
	case ".ics":
		return v.files().Calendar(w, l, v.SiteName(), v.lastPublished)
	}
	err := v.files().Workbook(w, l)
	if errors.Is(err, spreadsheet.ErrFull) {
		return v.badRequest("downloads.workbook.full", "most", spreadsheet.MaxRows, "address", words.Own(v.Absolute(v.HereAs(".csv")), ""))
	}
	return err
}

// feedPage explains how to follow a list. A browser would show the feed itself as a wall of XML.
func (v *visit) feedPage(list *page) *page {
	var data struct {
		Newest  []words.Link
		Overdue string // the address of the city's other feed
	}
	if city := v.Param("city"); city != "" && (v.path == "/records" || v.path == "/changes") {
		data.Overdue = v.Link("/overdue.atom", "city", city)
	}
	for _, it := range first(v.feedItems(list), listing.PageRows) {
		data.Newest = append(data.Newest, it.Link)
	}
	return &page{Template: "feed", Title: v.Say("pages.follow"), Lede: v.Say("pages.feed.how"),
		Crumbs: []words.Link{{Text: list.Title, Href: v.HereAs("")}}, Data: data}
}

// feedItems puts forks before the items of a list. A fork is no record, so whoever follows a city would never hear of it.
func (v *visit) feedItems(p *page) (items []listing.Item) {
	cities := slices.Concat(v.query["city"], first(v.args, 1))
	if city, _, ok := strings.Cut(v.Param("record"), "/"); ok {
		cities = []string{city}
	}
	if len(cities) == 0 {
		cities = slices.Sorted(maps.Keys(v.Members))
	}
	for _, id := range cities {
		if c := v.Members[id]; c.InDoubt && !v.query.Has("page") {
			m := v.Member(id)
			it := listing.Item{ID: "fork " + c.Origin + " " + c.SettledOn,
				Link: words.Link{Text: v.Say("pages.doubt.title", "city", m.Link.Text), Href: m.Link.Href + "#log"}, Summary: words.Join(" ", m.HeldBy, v.Say("pages.doubt.text"))}
			it.Updated, _ = time.Parse(time.DateOnly, c.DoubtedOn) // The registry may not have recorded it yet.
			items = append(items, it)
		}
	}
	news := slices.Concat(p.InFeed, p.List.Items)
	listing.SortNewestFirst(news, v.lastPublished)
	return append(items, news...)
}

func (v *visit) writeAtom(p *page, b *bytes.Buffer) error {
	var title []words.Phrase // A feed reader lists feeds by title, so the title begins with what sets this one apart.
	for _, f := range v.Filters() {
		title = append(title, f.Text)
	}
	var notices []words.Phrase
	for _, n := range v.Ignored() {
		notices = append(notices, n.Text, n.Meant.Text)
	}
	files := v.files()
	for _, text := range []string{files.Notices.Incomplete, files.Notices.Stale} {
		if text != "" {
			notices = append(notices, words.Plain(strings.TrimSuffix(text, ".")+"."))
		}
	}
	return files.Atom(b, listing.Feed{
		Title: words.Join(" – ", append(title, p.Title, v.SiteName())...), Author: v.SiteName(),
		Hint: words.Join(" ", append(notices, v.Say("pages.about.data.feeds"))...),
		Self: v.HereAs(v.format), Page: v.HereAs(""), Next: p.List.Next,
		Items: v.feedItems(p), LastPublished: v.lastPublished,
	})
}

// grownNotice is the value of the key "grown" in JSON, or "" if the alliance never was a pilot.
func grownNotice(rd *describe.Reader) string {
	if rd.GrownNotice() == nil {
		return ""
	}
	return rd.Register.Root().GrownNotice()
}

// pilotNotice is the value of the key "pilot" in JSON, or "" if the site is no pilot's.
func pilotNotice(rd *describe.Reader) string {
	if rd.Pilot() {
		return root.PilotNotice
	}
	return ""
}
