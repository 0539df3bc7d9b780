package changes

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// body parses the text format of protobuf, in which <words> stands for an English text.
func body(t testing.TB, text string) *declarationv1.Body {
	t.Helper()
	if text == "" {
		return nil
	}
	var b declarationv1.Body
	if err := prototext.Unmarshal([]byte(strings.NewReplacer("<", `{texts{lang:"en" value:"`, ">", `"}}`).Replace(text)), &b); err != nil {
		t.Fatal(err)
	}
	return &b
}

func use(fields string) string {
	return "data_use{name<Video> identifiability:IDENTIFIABILITY_IDENTIFIABLE " + fields + "}"
}
func dep(fields string) string    { return "deployment{name<Cameras> " + fields + "}" }
func pledge(fields string) string { return "commitment{text<Open data> " + fields + "}" }
func keeps(what, period string) string {
	return fmt.Sprintf("retention{what<%s> mode:RETENTION_MODE_FIXED duration:%q}", what, period)
}

func police(fields string) string {
	return use("government_access{levels:GOVERNMENT_LEVEL_LAW_ENFORCEMENT mode:ACCESS_MODE_" + fields + "}")
}

const faces = `{scheme:SCHEME_DPV_AI code:"FaceRecognition"}`

func diff(t testing.TB, op declaration.Operation, old, new string) []Change {
	t.Helper()
	others := map[string]string{
		"use/1": use(keeps("video", "P7D")),
		"use/2": use(keeps("footage", "P28D")),
		"use/3": "data_use{name<Counts> identifiability:IDENTIFIABILITY_NONE}",
		"dep/1": dep(`data_uses:"use/1"`),
	}
	return compare(revision{Subject: "dep/9", Operation: op, Old: body(t, old), New: body(t, new), WasOwn: op != declaration.Publish && !strings.HasPrefix(old, "source{")}, view{
		Record: func(subject string) *declarationv1.Body { return body(t, others[subject]) },
		Namesakes: func(_ declaration.Kind, key NameKey) []declaration.Subject {
			return map[NameKey][]declaration.Subject{nameKey(declaration.Deployment, "Cameras"): {{Kind: declaration.Deployment, Number: 1}}}[key]
		},
	})
}

// tell returns the English lines of the changes. It checks that they survive JSON and that every
// language can tell them.
func tell(t testing.TB, list []Change) string {
	t.Helper()
	var stored []Change
	if raw, err := json.Marshal(list); err != nil || json.Unmarshal(raw, &stored) != nil || !cmp.Equal(list, stored) {
		t.Fatalf("JSON turns %v into %v (%v)", list, stored, err)
	}
	var out []string
	for _, line := range Group(stored) {
		for _, tag := range words.Tags() {
			if s := line.Sentence(words.In(tag), words.Plain("K")).String(); strings.ContainsAny(s, "{⟦") {
				t.Errorf("in %s: %s", tag, s)
			}
		}
		out = append(out, fmt.Sprint(line[0].Effect, " ", line.Sentence(words.English(), words.Plain("K"))))
	}
	return words.Typed(strings.Join(out, "; "))
}

func TestWeakeningsAndTheirReverse(t *testing.T) {
	for _, tc := range []struct{ old, new, want string }{
		{use(keeps("plaza video", "P7D")), use(keeps("plaza video", "P28D")), "keeps plaza video 28 days instead of 7"},
		{use(keeps("video", "PT24H")), use(keeps("video", "P1M")), "keeps video 1 month instead of 24 hours"},
		{use(keeps("video", "P7D")), use("retention{what<video> mode:RETENTION_MODE_ENDLESS}"), "keeps video for ever instead of 7 days"},
		{use("retention{what<video> mode:RETENTION_MODE_NOT_RETAINED}"), use(keeps("video", "P1D")), "keeps video 1 day instead of not at all"},
		{police("CONDITIONAL"), police("ROUTINE"), "lets the police look at “Video” at any time, not only on request"},
		{police("NONE"), police(`CONDITIONAL authorisation:AUTHORISATION_COURT_ORDER legal_basis{citation:"1"}`), "now lets the police look at “Video” on request"},
		{police("CONDITIONAL authorisation:AUTHORISATION_COURT_ORDER"), police("CONDITIONAL authorisation:AUTHORISATION_NONE"), "lets the police look at “Video” without having to ask instead of with a court order"},
		{police("ROUTINE"), police("ROUTINE levels:GOVERNMENT_LEVEL_INTELLIGENCE"), "also lets intelligence services look at “Video”"},
		{use(""), use(`recipients{party{name:"A"}} recipients{party{name:"B"}}`), "shares “Video” with A and B"},
		{use("categories{}"), use(`categories{} categories{scheme:SCHEME_DPV_PD code:"Age"}`), "adds age to the data in “Video”"},
		{use("prohibited_uses<sale>"), use(""), "no longer rules out “sale” for “Video”"},
		{use(`safeguards{code:"other" other<a lock>}`), use(""), "no longer protects “Video” with “a lock”"},
		{use(`legal_basis{term{code:"x"} citation:"Art. 1"}`), use(`legal_basis{term{code:"x"}}`), "removes Art. 1 from “legal basis: law cited (x)” in “Video”"},
		{dep(""), dep("capabilities" + faces), "adds face recognition to “Cameras”"},
		{dep(`data_uses:"use/1" units:8`), dep(`data_uses:"use/1" units:1200`), "runs “Cameras” with 1,200 devices instead of 8"},
		{dep(`data_uses:"use/1" sites{label:"A"}`), dep(`data_uses:"use/1" sites{label:"B"} sites{label:"A"}`), "adds B to the sites of “Cameras”"},
		{dep(`ends_on:"2027"`), dep(""), "no longer says that “Cameras” ends by 2027"},
		{dep(`assessments:"asm/1"`), dep(""), "removes an assessment (asm/1) from “Cameras”"},
		{pledge(`due_on:"2027-01-31"`), pledge(`due_on:"2027"`), "will keep its promise “Open data” by 2027 instead of 31 January 2027"},
		{pledge("consequences{kind:CONSEQUENCE_KIND_FINE}"), pledge("consequences{kind:CONSEQUENCE_KIND_WARNING}"), "changes the penalty for breaking “Open data” from fine to warning"},
	} {
		if got := tell(t, diff(t, declaration.Amend, tc.old, tc.new)); got != "WEAKENS K "+tc.want {
			t.Errorf("got %q, want WEAKENS K %s", got, tc.want)
		}
		if got := tell(t, diff(t, declaration.Amend, tc.new, tc.old)); !strings.HasPrefix(got, "STRENGTHENS") || strings.Contains(got, ";") {
			t.Errorf("the reverse of %q is %q, want one line that strengthens", tc.want, got)
		}
	}
}

func TestSomeChangesNeverStrengthen(t *testing.T) {
	may, june := dep(`starts_on:"2026-05"`), dep(`starts_on:"2026-06"`)
	for _, tc := range []struct{ old, new, want string }{
		{may, june, "WEAKENS K moves the start of “Cameras” from May 2026 to June 2026"},
		{june, may, "NEUTRAL K moves the start of “Cameras” from June 2026 to May 2026"},
		{"commitment{text<31 days>}", "commitment{text<90 days>}", "WEAKENS K replaces its promise “31 days” with “90 days”"},
		{"commitment{}", "commitment{text<90 days>}", "NEUTRAL K adds “90 days” under “text” in “90 days”"},
	} {
		if got := tell(t, diff(t, declaration.Amend, tc.old, tc.new)); got != tc.want {
			t.Errorf("got %q, want %q", got, tc.want)
		}
	}
}

func TestAPromiseCannotBeEmptiedQuietly(t *testing.T) {
	const fine = "consequences{kind:CONSEQUENCE_KIND_FINE "
	for old, new := range map[string]string{
		`scope:["dep/1","dep/2"]`: `scope:"dep/1"`, `measure{target:"100"}`: `measure{target:"13"}`, `measure{target:"10"}`: "",
		`measure{baseline:"5"}`: `measure{baseline:"1"}`, "measure{unit<all>}": "measure{unit<some>}", fine + "text<1000 euros>}": fine + "text<1 cent>}",
		"conformity{kind:CONFORMITY_KIND_CERTIFIED}": "conformity{kind:CONFORMITY_KIND_SELF_DECLARED}",
	} {
		if got := tell(t, diff(t, declaration.Amend, pledge(old), pledge(new))); !strings.HasPrefix(got, "WEAKENS") {
			t.Errorf("from %s to %s: got %q, want a weakening", old, new, got)
		}
	}
}

func TestNoDetourHidesAWeakening(t *testing.T) {
	const longer, source, held = "keeps footage 28 days instead of 7", `source{reader:1}`, `withheld{field_path:"data_use.retention"}`
	none, long := "commitment{negative{term"+faces+"}}", strings.Repeat("x", maxChars+1)
	for name, tc := range map[string]struct {
		op             declaration.Operation
		old, new, want string
	}{
		"another data use":    {declaration.Amend, dep(`data_uses:"use/1"`), dep(`data_uses:"use/2"`), longer},
		"behind a decoy":      {declaration.Amend, dep(`data_uses:"use/1"`), dep(`data_uses:["use/3","use/2"]`), longer},
		"a second data use":   {declaration.Amend, dep(`data_uses:"use/1"`), dep(`data_uses:["use/1","use/2"]`), "now also keeps footage 28 days"},
		"an unreadable use":   {declaration.Amend, dep(`data_uses:"use/1"`), dep(`data_uses:"use/8"`), "adds use/8"},
		"no data use":         {declaration.Amend, dep(`data_uses:"use/1"`), dep(""), "no longer lists “Video”"},
		"a renamed item":      {declaration.Amend, use(keeps("video", "P7D") + keeps("logs", "P1Y")), use(keeps("lists", "P1Y") + keeps("footage", "P28D")), longer},
		"an item left out":    {declaration.Amend, use(keeps("video", "P7D")), use(""), "no longer says how long it keeps video"},
		"a malformed period":  {declaration.Amend, use(keeps("video", "P7D")), use(keeps("video", "P99999999999999999999D")), "keeps video"},
		"a replaced use":      {declaration.Publish, "", `replaces:"use/1"` + use(keeps("footage", "P28D")), longer},
		"replaces added late": {declaration.Amend, use(keeps("footage", "P28D")), `replaces:"use/1"` + use(keeps("footage", "P28D")), longer},
		"both replaced":       {declaration.Publish, "", `replaces:"dep/1" deployment{name<Eyes> data_uses:"use/2"}`, longer},
		"published again":     {declaration.Publish, "", dep(`data_uses:"use/2"`), longer},
		"reinstated":          {declaration.Reinstate, use(keeps("video", "P7D")), use(keeps("footage", "P28D")), longer},
		"a source of its own": {declaration.Amend, source + use(keeps("video", "P7D")), source + use(keeps("footage", "P28D")), longer},
		"access appears":      {declaration.Amend, use(""), police("ROUTINE"), "now says that the police may look at “Video” at any time"},
		"a ban lifted":        {declaration.Amend, police("NONE levels:GOVERNMENT_LEVEL_INTELLIGENCE"), police("NONE"), "no longer rules out letting intelligence services look at “Video”"},
		"a ban displaced":     {declaration.Amend, police("NONE"), use("government_access{mode:ACCESS_MODE_CONDITIONAL levels:GOVERNMENT_LEVEL_REGIONAL}"), "no longer rules out letting the police"},
		"nobody named":        {declaration.Amend, police("CONDITIONAL"), use("government_access{mode:ACCESS_MODE_CONDITIONAL}"), "also lets"},
		"called an import":    {declaration.Amend, use(""), `source_id:"1"` + use(""), "adds"},
		"a copy's successor":  {declaration.Amend, source + `replaces:"use/1"` + use(keeps("footage", "P28D")), `replaces:"use/1"` + use(keeps("footage", "P28D")), longer},
		"a ban narrowed":      {declaration.Amend, use("government_access{mode:ACCESS_MODE_NONE}"), police("NONE"), "no longer rules out letting"},
		"another is banned":   {declaration.Amend, police("CONDITIONAL"), use("government_access{mode:ACCESS_MODE_NONE levels:GOVERNMENT_LEVEL_REGIONAL}"), "no longer says whether public bodies"},
		"a copy made own":     {declaration.Amend, source + dep(`data_uses:"use/2"`), dep(`data_uses:"use/2"`), longer},
		"falsely withheld":    {declaration.Amend, held + use(keeps("video", "P7D")), held + use(""), "no longer says how long it keeps video"},
		"padding":             {declaration.Publish, "", `replaces:["use/2","use/1"] nickname:"` + strings.Repeat("x", maxBytes) + `"` + use(keeps("footage", "P28D")), "changes “Video”, but the earlier text could not be compared"},
		"a false translation": {declaration.Amend, `language:"en"` + use(`retention{what{texts{lang:"en" value:"logs"} texts{lang:"fy" value:"footage"}} duration:"P28D"}`+keeps("footage", "P7D")),
			use(keeps("footage", "P28D") + keeps("logs", "P7D")), longer},
		"access left out":       {declaration.Amend, police("CONDITIONAL"), use(""), "no longer says whether public bodies"},
		"warrant left out":      {declaration.Amend, police("CONDITIONAL authorisation:AUTHORISATION_COURT_ORDER"), police("CONDITIONAL"), "removes “with a court order”"},
		"a blank made":          {declaration.Amend, dep(`tech{code:"x"}`), `source_id:"1"` + dep(""), "removes x"},
		"a lower class":         {declaration.Amend, dep("impact_class:IMPACT_CLASS_HIGH"), dep("impact_class:IMPACT_CLASS_LOW"), "rates the impact of “Cameras” as low instead of high"},
		"a similar name":        {declaration.Amend, use(`recipients{party{name:"ABC Ltd"}}`), use(`recipients{party{name:"ABD Ltd"}}`), "shares “Video” with ABD Ltd"},
		"a respelled buyer":     {declaration.Amend, use(`recipients{party{name:"A.B."}}`), use(`recipients{party{name:"AB"} resale:true}`), "lets A.B. resell"},
		"a namesake abroad":     {declaration.Amend, use(`recipients{party{name:"AB" country:"NL"}}`), use(`recipients{party{name:"AB" country:"CN"}}`), "shares “Video” with AB"},
		"a renumbered buyer":    {declaration.Amend, use(`recipients{party{name:"AB" registration_no:"1"}}`), use(`recipients{party{name:"AB" registration_no:"01"} resale:true}`), "lets AB resell"},
		"sent abroad":           {declaration.Amend, use(`recipients{party{name:"AB" country:"NL"}}`), use(`recipients{party{name:"AB" country:"NL"} country:"CN"}`), "shares “Video” with AB"},
		"a regional ban":        {declaration.Amend, use("prohibited_uses<sale>"), use(`prohibited_uses{texts{lang:"en-GB" value:"sale abroad"} texts{lang:"en" value:"sale"}}`), "no longer rules out “sale”"},
		"a dropped language":    {declaration.Amend, use(`prohibited_uses{texts{lang:"en" value:"sale"} texts{lang:"nl" value:"x"}}`), use(`prohibited_uses{texts{lang:"nl" value:"x"}}`), "no longer rules out “sale”"},
		"a narrower ban":        {declaration.Amend, use("prohibited_uses<sale>"), use("prohibited_uses<sale abroad>"), "no longer rules out “sale”"},
		"a renamed site":        {declaration.Amend, dep(`sites{label:"A" precision:SITE_PRECISION_EXACT}`), dep(`sites{label:"B" precision:SITE_PRECISION_CITY}`), "gives the place of A"},
		"denial put off":        {declaration.Amend, "commitment{negative{}}", `commitment{negative{since:"2099"}}`, "adds 2099"},
		"denial within a year":  {declaration.Amend, `commitment{negative{since:"2026"}}`, `commitment{negative{since:"2026-12-30"}}`, "changes"},
		"limits left out":       {declaration.Amend, police("ROUTINE authorisation:AUTHORISATION_COURT_ORDER"), use(""), "removes “with a court order”"},
		"limits behind a ban":   {declaration.Amend, police("ROUTINE authorisation:AUTHORISATION_COURT_ORDER"), use("government_access{mode:ACCESS_MODE_NONE levels:GOVERNMENT_LEVEL_REGIONAL}"), "removes “with a court order”"},
		"a new exemption":       {declaration.Amend, dep(""), dep(`exemption{review_on:"2035"}`), "adds"},
		"a first number":        {declaration.Amend, dep(`data_uses:"use/1" sites{}`), dep(`data_uses:"use/1" sites{} units:40`), ""},
		"sites left out":        {declaration.Amend, dep(`units:1 sites{label:"A"}`), dep(`units:1`), ""},
		"all sites go":          {declaration.Amend, dep(`units:9 sites{label:"A"}`), dep(`units:1`), ""},
		"most sites go":         {declaration.Amend, dep(`sites{label:"A"} sites{label:"B"} sites{label:"C"}`), dep(`units:2 sites{label:"A"}`), ""},
		"sums left out":         {declaration.Amend, use(`retention{what<sums> duration:"P7D" identifiability:IDENTIFIABILITY_NONE}`), use(""), "no longer says how long it keeps sums"},
		"a long name":           {declaration.Amend, use(`recipients{party{name:"` + long + `"}}`), use(`recipients{party{name:"` + long + ` and Spyco"}}`), "shares “Video” with"},
		"another kind":          {declaration.Amend, "commitment{kind:COMMITMENT_KIND_NEGATIVE_STATEMENT}", "commitment{kind:COMMITMENT_KIND_PLEDGE}", "changes “kind”"},
		"a decoy term":          {declaration.Amend, dep(`capabilities{code:"other" other<counts>}`), dep(`capabilities{code:"other" other{texts{lang:"en" value:"faces"} texts{lang:"fy" value:"counts"}}}`), "adds “faces”"},
		"more sites than units": {declaration.Amend, dep(`data_uses:"use/1" units:1 sites{}`), dep(`data_uses:"use/1" units:1 sites{} sites{label:"B"}`), "adds"},
		"a decoy purpose":       {declaration.Amend, use(`purposes{term{code:"other" other<counts>}}`), use(`purposes{term{code:"other" other{texts{lang:"en" value:"tracks"} texts{lang:"fy" value:"counts"}}}}`), ""},
		"denial withdrawn":      {declaration.Withdraw, none, none, "no longer says that it uses no face recognition"},
		"denial of another":     {declaration.Amend, none, `commitment{negative{term{code:"x"}}}`, "no longer says that it uses no face recognition"},
		"assessment gone":       {declaration.Withdraw, "assessment{}", "assessment{}", "withdraws its assessment"},
	} {
		if got := tell(t, diff(t, tc.op, tc.old, tc.new)); !strings.Contains(got, "WEAKENS K "+tc.want) {
			t.Errorf("%s: got %q, want WEAKENS K %s", name, got, tc.want)
		}
	}
}

func TestHarmlessChangesAccuseNobody(t *testing.T) {
	for _, tc := range []struct{ old, new, want string }{
		{use(keeps("a", "P7D") + keeps("b", "P1Y")), use(keeps("b", "P1Y") + keeps("a", "P7D")), ""},
		{use("prohibited_uses<sale>"), use(`prohibited_uses{texts{lang:"nl" value:"verkoop"} texts{lang:"en" value:"sale"}}`), ""},
		{use(keeps("a", "P12M")), use(keeps("a", "P1Y")), "NEUTRAL K keeps a 1 year instead of 12 months"},
		{`source_id:"1"` + dep(""), dep(`purpose{code:"safety"}`), "NEUTRAL K also uses “Cameras” for safety"},
		{dep("impact_class:IMPACT_CLASS_LOW"), dep("impact_class:IMPACT_CLASS_HIGH"), "NEUTRAL K rates the impact of “Cameras” as high instead of low"},
		{dep(""), dep(`budget{amount:"900" currency:"EUR" period:BUDGET_PERIOD_PER_YEAR}`), "NEUTRAL K adds 900 EUR per year under “budget” in “Cameras”"},
		{use(`recipients{party{name:"Park B.V."}}`), use(`recipients{party{name:"Park BV"}}`), "NEUTRAL K changes “recipients: organisation: name (Park B.V.)” in “Video” from Park B.V. to Park BV"},
		{dep("summary<a>"), dep("summary<b>"), "NEUTRAL K rewords “summary” in “Cameras”"},
		{dep(`data_uses:"use/3" units:2`), dep(`data_uses:"use/3" units:9`), "NEUTRAL K runs “Cameras” with 9 devices instead of 2"},
		{"", dep(""), "NOT_COMPARED K changes “Cameras”, but the earlier text could not be compared"},
	} {
		if got := tell(t, diff(t, declaration.Amend, tc.old, tc.new)); got != tc.want {
			t.Errorf("from %s to %s: got %q, want %q", tc.old, tc.new, got, tc.want)
		}
	}
}

func TestOneLineForManyRecords(t *testing.T) {
	c := diff(t, declaration.Amend, use(keeps("video", "P7D")), use(keeps("video", "P28D")))[0]
	var list []Change
	for _, c.Record = range []string{"use/1", "use/2", "use/2", "use/3"} {
		list = append(list, c)
	}
	if got, want := tell(t, list), "WEAKENS K keeps video 28 days instead of 7, and the same in 2 other records"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := c.Sentence(words.In("ar"), nil); !slices.Contains(got, words.Span{Text: "video", Own: true, Lang: "en", Arg: "item"}) {
		t.Errorf("the Arabic sentence %#v does not mark the city's English word", got)
	}
}

func TestSentencesWithoutSpaces(t *testing.T) {
	const tracking = `capabilities{scheme:SCHEME_LOCAL code:"bluetooth_tracking"}`
	for _, tc := range []struct{ old, new, want string }{
		{use(keeps("video", "P7D")), use(keeps("video", "P28D")), "7日から28日に"},
		{dep(""), dep(tracking), "Bluetooth追跡"},
	} {
		if got := diff(t, declaration.Amend, tc.old, tc.new)[0].Sentence(words.In("ja"), nil).String(); !strings.Contains(got, tc.want) {
			t.Errorf("Sentence = %q, want %q in it", got, tc.want)
		}
	}
}

func TestI8AFloodIsCountedAndHidesNothing(t *testing.T) {
	list := diff(t, declaration.Amend, police("CONDITIONAL"), strings.Repeat(`attachments{title:"a"}`, 5000)+police("ROUTINE"))
	if len(list) != 1+maxAlike || list[0].Effect != Weakens || list[maxAlike].More != 5000-maxAlike {
		t.Errorf("got %d changes, from %+v to %+v", len(list), list[0], list[len(list)-1])
	}
}

func TestTableNamesRealFields(t *testing.T) {
	l := words.English()
	for _, r := range Table() {
		path := fieldsOf(r.Field)
		if len(path) != strings.Count(r.Field, ".")+1 && r.Field != FieldDay && r.Weakens != Withdrawal && !l.Has("change.column."+strings.TrimPrefix(r.Field, copiedPrefix)) {
			t.Fatalf("%s is not a field", r.Field)
		}
		for _, code := range r.Order {
			if ed := path[len(path)-1].Enum(); ed != nil && ed.Values().ByName(protoreflect.Name(code)) == nil {
				t.Errorf("%s has no value %s", r.Field, code)
			}
		}
		if text := r.Say(l).String() + l.Text("change.topic."+r.Topic); strings.Contains(text, "⟦") {
			t.Errorf("%s: %s", r.Field, text)
		}
	}
}

func TestAbandoningAPledgeWeakensEvenWithoutAnEarlierState(t *testing.T) {
	for state, want := range map[string]string{"ABANDONED": "WEAKENS", "PLANNED": "NEUTRAL"} {
		if got := tell(t, diff(t, declaration.Amend, pledge(""), pledge("state:COMMITMENT_STATE_"+state))); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q, want %s", state, got, want)
		}
	}
}

func TestTextBehindManyLanguagesIsCompared(t *testing.T) {
	ban := func(text string) string {
		return use("prohibited_uses{" + strings.Repeat(`texts{lang:"xx" value:"x"}`, maxLanguages) + `texts{lang:"en" value:"` + text + `"}}`)
	}
	if got := tell(t, diff(t, declaration.Amend, ban("sale"), ban("sale abroad"))); !strings.Contains(got, "WEAKENS") {
		t.Errorf("got %q, want a weakening", got)
	}
}

// A block that comes or goes as a whole skips the rows of its fields. Without a row of its own, a city could remove it and add
// a weaker one in two neutral steps.
func TestEveryBlockWithRowsHasARow(t *testing.T) {
	for _, r := range Table() {
		path, name := fieldsOf(r.Field), ""
		for _, fd := range path[:max(len(path)-1, 0)] {
			name = strings.TrimPrefix(name+"."+string(fd.Name()), ".")
			_, has := rules()[name]
			if whole := fd.IsList() || slices.Contains(wholes, fd.Message().Name()); whole && !has && name != "data_use.storage" {
				t.Errorf("%s has a row, but %s has none", r.Field, name)
			}
		}
	}
}
