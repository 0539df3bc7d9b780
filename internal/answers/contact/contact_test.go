package contact_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/contact"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

const city = "nl-kanaalstad"

// indexOf returns the index of a log with records, each a kind and a body. The kind "copy" is another body's system.
func indexOf(t *testing.T, records []string) *index.Index {
	a := alliancetest.NewInternet(t)
	log, numbers := a.Logs[city], map[string]int{}
	for i, r := range records {
		kind, text, _ := strings.Cut(r, " ")
		body, provenance := &declarationv1.Body{}, declaration.CityOwn
		if err := prototext.Unmarshal(fmt.Appendf(nil, `nonce: "%16d" %s`, i, text), body); err != nil {
			t.Fatal(err)
		}
		if kind == "copy" {
			kind, provenance = "dep", declaration.ImportedByOthers
		}
		numbers[kind]++
		log.State(fmt.Sprint(kind, "/", numbers[kind]), declaration.Publish, body, "officer-1", func(s *declaration.Statement) { s.Provenance = provenance })
	}
	a.Beat(time.Minute)
	x := index.Open(t.TempDir(), index.Options{Now: func() time.Time { return a.Now }})
	t.Cleanup(func() { _ = x.Close() })
	head, err := log.Checkpoint(t.Context())
	if err == nil {
		err = x.Update(t.Context(), []index.Log{{City: city, Roster: a.Roster, Source: log, Checkpoint: head}})
	}
	if err != nil {
		t.Fatal(err)
	}
	return x
}

func TestAddressAndLanguageComeFromTheFirstThatHasOne(t *testing.T) {
	system := func(language, party string) string {
		return fmt.Sprintf(`language: %q deployment {parties {name: "Office" %s}}`, language, party)
	}
	office := func(language, mail string) string {
		return "dep " + system(language, fmt.Sprintf("role: PARTY_ROLE_ACCOUNTABLE contact: %q", mail))
	}
	member := func(fields string) string { return `mem language: "en" member {id: "` + city + `" ` + fields + `}` }
	const use = `use language: "es" data_use {rights {contact: "privacy@town.example"}}`
	all := []string{member(`contact: "hall@town.example" languages: "tlh" languages: "ko-KR"`), office("nl", "open@town.example")}
	for name, c := range map[string]struct {
		records []string
		invited contact.Invitation
		want    string
	}{
		"nothing is known":            {want: "[] false en"},
		"the invitation comes first":  {all, contact.Invitation{Mail: []string{"clerk@town.example"}, Language: "fr"}, "[clerk@town.example] true fr"},
		"then the record of the city": {records: all, want: "[hall@town.example] false ko"},
		"a telephone is no address":   {records: []string{member(`contact: "+31 20 555 0100"`), office("nl", "open@town.example"), office("nl", "")}, want: "[open@town.example] false nl"},
		"most records decide": {
			records: []string{office("nl", "open@town.example"), office("nl", "open@town.example"), office("fr", "port@town.example")},
			want:    "[open@town.example] false nl",
		},
		"an office comes before rights": {records: []string{office("de", "open@town.example"), use, use}, want: "[open@town.example] false es"},
		"rights will do":                {records: []string{use}, want: "[privacy@town.example] false es"},
		"other bodies are not the city": {records: []string{
			"dep " + system("en", `role: PARTY_ROLE_VENDOR contact: "sales@vendor.example"`),
			"dep " + system("en", `role: PARTY_ROLE_ACCOUNTABLE member_id: "jp-minato" contact: "hall@minato.example"`),
			"copy " + system("en", `role: PARTY_ROLE_ACCOUNTABLE contact: "desk@police.example"`),
		}, want: "[] false en"},
	} {
		err := indexOf(t, c.records).Read(t.Context(), "", func(v *index.View) error {
			cities, err := v.CitiesByID(t.Context())
			if err != nil {
				return err
			}
			found, err := contact.Of(t.Context(), v, cities[city], c.invited)
			if err != nil {
				return err
			}
			if got := fmt.Sprint(found.Mail, " ", found.IsInvited, " ", found.Language.Tag()); got != c.want {
				t.Errorf("%s: Of = %s, want %s", name, got, c.want)
			}
			return nil
		})
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
