package web

import (
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	usePath    = "/en/records/" + town + "/use/1"
	fullRecord = "<summary>The full record"
)

func ownCell(head, meaning, value string) string {
	return fmt.Sprintf(" words {head: %q meaning: %q value: %q} ", head, meaning, value)
}

func allotments(years string) string {
	return `source_id: "A1" data_use {name ` + english("Allotments") + ` purposes {text ` + english("Letting plots") + `} sensitive_by_local_law: true
		parties {name: "Plotsoft" role: PARTY_ROLE_DATA_PROCESSOR country: "IN" transfer_safeguard ` + english("Model clauses") + `}}` +
		ownCell("Items", "personal_data", "What tenants tell us") + ownCell("Disposal", "retention", "Shredded "+years+" years after the lease") +
		ownCell("Shared", "recipients", "The water board, if a pipe bursts") + ownCell("Shelf", "text", "Cel") + ownCell("Shelf", "text", "lar")
}

// observeUse appends an observer's copy of a data use, whose cells are written as for a city.
func (w *world) observeUse(subject string, op declaration.Operation, cells string) {
	w.t.Helper()
	body := &declarationv1.Body{}
	text := fmt.Appendf(nil, `nonce: "%16d" language: "en" source {register: "banks" reader: 1 %s}
		data_use {name %s parties {name: "Oeverdam" role: PARTY_ROLE_ACCOUNTABLE}}`,
		len(w.Logs[town].Entries), strings.ReplaceAll(cells, "words {head", "said {column"), english("Taxi drivers"))
	if err := prototext.Unmarshal(text, body); err != nil {
		w.t.Fatal(err)
	}
	w.Logs[town].State(subject, op, body, "officer-1", func(s *declaration.Statement) { s.Provenance = declaration.ImportedByOthers })
}

func TestWordsAnswerAResident(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.say(town+"/use/1", declaration.Publish, allotments("six"))
	w.say(town+"/use/2", declaration.Publish, `data_use {name `+english("Burials")+` no_recipients: true}`)
	w.endDay()
	const kept = "“Shredded six years after the lease”"
	list := w.get("/en/", ok).click("Systems").says(kept)
	list.click("Allotments").above(fullRecord).says("What is held about me?", "Items “What tenants tell us”", "by-law: Yes",
		"Why? Letting plots", "How long is data kept? Disposal "+kept, "Plotsoft · India · Model clauses", "if a pipe bursts", "Shelf “Cellar”").
		lacks("Not said", "See the system")
	list.click("Burials").says("Not said: what is held about you, why the data are used and how long data are kept.", "Who gets it? Nobody else gets the data")
	list.click("Said in words").says("Allotments").lacks("Burials")
	w.get("/en/cities/"+town, ok).says("declares 2 data uses", kept)
	for _, format := range []string{"", ".csv", ".json", ".xlsx", ".atom"} {
		w.get("/en/records"+format+"?q=cellar", ok).unzipped().says(kept).lacks("Burials")
	}
}

func TestWordsAreNeitherRepeatedNorCalledSilence(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.say(town+"/use/1", declaration.Publish, `data_use {categories {scheme: SCHEME_DPV_PD code: "Name"} categories {code: "other" other `+english("shoe size")+`}}`+
		ownCell("Items", "personal_data", "Name, shoe size")+ownCell("Other uses", "text", "Sent to the cobbler"))
	w.say(town+"/use/2", declaration.Publish, `data_use {no_recipients: true parties {name: "Plotsoft" role: PARTY_ROLE_DATA_PROCESSOR}}`)
	w.endDay()
	w.get("/en/records", ok).says("Data processor").lacks("Nobody else")
	w.get(usePath, ok).says("Name · …Items “Name, shoe size”", "Not known here: why the data are used, how long data are kept and who gets the data. The description or other text")
}

func TestWordsOfAnObserverAnswerAResident(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.observeUse("use/1", declaration.Publish, ownCell("Disposal", "retention", "Four years after")+
		ownCell("Disposal", "retention", "the licence ends")+ownCell("Aim", "purpose", "sha256:00"))
	w.endDay()
	w.get(usePath, ok).says("How long is data kept? Disposal “Four years after the licence ends”", "Why? Aim Not copied", "Not said: what is held about you and who gets the data.")
}

func TestWordsOfEveryMeaningAreShownWhole(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	var cells string
	var values []string
	for _, meaning := range append(mapping.Fields(), "of a later schema") {
		value := strings.Repeat("so ", words.SentenceChars/2) + string(meaning)
		cells, values = cells+ownCell("Head", string(meaning), value), append(values, value)
	}
	w.say(town+"/use/1", declaration.Publish, video("P7D")+cells)
	w.say(town+"/use/2", declaration.Publish, video("P7D")+cells)
	w.say(town+"/dep/1", declaration.Publish, `deployment {data_uses: "use/2"}`)
	w.say(town+"/dep/2", declaration.Publish, `deployment {}`+cells)
	w.endDay()
	for _, subject := range []string{"/use/1", "/use/2", "/dep/1", "/dep/2"} {
		w.get("/en/records/"+town+subject, ok).above(fullRecord).says(values...)
	}
}

func TestWordsAreNotHiddenByAShortPeriod(t *testing.T) {
	w := newWorld(t)
	w.say(town+"/use/1", declaration.Publish, allotments("six")+ownCell("Health data?", "identifiability", "No"))
	w.say(town+"/use/2", declaration.Publish, `data_use {retention {mode: RETENTION_MODE_FIXED duration: "P7D"}}`)
	w.say(town+"/dep/1", declaration.Publish, `deployment {data_uses: "use/1" data_uses: "use/2"}`)
	w.endDay()
	for _, path := range []string{cameras + "/sign", "/en/records?kind=deployment&kept=IN_WORDS"} {
		w.get(path, ok).says("“Shredded six years after the lease”", "7 days", "Health data?: “No”", "if a pipe bursts")
	}
	if got := w.cellsOf("/en/records.csv", town+"/dep/1", "identifiable_words"); got[0] != "Allotments · Health data?: “No”\nAllotments · Items: “What tenants tell us”" {
		t.Errorf("the file has %q as the words on identifying people", got)
	}
}

func TestWordsThatChangeAreShownWordByWord(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.say(town+"/use/1", declaration.Publish, allotments("six"))
	w.endDay()
	w.say(town+"/use/1", declaration.Amend, allotments("twenty"))
	w.say(town+"/use/1", declaration.Amend, allotments("twenty")+ownCell("Colour", "text", "Green"))
	w.endDay()
	pages := map[string]string{}
	for _, path := range []string{"/en/", "/en/changes", "/en/changes?effect=not_compared", usePath, usePath + "/revisions"} {
		pages[path] = w.get(path, ok).Body.String()
	}
	for name, page := range pages {
		isHistory := name != "/en/" && name != usePath
		if isHistory && !strings.Contains(page, "Changed, not compared") || !strings.Contains(page, "<del>six</del><ins>twenty</ins>") {
			t.Errorf("%s does not show the change word by word", name)
		}
	}
	for _, path := range []string{"/en/changes.atom?effect=WEAKENS", "/en/changes.csv", "/en/records.atom", "/en/new.atom", usePath + "/revisions.atom"} {
		w.get(path, ok).says("[-six-]{+twenty+}")
	}
	w.get("/en/", ok).lacks("Changed, not compared")
	w.get("/en/changes.json?effect=WEAKENS", ok).says(`"total":0`)
}

func TestT38HostileWordsStayText(t *testing.T) {
	w := newWorld(t)
	op := declaration.Publish
	for _, text := range hostileTexts {
		var cells string
		for _, meaning := range []string{"retention", "recipients", "purpose", "personal_data", "legal_basis", "text", text} {
			cells += ownCell(text+meaning, meaning, text+" face recognition")
		}
		w.say(town+"/use/1", op, `data_use {}`+cells)
		w.say(town+"/dep/1", op, `deployment {}`+cells)
		w.observeUse("use/2", op, cells)
		op = declaration.Amend
		w.endDay()
	}
	for _, path := range []string{usePath, cameras + "/sign", "/en/records.xlsx", "/en/changes.xlsx", "/en/records.atom", "/en/changes.atom"} {
		w.get(path, ok).unzipped().says("<evil>")
	}
	wantInert(t, w)
}

func TestWordsComeBeforeACodeThatTheyDontGive(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.say(town+"/use/1", declaration.Publish, `data_use {special_category: false retention {mode: RETENTION_MODE_FIXED duration: "P12M"}}`+
		ownCell("Kept", "retention", "At least 10 years")+ownCell("Special", "special_categories", "Sometimes"))
	w.endDay()
	w.get("/en/records", ok).says("At least 10 years")
	w.get(usePath, ok).above(fullRecord).says("“Sometimes”").lacks("Sensitive data: No", "How long is data kept? 12 months")
}

// The news leads to the history, whose heading must not tell of another change.
func TestHistoryIsHeadedByItsMostTellingChange(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	system := func(name, purpose string) string {
		return `deployment {name {texts {lang: "en" value: "` + name + `"}} purpose_text {texts {lang: "en" value: "` + purpose + `"}}}`
	}
	w.say(town+"/dep/1", declaration.Publish, system("Photo-matcher", "Face recognition searches custody photographs."))
	w.say(town+"/dep/1", declaration.Amend, system("Photo matcher", "Face recognition searches custody and passport photographs."))
	w.endDay()
	w.get(cameras+"/revisions", ok).above("</h1>").says("why it is used")
}

func TestAPeriodOfSomeDevicesIsNotSaidOfAll(t *testing.T) {
	w := newWorld(t)
	w.say(town+"/use/1", declaration.Publish,
		`data_use {retention {what {texts {lang: "ko" value: "30일 동안 보관하는 장치의 데이터"}} mode: RETENTION_MODE_FIXED duration: "P30D"}}`)
	w.say(town+"/dep/1", declaration.Publish, `deployment {data_uses: "use/1"}`)
	w.endDay()
	for _, path := range []string{cameras, "/en/cities/" + town, "/en/records?kind=deployment"} {
		w.get(path, ok).says("30 days, on some of the devices")
	}
}

func TestARewordingIsNotCalledNeutral(t *testing.T) {
	w := newWorld(t)
	for i, photos := range []string{"arrest photos", "arrest and parole photos"} {
		w.say(town+"/dep/1", []declaration.Operation{declaration.Publish, declaration.Amend}[i], `deployment {name `+
			english("Matching of faces for the investigations of the municipal police and its partners in the region")+` summary `+english("Searches "+photos+".")+`}`)
		w.endDay()
	}
	w.get(cameras, ok).says("nobody has judged its meaning").lacks("A neutral change")
}
