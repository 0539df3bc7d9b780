package desk_test

import (
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const services = "Service name;Description;Life event;Responsible office;Apply online;name_nl;Case worker\n" +
	"Register a birth;Register a child.;Birth;Civil registry;https://town.example/birth;Geboorteaangifte;Ann Moss\n" +
	"Rent support;Help with the rent.;Cash;Social office;http://town.example/rent;Huurtoeslag;Bob Reed\n"

func TestDeskPublishesAndUpdatesATableOfServices(t *testing.T) {
	testenv.Variant(t)
	o := startDesk(t, false)
	o.upload("services.csv", services).shows("Services2").lacks("What kind of system").press("Continue").shows("Geboorteaangifte").sign()
	o.ask("show", "svc/2", "--json").exit(t, 0, "IMPORTED_BY_CITY", "Huurtoeslag", "Cash", "Social office")
	o.hides("Moss")
	o.hides("STATUS_IN_USE")

	o.upload("services.csv", services).shows(say("update.same"))
	o.upload("services.csv", edited(services, "the rent.", "rent.")).counts("Changed1Unchanged1").because("Shorter.").sign()
	o.unattended(services+"Burials;Book a grave.;Death;Parks;;Begraven;\n").exit(t, 2, "1 new", "nobody has read")
	o.hides("Burials")
}

func TestDeskCompletesATableOfServices(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.upload("services.csv", services).makeDrafts().finishTable().press("Check and sign").sign()
	o.ask("show", "svc/1", "--json").exit(t, 0, "CITY_OWN", "Geboorteaangifte")

	o = startDesk(t, false)
	rows := edited(services, "http://", "https://")
	o.upload("services.csv", rows).press("Continue").sign()
	o.visit("complete").press("Continue").finishTable().press("Check and sign").sign()
	o.ask("show", "svc/2", "--json").exit(t, 0, "CITY_OWN", "Huurtoeslag")
	o.upload("services.csv", edited(rows, "the rent.", "rent.")).counts("Changed1Unchanged1").because("Shorter.").sign()
}

func TestATranslationGoesOutOnlyByADecision(t *testing.T) {
	testenv.Variant(t)
	const plain = "Name;Description\nBins;Plans rounds.\n"
	const translated = "Name;Description;Description (Dutch)\nBins;Plans rounds.;Plant rondes.\n"

	o := startDesk(t, false)
	o.command(plain, "--mapping", o.allPublic("")).exit(t, 0)
	o.command(translated).exit(t, 0, "“Description (Dutch)” is new")
	o.hides("rondes")
	o.upload("register.csv", translated).shows("stays private").fill("Description (Dutch)", "summary.nl").makeDrafts().because("In Dutch too.").sign()
	o.ask("show", "dep/1", "--json").exit(t, 0, "Plant rondes.")
	o.command(translated).exit(t, 0, "1 unchanged")

	o = startDesk(t, false)
	b := o.upload("register.csv", translated).fill("What kind of system", "algorithm")
	b.fill("Description", "").press("Continue").shows("Columns: 1 of 3")
}
