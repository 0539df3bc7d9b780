package web

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/sighting"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/geo"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// The values of the parameters answer and verdict, in the order of the page.
var (
	sightingStates   = []string{index.Unanswered, index.NotOurs, index.Removed, index.DeclaredSince}
	sightingVerdicts = map[string]sighting.Verdict{"undeclared": sighting.Undeclared, "declared": sighting.Declared, "cannot_tell": sighting.CannotTell}
)

// undeclaredPage asks organisations about the places that others attribute to them.
type undeclaredPage struct {
	Rows              []*sightingRow
	Answers, Verdicts []listing.Choice
	Nothing           words.Phrase // says why there are no rows
	Unplaced          int
	How               words.Phrase
	Map               string // the address of the map that has the layer, or ""
}

// Undeclared leads to the sightings of a member or another organisation, or of all if the id is
// empty. It is nil where there is nothing to compare.
func (v *visit) Undeclared(id string) *words.Link {
	id = cmp.Or(v.compared.Members[id], id)
	l := &words.Link{Text: v.Say("undeclared.name")}
	switch _, isMember := v.Members[id]; {
	case id == "" && len(v.compared.Organisations) > 0:
		l.Href = v.Link("/undeclared")
	case !v.compared.Organisations[id]:
		return nil
	case isMember:
		l.Href = v.Link("/undeclared", "city", id)
	default:
		l.Href = v.Link("/undeclared", "organisation", id)
	}
	return l
}

// Credit returns the credit that OpenStreetMap's licence asks for, or nil if no place is from there.
func (v *visit) Credit() *words.Link {
	if !v.compared.OpenStreetMap {
		return nil
	}
	return &words.Link{Text: v.Say("undeclared.credit"), Href: sighting.OpenStreetMap}
}

func (v *visit) undeclared(ctx context.Context) (*page, error) {
	asked, err := v.askedOrganisation(ctx)
	if err != nil {
		return nil, err
	}
	all, err := v.View.Sightings(ctx, asked.ID)
	if err != nil {
		return nil, err
	}
	chosen, err := v.chooseSightings(all)
	if err != nil {
		return nil, err
	}
	if v.format == ".geojson" {
		return v.sightingLayer(ctx, chosen)
	}
	if v.format == ".atom" { // A feed is cut at its end, and must hold the news.
		chosen = slices.Clone(chosen)
		slices.SortStableFunc(chosen, func(a, b *index.Sighting) int { return b.ChangedAt().Compare(a.ChangedAt()) })
	}
	data := &undeclaredPage{Unplaced: all.Unplaced, How: v.Say("undeclared.how", "distance", distance(v.Language, sighting.Near))}
	inOrder := listing.InMemory(chosen, (*index.Sighting).RowKey)
	items, l, err := listing.Rows(v.part(), listing.Told(inOrder, func(some []*index.Sighting) (_ []listing.Item, err error) {
		data.Rows, err = sightingRows(ctx, v.Reader, some) // A page takes one call.
		return sightingItems(v, data.Rows), err
	}))
	if err != nil {
		return nil, err
	}
	listSightings(l, items, all)
	p := &page{Template: "undeclared", Title: v.Say("undeclared.name"), Lede: v.Say("undeclared.lede"), List: l, Data: data}
	if verdict := v.Param("verdict"); verdict != "" && verdict != "undeclared" {
		p.Title, p.Lede, data.Unplaced = v.Say("undeclared.verdict."+verdict), v.Say("undeclared.lede."+verdict), 0
	}
	if asked.ID != "" {
		p.Title = v.Say("pages.pair", "name", describe.OrganisationLink(v.Reader, asked).Text, "value", p.Title)
	}
	switch {
	case v.Undeclared(asked.ID) != nil:
		data.Nothing = v.Say("undeclared.empty")
		data.Answers, data.Verdicts = v.sightingCounts(all)
		if asked.Member {
			data.Map = v.Link("/map", "city", asked.ID)
		} else if v.Lone() {
			data.Map = v.Link("/map")
		}
	case asked.ID != "":
		p.Lede, data.Nothing = nil, v.Say("undeclared.nothing.for", "name", describe.OrganisationLink(v.Reader, asked).Text)
	default:
		p.Lede, data.Nothing = nil, v.Say("undeclared.nothing")
	}
	return p, nil
}

// askedOrganisation returns the one organisation that the address names, if any.
func (v *visit) askedOrganisation(ctx context.Context) (index.Organisation, error) {
	if err := v.checkCities(v.query["city"]...); err != nil {
		return index.Organisation{}, err
	}
	ids := slices.Compact(slices.Concat(v.query["city"], v.query["organisation"]))
	switch len(ids) {
	case 0:
		return index.Organisation{}, nil
	case 1:
		o, err := v.LookUp(ctx, ids[0])
		if member := v.compared.Members[o.ID]; member != "" && err == nil { // It is the name that copies give a member.
			return v.LookUp(ctx, member)
		}
		return o, err
	}
	return index.Organisation{}, v.badRequest("search.error.several", "name", "city, organisation")
}

// chooseSightings applies the parameters answer, verdict and bbox.
func (v *visit) chooseSightings(all *index.Sightings) ([]*index.Sighting, error) {
	for _, name := range []string{"answer", "verdict", "bbox"} {
		if len(v.query[name]) > 1 {
			return nil, v.badRequest("search.error.several", "name", name)
		}
	}
	state, name := v.Param("answer"), v.Param("verdict")
	verdict, isVerdict := sightingVerdicts[name]
	view, isBox := geo.ParseBox(v.Param("bbox"))
	switch {
	case state != "" && !slices.Contains(sightingStates, state):
		return nil, v.badValue("answer", state, sightingStates...)
	case name != "" && !isVerdict:
		return nil, v.badValue("verdict", name, "undeclared", "declared", "cannot_tell")
	case v.query.Has("bbox") && !isBox:
		return nil, v.badValue("bbox", v.Param("bbox"))
	}
	chosen := all.Questions
	switch {
	case state != "":
		chosen = all.ByState[state]
	case isVerdict:
		chosen = all.ByVerdict[verdict]
	case v.format == ".geojson": // What has been declared since is on the map already.
		chosen = all.ByVerdict[sighting.Undeclared]
	}
	if !isBox && (state == "" || !isVerdict) {
		return chosen, nil
	}
	return slices.DeleteFunc(slices.Clone(chosen), func(s *index.Sighting) bool {
		east := s.Longitude
		if east < view.West { // The box may cross the date line.
			east += 360
		}
		isOutside := east > view.East || s.Latitude < view.South || s.Latitude > view.North
		return isVerdict && s.Verdict != verdict || isBox && isOutside
	}), nil
}

// sightingCounts leads to the sightings with each answer, and to those with each verdict.
func (v *visit) sightingCounts(all *index.Sightings) (answers, verdicts []listing.Choice) {
	count := func(id, name, value string, n int) listing.Choice {
		c := listing.Choice{Link: words.Link{Text: v.Say(id)}, Count: v.Number(n), Chosen: value != "" && v.Param(name) == value}
		if n > 0 && value != "" {
			c.Href = v.Here("answer", "", "verdict", "", "bbox", "", "page", "", name, value)
		}
		return c
	}
	for _, state := range sightingStates {
		answers = append(answers, count("undeclared.answer."+state, "answer", state, len(all.ByState[state])))
	}
	return answers, []listing.Choice{
		count("undeclared.name", "verdict", "undeclared", len(all.ByVerdict[sighting.Undeclared])),
		count("undeclared.verdict.declared", "verdict", "declared", len(all.ByVerdict[sighting.Declared])),
		count("undeclared.verdict.cannot_tell", "verdict", "cannot_tell", len(all.ByVerdict[sighting.CannotTell])),
		count("undeclared.verdict.others", "verdict", "", all.Others),
	}
}

// seenProperties are those of a point in the map's layer of sightings.
type seenProperties struct {
	Label        string `json:"label"`
	URL          string `json:"url"`
	Organisation string `json:"organisation"`
	Observer     string `json:"observer"`
	SeenOn       string `json:"seen_on"`
	Answer       string `json:"answer"`
	AnswerText   string `json:"answer_text"`
	Direction    *int   `json:"direction,omitempty"`
	Attribution  string `json:"attribution,omitempty"`
}

// sightingLayer returns sightings as GeoJSON.
func (v *visit) sightingLayer(ctx context.Context, all []*index.Sighting) (*page, error) {
	part, l, err := listing.Take(v.part(), all, (*index.Sighting).RowKey)
	if err != nil {
		return nil, err
	}
	rows, err := sightingRows(ctx, v.Reader, part)
	f := &geo.Features{Total: l.Total, Next: l.Next}
	for _, row := range rows {
		f.AddPoint(geo.OnEarth(row.Latitude, row.Longitude), seenProperties{
			Label: row.Label, URL: v.Absolute(sightingAddress(v.Reader, row)), Organisation: row.Organisation,
			Observer: v.CityName(row.Listing.City).String(), SeenOn: row.SeenAt().Format(time.DateOnly),
			Answer: row.state(), AnswerText: row.Answer.String(), Direction: row.place.Direction, Attribution: row.credit(),
		})
	}
	return &page{List: l, Data: f}, err
}
