package oneline_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protopath"
	"google.golang.org/protobuf/reflect/protorange"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/testing/protocmp"
)

// places gives the beginning of a document that takes a message.
var places = map[string]string{
	"Affected":         "deployment: x\naffected: ",
	"Budget":           "deployment: x\nbudget: ",
	"Exemption":        "deployment: x\nexemption: ",
	"ForeignSubject":   "deployment: x\nbased_on: ",
	"Party":            "deployment: x\nparties: ",
	"Signage":          "deployment: x\nsignage: ",
	"Site":             "deployment: x\nsites: ",
	"GovernmentAccess": "use: x\ngovernment_access: ",
	"LegalBasis":       "use: x\nlegal_basis: ",
	"Purpose":          "use: x\npurpose: ",
	"Recipient":        "use: x\nrecipients: ",
	"Refusal":          "use: x\nrefusal: ",
	"Retention":        "use: x\nkeeps: ",
	"Right":            "use: x\nrights: ",
	"Storage":          "use: x\nstored: ",
	"Assessor":         "assessment: x\nassessor: ",
	"Condition":        "assessment: x\nconditions: ",
	"Consulted":        "assessment: x\nasked: ",
	"Criterion":        "assessment: x\ncriteria: ",
	"NoHarm":           "assessment: x\nno_harm: ",
	"Risk":             "assessment: x\nrisks: ",
	"Conformity":       "commitment: x\nconformity: ",
	"Consequence":      "commitment: x\nconsequence: ",
	"Negative":         "commitment: x\nnegative: ",
	"Position":         "commitment: x\nposition: ",
	"Channel":          "service: x\nchannels: ",
	"Consultation":     "notice: incident\nconsultation: ",
	"LeafRef":          "notice: incident\nabout_ref: ",
	"Point":            "member: nl-kanaalstad\nlocation: ",
	"Population":       "member: nl-kanaalstad\npopulation: ",
	"ResponsibleRole":  "member: nl-kanaalstad\nroles: ",
}

// readForm rewrites a one-line form and returns the message that shorthand then reads.
func readForm(message, text string) (found proto.Message, err error) {
	drafts, err := rewriteAndParse(places[message] + strconv.Quote(text))
	if err != nil {
		return nil, err
	}
	err = protorange.Range(drafts[0].Body.ProtoReflect(), func(p protopath.Values) error {
		if m, ok := p.Index(-1).Value.Interface().(protoreflect.Message); ok && string(m.Descriptor().Name()) == message {
			found = m.Interface()
		}
		return nil
	})
	return found, err
}

// accepts are one-line forms with what they mean, in text format; nl(x) stands for a
// text in the workspace's language.
var accepts = []struct{ in, text, want string }{
	{"Affected", "Child, bystander, vulnerable", `group{scheme:SCHEME_DPV_DATA_SUBJECT code:"Child"} relationship:RELATIONSHIP_BYSTANDER vulnerable:true`},
	{"Affected", "Citizen, subject", `group{scheme:SCHEME_DPV_DATA_SUBJECT code:"Citizen"} relationship:RELATIONSHIP_SUBJECT`},
	{"Assessor", "Bureau A, B en C (BE), other office", `party{name:"Bureau A, B en C" role:PARTY_ROLE_AUDITOR country:"BE"} independence:INDEPENDENCE_OTHER_OFFICE`},
	{"Channel", "phone 14 0123", `kind:CHANNEL_KIND_PHONE place{nl("14 0123")}`},
	{"Channel", "app", `kind:CHANNEL_KIND_APP`},
	{"Channel", "virtual_world Plein - nl", `kind:CHANNEL_KIND_VIRTUAL_WORLD place{nl("Plein")} languages:"nl"`},
	{"Channel", "counter Stadhuis - balie 3 - nl, fr - EN_301_549", `kind:CHANNEL_KIND_COUNTER place{nl("Stadhuis - balie 3")} languages:"nl" languages:"fr" accessibility:ACCESSIBILITY_EN_301_549`},
	{"Channel", "web https://a.example/ - unknown", `kind:CHANNEL_KIND_WEB url:"https://a.example/" accessibility:ACCESSIBILITY_UNKNOWN`},
	{"Condition", "Borden", `text{nl("Borden")}`},
	{"Condition", "Borden - by 2027", `text{nl("Borden")} due_on:"2027"`},
	{"Condition", "Borden - links - met", `text{nl("Borden - links")} met:true`},
	{"Condition", "Borden - by the gate", `text{nl("Borden - by the gate")}`},
	{"Conformity", "self declared", `kind:CONFORMITY_KIND_SELF_DECLARED`},
	{"Conformity", "certified, Certiq BV, NL-1201, until 2028-05", `kind:CONFORMITY_KIND_CERTIFIED certifier:"Certiq BV" certificate_no:"NL-1201" expires_on:"2028-05"`},
	{"Consequence", "none", `kind:CONSEQUENCE_KIND_NONE`},
	{"Consequence", "vendor, fine - 100 euro - per dag", `for:CONSEQUENCE_FOR_VENDOR kind:CONSEQUENCE_KIND_FINE text{nl("100 euro - per dag")}`},
	{"Consultation", "2027-01-10 to 2027-02-10 - Formulier - of aan de balie", `opens_on:"2027-01-10" closes_on:"2027-02-10" how{nl("Formulier - of aan de balie")}`},
	{"Consulted", "legal expert", `group:STAKEHOLDER_GROUP_LEGAL_EXPERT`},
	{"Consulted", "persons with disabilities 2026-09 - overleg", `group:STAKEHOLDER_GROUP_PERSONS_WITH_DISABILITIES held_on:"2026-09" how{nl("overleg")}`},
	{"Criterion", "a - b - c - n/a", `text{nl("a - b - c")} result:CRITERION_RESULT_NOT_APPLICABLE`},
	{"Criterion", "a - not met", `text{nl("a")} result:CRITERION_RESULT_NOT_MET`},
	{"Exemption", "owed by 2027", `ground:EXEMPTION_GROUND_NOT_YET_ASSESSED review_on:"2027"`},
	{"Exemption", "national security, Wiv 2017 art. 8, lid 2 - staatsgeheim - deels", `ground:EXEMPTION_GROUND_NATIONAL_SECURITY citation:"Wiv 2017 art. 8, lid 2" text{nl("staatsgeheim - deels")}`},
	{"Exemption", "no_personal_data", `ground:EXEMPTION_GROUND_NO_PERSONAL_DATA`},
	{"GovernmentAccess", "None", `mode:ACCESS_MODE_NONE`},
	{"LegalBasis", "A6-1-a", `term{scheme:SCHEME_DPV_LEGAL_BASIS code:"A6-1-a"} jurisdiction:"NL"`},
	{"LegalBasis", "legal obligation, Wet a, art. 2, lid 3", `term{scheme:SCHEME_DPV_LEGAL_BASIS code:"LegalObligation"} jurisdiction:"NL" citation:"Wet a, art. 2, lid 3"`},
	{"Negative", "FaceRecognition", `term{scheme:SCHEME_DPV_AI code:"FaceRecognition"}`},
	{"Negative", "anpr, since 2026, until 2027", `term{scheme:SCHEME_LOCAL code:"licence_plate_recognition"} since:"2026" until:"2027"`},
	{"NoHarm", "no", `claimed:false`},
	{"NoHarm", "yes - niemand - echt", `claimed:true text{nl("niemand - echt")}`},
	{"Party", "vendor Zicht - Zo BV (NL)", `name:"Zicht - Zo BV" role:PARTY_ROLE_VENDOR country:"NL"`},
	{"Party", "vendor Zicht (Nederland)", `name:"Zicht (Nederland)" role:PARTY_ROLE_VENDOR`},
	{"Party", "vendor Zicht (BV)", `name:"Zicht (BV)" role:PARTY_ROLE_VENDOR`},
	{"Budget", "120000.50 EUR per year", `amount:"120000.50" currency:"EUR" period:BUDGET_PERIOD_PER_YEAR`},
	{"ForeignSubject", "a.example/log dep/17", `origin:"a.example/log" subject:"dep/17"`},
	{"Point", "-52.3701 4.9", `latitude_e7:-523701000 longitude_e7:49000000`},
	{"Point", "52.0000001, -0.0000001", `latitude_e7:520000001 longitude_e7:-1`},
	{"Point", "90 180.00000000", `latitude_e7:900000000 longitude_e7:1800000000`},
	{"Population", "0 (1999)", `count:0 year:1999`},
	{"Position", "opposes, ISO, DIS 37122, deel 2", `body:"ISO" proposal:"DIS 37122, deel 2" stance:STANCE_OPPOSES`},
	{"Position", "abstains, ISO, DIS 1, vote 2027-03", `body:"ISO" proposal:"DIS 1" stance:STANCE_ABSTAINS vote_on:"2027-03"`},
	{"Purpose", "other (ijs maken) - omdat - het kan", `term{scheme:SCHEME_DTPR_PURPOSE code:"other" other{nl("ijs maken")}} text{nl("omdat - het kan")}`},
	{"Purpose", "dtpr_purpose:health", `term{scheme:SCHEME_DTPR_PURPOSE code:"health"}`},
	{"Recipient", "third_party Provincie", `party{name:"Provincie" role:PARTY_ROLE_THIRD_PARTY}`},
	{"Recipient", "operator X BV (DE) - mobility", `party{name:"X BV" role:PARTY_ROLE_OPERATOR country:"DE"} purpose{term{scheme:SCHEME_DTPR_PURPOSE code:"mobility"}}`},
	{"Refusal", "penalty, Wet x art. 3 - boete - hoog", `consequence:REFUSAL_CONSEQUENCE_PENALTY text{nl("boete - hoog")} citation:"Wet x art. 3"`},
	{"Refusal", "none", `consequence:REFUSAL_CONSEQUENCE_NONE`},
	{"ResponsibleRole", "privacy - FG - toezicht - intern", `title{nl("FG")} text{nl("toezicht - intern")} scope:ROLE_SCOPE_PRIVACY`},
	{"Retention", "log - none - 1 day", `what{nl("log")} identifiability:IDENTIFIABILITY_NONE mode:RETENTION_MODE_FIXED duration:"P1D"`},
	{"Retention", "log - pseudonymous - PT12H", `what{nl("log")} identifiability:IDENTIFIABILITY_PSEUDONYMOUS mode:RETENTION_MODE_FIXED duration:"PT12H"`},
	{"Retention", "log - none - 90 minutes, Wet x, art. 2", `what{nl("log")} identifiability:IDENTIFIABILITY_NONE mode:RETENTION_MODE_FIXED duration:"PT90M" citation:"Wet x, art. 2"`},
	{"Retention", "log - none - 6 months", `what{nl("log")} identifiability:IDENTIFIABILITY_NONE mode:RETENTION_MODE_FIXED duration:"P6M"`},
	{"Retention", "log - none - until 2027-01, Wet x", `what{nl("log")} identifiability:IDENTIFIABILITY_NONE mode:RETENTION_MODE_UNTIL_DATE until:"2027-01" citation:"Wet x"`},
	{"Retention", "log - none - until de zaak, of het beroep, dicht is", `what{nl("log")} identifiability:IDENTIFIABILITY_NONE mode:RETENTION_MODE_UNTIL_EVENT event{nl("de zaak, of het beroep, dicht is")}`},
	{"Retention", "log - none - endless, Archiefwet", `what{nl("log")} identifiability:IDENTIFIABILITY_NONE mode:RETENTION_MODE_ENDLESS citation:"Archiefwet"`},
	{"Retention", "log - none - indeterminate", `what{nl("log")} identifiability:IDENTIFIABILITY_NONE mode:RETENTION_MODE_INDETERMINATE`},
	{"Right", "right_access", `term{scheme:SCHEME_DTPR_RIGHT code:"right_access"} contact:"privacy@kanaalstad.example"`},
	{"Right", "erasure - aan de balie - of per post", `term{scheme:SCHEME_DTPR_RIGHT code:"right_be_forgotten"} how{nl("aan de balie - of per post")} contact:"privacy@kanaalstad.example"`},
	{"Risk", "function_creep - a - b - 5x1 - c - d - 2", `harm{scheme:SCHEME_DTPR_HARM code:"function_creep"} text{nl("a - b")} likelihood:5 severity:1 mitigation{nl("c - d")} residual:2`},
	{"Risk", "privacy_harm - a - 3×3 - accepted: te duur - 3", `harm{scheme:SCHEME_DTPR_HARM code:"compromise_of_privacy"} text{nl("a")} likelihood:3 severity:3 acceptance{nl("te duur")} residual:3`},
	{"Signage", "none", `kind:SIGNAGE_KIND_NONE`},
	{"Site", "Marktplein", `label:"Marktplein"`},
	{"Site", "Markt - noord", `label:"Markt - noord"`},
	{"Site", "Markt - noord - 52.3701 4.9001", `point{latitude_e7:523701000 longitude_e7:49001000} label:"Markt - noord"`},
	{"Storage", "city_cloud NL", `country:"NL" where:STORAGE_WHERE_CITY_CLOUD`},
	{"Storage", "third party cloud IE, Wolk, Lucht BV", `country:"IE" where:STORAGE_WHERE_THIRD_PARTY_CLOUD operator:"Wolk, Lucht BV"`},
}

func TestFormsKeepTheirMeaning(t *testing.T) {
	for _, c := range accepts {
		got, err := readForm(c.in, c.text)
		if err != nil {
			t.Errorf("%s %q: %v", c.in, c.text, err)
			continue
		}
		want := got.ProtoReflect().New().Interface()
		text := strings.NewReplacer("nl(", `texts{lang:"nl" value:`, ")}", "}}").Replace(c.want)
		if err := prototext.Unmarshal([]byte(text), want); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, got, protocmp.Transform()); diff != "" {
			t.Errorf("%s %q (-want +got):\n%s", c.in, c.text, diff)
		}
	}
}

func TestBrokenFormsStayErrors(t *testing.T) {
	for message, texts := range map[string][]string{
		"Budget":          {"120.000 EUR per year"},
		"Affected":        {"Citizen", "Citizen, bystandr", "Citizen, subject, fragile"},
		"Assessor":        {"Bureau A", "Bureau A, extern"},
		"Channel":         {"fax 123", "web https://a.example - nl - "},
		"Condition":       {"Borden - by 2027-13-01", "Borden -"},
		"Conformity":      {"certified, Certiq", "certified, A, B, C, until 2027"},
		"Consequence":     {"staff - tekst"},
		"Consultation":    {"2027-01-10 - hoe", "2027-01-10 to 2027-02-30 - hoe"},
		"Consulted":       {"residents 2026-9-10", "resident"},
		"Criterion":       {"Noodzaak aangetoond", "Noodzaak - aangetoond"},
		"Exemption":       {"owed by then", "houshold"},
		"LeafRef":         {"a.example/log 1234"},
		"LegalBasis":      {"official"},
		"Negative":        {"FaceRecognition, from 2026"},
		"NoHarm":          {"maybe"},
		"Party":           {"Zicht", "vender Zicht"},
		"Point":           {"52,3701 4,9001", "52.37010001 4.9", "4.9001 152.3701e0", "104.9001 52.3701", "1e2 4"},
		"Population":      {"74.200 (2025)", "074 (2025)", "99999999999 (2025)"},
		"Position":        {"supports, ISO"},
		"Purpose":         {"other", "gsca_policy:open_data", "safety_security - - x"},
		"Recipient":       {"vendor X - mobility - y"},
		"Refusal":         {"onmogelijk"},
		"ResponsibleRole": {"privacy"},
		"Retention":       {"blurred video - 28 days", "a - b - de_identified - 28 days", "video - blurred - 28 days", "video - none - 28", "video - none - 0 days", "video - none - -Infinity days", "video - none - NA", "video - none - P0D", "video - none - 1.5 years", "video - none - until 2027-13"},
		"Right":           {"acces"},
		"Risk":            {"function_creep - a - 2x4 - b", "function_creep - 2x4 - b - 1", "function_creep - a - 2x4 - b - 1x1 - 1", "function_creep - a - 0x6 - b - 1", "function_creep - a - 2x4 - b - 6", "function_creep - a - 2x4 - b - low"},
		"Signage":         {"sign"},
		"Site":            {"cameras.cvs", "Markt - 52,3701"},
		"Storage":         {"city_cloud", "city_cloud nl", "city_cloud UK", "citycloud NL"},
	} {
		for _, text := range texts {
			if m, err := readForm(message, text); err == nil {
				t.Errorf("%s %q is read as %v", message, text, m)
			}
		}
	}
}
