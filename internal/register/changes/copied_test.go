package changes

import (
	"fmt"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestTheRegisterSpeaksForCopies(t *testing.T) {
	copyOf := func(reader int, column, cell, fields string) *declarationv1.Body {
		return body(t, fmt.Sprintf(`source{reader:%d said{column:%q value:%q}}`, reader, column, cell)+dep(`parties{name:"Oeverdam" role:PARTY_ROLE_ACCOUNTABLE}`+fields))
	}
	for _, tc := range []struct {
		reader                         int
		column, old, new, fields, want string
	}{
		{1, "impactassessment", "Ja", "Nee", "", "WEAKENS The register now says that there is no impact assessment for “Cameras” of Oeverdam"},
		{1, "impactassessment", "Ja", "", "", "WEAKENS The register no longer mentions an impact assessment for “Cameras” of Oeverdam"},
		{1, "goal", "Kept 7 days.", "Not kept 8 days.", "", "NEUTRAL The register has a new text under “purpose” for “Cameras” of Oeverdam; words that went: “7”; words that came: “not, 8”"},
		{1, "goal", "sold", "not sold", "", "NEUTRAL The register has a new text under “purpose” for “Cameras” of Oeverdam; words that came: “not”"},
		{1, "assessment", "Yes", "Not public", "", "NOT_COMPARED The register now gives “Not public” instead of “yes” under “impact assessment” for “Cameras” of Oeverdam"},
		{2, "impactassessment", "Ja", "Nee", "", ""},
		{1, "impactassessment", "Onbekend", "Nee", "", "NEUTRAL The register now gives “no” under “impact assessment” for “Cameras” of Oeverdam"},
		{1, "prohibited_uses", "Tolls, sale (cash, kind), spying.", "Spying, tolls.", "", "WEAKENS The register no longer gives “sale (cash, kind)” under “prohibited uses” for “Cameras” of Oeverdam"},
		{1, "prohibited_uses", "a, b", "B,  a.", "", ""},
		{1, "data_retention_in_days", "30", "365", "", "WEAKENS The register now gives 365 days instead of 30 days under “time kept” for “Cameras” of Oeverdam"},
		{1, "lawful_basis", "Articles 7 and 8.", "Article 7.", "", "NEUTRAL The register has a new text under “legal basis” for “Cameras” of Oeverdam; words that went: “8”"},
		{1, "goal", "It counts cars.", "Cars are counted.", "", "NEUTRAL The register has a new text under “purpose” for “Cameras” of Oeverdam"},
		{1, "lawful_basis", "AVG, WOO", "WOO, AVG", "", ""},
		{1, "goal", "not sold, not kept", "not sold, kept", "", "NEUTRAL The register has a new text under “purpose” for “Cameras” of Oeverdam; words that went: “not”"},
		{2, "goal", "a", "a", "capabilities" + faces, "WEAKENS According to the copied record, Oeverdam adds face recognition to “Cameras”"},
	} {
		r := revision{Subject: "dep/1", Operation: declaration.Amend, Old: copyOf(1, tc.column, tc.old, ""), New: copyOf(tc.reader, tc.column, tc.new, tc.fields), Copied: true}
		if got := tell(t, compare(r, view{})); got != tc.want {
			t.Errorf("from %q to %q: got %q, want %q", tc.old, tc.new, got, tc.want)
		}
	}
}

func TestOwnRecordCannotPoseAsACopy(t *testing.T) {
	const source = `source{reader:1 said{column:"goal" value:"a"}}`
	r := revision{Subject: "dep/1", Operation: declaration.Amend, Copied: true, WasOwn: true,
		Old: body(t, source+dep("")), New: body(t, source+dep(`parties{name:"Spyco" role:PARTY_ROLE_VENDOR}`))}
	got := tell(t, compare(r, view{}))
	for _, want := range []string{"WEAKENS K now calls its own record “Cameras” a copy", "Spyco"} {
		if !strings.Contains(got, want) {
			t.Errorf("compare tells %q, want %q in it", got, want)
		}
	}
}

func TestCopyWithoutASourceBlamesNobody(t *testing.T) {
	const party = `parties{name:"Oeverdam" role:PARTY_ROLE_ACCOUNTABLE}`
	r := revision{Subject: "dep/1", Operation: declaration.Amend, Copied: true, Old: body(t, dep(party)), New: body(t, dep(party+"capabilities"+faces))}
	if got, want := tell(t, compare(r, view{})), "WEAKENS According to the copied record, Oeverdam adds face recognition to “Cameras”"; got != want {
		t.Errorf("compare tells %q, want %q", got, want)
	}
}
