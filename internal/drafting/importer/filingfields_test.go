package importer_test

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const processingRegister = `Naam verwerking;Verwerkingsverantwoordelijke;Afdeling;Postadres;Verwerker;Categorieën betrokkenen;Ontvangers;Doorgifte derde landen;Beveiligingsmaatregelen;Publicatiecategorie
Parkeren;Gemeente Kanaalstad;Verkeer;Postbus 1, Kanaalstad;Bezem BV;vergunninghouders;Geen;Verenigde Staten;sloten op de kast;Hoog
`

const koreanList = `번호,관리기관명,소재지도로명주소,소재지지번주소,설치목적구분,카메라대수,카메라화소수,촬영방면정보,보관일수,설치연월,관리기관전화번호,WGS84위도,WGS84경도,데이터기준일자
1,해솔시,가람로 74,가람동 5-1,다목적,3,200,360도 전방면,30,2018-09,051-000-0000,35.1034675,129.0339846,2022-06-08
2,해솔시,,누리동 7,생활방범,1,0,,0,,051-000-0000,35.1049256,129.0287177,2022-06-08
`

const dutchRow = `name,organization,description_short,goal,category,proportionality,lawful_basis,methods_and_models,publication_category
Veger,Gemeente Kanaalstad,Plant de route.,Minder ritten.,Verkeer,Het weegt op.,Wegenwet,Een zoekboom.,Hoog-risico AI-systeem
`

func wantMessage(t *testing.T, got, want proto.Message, text string) {
	t.Helper()
	if err := protojson.Unmarshal([]byte(text), want); err != nil {
		t.Fatal(err)
	}
	if !proto.Equal(got, want) {
		t.Errorf("got %s, want %s", protojson.Format(got), protojson.Format(want))
	}
}

func TestAProcessingRegisterFillsTheFieldsForFilings(t *testing.T) {
	drafts, _ := importTwice(t, importer.Table, []byte(processingRegister), importer.Options{Language: "nl", Country: "NL", Accountable: "Gemeente Kanaalstad",
		Mapping: &mapping.Mapping{Rows: mapping.Systems}})
	wantMessage(t, drafts[1].Body.GetDataUse(), &declarationv1.DataUse{}, `{
		"name": {"texts": [{"lang": "nl", "value": "Parkeren"}]},
		"subjects": [{"scheme": "SCHEME_DPV_DATA_SUBJECT", "code": "other", "other": {"texts": [{"lang": "nl", "value": "vergunninghouders"}]}}],
		"safeguards": [{"scheme": "SCHEME_DPV_MEASURE", "code": "other", "other": {"texts": [{"lang": "nl", "value": "sloten op de kast"}]}}],
		"storage": [{"country": "US"}],
		"no_recipients": true,
		"parties": [
			{"name": "Gemeente Kanaalstad", "role": "PARTY_ROLE_DATA_CONTROLLER", "country": "NL", "department": "Verkeer", "address": "Postbus 1, Kanaalstad"},
			{"name": "Bezem BV", "role": "PARTY_ROLE_DATA_PROCESSOR"}]}`)
	if d := drafts[0].Body.GetDeployment(); d.GetImpactClass() != declarationv1.ImpactClass_IMPACT_CLASS_HIGH || d.LegalClass != nil {
		t.Errorf("a high impact gives %v and the legal class %v, want none", d.GetImpactClass(), d.GetLegalClass())
	}
}

func TestAKoreanListKeepsEachRowsDetails(t *testing.T) {
	testenv.Variant(t)
	opt := importer.Options{As: "cctv", Language: "ko", Country: "KR", Accountable: "해솔시"}
	const first = `{"label": "가람로 74", "point": {"latitude_e7": 351034675, "longitude_e7": 1290339846}, "units": 3, "address": "가람로 74",
		"lot_address": "가람동 5-1", "purpose": "다목적", "pixels": 2000000, "view": "360도 전방면", "kept_for": "P30D",
		"installed_on": "2018-09", "contact": "051-000-0000", "as_of": "2022-06-08"}`
	drafts, report := importTwice(t, importer.Table, []byte(koreanList), opt)
	sites := drafts[0].Body.GetDeployment().GetSites()
	wantMessage(t, sites[0], &declarationv1.Site{}, first)
	if s := sites[1]; s.GetLabel() != "누리동 7" || s.Address != nil || s.Pixels != nil || s.KeptFor != nil || len(report.NotUnderstood) != 2 {
		t.Errorf("the row with zeros gives %v and reports %v", s, report.NotUnderstood)
	}

	in, err := importer.Open(importer.Table, []byte(koreanList), opt)
	if err != nil {
		t.Fatal(err)
	}
	if sites, _, err = in.Sites(opt); err != nil {
		t.Fatal(err)
	}
	wantMessage(t, sites[0], &declarationv1.Site{}, first)

	long := koreanList + strings.Repeat(strings.Replace(strings.Split(koreanList, "\n")[1], "1", "3", 1)+"\n", places.MaxInBody)
	drafts, report = importTwice(t, importer.Table, []byte(long), opt)
	sites, err = places.Parse(declaration.SiteLists(drafts[0].Body)[0], report.Files[0].Content)
	if err != nil || len(sites) != places.MaxInBody+2 {
		t.Fatalf("the attached list has %d sites, %v", len(sites), err)
	}
	wantMessage(t, sites[0], &declarationv1.Site{}, first)
}

// Otherwise each of an observer's records would seem to have changed.
func TestACopyHoldsNoFieldForFilings(t *testing.T) {
	opt := importer.Options{Language: "nl", Country: "NL", Quote: true, Mapping: &mapping.Mapping{Rows: mapping.Systems}}
	for _, file := range []string{processingRegister, dutchRow} {
		drafts, _, err := importer.Import(importer.Table, strings.NewReader(file), opt)
		if err != nil || len(drafts) != 1 || declaration.SchemaOf(declaration.WithoutWords(drafts[0].Body)) != 2 || drafts[0].Body.GetDeployment().GetSectors() != nil {
			t.Errorf("the copy is %v, %v; want one record of schema 2", drafts, err)
		}
	}
	opt = importer.Options{As: "cctv", Language: "ko", Country: "KR", Quote: true}
	drafts, _, err := importer.Import(importer.Table, strings.NewReader(koreanList), opt)
	if err != nil {
		t.Fatal(err)
	}
	wantMessage(t, drafts[0].Body.GetDeployment().GetSites()[1], &declarationv1.Site{},
		`{"label": "누리동 7", "point": {"latitude_e7": 351049256, "longitude_e7": 1290287177}, "units": 1}`)
}
