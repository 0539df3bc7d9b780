package importer

import (
	"cmp"
	"slices"
	"strings"

	"golang.org/x/text/language"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
)

// netherlands is the Dutch Algorithm Register (algoritmes.overheid.nl). Its own downloads and
// single records have the columns of publication standard 1.0 (github.com/MinBZK/Algoritmeregister).
// The daily extract that a third party keeps has fewer columns, in Dutch.
func netherlands() []*register {
	shape := func(file string, reader uint32, needs, tells string) *register {
		return &register{
			file: file, reader: reader, needs: needs, tells: tells,
			language: "nl", country: "NL", source: "nl-algoritmeregister", madeAt: "fetched_at",
			quoted: `title name organisatie organization status impactassessment impacttoetsen impacttoetsen_grouping dpia
				juridische_basis lawful_basis doel goal description_short human_intervention provider publication_category end_date`,
			aliases: nlAliases, isOthers: nlIsOthers, prepare: nlLanguage, identify: nlIdentify, after: nlAfter, translations: nlTranslations,
		}
	}
	const standard = "description_short goal"
	return []*register{
		shape("nl-standard", 2, "organization algorithm_id", standard),
		shape("nl-standard", 3, "organization create_dt", standard),
		shape("nl-standard", 1, "organization", standard),
		shape("nl-extract", 1, "title id|organisatie", "organisatie doel impactassessment"),
	}
}

// nlTitles has the keys for the titles in the register's Excel download, of standards 0.1 to 1.0.
const nlTitles = `name=Naam|organization=Organisatienaam|organization=Organisatie|description_short=Korte omschrijving
category=Thema|category=Beleidsterrein|status=Status|begin_date=Begindatum|end_date=Einddatum|goal=Doel en impact|goal=Doel
contact_email=Contactgegevens|contact_email=E-mailadres van de contactpersoon|website=Link naar publiekspagina
publication_category=Publicatiecategorie|url=Link naar bronregistratie|proportionality=Afwegingen|proportionality=Proportionaliteit
human_intervention=Menselijke tussenkomst|risks=Risicobeheer|risks=Risico's|lawful_basis=Wettelijke basis|lawful_basis=Wettelijke grondslag
lawful_basis_grouping=Verwijzingen wettelijke basis|process_index_url=Link naar verwerkingsregister|impacttoetsen=Impacttoetsen
impacttoetsen=Toelichting op impacttoetsen|dpia=Data Protection Impact Assessment (DPIA)|source_data=Gegevens|source_data=Databronnen
source_data_grouping=Verwijzingen gegevensbronnen|methods_and_models=Technische werking|methods_and_models=Methoden en modellen
provider=Leverancier|publiccode=Link naar broncode|lang=Taal|standard_version=Versie publicatiestandaard|standard_version=Schema
source_id=Bron-ID|tags=Zoektermen|uuid=Landelijk-ID|algorithm_id=Algoritme-ID|algorithm_id=lars|publication_dt=Publicatie datum`

// nlSideways is table.Options.Sideways for the Excel download, which has a sheet for each standard
// and a column for each algorithm. It gives the heads of the CSV download.
func nlSideways(titles []string) []string {
	heads := slices.Clone(titles)
	for pair := range strings.FieldsFuncSeq(nlTitles, func(r rune) bool { return r == '|' || r == '\n' }) {
		key, title, _ := strings.Cut(pair, "=")
		if title == "Impacttoetsen" && slices.Contains(titles, "Organisatienaam") { // standard 1.0
			key += "_grouping"
		}
		if i := slices.Index(titles, title); i >= 0 {
			heads[i] = key
		}
	}
	for _, key := range []string{"name", "organization", "description_short", "standard_version"} {
		if !slices.Contains(heads, key) {
			return nil
		}
	}
	return heads
}

func nlAliases(name string) []string {
	switch {
	case strings.HasSuffix(name, "_grouping"):
		return []string{name + ".title"}
	case name == "publication_dt":
		return []string{"create_dt"}
	case name == "lang":
		return []string{"language"}
	}
	return nil
}

// nlIsOthers tells a table in the Eurocities standard from the register, whose heads it shares. It is
// another's if most rows name a language that the register never writes. If no row says Dutch and
// the register's own ids are missing, it is also another's in a city that is not Dutch.
func nlIsOthers(r *register, t *table.Table, opt Options, isNamed bool) bool {
	var dutch, foreign int
	for _, col := range r.find(t, "lang") {
		for _, row := range t.Rows {
			code := strings.ToLower(row.Cell(col))
			first, _, _ := strings.Cut(strings.ReplaceAll(code, "_", "-"), "-")
			switch _, err := language.ParseBase(first); {
			case slices.Contains([]string{"nld", "nl", "dut", "nederlands"}, first):
				dutch++
			case err == nil && code != "eng" && code != "fry":
				foreign++
			}
		}
	}
	if 2*foreign > len(t.Rows) {
		return true
	}
	isAbroad := opt.Country != "" && opt.Country != r.country && opt.Language != "" && !strings.HasPrefix(opt.Language, r.language)
	hasOnlySharedHeads := r.needs == "organization" && !r.has(t, "lars|publication_category")
	return !isNamed && !opt.Quote && dutch == 0 && isAbroad && hasOnlySharedHeads
}

// nlLanguage takes the language of a row's texts from the register's ISO 639-3 code.
func nlLanguage(r *row) {
	r.lang = cmp.Or(map[string]string{"eng": "en", "fry": "fy"}[strings.ToLower(r.raw("lang"))], "nl")
}

// nlSectors has the register's themes that mean the same as one of our sectors.
var nlSectors = map[string]declarationv1.Sector{
	"Verkeer":            declarationv1.Sector_SECTOR_MOBILITY_DELIVERY,
	"Natuur en milieu":   declarationv1.Sector_SECTOR_ENVIRONMENT,
	"Zorg en gezondheid": declarationv1.Sector_SECTOR_HEALTH,
}

func nlAfter(r *row) {
	for _, theme := range splitAt(r.text("category"), ",;") {
		if sector, ok := nlSectors[theme]; ok && !r.im.opt.Quote && !slices.Contains(r.dep.Sectors, sector) && len(r.dep.Sectors) < len(nlSectors) {
			r.dep.Sectors = append(r.dep.Sectors, sector)
		}
	}
	if code := strings.ToLower(r.raw("lang")); r.lang == "nl" && code != "" && code != "nld" {
		r.note(r.named("lang", mapping.Note), "language", "it is none of NLD, ENG and FRY: the texts are taken as Dutch")
	}
}

func nlIdentify(r *row) (id, nickname string) {
	id = r.peek(mapping.ID)
	if own := r.text("source_id"); id == "" && own != "" {
		id = "bron:" + own // the organisation's own id, in a space of its own
	}
	return id, "nl " + cmp.Or(id, r.peek(mapping.Name))
}

// nlTranslations finds the machine translations that the register serves beside each Dutch record.
func nlTranslations(im *importer) func(*row) bool {
	isDutch := map[string]bool{}
	for i := range im.Table.Rows {
		if r := im.row(i); r.lang == "nl" {
			isDutch[r.peek(mapping.ID)] = true
		}
	}
	delete(isDutch, "")
	return func(r *row) bool { return r.lang != "nl" && isDutch[r.peek(mapping.ID)] }
}
