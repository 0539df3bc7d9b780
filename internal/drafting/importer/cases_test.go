package importer_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// tableCase is an invented file in the shape of a real one, with what is right for it.
type tableCase struct {
	File, Language, Country, Format string

	Units      *int
	SiteCount  *int     `json:"site_count"`
	PointCount *int     `json:"point_count"`
	Sites      [][3]any // a pattern of the label, latitude, longitude
	Metres     float64
	NoLabel    string `json:"no_label"`
	Systems    []struct {
		Name, Status, Party string
		NameHas             string `json:"name_has"`
		StartsOn            string `json:"starts_on"`
		NoParty             string `json:"no_party"`
	}
	Retention      string
	Holds, Parties []string
	Says           []string // patterns in the report
	Refuses        string
	OrRefuses      string `json:"or_refuses"`
}

func TestTablesAsPeopleSaveThem(t *testing.T) {
	testenv.Variant(t)
	read := func(name string) []byte {
		data, err := os.ReadFile(filepath.Join("testdata", "tables", name))
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	var cases []tableCase
	dec := json.NewDecoder(bytes.NewReader(read("expected.json")))
	dec.DisallowUnknownFields()
	if err := dec.Decode(&cases); err != nil || len(cases) == 0 {
		t.Fatalf("%d cases, %v", len(cases), err)
	}
	for _, c := range cases {
		t.Run(c.File, func(t *testing.T) {
			opt := importer.Options{Language: c.Language, Country: c.Country, Accountable: "Test City"}
			if c.Systems == nil {
				opt.As = "cams"
			}
			format, data := cmp.Or(c.Format, importer.Table), read(c.File)
			_, _, err := importer.Import(format, bytes.NewReader(data), opt)
			cause := cmp.Or(c.Refuses, c.OrRefuses)
			asked, isAsked := errors.AsType[*importer.QuestionsError](err)
			if isAsked && cause == "" && asked.Questions[0].Setting == mapping.Encoding { // The first offer must be right.
				opt.Encoding = asked.Questions[0].Readings[0].Value
				_, _, err = importer.Import(format, bytes.NewReader(data), opt)
			}
			switch {
			case err != nil && cause != "" && matches(cause, err.Error()):
				return
			case err != nil || c.Refuses != "":
				t.Fatalf("error %v, want %q", err, cause)
			}
			drafts, rep := importTwice(t, format, data, opt)
			c.checkPlaces(t, drafts)
			c.checkSystems(t, drafts)
			for _, pattern := range c.Says {
				if said := strings.ToLower(fmt.Sprintf("%+v", rep)); !matches("(?i)"+pattern, said) {
					t.Errorf("the report does not say %s: %s", pattern, said)
				}
			}
		})
	}
}

func matches(pattern, text string) bool { return regexp.MustCompile(pattern).MatchString(text) }

func (c tableCase) checkPlaces(t *testing.T, drafts []*draft.Draft) {
	var sites []*declarationv1.Site
	units, points := 0, 0
	for _, d := range drafts {
		units += int(d.Body.GetDeployment().GetUnits())
		sites = append(sites, d.Body.GetDeployment().GetSites()...)
	}
	for _, s := range sites {
		if s.Point != nil {
			points++
		}
		if c.NoLabel != "" && matches(c.NoLabel, s.GetLabel()) {
			t.Errorf("the label %q matches %s", s.GetLabel(), c.NoLabel)
		}
	}
	compare(t, []counted{
		{"units", units, *cmp.Or(c.Units, &units)},
		{"sites", len(sites), *cmp.Or(c.SiteCount, new(len(sites)))},
		{"points", points, *cmp.Or(c.PointCount, &points)},
	})
	for _, want := range c.Sites {
		if !slices.ContainsFunc(sites, func(s *declarationv1.Site) bool {
			lat, hasPoint := want[1].(float64)
			lon, _ := want[2].(float64)
			north, east := float64(s.GetPoint().GetLatitudeE7())/1e7-lat, float64(s.GetPoint().GetLongitudeE7())/1e7-lon
			isNear := 111_320*math.Hypot(north, east*math.Cos(lat*math.Pi/180)) <= cmp.Or(c.Metres, 1)
			return matches(want[0].(string), s.GetLabel()) && hasPoint == (s.Point != nil) && isNear
		}) {
			t.Errorf("no site %v among %v", want, sites)
		}
	}
}

func (c tableCase) checkSystems(t *testing.T, drafts []*draft.Draft) {
	if n := count(drafts, func(*declarationv1.Deployment) bool { return true }); c.Systems != nil && n != len(c.Systems) {
		t.Errorf("%d systems, want %d", n, len(c.Systems))
	}
	var text string
	for _, d := range drafts {
		text += string(formatted(t, d))
	}
	for _, want := range c.Systems {
		if count(drafts, func(d *declarationv1.Deployment) bool {
			name, parties := d.GetName().GetTexts()[0].GetValue(), fmt.Sprint(d.GetParties())
			return cmp.Or(want.Name, name) == name && strings.Contains(name, want.NameHas) && matches(want.Status, d.GetStatus().String()) &&
				cmp.Or(want.StartsOn, d.GetStartsOn()) == d.GetStartsOn() &&
				strings.Contains(parties, want.Party) && (want.NoParty == "" || !strings.Contains(parties, want.NoParty))
		}) == 0 {
			t.Errorf("no system %+v in %s", want, text)
		}
	}
	if c.Retention != "" && !matches(`"duration":"(`+c.Retention+`)"`, text) {
		t.Errorf("no retention of %s in %s", c.Retention, text)
	}
	for _, word := range append(c.Holds, c.Parties...) {
		if !strings.Contains(text, word) {
			t.Errorf("the drafts lack %q: %s", word, text)
		}
	}
}
