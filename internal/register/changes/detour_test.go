package changes

import (
	"slices"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// every returns each way to take one text from every list.
func every(lists ...[]string) []string {
	out := []string{""}
	for _, list := range lists {
		var next []string
		for _, head := range out {
			for _, tail := range list {
				next = append(next, head+" "+tail)
			}
		}
		out = next
	}
	return out
}

// maybe returns "", and the format with each of the values in place of its "%".
func maybe(format string, values ...string) []string {
	return append([]string{""}, each(format, values...)...)
}

func each(format string, values ...string) (out []string) {
	for _, v := range values {
		out = append(out, strings.ReplaceAll(format, "%", v))
	}
	return out
}

// families returns sets of bodies. Those of one set differ in fields that Explain judges together.
func families() map[string][]string {
	uses := func(fields ...string) []string { return each(use("%"), fields...) }
	deps := func(fields ...string) []string { return each(dep("%"), fields...) }
	days := []string{`"2026"`, `"2026-01-01"`, `"2026-06"`, `"2026-12-31"`, `"2030"`}
	period := []string{"mode:RETENTION_MODE_NOT_RETAINED", `mode:RETENTION_MODE_FIXED duration:"P7D"`, `mode:RETENTION_MODE_FIXED duration:"P1Y"`,
		`mode:RETENTION_MODE_UNTIL_DATE until:"2027"`, `mode:RETENTION_MODE_UNTIL_DATE until:"2040"`, "mode:RETENTION_MODE_UNTIL_EVENT event<trial>",
		"mode:RETENTION_MODE_UNTIL_EVENT event<death>", "mode:RETENTION_MODE_ENDLESS"}
	who := maybe("identifiability:IDENTIFIABILITY_%", "NONE", "IDENTIFIABLE")
	item := func(what string) []string {
		return maybe("retention{what<"+what+"> %}", every(period[:3], who)...)
	}
	out := map[string][]string{
		"periods":   uses(maybe("retention{what<a> %}", every(period, who, maybe(`citation:"%"`, "1", "2"))...)...),
		"two items": uses(every(item("a"), item("b"))...),
		"access": uses(maybe("government_access{%}", every(each("mode:ACCESS_MODE_%", "NONE", "CONDITIONAL", "ROUTINE"),
			maybe("levels:GOVERNMENT_LEVEL_%", "REGIONAL"), maybe("levels:GOVERNMENT_LEVEL_%", "LAW_ENFORCEMENT"),
			maybe("authorisation:AUTHORISATION_%", "COURT_ORDER", "NONE"), maybe("crisis_ends_on:%", days[0], days[4]))...)...),
		"recipients": uses(maybe("recipients{%}", every(each("party{%}", every(each(`name:"%"`, "AB", "A.B.", "C"), maybe(`country:"%"`, "NL", "CN"))...),
			maybe(`country:"%"`, "NL", "CN"), maybe("resale:%", "true", "false"), maybe(`categories{code:"%"}`, "x", "y"))...)...),
		"legal bases": uses(every(maybe(`legal_basis{term{code:"x"} %}`, maybe(`citation:"%"`, "1", "2")...), maybe(`legal_basis{term{code:"y"} %}`, maybe(`citation:"%"`, "1")...))...),
		"storage":     uses(maybe("storage{%}", every(each(`country:"%"`, "NL", "US"), maybe(`legal_basis{term{code:"%"}}`, "x", "y"))...)...),
		"devices": deps(every(each(`data_uses:"use/%"`, "1", "3"), maybe("units:%", "1", "2", "9"),
			maybe(`sites{label:"A" precision:SITE_PRECISION_%}`, "EXACT", "CITY"), maybe(`sites{label:"B" precision:SITE_PRECISION_%}`, "EXACT", "CITY"))...),
		"links":     deps(maybe(`data_uses:"use/%"`, "1", "2", "3", "4", "5", "6")...),
		"exemption": deps(maybe("exemption{%}", every(maybe(`citation:"%"`, "1", "2"), maybe("review_on:%", days...))...)...),
		"imports":   every(maybe(`source_id:"%"`, "1"), deps(every(maybe(`tech{code:"%"}`, "x", "y"), maybe(`tech{code:"%"}`, "z"))...)),
		"bans":      uses(maybe("prohibited_uses{%}", every(maybe(`texts{lang:"en-GB" value:"%"}`, "a", "b"), each(`texts{lang:"en" value:"%"}`, "a", "b"), maybe(`texts{lang:"nl" value:"%"}`, "a", "b"))...)...),
		"conditions": each("assessment{%}", every(maybe("conditions{text<a> %}", maybe("due_on:%", days[0], days[4])...),
			maybe("conditions{text<b> %}", maybe("due_on:%", days[0], days[4])...))...),
		"penalties": each(pledge("%"), maybe("consequences{%}", every(each("kind:CONSEQUENCE_KIND_%", "FINE", "WARNING", "NONE"), maybe(`citation:"%"`, "1", "2"))...)...),
		"denials":   each(pledge("%"), maybe("negative{%}", every(each(`term{code:"%"}`, "x", "y"), maybe("since:%", days...), maybe("until:%", days...))...)...),
	}
	// Each row about a plain field gets all values of that field, also inside a block that is absent.
	for _, r := range Table() {
		path := fieldsOf(r.Field)
		if len(path) != strings.Count(r.Field, ".")+1 {
			continue
		}
		var values []string
		switch fd := path[len(path)-1]; {
		case fd.Enum() != nil:
			for i := 1; i < fd.Enum().Values().Len(); i++ {
				values = append(values, string(fd.Enum().Values().Get(i).Name()))
			}
		case fd.Kind().String() == "bool":
			values = []string{"true", "false"}
		case declaration.RulesOf(fd).GetFormat() == declarationv1.Format_FORMAT_DATE:
			values = days
		default:
			continue
		}
		out[r.Field] = append(each(strings.ReplaceAll(r.Field, ".", "{")+":%"+strings.Repeat("}", len(path)-1), values...), string(path[0].Name())+"{}")
	}
	return out
}

// If a revision from A to C weakens, then one from A to B or one from B to C must weaken too.
func TestNoChainOfRevisionsHidesAWeakening(t *testing.T) {
	testenv.Variant(t)
	others := map[string]*declarationv1.Body{
		"use/1": body(t, use(keeps("video", "P7D"))),
		"use/2": body(t, use(keeps("footage", "P28D"))),
		"use/3": body(t, "data_use{name<Counts> identifiability:IDENTIFIABILITY_NONE}"),
		"use/4": body(t, "data_use{name<Sums> identifiability:IDENTIFIABILITY_NONE"+" "+keeps("sums", "P1Y")+"}"),
		"use/5": body(t, "data_use{name<Plates> identifiability:IDENTIFIABILITY_PSEUDONYMOUS"+" "+keeps("plates", "P1D")+"}"),
		"use/6": body(t, "data_use{name<Faces> identifiability:IDENTIFIABILITY_IDENTIFIABLE"+" "+keeps("faces", "P1Y")+"}"),
	}
	log := view{Record: func(subject string) *declarationv1.Body { return others[subject] }}
	for name, texts := range families() {
		var bodies []*declarationv1.Body
		for _, text := range texts {
			bodies = append(bodies, body(t, text))
		}
		// weakened[a][b] names a field that a revision from body a to body b weakens.
		weakened := make([][]string, len(bodies))
		for a, old := range bodies {
			weakened[a] = make([]string, len(bodies))
			for b, new := range bodies {
				if list := compare(revision{Subject: "dep/9", Operation: declaration.Amend, Old: old, New: new, WasOwn: true}, log); len(list) > 0 && list[0].Effect == Weakens {
					weakened[a][b] = list[0].Field
				}
			}
		}
		var seen []string
		for a := range bodies {
			for b := range bodies {
				for c, field := range weakened[a] {
					if field != "" && weakened[a][b] == "" && weakened[b][c] == "" && !slices.Contains(seen, field) && !isLimit(texts[a], texts[b], texts[c]) {
						seen = append(seen, field)
						t.Errorf("%s: two revisions hide that %s is weakened:\n%s\n%s\n%s", name, field, texts[a], texts[b], texts[c])
					}
				}
			}
		}
	}
}

// isLimit reports whether the package's comment lists the way from a over b to c as a limit.
func isLimit(a, b, c string) bool {
	has := strings.Contains
	otherItems := func(x, y string) bool {
		return slices.ContainsFunc([]string{"what<a>", "what<b>", `label:"A"`, `label:"B"`, `storage{ country:"NL"`, `storage{ country:"US"`},
			func(item string) bool { return has(x, item) != has(y, item) })
	}
	return otherItems(a, b) && otherItems(b, c) || // Items come in one revision and go in the other.
		has(c, "use/3") && has(c, "units") && has(a, "sites") || // Devices that identify nobody are not counted.
		has(c, "ACCESS_MODE_NONE") && has(c, "levels") && !has(a, "ACCESS_MODE_NONE") // Access is narrowed to some, and they are banned.
}
