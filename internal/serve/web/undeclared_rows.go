package web

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/sighting"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/geo"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// sightingRow is one place in somebody else's list, in words.
type sightingRow struct {
	describe.PlaceRow
	Question words.Phrase // names the organisation
	Seen     words.Phrase
	Answer   words.Phrase // nil if the place raises no question
	Said     words.Phrase // the words of the organisation's notice
	// List is the record that has the place, and Signed the one that answers for it.
	List, Signed words.Link
	// System leads to the declared system, which About introduces.
	System words.Link
	About  words.Phrase
	Map    string // the address of the map around the place

	*index.Sighting
	place                index.Place
	asked                index.Organisation
	list, answer, system *namedRevision
}

// namedRevision is what a row needs of a revision. It holds no body, which may be large.
type namedRevision struct {
	words.Link
	key, leaf string
	text      words.Phrase // of a notice
}

// sightingRows words sightings. It loads each record once, however many rows lead to it.
func sightingRows(ctx context.Context, rd *describe.Reader, all []*index.Sighting) (rows []*sightingRow, err error) {
	const noticeChars = 1000
	loaded := map[int64]*namedRevision{}
	load := func(id int64) *namedRevision {
		if loaded[id] == nil && err == nil {
			rd.View.Release()
			var found []*index.Record
			found, err = rd.View.ByID(ctx, id)
			for _, r := range found {
				text := words.Shorten(rd.Own(r.Body.GetNotice().GetText()), noticeChars)
				loaded[id] = &namedRevision{describe.RecordLink(rd, r), r.Key(), r.Leaf.String(), text}
			}
		}
		return cmp.Or(loaded[id], &namedRevision{})
	}
	for _, s := range all {
		row := &sightingRow{Sighting: s, list: load(s.Listing.ID), answer: &namedRevision{}, system: &namedRevision{}}
		if s.Answer != nil {
			row.answer = load(s.Answer.ID)
		}
		if s.System != nil {
			row.system = load(s.System.ID)
		}
		if err != nil {
			return nil, err
		}
		if row.place, err = rd.View.DescribeSighting(ctx, s); err != nil {
			return nil, err
		}
		if row.asked, err = rd.LookUp(ctx, s.Organisation); err != nil {
			return nil, err
		}
		wordSighting(rd, row)
		rows = append(rows, row)
	}
	return rows, nil
}

func wordSighting(rd *describe.Reader, row *sightingRow) {
	s, name := row.Sighting, describe.OrganisationLink(rd, row.asked).Text
	row.PlaceRow = describe.PlaceRowOf(rd.Language, row.place)
	row.Label = cmp.Or(row.Label, row.list.Text.String())
	row.Seen = rd.Say("undeclared.seen", "observer", rd.CityName(s.Listing.City), "date", rd.Language.Day(s.SeenAt()),
		"operator", rd.Quote(words.Shorten(words.Own(s.Listing.Operator, ""), words.NameChars)))
	if s.Listing.OpenStreetMap {
		row.Seen = words.Join(" ", row.Seen, rd.Say("undeclared.from", "source", words.Plain("OpenStreetMap")))
	} else if s.Listing.Register != "" {
		row.Seen = words.Join(" ", row.Seen, rd.Say("undeclared.from", "source", describe.NameOfRegister(rd.Language, s.Listing.Register)))
	}
	row.List, row.System = words.Link{Text: rd.Say("undeclared.record"), Href: row.list.Href}, row.system.Link
	if !rd.Archived { // An archive would need a page for each of them.
		around := geo.BoxAt(s.Latitude, s.Longitude).Nearby()
		row.Map = rd.Link("/map", "city", cmp.Or(row.member(), s.Listing.City), "bbox", around.String())
	}
	switch {
	case s.Verdict == sighting.Declared:
		row.About = rd.Say("undeclared.declared_in")
	case s.Verdict == sighting.CannotTell && s.System != nil:
		row.About = rd.Say("undeclared.hidden_in")
	case s.System != nil:
		row.About = rd.Say("undeclared.nearest", "distance", distance(rd.Language, s.Metres))
	case s.Verdict == sighting.Undeclared:
		row.About, row.System = rd.Say("undeclared.no_system"), describe.OrganisationLink(rd, row.asked)
	}
	switch state := s.State(); state {
	case "":
		return
	case index.Unanswered:
		row.Answer = rd.Say("undeclared.answer.open")
	case index.DeclaredSince:
		row.Answer = rd.Say("undeclared.since", "date", rd.Language.Day(s.Answer.At))
	default:
		row.Answer = rd.Say("undeclared.answered", "name", name, "date", rd.Language.Day(s.Answer.At), "answer", rd.Say("undeclared.answer."+state))
		row.Said, row.Signed = row.answer.text, words.Link{Text: rd.Say("undeclared.signed"), Href: row.answer.Href}
	}
	row.Question = rd.Say("undeclared.ask", "name", name)
}

// member returns the id of the member that is asked, or "" if the organisation is none.
func (row *sightingRow) member() string {
	if row.asked.Member {
		return row.asked.ID
	}
	return ""
}

// state returns the answer as files have it: empty while there is none.
func (row *sightingRow) state() string {
	if row.Sighting.Answer == nil {
		return ""
	}
	return row.State()
}

// distance words a length that is given in metres.
func distance(l *words.Language, metres float64) words.Phrase {
	if metres < 10_000 {
		return l.Say("pages.map.metres", "length", l.Number(int(math.Round(metres))))
	}
	return l.Say("pages.map.kilometres", "length", l.Number(int(math.Round(metres/1000))))
}

// sightingAddress returns the address of the page that shows only what is listed at one point.
func sightingAddress(rd *describe.Reader, row *sightingRow) string {
	if rd.Archived {
		return row.list.Href
	}
	const margin = 2e-7 // degrees
	b := geo.BoxAt(row.Latitude, row.Longitude).Grown(margin, margin).OnEarth()
	params := []string{"organisation", row.asked.ID, "bbox", fmt.Sprintf("%.7f,%.7f,%.7f,%.7f", b.West, b.South, b.East, b.North)}
	if row.State() == "" {
		params = append(params, "verdict", verdictName(row.Verdict))
	}
	return rd.Link("/undeclared", params...)
}

func verdictName(verdict sighting.Verdict) string {
	for name, is := range sightingVerdicts {
		if is == verdict {
			return name
		}
	}
	return ""
}

const openStreetMapAttribution = "© OpenStreetMap contributors, ODbL"

// credit returns what the licence of the row's source asks for, or "".
func (row *sightingRow) credit() string {
	if row.Listing.OpenStreetMap {
		return openStreetMapAttribution
	}
	return ""
}

// listSightings gives a list its rows, and the counts of all verdicts.
func listSightings(l *listing.List, items []listing.Item, all *index.Sightings) {
	l.Columns = []string{
		"organisation", "organisation_name", "city", "label", "site_id", "latitude", "longitude", "direction", "type", "operator", "verdict",
		"observer", "observer_name", "source", "seen_on", "record", "record_url", "origin", "leaf",
		"answer", "answered_on", "answer_record", "answer_url", "answer_text", "nearest_record", "nearest_url", "nearest_metres", "attribution",
	}
	counts := map[string]int{"others": all.Others}
	for name, verdict := range sightingVerdicts {
		counts[name] = len(all.ByVerdict[verdict])
	}
	l.Items, l.Extra = items, map[string]any{"counts": counts}
}

// sightingItems returns the rows as those of a file.
func sightingItems(v *visit, rows []*sightingRow) (items []listing.Item) {
	for _, row := range rows {
		s, observer := row.Sighting, row.Listing.City
		var answeredOn, kind string
		var metres any
		if s.Answer != nil {
			answeredOn = s.Answer.At.Format(time.DateOnly)
		}
		if s.Listing.Type != 0 {
			kind = strings.TrimPrefix(s.Listing.Type.String(), "DEPLOYMENT_TYPE_")
		}
		if !math.IsInf(s.Metres, 0) {
			metres = int(math.Round(s.Metres))
		}
		items = append(items, listing.Item{
			ID:      fmt.Sprintf("sighting %s %.7f %.7f %q %s %s", s.Listing.Key, s.Latitude, s.Longitude, row.place.ID, s.Organisation, s.State()),
			Link:    words.Link{Text: words.Join(" · ", row.Question, words.Own(row.Label, "")), Href: sightingAddress(v.Reader, row)},
			Summary: words.Join(" · ", row.Seen, row.Answer, words.Plain(row.credit())),
			Updated: s.ChangedAt(),
			Cells: []any{
				s.Organisation, describe.OrganisationName(v.Reader, row.asked).String(), row.member(), row.place.Label, row.place.ID, s.Latitude, s.Longitude,
				listing.Optional(row.place.Direction), kind, s.Listing.Operator, verdictName(s.Verdict),
				observer, v.CityName(observer).String(), s.Listing.Register, s.SeenAt().Format(time.DateOnly),
				s.Listing.Key, v.absoluteOrNone(row.list.Href), v.Members[observer].Origin, row.list.leaf,
				row.state(), answeredOn, row.answer.key, v.absoluteOrNone(row.answer.Href), row.Said.String(),
				row.system.key, v.absoluteOrNone(row.system.Href), metres, row.credit(),
			},
		})
	}
	return items
}
