package address

import (
	"fmt"
	"slices"
	"testing"
)

func FuzzRead(f *testing.F) {
	for text, want := range map[string]string{
		"dep/1": "dep/1@0", " (NL-Dorp/DEP/1@2). ": "nl-dorp/dep/1@2", "nl-dorp/com/1#milestone": "nl-dorp/com/1@0",
		"dorp.example/jp-minato/r/dep/1":                                 "dep/1@0",
		"http://[::1]:80/nl/records/nl-dorp/dep/1/places.csv?revision=3": "nl-dorp/dep/1@3",
		"/en/map?record=nl-dorp%2Fdep%2F1":                               "nl-dorp/dep/1@0",
		"https://a.example/en/cities/nl-dorp/badge.svg":                  "nl-dorp",
		"https://a.example/ja/organisations/%E6%B8%AF.json":              "港",

		"cameras": "", "dorp/dep/1": "", "dep/1@0": "", "dep/1@x": "", "dep/1@": "", "dep/1/2": "", "dep/1.2": "", "/other/r/dep/1": "",
		"https://a.example/cities/nl-dorp/en/about": "",
	} {
		f.Add(text)
		a := Read(text)
		got := a.City + a.Organisation
		if !a.Subject.IsZero() {
			got = fmt.Sprint(a.Key(), "@", a.Revision)
		}
		if got != want {
			f.Errorf("Read(%q) = %q, want %q", text, got, want)
		}
	}
	f.Fuzz(func(t *testing.T, text string) {
		Sites(text)
		if a := Read(text); !a.Subject.IsZero() && Read(a.Key()) != (Address{City: a.City, Subject: a.Subject}) {
			t.Errorf("%q has the key %q, which names something else", text, a.Key())
		}
	})
}

func TestSitesStopBelowAnotherCity(t *testing.T) {
	const host = "https://a.example"
	for page, want := range map[string][]string{
		"/dorp/": {host + "/dorp"}, "/nl/?a=b#c": {host + "/nl", host},
		"/cities/dorp/en/records": {host + "/cities/dorp/en/records", host + "/cities/dorp/en", host + "/cities/dorp"},
	} {
		if got := Sites(host + page); !slices.Equal(got, want) {
			t.Errorf("Sites(%q) = %q, want %q", page, got, want)
		}
	}
}
