package prooffile

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// namesJSON is names.json of the specification: what the pages call fields, values and terms in English.
// A test in integration/spec writes it, so that a verifier links no catalogue.
//
//go:embed names.json
var namesJSON []byte

// names are its contents.
type names map[string]string

func english() (all names) {
	if err := json.Unmarshal(namesJSON, &all); err != nil {
		panic(err)
	}
	return all
}

func (n names) label(member string) string { return cmp.Or(n["field."+member], member) }

// fieldInWords leaves out the steps that tell a reader nothing: the record's kind, and what only wraps a value.
func (n names) fieldInWords(path []step) string {
	var parts []string
	for i, s := range path {
		isKind := i == 0 && len(path) > 1 && slices.Contains([]string{"member", "deployment", "data_use", "assessment", "commitment", "service", "notice", "finding"}, s.member)
		isWrapper := i > 0 && (s.member == "texts" || s.member == "value" || s.member == "duration")
		if member, _ := nameOf(s.item); member != "" {
			parts = append(parts, n.inWords(member, s.item[member]))
		} else if !isKind && !isWrapper {
			parts = append(parts, n.label(s.member))
		}
	}
	return strings.Join(parts, " › ")
}

// inWords returns the value of a member in English, or "" for none.
func (n names) inWords(member string, value any) string {
	switch value := value.(type) {
	case nil:
		return ""
	case bool:
		return n[strconv.FormatBool(value)]
	case string:
		if member == "duration" || member == "kept_for" {
			return cmp.Or(durationInWords(value), value)
		}
		return cmp.Or(n["value."+value], value)
	case []any:
		var parts []string
		for _, item := range value {
			parts = append(parts, n.inWords(member, item))
		}
		return strings.Join(parts, "; ")
	case object:
		return n.objectInWords(value)
	}
	return fmt.Sprint(value)
}

func (n names) objectInWords(value object) string {
	if texts := textsOf(value); len(texts) > 0 {
		text, _ := texts[max(0, slices.IndexFunc(texts, func(t object) bool { return t["lang"] == "en" }))]["value"].(string)
		return text
	}
	if isTerm(value) {
		scheme, _ := value["scheme"].(string)
		code, _ := value["code"].(string)
		if value["other"] == nil {
			return cmp.Or(n["term."+scheme+"."+code], code)
		}
		if code == "other" {
			return n.inWords("other", value["other"])
		}
	}
	naming, _ := nameOf(value)
	var parts []string
	for _, member := range slices.Sorted(maps.Keys(value)) {
		if member != naming || naming == "" {
			parts = append(parts, n.label(member)+": "+n.inWords(member, value[member]))
		}
	}
	switch rest := strings.Join(parts, ", "); {
	case naming == "":
		return rest
	case rest == "":
		return n.inWords(naming, value[naming])
	default:
		return n.inWords(naming, value[naming]) + " (" + rest + ")"
	}
}

func isTerm(value object) bool {
	_, hasCode := value["code"].(string)
	return hasCode
}

// textsOf returns the items of a text in several languages, and nothing for any other value.
func textsOf(value any) (all []object) {
	members, _ := value.(object)
	items, _ := members["texts"].([]any)
	for _, item := range items {
		text, _ := item.(object)
		all = append(all, text)
	}
	return all
}

func firstText(value any) (text string) {
	if texts := textsOf(value); len(texts) > 0 {
		text, _ = texts[0]["value"].(string)
	}
	return text
}

// durationInWords words an ISO 8601 duration of one unit, and returns "" for any other value.
func durationInWords(value any) string {
	text, _ := value.(string)
	digits := strings.Trim(text, "PTYMWDHS")
	start, end, _ := strings.Cut(text, digits)
	n, err := strconv.ParseUint(digits, 10, 31)
	unit := map[string]string{"PY": "year", "PM": "month", "PW": "week", "PD": "day", "PTH": "hour", "PTM": "minute", "PTS": "second"}[start+end]
	if err != nil || unit == "" || len(end) != 1 || len(digits) > 9 {
		return ""
	}
	return count(int(n), unit, unit+"s")
}
