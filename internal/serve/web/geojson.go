package web

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"math"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/geo"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/serve/manners"
)

func (v *visit) writeGeoJSON(p *page, b *bytes.Buffer) error {
	f := p.Data.(*geo.Features)
	head := struct {
		Type    string              `json:"type"`
		AsOf    string              `json:"as_of"`
		Total   int                 `json:"total"`
		Next    string              `json:"next,omitempty"`
		Unknown []manners.Parameter `json:"unknown_parameters,omitempty"`
		Pilot   string              `json:"pilot,omitempty"`
		listing.Notices
	}{"FeatureCollection", v.Day, f.Total, "", v.unknown, pilotNotice(v.Reader), v.files().Notices}
	if f.Next != "" {
		head.Next = v.Absolute(f.Next)
	}
	members, err := json.Marshal(head)
	if err != nil {
		return err
	}
	all, err := f.Encode()
	b.Write(members[:len(members)-1]) // The object stays open.
	b.WriteString(`,"features":`)
	b.Write(all)
	b.WriteString("}\n")
	return err
}

// maxZoom is the closest view. At zoom 0 the earth is 512 pixels wide, and each step doubles it.
const maxZoom = 24

// zoom returns the parameter of that name, or 0.
func (v *visit) zoom() (float64, error) {
	zoom, err := strconv.ParseFloat(cmp.Or(v.Param("zoom"), "0"), 64)
	if err != nil || math.IsNaN(zoom) || zoom < 0 || zoom > maxZoom {
		return 0, v.badValue("zoom", v.Param("zoom"), "0–"+strconv.Itoa(maxZoom))
	}
	return zoom, nil
}

// isLongFile reports whether the answer may take long to write. One view of a map never does.
func (v *visit) isLongFile() bool {
	return formats[v.format].rows >= listing.FileRows && (v.format != ".geojson" || !v.query.Has("zoom"))
}

// placeProperties are those of a place in /map.geojson.
type placeProperties struct {
	Record       string `json:"record"`
	Name         string `json:"name"`
	URL          string `json:"url"`
	Label        string `json:"label"`
	Identifiable string `json:"identifiable"`
	Copied       bool   `json:"copied"`
	Organisation string `json:"organisation"`
	Direction    *int   `json:"direction,omitempty"`
	Units        *int   `json:"units,omitempty"`
	Precision    string `json:"precision,omitempty"`
	Mobile       bool   `json:"mobile,omitempty"`
	SiteID       string `json:"site_id,omitempty"`
	Found        bool   `json:"found,omitempty"`
}

// allFeatures answers /map.geojson without a zoom: every place, in parts.
func allFeatures(ctx context.Context, rd *describe.Reader, part listing.Part, sites index.SiteSet) (*page, error) {
	shown, l, err := listing.Fetch(part, sitesIn(part, sites))
	if err != nil {
		return nil, err
	}
	f := &geo.Features{Total: l.Total, Next: l.Next}
	return &page{List: l, Data: f}, addPlaces(ctx, rd, f, shown, part.Absolute)
}

// addPlaces adds a feature for each site.
func addPlaces(ctx context.Context, rd *describe.Reader, f *geo.Features, sites []index.Site, absolute func(string) string) error {
	places, err := rd.View.Describe(ctx, sites)
	if err != nil {
		return err
	}
	var properties placeProperties
	for i, s := range sites {
		if i == 0 || s.SiteList != sites[i-1].SiteList {
			r, err := rd.View.Heading(ctx, s.Key, -1)
			if err != nil {
				return err
			}
			to := describe.RecordLink(rd, r)
			properties = placeProperties{
				Record:       s.Key,
				Name:         strings.Map(words.Inert, to.Text.String()),
				URL:          absolute(to.Href),
				Identifiable: geo.Identifies(s.SiteList),
				Copied:       r.Provenance == declaration.ImportedByOthers,
				Organisation: strings.Map(words.Inert, describe.Owner(rd, r).String()),
				Found:        s.Found,
			}
		}
		p := places[i]
		properties.Label, properties.SiteID = strings.Map(words.Inert, p.Label), strings.Map(words.Inert, p.ID)
		properties.Direction, properties.Units = p.Direction, p.Units
		properties.Precision, properties.Mobile = p.Precision, p.Mobile
		f.AddPlace(s, p.Area(), properties)
	}
	return nil
}
