package desk

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// seenPlace is a place in somebody else's list. The links that answer it carry it as JSON, so the
// draft has the place that the officer saw, whatever the node lists by then.
type seenPlace struct {
	Record    string  `json:"record"` // the list, such as "nl-stadskrant/dep/3"
	ID        string  `json:"site_id,omitempty"`
	Label     string  `json:"label,omitempty"`
	Latitude  float64 `json:"latitude"`
	Longitude float64 `json:"longitude"`
}

// sightingList is a page of the node's /undeclared.json.
type sightingList struct {
	Total int    `json:"total"`
	Next  string `json:"next"`
	Rows  []struct {
		seenPlace
		Type     string `json:"type"`
		Observer string `json:"observer_name"`
		SeenOn   string `json:"seen_on"`
	} `json:"rows"`
}

// openSightings asks the node for a page of the sightings that the city has not answered. The list
// is the node's word and is not verified: it only prompts the officer, who checks the draft.
func (v *visit) openSightings(page int) (*sightingList, error) {
	const patience, maxBytes = 5 * time.Second, 4 << 20
	ctx, cancel := context.WithTimeout(v.R.Context(), patience)
	defer cancel()
	node, err := client.NewWeb(v.desk.opts.Workspace.Node, client.HTTPOptions{Tries: 1})
	if err != nil {
		return nil, err
	}
	defer node.Close()
	query := url.Values{"city": {v.CityID()}, "answer": {"open"}, "page": {strconv.Itoa(page)}}
	if page > 1 {
		query.Set("seen", v.R.FormValue("seen"))
	}
	data, err := node.Get(ctx, v.Tag()+"/undeclared.json?"+query.Encode(), maxBytes)
	if err != nil {
		return nil, err
	}
	list := &sightingList{}
	if err := json.Unmarshal(data, list); err != nil {
		return nil, fmt.Errorf("reading the node's list of sightings: %w", err)
	}
	return list, nil
}

// undeclaredPage is the data of templates/undeclared.html.
type undeclaredPage struct {
	Sightings []sighting
	Next      string
	Unknown   error // why there is no list
}

// sighting is a row of that page.
type sighting struct {
	Name, Position words.Phrase
	Seen           link // to the observer's record
	Map            string
	Answers        []link
}

// undeclared lists what others have seen and the city has not declared, with the ways to answer.
func (v *visit) undeclared() error {
	v.city(whileWriting) // The city's id may be known only from its node.
	number, err := strconv.Atoi(cmp.Or(v.R.FormValue("page"), "1"))
	if err != nil || number < 1 {
		return frame.ErrNotFound
	}
	list, err := v.openSightings(number)
	if err != nil {
		return v.show(http.StatusOK, "undeclared", v.Say("undeclared.name"), undeclaredPage{Unknown: err})
	}
	var p undeclaredPage
	if next, err := url.Parse(list.Next); err == nil && list.Next != "" {
		p.Next = v.Link("/undeclared", "page", next.Query().Get("page"), "seen", next.Query().Get("seen"))
	}
	for _, row := range list.Rows {
		s, err := v.sighting(row.seenPlace, row.Type)
		if err != nil {
			return err
		}
		s.Seen.Text = v.Say("sighting.seen", "observer", words.Own(row.Observer, ""), "date", v.Date(row.SeenOn))
		p.Sightings = append(p.Sightings, s)
	}
	return v.show(http.StatusOK, "undeclared", v.Say("sighting.open", "n", list.Total), p)
}

// sighting returns the row of a place whose system has a type such as CAMERA_SYSTEM.
func (v *visit) sighting(p seenPlace, systemType string) (sighting, error) {
	const margin = 0.002 // degrees around the place, a few streets
	seen, err := json.Marshal(p)
	if err != nil {
		return sighting{}, err
	}
	box := fmt.Sprintf("%.5f,%.5f,%.5f,%.5f",
		max(p.Longitude-margin, -180), max(p.Latitude-margin, -90),
		min(p.Longitude+margin, 180), min(p.Latitude+margin, 90))
	position := fmt.Sprintf("%.5f, %.5f", p.Latitude, p.Longitude)
	s := sighting{
		Name: words.Own(cmp.Or(p.Label, position), ""),
		Seen: link{Href: v.Public("/records/" + p.Record)},
		Map:  v.Public("/map?bbox=" + box),
	}
	if p.Label != "" {
		s.Position = words.Own(position, "")
	}
	system := "/new/camera"
	if systemType == "SENSOR_NETWORK" {
		system = "/new/sensor"
	}
	s.Answers = []link{{v.Say("sighting.declare"), v.Link(system, "seen", string(seen))}}
	for _, ground := range []declarationv1.SightingGround{
		declarationv1.SightingGround_SIGHTING_GROUND_NOT_OURS,
		declarationv1.SightingGround_SIGHTING_GROUND_REMOVED,
	} {
		to := v.Link("/new/sighting", "seen", string(seen), "ground", ground.String())
		s.Answers = append(s.Answers, link{words.Plain(words.Capital(v.Enum(ground))), to})
	}
	return s, nil
}

// startFromSighting puts the place of a link into a new draft: as the site of a system, or as what
// a notice answers. It leaves every other draft alone.
func (f *file) startFromSighting(seen, ground string) error {
	notice := f.Batch.Drafts[0].Body.GetNotice()
	answers := notice.GetType() == declarationv1.NoticeType_NOTICE_TYPE_SIGHTING
	if !answers && (seen == "" || f.Batch.System() == nil) {
		return nil
	}
	var p seenPlace
	if json.Unmarshal([]byte(seen), &p) != nil || math.Abs(p.Latitude) > 90 || math.Abs(p.Longitude) > 180 {
		return frame.ErrNotFound
	}
	observer, subject, _ := strings.Cut(p.Record, "/")
	if _, err := declaration.ParseSubject(subject); err != nil {
		return frame.ErrNotFound
	}
	point := &declarationv1.Point{
		LatitudeE7:  new(int32(math.Round(p.Latitude * 1e7))),
		LongitudeE7: new(int32(math.Round(p.Longitude * 1e7))),
	}
	if !answers { // The id stays behind: it is the observer's, and a site's id is its owner's.
		_, err := f.Batch.PutPlaces(f.name, []*declarationv1.Site{{Point: point, Label: said(p.Label)}}, nil, 1, true)
		return err
	}
	notice.Sighting = &declarationv1.Sighting{City: &observer, Subject: &subject, Id: said(p.ID), Point: point}
	if n := declarationv1.SightingGround_value[ground]; n != 0 {
		notice.Sighting.Ground = declarationv1.SightingGround(n).Enum()
	}
	return nil
}

// said returns a text as an optional field, which is absent if the text is empty.
func said(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}
