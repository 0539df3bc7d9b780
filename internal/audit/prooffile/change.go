package prooffile

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/absence"
)

// Change is one difference between two signed bodies, as "Differences" in the specification finds and words it. It names no
// effect: register/changes decides those, and is no part of what a verdict rests on. src/change.ts in package verifier is a port.
type Change struct {
	// Field leads to the value, like "Time kept › video".
	Field string `json:"field"`
	// Before and After are the values in words. One that a version lacks is empty.
	Before string `json:"before,omitempty"`
	After  string `json:"after,omitempty"`
	// OfItems says that Before has left a list and After has joined it. Its other items stay.
	OfItems bool `json:"of_items,omitempty"`
}

// maxValue is the most characters of a value in a printed Change, and lead those that it keeps in front of a difference.
const maxValue, lead = 200, 40

// String has both values in one line. Long ones are cut to where they begin to differ.
func (c Change) String() string {
	before, after := excerpts(c.Before, c.After, maxValue)
	before, after = cmp.Or(quoted(before), "not stated"), cmp.Or(quoted(after), "not stated")
	field := absence.Quotable(c.Field, maxValue)
	switch {
	case !c.OfItems:
		return fmt.Sprintf("%s: before %s, after %s", field, before, after)
	case c.Before == "":
		return fmt.Sprintf("%s: added %s", field, after)
	case c.After == "":
		return fmt.Sprintf("%s: removed %s", field, before)
	}
	return fmt.Sprintf("%s: removed %s, added %s", field, before, after)
}

// excerpts returns two values in one line each, cut after a number of characters.
func excerpts(before, after string, most int) (string, string) {
	a, b := []rune(before), []rune(after)
	common := 0
	for common < min(len(a), len(b)) && a[common] == b[common] {
		common++
	}
	if common > lead && max(len(a), len(b)) > most {
		before, after = "…"+string(a[common-lead:]), "…"+string(b[common-lead:])
	}
	return absence.Quotable(before, most), absence.Quotable(after, most)
}

func quoted(value string) string {
	if value == "" {
		return ""
	}
	return "“" + value + "”"
}

type object = map[string]any

// step is a member of an object, or an item that two lists share.
type step struct {
	member string
	item   object
}

// difference is a Change before it is put into words. A value that a version lacks is nil.
type difference struct {
	path          []step
	before, after any
	ofItems       bool
}

// member returns the name of the member that holds the values.
func (d difference) member() string { return d.path[len(d.path)-1].member }

func (d difference) change(n names) Change {
	return Change{n.fieldInWords(d.path), n.inWords(d.member(), d.before), n.inWords(d.member(), d.after), d.ofItems}
}

// rank is lower for what a reader should hear of first.
func (d difference) rank() int {
	isTopic := func(name any) bool {
		return name == "retention" || name == "kept_for" || name == "government_access" || name == "recipients" || name == "no_recipients"
	}
	isOfTopic := slices.ContainsFunc(d.path, func(s step) bool { return isTopic(s.member) || isTopic(s.item["meaning"]) })
	member := d.member()
	switch {
	case strings.HasSuffix(member, "sha256") || slices.Contains([]string{"leaf", "salt", "size", "read_at", "reader"}, member):
		return 5
	case d.before == nil && !isTopic(member):
		return 4
	case !isOfTopic:
		return 3
	case member != "duration" && member != "mode":
		return 2
	}
	return 1
}

// differences compares two bodies that have passed R14. It reads them as plain JSON, so that
// the fields of a later schema count too.
func differences(before, after []byte) []difference {
	all := compare(nil, statedIn(before), statedIn(after))
	slices.SortStableFunc(all, func(a, b difference) int { return cmp.Compare(a.rank(), b.rank()) })
	return all
}

func changesBetween(before, after []byte) (all []Change) {
	n := english()
	for _, d := range differences(before, after) {
		all = append(all, d.change(n))
	}
	return all
}

// statedIn returns a body with whole cells, and without the members that belong to one version alone.
func statedIn(body []byte) object {
	var members object
	d := json.NewDecoder(bytes.NewReader(body))
	d.UseNumber()
	_ = d.Decode(&members) // It is canonical JSON.
	delete(members, "nonce")
	delete(members, "reason")
	joinCells(members, "words", "head", "")
	source, _ := members["source"].(object)
	joinCells(source, "said", "column", " ")
	return members
}

// joinCells makes one item of the parts in which a long cell was signed. An edit moves words from part to part.
func joinCells(in object, list, head, gap string) {
	parts, _ := in[list].([]any)
	var cells []any
	var last object
	for _, item := range parts {
		part, _ := item.(object)
		isSame := func(name string) bool { return encoded(part[name]) == encoded(last[name]) }
		begun, isBegun := last["value"].(string)
		if rest, goesOn := part["value"].(string); isBegun && goesOn && isSame(head) && isSame("meaning") && isSame("term") {
			last["value"] = begun + gap + rest
			continue
		}
		cells, last = append(cells, item), part
	}
	if cells != nil {
		in[list] = cells
	}
}

func compare(path []step, before, after any) (all []difference) {
	if encoded(before) == encoded(after) {
		return nil
	}
	oldMembers, wasObject := before.(object)
	newMembers, isObject := after.(object)
	if wasObject && isObject && !areSingleValues(oldMembers, newMembers) {
		both := maps.Clone(oldMembers)
		maps.Copy(both, newMembers)
		for _, name := range slices.Sorted(maps.Keys(both)) {
			all = append(all, compare(append(slices.Clip(path), step{member: name}), oldMembers[name], newMembers[name])...)
		}
		return all
	}
	oldItems, wasList := before.([]any)
	newItems, isList := after.([]any)
	if wasList && isList {
		return compareItems(path, without(oldItems, newItems), without(newItems, oldItems))
	}
	return []difference{{path: path, before: before, after: after}}
}

// areSingleValues reports whether two objects are other terms, or other texts that have one language each.
func areSingleValues(a, b object) bool {
	areOtherTexts := len(textsOf(a)) == 1 && len(textsOf(b)) == 1 && firstText(a) != firstText(b)
	return areOtherTexts || isTerm(a) && isTerm(b) && a["code"] != b["code"]
}

// compareItems takes the items that only one of two lists has. It compares two only if they alone
// have one name, because a wrong pair would tell of a change that never was.
func compareItems(path []step, gone, come []any) (all []difference) {
	oldByName, newByName := byName(gone), byName(come)
	isPaired := func(item any) bool {
		_, name := nameOf(item)
		return name != "" && len(oldByName[name]) == 1 && len(newByName[name]) == 1
	}
	for _, item := range gone {
		if _, name := nameOf(item); isPaired(item) {
			now, _ := newByName[name][0].(object)
			all = append(all, compare(append(slices.Clip(path), step{item: now}), item, now)...)
		}
	}
	gone, come = slices.DeleteFunc(gone, isPaired), slices.DeleteFunc(come, isPaired)
	if len(gone)+len(come) > 0 {
		all = append(all, difference{path, gone, come, true})
	}
	return all
}

func byName(items []any) map[string][]any {
	all := map[string][]any{}
	for _, item := range items {
		_, name := nameOf(item)
		all[name] = append(all[name], item)
	}
	return all
}

// nameOf returns what tells an item of a list from the others, and the member that holds it. Both are empty if nothing does.
func nameOf(item any) (member, name string) {
	members, _ := item.(object)
	for _, member := range []string{"what", "name", "label", "head", "column", "title", "lang"} {
		text, _ := members[member].(string)
		if name := cmp.Or(text, firstText(members[member])); name != "" {
			return member, name
		}
	}
	return "", ""
}

// without returns the items that another list lacks, so that moving an item is no change.
func without(items, others []any) (rest []any) {
	left := map[string]int{}
	for _, other := range others {
		left[encoded(other)]++
	}
	for _, item := range items {
		key := encoded(item)
		if left[key] == 0 {
			rest = append(rest, item)
			continue
		}
		left[key]--
	}
	return rest
}

func encoded(value any) string {
	b, _ := json.Marshal(value) // It was read from JSON.
	return string(b)
}
