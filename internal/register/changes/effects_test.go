package changes

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// withdrawals is a log in which some records are withdrawn.
type withdrawals struct {
	Alone
	gone []string
}

func (w withdrawals) Stands(s declaration.Subject) bool { return !slices.Contains(w.gone, s.String()) }

// effectsOf returns the distinct effects of some changes. A star marks a first answer.
func effectsOf(all []Change) string {
	var out []string
	for _, c := range all {
		out = append(out, string(c.Effect)+strings.Repeat("*", count(c.Stated)))
	}
	slices.Sort(out)
	return strings.Join(slices.Compact(out), " ")
}

func TestReadersHearOfAWeakeningOnlyIfTheCityDoesMore(t *testing.T) {
	const (
		row      = `language:"en" source_id:"table:1" `
		dutch    = `language:"nl" source_id:"77" `
		nurses   = `recipients{party{name:"Nurses"}} `
		office   = `parties{name:"Police" role:PARTY_ROLE_ACCOUNTABLE} `
		vendor   = `parties{name:"Acme" role:PARTY_ROLE_VENDOR} `
		biometry = `capabilities{scheme:SCHEME_DPV_AI code:"BiometricCapability"} `
		drone    = `tech{scheme:SCHEME_DTPR_DEVICE_TECH code:"unmanned_aircraft_system"}`
	)
	cell := func(meaning, value string) string {
		return fmt.Sprintf("words{head:%q meaning:%q value:%q} ", "On "+meaning, meaning, value)
	}
	matcher := row + cell("text", "It uses face recognition.")
	assessed := func(value string) string {
		return dutch + fmt.Sprintf(`words{head:"impactassessment" meaning:"assessment" value:%q} `, value)
	}
	for name, tc := range map[string]struct{ old, new, readers, rules string }{
		"an old start is corrected":        {dep(`starts_on:"2016-10"`), dep(`starts_on:"2016-12"`), "NEUTRAL", "WEAKENS"},
		"a start moves into this year":     {dep(`starts_on:"2025"`), dep(`starts_on:"2026"`), "WEAKENS", "WEAKENS"},
		"an old start is taken away":       {dep(`starts_on:"2016"`), dep(""), "WEAKENS", "WEAKENS"},
		"an end that has passed moves":     {dep(`ends_on:"2021"`), dep(`ends_on:"2022"`), "WEAKENS", "WEAKENS"},
		"a wider term joins":               {dep("capabilities" + faces), dep(biometry + "capabilities" + faces), "NEUTRAL", "WEAKENS"},
		"a wider term joins an import":     {row + dep("capabilities"+faces), row + dep(biometry+"capabilities"+faces), "NEUTRAL*", "WEAKENS"},
		"a wider term leaves":              {dep(biometry + "capabilities" + faces), dep("capabilities" + faces), "NEUTRAL", "STRENGTHENS"},
		"a narrower term joins":            {dep(biometry), dep(biometry + "capabilities" + faces), "WEAKENS", "WEAKENS"},
		"a wider term takes over":          {dep("capabilities" + faces), dep(biometry), "STRENGTHENS WEAKENS", "STRENGTHENS WEAKENS"},
		"a first autonomy":                 {row + dep(""), row + dep("autonomy:AUTONOMY_AUTONOMOUS"), "NEUTRAL*", "WEAKENS"},
		"the same in a typed record":       {dep(""), dep("autonomy:AUTONOMY_AUTONOMOUS"), "WEAKENS", "WEAKENS"},
		"a first vendor":                   {row + dep(office), row + dep(office+vendor), "NEUTRAL*", "NEUTRAL"},
		"a second vendor":                  {row + dep(office+vendor), row + dep(office+vendor+strings.Replace(vendor, "Acme", "Bolt", 1)), "NEUTRAL", "NEUTRAL"},
		"a first recipient":                {row + use(""), row + use(nurses), "NOT_COMPARED*", "WEAKENS"},
		"a second recipient":               {row + use(nurses), row + use(nurses+`recipients{party{name:"B"}}`), "WEAKENS", "WEAKENS"},
		"a recipient after none":           {row + use("no_recipients:true"), row + use(nurses), "WEAKENS", "WEAKENS"},
		"a recipient after a cell":         {row + cell("recipients", "Only us") + use(""), row + use(nurses), "NOT_COMPARED WEAKENS", "NOT_COMPARED WEAKENS"},
		"first access":                     {row + use(""), row + police("ROUTINE"), "NOT_COMPARED*", "WEAKENS"},
		"a first watched capability":       {row + dep(""), row + dep("capabilities"+faces), "NOT_COMPARED*", "WEAKENS"},
		"a first watched device":           {row + dep(""), row + dep(drone), "NOT_COMPARED*", "NEUTRAL"},
		"first sensitive data":             {row + use(""), row + use(`categories{scheme:SCHEME_DPV_PD code:"Biometric"}`), "NOT_COMPARED*", "NEUTRAL"},
		"a first cell":                     {row + use(""), row + cell("retention", "Long") + use(""), "NEUTRAL*", "NOT_COMPARED"},
		"a cell in a further column":       {row + cell("purpose", "A") + dep(""), row + cell("purpose", "A") + `words{head:"B" meaning:"purpose" value:"C"}` + dep(""), "NEUTRAL*", "NOT_COMPARED"},
		"a cell beside an older code":      {row + use(keeps("a", "P7D")), row + cell("retention", "Or longer") + use(keeps("a", "P7D")), "NOT_COMPARED", "NOT_COMPARED"},
		"a cell beside a confirmed code":   {matcher + dep("capabilities"+faces), matcher + cell("capabilities", "Matching") + dep("capabilities"+faces), "NEUTRAL*", "NOT_COMPARED"},
		"a cell that repeats that code":    {matcher + dep("capabilities"+faces), matcher + cell("capabilities", "Face recognition; Moods") + dep("capabilities"+faces), "NOT_COMPARED", "NOT_COMPARED"},
		"a cell beside its column's code":  {row + dep("capabilities"+faces), row + cell("capabilities", "Matching") + dep("capabilities"+faces), "NOT_COMPARED", "NOT_COMPARED"},
		"a cell after a placeholder":       {row + cell("retention", "n/a") + use(""), row + cell("retention", "Long") + use(""), "NEUTRAL*", "NOT_COMPARED"},
		"a first cell about recipients":    {row + use(""), row + cell("recipients", "Many") + use(""), "NOT_COMPARED*", "NOT_COMPARED"},
		"a first cell names a technology":  {row + dep(""), row + cell("text", "It uses face recognition.") + dep(""), "NOT_COMPARED*", "NEUTRAL"},
		"a first cell repeats it":          {row + dep("capabilities"+faces), row + cell("text", "It uses face recognition.") + dep("capabilities"+faces), "NEUTRAL*", "NEUTRAL"},
		"a first withholding":              {row + use(""), row + `withheld{field_path:"data_use.storage"}` + use(""), "WEAKENS", "WEAKENS"},
		"a code gives way to a cell":       {row + use(keeps("a", "P7D")), row + cell("retention", "Long") + use(""), "NOT_COMPARED", "NOT_COMPARED WEAKENS"},
		"a code goes with its cell":        {row + use(keeps("a", "P7D")), row + use(""), "WEAKENS", "WEAKENS"},
		"a code gives way to a dash":       {row + use(keeps("a", "P7D")), row + cell("retention", "-") + use(""), "NOT_COMPARED WEAKENS", "NOT_COMPARED WEAKENS"},
		"the last recipient leaves a gap":  {row + use(nurses), row + use(""), "NOT_COMPARED", "STRENGTHENS"},
		"an assessment is taken back":      {assessed("Ja") + dep(""), assessed("Nee") + dep(""), "WEAKENS", "NOT_COMPARED"},
		"an assessment becomes unknown":    {assessed("Ja") + dep(""), assessed("Onbekend") + dep(""), "WEAKENS", "NOT_COMPARED"},
		"an assessment gets a remark":      {assessed("Ja") + dep(""), assessed("Zie bijlage") + dep(""), "NOT_COMPARED", "NOT_COMPARED"},
		"an assessment was made":           {assessed("Nee") + dep(""), assessed("Ja") + dep(""), "STRENGTHENS", "NOT_COMPARED"},
		"a record takes the cell's place":  {assessed("Ja") + dep(""), dutch + dep(`assessments:"asm/1"`), "NOT_COMPARED STRENGTHENS", "NOT_COMPARED STRENGTHENS"},
		"a withdrawn system is uncovered":  {`assessment{covers:["dep/1","dep/2"]}`, `assessment{covers:"dep/2"}`, "NEUTRAL", "WEAKENS"},
		"a standing system is uncovered":   {`assessment{covers:["dep/1","dep/2"]}`, `assessment{covers:"dep/1"}`, "WEAKENS", "WEAKENS"},
		"withdrawn after its system":       {`assessment{covers:"dep/1"}`, "", "NEUTRAL", "WEAKENS"},
		"withdrawn after one of its two":   {`assessment{covers:["dep/1","dep/2"]}`, "", "WEAKENS", "WEAKENS"},
		"withdrawn while it covers nobody": {`assessment{}`, "", "WEAKENS", "WEAKENS"},
	} {
		s := &declaration.Statement{Operation: declaration.Amend, Provenance: declaration.ImportedByCity, DeclaredAt: time.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC)}
		if tc.new == "" {
			s.Operation, tc.new = declaration.Withdraw, tc.old
		}
		h := withdrawals{Alone{Old: body(t, tc.old), Own: true}, []string{"dep/1"}}
		told := Explain(s, body(t, tc.new), h)
		sentences := tell(t, told)
		if readers, rules := effectsOf(told), effectsOf(AsRuled(s, body(t, tc.new), h)); readers != tc.readers || rules != tc.rules {
			t.Errorf("%s: readers hear %q and rules %q, want %q and %q: %s", name, readers, rules, tc.readers, tc.rules, sentences)
		}
	}
}

// The system and its assessment went without a weakening, so it must be one if only the system comes back.
func TestASystemThatComesBackWithoutItsAssessmentWeakens(t *testing.T) {
	entry := func(subject string, op declaration.Operation, text string) Entry {
		s, _ := declaration.ParseSubject(subject)
		return Entry{&declaration.Statement{Subject: s, Operation: op, Provenance: declaration.CityOwn}, body(t, text)}
	}
	system, assessment := dep(`assessments:"asm/1"`), `assessment{covers:"dep/1"}`
	log := NewOverlay(Alone{})
	log.Append([]Entry{entry("dep/1", declaration.Publish, system), entry("asm/1", declaration.Publish, assessment)})

	gone := log.Append([]Entry{entry("dep/1", declaration.Withdraw, system), entry("asm/1", declaration.Withdraw, assessment)})
	if got := effectsOf(slices.Concat(gone...)); got != "NEUTRAL" {
		t.Errorf("the withdrawals are %s, want NEUTRAL", got)
	}
	if got := tell(t, log.Append([]Entry{entry("dep/1", declaration.Reinstate, dep(""))})[0]); !strings.HasPrefix(got, "WEAKENS K removes an assessment") {
		t.Errorf("the reinstatement reads %q, want a weakening", got)
	}
}

func TestWordsThatOnlyMovedAreNotToldAsNew(t *testing.T) {
	const long = "finds the place of each sound that it hears, and then sends that to experts who listen to it once more."
	const row = `language:"en" source_id:"table:1" words{head:"About" meaning:"text" value:"Yes. Made by Acme. •The vendor owns the training data, ` + long + `"} `
	cell := func(value string) string {
		return fmt.Sprintf(`words{head:"Training" meaning:"text" value:%q} `, value)
	}
	vendor := func(name string) string { return dep(fmt.Sprintf("parties{name:%q role:PARTY_ROLE_VENDOR}", name)) }
	for added, want := range map[string]bool{
		cell("the vendor owns the training data") + dep(""): true,
		cell("The city owns the training data.") + dep(""):  false,
		cell("Yes") + dep(""):                               false,
		cell("The tool "+long) + dep(""):                    true,
		cell("The tool "+long+" Police too.") + dep(""):     false,
		vendor("Acme"): true,
		vendor("Acm"):  false,
	} {
		s := &declaration.Statement{Operation: declaration.Amend, Provenance: declaration.ImportedByCity}
		h := Alone{Old: body(t, row+dep("")), Own: true}
		if got := tell(t, Explain(s, body(t, row+added), h)); strings.Contains(got, "had these words elsewhere") != want {
			t.Errorf("%s is told as %q, want it told as repeated: %t", added, got, want)
		}
		if AsRuled(s, body(t, row+added), h)[0].Repeats {
			t.Errorf("%s is marked for rules", added)
		}
	}
}
