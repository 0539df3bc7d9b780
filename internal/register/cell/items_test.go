package cell_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/cell"
)

func TestNames(t *testing.T) {
	for in, want := range map[string]string{
		"Northgale, Binwise":                                                    "Northgale|Binwise",
		"Roadeye, Inc., Binwise, S.L., Oak,":                                    "Roadeye, Inc.|Binwise, S.L.|Oak",
		"Kumo Co., Ltd.; Oak, LLC (hosting)":                                    "Kumo Co., Ltd.|Oak, LLC (hosting)",
		"The Hiring Room, TKG Data Consulting, ABCD Data Consulting Group, Oak": "The Hiring Room|TKG Data Consulting|ABCD Data Consulting Group|Oak",
		"Police, courts, and schools":                                           "Police|courts|schools",
		"- Police\n• Courts (civil; family)":                                    "Police|Courts (civil; family)",
		"県立図書館、医師会；警察":                                                          "県立図書館|医師会|警察",
		"On Time Couriers, Open To All":                                         "On Time Couriers|Open To All",
		"Police; the file may go to a court":                                    "Police",
		"If a parent appeals, the file goes to the appeals panel":               "",
		"If needed, the police":                                                 "",
		"Police, on request":                                                    "",
		"In an emergency, the fire service":                                     "",
		"Data are shared with the\npolice":                                      "",
		"Kept from:\nPolice\nCourts":                                            "",
		"法令に基づく場合、警察":                                                           "",
		"Office of the Deputy Town Clerk, Police":                               "",
		"Police (never); Formerly Oak; Courts":                                  "Courts",
		"Department for Farms, Food and Rivers; Oak":                            "Oak",
		"1,200": "",
	} {
		if names, _ := cell.Names(in); strings.Join(names, "|") != want {
			t.Errorf("Names(%q) = %q, want %q", in, names, want)
		}
	}
}

func TestRetention(t *testing.T) {
	for want, cells := range map[string][]string{
		"FIXED P6Y":             {"6 years", "Records are kept for six years.", "Deleted after 6 years", "max. 6 jaar"},
		"ENDLESS":               {"Permanent", "Kept for ever", "永年"},
		"INDETERMINATE":         {"Retained indefinitely", "Until further notice"},
		"NOT_RETAINED":          {"Not retained", "Data are not stored."},
		"UNTIL_DATE 2030-12-31": {"Until 31 December 2030", "tot 2030-12-31"},
		"UNTIL_EVENT": {"7 years after the case is closed", "Until consent is withdrawn", "End of tenancy + 6 years",
			"Destroyed four years after the licence ends.", "5 jaar na afloop", "退職後5年", "탈퇴 시까지"},
		"UNSPECIFIED": {"None", "No", "Deleted permanently", "Not permanent", "At least 6 years", "Reviewed 2 years after closure", "Current year + 6",
			"31 days, or 6 years if used as evidence", "2 years after closure and then archived", "Until 03/04/2030", "tot 5 jaar", "Until",
			"6 years after closure; 25 years for children", "Not retained unless flagged", "5年まで", "tot vijf jaar", "5 años desde el pago como mínimo"},
	} {
		for _, in := range cells {
			kept, err := cell.Retention(in, "")
			got := strings.TrimSpace(strings.TrimPrefix(kept.Mode.String(), "RETENTION_MODE_") + " " + kept.Value)
			if got != want || (err != nil) != (want == "UNSPECIFIED") || kept.IsBare != (in == "6 years") {
				t.Errorf("Retention(%q) = %+v, %v; want %s", in, kept, err, want)
			}
		}
	}
}

func FuzzItems(f *testing.F) {
	f.Add("A, B (c; d), Inc.\n- until 5 years after x、")
	f.Fuzz(func(t *testing.T, s string) {
		_, _ = cell.Retention(s, "")
		names, others := cell.Names(s)
		whole := strings.Join(strings.Fields(s), " ")
		for _, item := range append(names, others...) {
			if item == "" || !strings.Contains(whole, item) {
				t.Errorf("%q has no item %q", s, item)
			}
		}
	})
}
