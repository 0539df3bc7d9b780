package invitees

import (
	"strings"
	"testing"
)

func TestRead(t *testing.T) {
	for name, c := range map[string]struct{ table, want string }{
		"Dutch heads and titles":   {"Gemeente;E-mail;Inwoners\nGemeente 's-Hertogenbosch;a@b.example;1\nSúdwest-Fryslân;c@d.example;2\n", "nl-s-hertogenbosch nl-sudwest-fryslan"},
		"unknown heads":            {"Xq,Zq\na@b.example,Dorp\nc@d.example,Duin\n", "nl-dorp nl-duin"},
		"some ids":                 {"name,mail,id\nBergen,a@b.example,nl-bergen-nh\nBergen,c@d.example,\n", "nl-bergen-nh nl-bergen"},
		"one id twice":             {"name,mail\nBergen,a@b.example\nBergen,c@d.example\n", `row 3, "Bergen": row 2 has the id nl-bergen too`},
		"every bad row":            {"name,mail\nDorp,nobody\n,a@b.example\nDuin,c@d.example\n", "\"nobody\" is no mail address\nrow 3"},
		"a last row of one cell":   {"name,mail\nDorp,a@b.example\nDuin,c@d.example\nVeen,\n", `row 4, "Veen"`},
		"a letter that ids lack":   {"name,mail\nTromsø,a@b.example\nDuin,c@d.example\n", `row 2, "Tromsø": "nl-" is no id`},
		"a person and a town":      {"Naam,Gemeente,mail\nThe officer,Dorp,a@b.example\n", "not clear which column"},
		"mistyped addresses":       {"name,mail\nDorp,a@@b.example\nDuin,c@d..example\nVeen,e@veen\n", "address\nrow 3, \"Duin\": \"c@d..example\" is no mail address\nrow 4"},
		"a column of countries":    {"Xq,Country,mail\nGent,BE,a@b.example\nKöln,Duitsland,c@d.example\nDuin,,e@f.example\nBond,xx,g@h.example\n", "be-gent de-koln nl-duin xx-bond"},
		"an unknown country":       {"name,country,mail\nDorp,zz,a@b.example\nDuin,nl,c@d.example\n", `row 2, "Dorp": "zz" is no country`},
		"an id of no country":      {"name,id,mail\nDorp,zz-dorp,a@b.example\nDuin,nl-duin,c@d.example\n", "zz-dorp begins with no country"},
		"an id of another country": {"name,id,land,mail\nGent,nl-gent,België,a@b.example\nDuin,nl-duin,NL,c@d.example\n", `"nl-gent" does not begin with be`},
		"no heads":                 {"Dorp,a@b.example\nDuin,c@d.example\n", "head"},
	} {
		towns, err := Read([]byte(c.table), Defaults{Country: "NL"})
		got := ""
		for _, town := range towns {
			got += town.City + " "
		}
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s: Read() = %q, want %q", name, got, c.want)
		}
	}
}

func TestACountryForAllRowsMustBeOne(t *testing.T) {
	for country, isOne := range map[string]bool{"zz": false, "uk": false, "": false, "xx": true, "gb": true} {
		if _, err := Read([]byte("name,mail\nDorp,a@b.example\nDuin,c@d.example\n"), Defaults{Country: country}); (err == nil) != isOne {
			t.Errorf("Read() with the country %q = %v, want it taken: %v", country, err, isOne)
		}
	}
}
