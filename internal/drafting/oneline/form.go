package oneline

import (
	"cmp"
	"regexp"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// A pattern is a regular expression with fields. <key> takes any text, <key:REGEXP> takes what
// the expression matches, and <key=word> sets a key without taking text. A key may be a path.
const (
	date    = `\d[\d-]*`
	number  = `-?[\d.]+`
	term    = `<term:[^(]+?|[^(]+\(.*?\)>`
	lang    = `[a-z]{2,3}(?:-\w+)*`
	access  = `(?i:(?:accessibility_)?(?:wcag|en.301|unknown)[\w -]*)`
	howLong = `(?:until <mode=until_date><until:` + date + `>(?:, <citation>)?|until <mode=until_event><event>|` +
		`(?:(?i:none|not.retained)<mode=not_retained>|<mode:(?i:indeterminate|endless)>|<mode=fixed><duration:\d+ \w+|P\w+>)(?:, <citation>)?)`
)

// style says where the keys of a form go.
type style int

const (
	below  style = iota // they become the value
	ifMany              // like below, but shorthand still reads the first of them alone
	beside              // they replace the key
)

// patterns lists the forms by their keys: "key" in a record, "parent.key" deeper down, and
// "key[]" for a part of an item in an amendment.
var patterns = []struct {
	keys    string
	style   style
	pattern string
}{
	{"status", beside, `<status> since (?:unknown<start_unknown=yes>|<starts_on>)(?: until <ends_on>)?|<status> until <ends_on>`},
	{"from", beside, `<source>(?:, by <collected_by>)?`},
	{"assessment", beside, `owed by <exemption.ground=not_yet_assessed><exemption.review_on>`},
	{"pledge", beside, `<pledge:(?i:pledge|\w+[_-][\w-]+)> <target>`},
	{"keeps.how retention.how", beside, howLong},

	{"accountable controller joint_controller processor operator vendor funder auditor third_party competent_body", below, `<name> \(<country:COUNTRY>\)`},
	{"affected", below, `<group>, <relationship>(?:, (?i:vulnerable)<vulnerable=yes>)?`},
	{"asked consulted", below, `<group>(?: <held_on:` + date + `>)?(?: - <how>)?`},
	{"assessor", below, `<party.name><party.role=auditor>(?: \(<party.country:COUNTRY>\))?, <independence:[^,]+>`},
	{"based_on", below, `<origin> <subject>`},
	{"about_ref disputed_by closed_by", below, `<origin> <leaf>`},
	{"budget", below, `<amount:\d+(?:\.\d\d?)?> <currency:[A-Z]{3}> <period>`},
	{"channels", below, `<kind:\S+>(?: <url:.*?://.*?>| <place>)??(?: - <languages:` + lang + `(?:, *` + lang + `)*>)?(?: - <accessibility:` + access + `>)?`},
	{"conditions", below, `<text>(?: - by <due_on:` + date + `>)?(?: - (?i:met)<met=yes>| - (?i:not.met)<met=no>)?`},
	{"conditions[]", below, `by <due_on>|(?i:met)<met=yes>|(?i:not.met)<met=no>`},
	{"conformity", below, `<kind:[^,]+>(?:, <certifier:[^,]+>, <certificate_no:[^,]+>, until <expires_on>)?`},
	{"consequence consequences", ifMany, `(?:<for:\w+>, )?<kind>(?: - <text>)?`},
	{"consultation", below, `<opens_on> to <closes_on> - <how>`},
	{"criteria", below, `<text:.+> - (?:(?i:n/?a)<result=not_applicable>|<result>)`},
	{"criteria[]", below, `(?i:n/?a)<result=not_applicable>|<result>`},
	{"exemption", below, `owed by <ground=not_yet_assessed><review_on>|<ground>(?:, <citation>)?(?: - <text>)?`},
	{"keeps retention", below, `<what> - <identifiability> - ` + howLong},
	{"keeps[] retention[]", ifMany, howLong},
	{"legal_basis stored.legal_basis storage.legal_basis recipients.legal_basis police.legal_basis government_access.legal_basis",
		ifMany, term + `(?:, <citation>)?`},
	{"location sites.point area.corners", below, `<latitude:` + number + `>,? <longitude:` + number + `>`},
	{"negative", below, `<term>(?:, since <since>|, until <until>)*`},
	{"no_harm", below, `<claimed>(?: - <text>)?`},
	{"parties assessor.party recipients.party sanction.on", below, `<role> <name>(?: \(<country:COUNTRY>\))?`},
	{"police", below, `<mode>, <circumstances>, <authorisation>, <legal_basis.term>, <legal_basis.citation>`},
	{"population", below, `<count:\d+> \(<year:\d+>\)`},
	{"position", below, `<stance>, <body>, <proposal>(?:, vote <vote_on:` + date + `>)?`},
	{"purpose purposes secondary recipients.purpose", ifMany, term + `(?: - <text>)?`},
	{"recipients", below, `<party.role> <party.name>(?: \(<party.country:COUNTRY>\))?(?: - <purpose>)?`},
	{"refusal", below, `<consequence>(?:, <citation>)?(?: - <text>)?`},
	{"rights", ifMany, term + `(?: - <how>)?`},
	{"risks", below, `<harm> - <text> - <likelihood:\d+> ?[x×] ?<severity:\d+> - (?:accepted: <acceptance>|<mitigation>) - <residual:\d+>`},
	{"roles responsible_roles", below, `<scope> - <title>(?: - <text>)?`},
	{"signage", below, `<kind>(?: <url>)?`},
	// The alternatives without a field leave a file's name and a broken point as they are.
	{"sites", below, `.*\.(?i:csv|geojson)|\S+\.[A-Za-z]\w{1,6}|<label> - <point.latitude:` + number + `>,? <point.longitude:` + number + `>|.* - \PL*|<label>`},
	{"stored storage", below, `<where> <country:[A-Z]{2}>(?:, <operator>)?`},
}

// form is a compiled pattern.
type form struct {
	style  style
	re     *regexp.Regexp
	fields []field // one for each group of re
}

type field struct{ path, word string }

var forms = sync.OnceValue(func() map[string]*form {
	var countries []string
	for i := range rune(26 * 26) {
		if code := string([]rune{'A' + i/26, 'A' + i%26}); publication.IsCountry(code) && code != "BV" { // BV is a Dutch company
			countries = append(countries, code)
		}
	}
	fieldSyntax := regexp.MustCompile(`<([a-z_.]+)(?:=(\w+)|:([^>]+))?>`)
	out := map[string]*form{}
	for _, p := range patterns {
		f := &form{style: p.style}
		expr := fieldSyntax.ReplaceAllStringFunc(p.pattern, func(s string) string {
			m := fieldSyntax.FindStringSubmatch(s)
			if f.fields = append(f.fields, field{m[1], m[2]}); m[2] != "" {
				return "()"
			}
			return "(" + strings.ReplaceAll(cmp.Or(m[3], ".+?"), "COUNTRY", strings.Join(countries, "|")) + ")"
		})
		f.re = regexp.MustCompile(`(?s)^(?:` + expr + `)$`)
		for key := range strings.FieldsSeq(p.keys) {
			out[key] = f
		}
	}
	return out
})

// unclear matches a text in which a part is missing, or a risk with two sizes.
var unclear = lazy.Regexp(`^- | -$| - - | - \d ?[x×] ?\d - (.* - )?\d ?[x×] ?\d - `)

// split returns the keys that a scalar stands for, or nil if it is not in this form.
func (f *form) split(n *draft.Node) *draft.Node {
	if f == nil || n.Shape != draft.Scalar || unclear.MatchString(strings.TrimSpace(n.Text)) {
		return nil
	}
	text := strings.TrimSpace(n.Text)
	at := f.re.FindStringSubmatchIndex(text)
	out := &draft.Node{Shape: draft.Map, Line: n.Line}
	for i, fd := range f.fields {
		if at != nil && at[2*i+2] >= 0 {
			put(out, fd.path, cmp.Or(fd.word, text[at[2*i+2]:at[2*i+3]]))
		}
	}
	if len(out.Entries) == 0 {
		return nil
	}
	return out
}

// put sets the text at a path in a map.
func put(m *draft.Node, path, text string) {
	key, rest, deeper := strings.Cut(path, ".")
	value := m.Get(key)
	if value == nil {
		value = &draft.Node{Shape: draft.Map, Line: m.Line}
		m.Entries = append(m.Entries, draft.Entry{Key: key, Line: m.Line, Value: value})
	}
	switch {
	case deeper:
		put(value, rest, text)
	case key == "languages":
		value.Shape = draft.List
		for tag := range strings.SplitSeq(text, ",") {
			value.Items = append(value.Items, word(tag, m.Line))
		}
	default:
		*value = *word(text, m.Line)
	}
}

func word(text string, line int) *draft.Node {
	return &draft.Node{Text: strings.TrimSpace(text), Line: line, Plain: true}
}
