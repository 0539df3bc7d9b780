package web

import (
	"context"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
)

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
	part, l, err := paginateSlice(v, all, (*index.Sighting).RowKey)
	if err != nil {
		return nil, err
	}
	rows, err := v.sightingRows(ctx, part)
	f := &features{total: l.Total, next: l.Next}
	for _, row := range rows {
		f.addPoint(point{row.Latitude, row.Longitude}, seenProperties{
			Label: row.Label, URL: v.Absolute(v.sightingAddress(row)), Organisation: row.Organisation,
			Observer: v.cityName(row.Listing.City).String(), SeenOn: row.SeenAt().Format(time.DateOnly),
			Answer: row.state(), AnswerText: row.Answer.String(), Direction: row.place.Direction, Attribution: row.credit(),
		})
	}
	return &page{List: l, Data: f}, err
}
