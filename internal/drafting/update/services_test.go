package update_test

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

var services = lines(
	"Service id,Service name,Description,Life event,Responsible office,Apply online",
	"S1,Births,<p>Register a child.</p>,Birth,Civil registry,https://town.example/birth",
	"S2,Rent support,Help with the rent.,Cash,Social office,http://town.example/rent",
)

func TestServicesFollowTheirRows(t *testing.T) {
	bothWays(t, "", services, func(t *testing.T, c *city) {
		births, rent := c.record("svc/1").Body, c.record("svc/2").Body
		if s := births.GetService(); !proto.Equal(s.GetSummary(), text("en", "Register a child.")) || s.GetLifeEvent() != declarationv1.LifeEvent_LIFE_EVENT_BIRTH ||
			s.GetCompetentBody().GetName() != "Civil registry" || len(s.GetChannels()) != 1 || births.Words != nil {
			t.Errorf("the first row gives %v", births)
		}
		if s := rent.GetService(); s.LifeEvent != nil || s.Channels != nil || len(declaration.Words(rent, "life_event", "url")) != 2 {
			t.Errorf("the second row gives %v, want its category and its link only as words", rent)
		}

		c.byHand("svc/1", declaration.Amend, func(b *declarationv1.Body) { b.GetService().Channels[0].Languages = []string{"nl"} })
		c.wantNotes(c.unchanged(services))
		next := replace(services, "Births", "New births", "/birth", "/child", "Civil registry", "Front desk", "Cash", "Housing", "http://", "https://")
		c.bring(next, "changed Births", "changed Rent support")
		s := c.record("svc/1").Body.GetService()
		if ways := s.GetChannels(); len(ways) != 1 || !strings.HasSuffix(ways[0].GetUrl(), "/child") || ways[0].Languages == nil || s.GetCompetentBody().GetName() != "Front desk" {
			t.Errorf("the first service is %v", s)
		}
		if rent = c.record("svc/2").Body; rent.Words != nil || rent.GetService().LifeEvent == nil || len(rent.GetService().GetChannels()) != 1 {
			t.Errorf("the second service is %v, want codes in place of its words", rent)
		}

		emptied := c.compare(replace(next, "Front desk", "", "https://town.example/child", "", "Help with the rent.", ""))
		c.wantNotes(emptied, "needed New births service.channels")
		c.want(emptied, "changed New births", "changed Rent support")
	})
}

func TestTranslationsFollowTheirCells(t *testing.T) {
	translated := lines("ID,Name,Description,name_nl,Description (Dutch)", "A-1,Bins,Predicts full bins.,Bakken,Voorspelt volle bakken.", "A-2,Lights,Dims them.,Lampen,Dimt ze.")
	bothWays(t, "", translated, func(t *testing.T, c *city) {
		wantSummary := func(langAndValue ...string) {
			t.Helper()
			if got := c.record("dep/1").Body.GetDeployment().GetSummary(); !proto.Equal(got, text(langAndValue...)) {
				t.Errorf("the summary is %v, want %q", got, langAndValue)
			}
		}
		wantSummary("en", "Predicts full bins.", "nl", "Voorspelt volle bakken.")
		c.wantNotes(c.unchanged(translated))

		next := replace(translated, "volle", "lege")
		if r := c.bring(next, "changed Bins"); r.Rows[0].Translations {
			t.Error("the row warns of an outdated translation, although its file has the new one")
		}
		wantSummary("en", "Predicts full bins.", "nl", "Voorspelt lege bakken.")

		emptied := replace(next, "Voorspelt lege bakken.", "")
		c.bring(emptied, "changed Bins")
		c.unchanged(emptied)
		wantSummary("en", "Predicts full bins.")
	})
}

func TestDifferencesShowEachLanguage(t *testing.T) {
	before := lines("ID,Name,Description,Description (Dutch)", "A-1,Bins,Predicts full bins.,Voorspelt volle bakken.", "A-2,Lights,Dims them.,")
	bothWays(t, "", before, func(t *testing.T, c *city) {
		r := c.compare(replace(before, "volle", "lege", "Dims them.,", "Dims them.,Dimt ze."))
		if len(r.Rows) != 2 || len(r.Rows[0].Changes) != 1 {
			t.Fatalf("the differences are %+v", r.Rows)
		}
		if all := r.Rows[0].Changes[0].ByLanguage(); len(all) != 1 || all[0].New.String() != "Voorspelt lege bakken." {
			t.Errorf("a changed translation is told as %+v", all)
		}
		if cells := r.Rows[1].Cells; len(cells) != 1 || cells[0].Value != "Dimt ze." {
			t.Errorf("an added translation is told as %+v", cells)
		}
	})
}
