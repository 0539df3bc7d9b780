package prooffile

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// HeadlinesJSON is headlines.json of the specification. The translations are model-labelled.
//
//go:embed headlines.json
var HeadlinesJSON []byte

// sentences are those of one language, by name.
type sentences map[string]string

func englishSentences() sentences {
	var all struct{ En sentences }
	if err := json.Unmarshal(HeadlinesJSON, &all); err != nil {
		panic(err)
	}
	return all.En
}

// headlineOf says in English what a true page proves. It takes the results of Keys.CheckFile.
// src/headline.ts in package verifier is a port.
func headlineOf(all []*Result) string {
	s := all[len(all)-1].Summary
	var names []string // People quote a headline alone, so it begins with whose word it is.
	for _, kind := range []string{"observer", "doubt", "hosted", "pilot", "grown"} {
		if slices.ContainsFunc(s.Limits, func(l Line) bool { return l.Kind == kind && (l.City == "" || l.City == all[0].City) }) {
			names = append(names, kind)
		}
	}
	topic, values := topicOf(all)
	names = append(names, topic...)
	values["sealed"], _, _ = strings.Cut(s.line("grown").Time, "T")
	values["city"] = all[0].City
	if m := all[0].Signed.Member; m != nil {
		values["city"] = named(m.Entry.GetName(), m.ID())
		values["operator"] = m.Entry.GetOperator()
	}
	var parts []string
	known := englishSentences()
	for _, name := range names {
		parts = append(parts, fill(known[name], values)...)
	}
	if topic[0] == "signed" {
		parts = append(parts, toldDifferences(all, known)...)
	}
	return strings.Join(parts, " ")
}

// topicOf returns the names of a headline's sentences, and their values.
func topicOf(all []*Result) (names []string, values map[string]string) {
	s := all[len(all)-1].Summary
	if search := s.line("absent", "absent_in_part", "absent_word"); search.Kind != "" {
		return []string{search.Kind}, search.values()
	}
	values = s.line("as_of").values()
	if list := s.line("commitments", "no_commitments"); list.Kind != "" {
		values["count"] = strconv.Itoa(len(list.Records))
		return []string{"commitments", "as_of"}, values
	}
	var versions []string
	newest := all[0]
	for _, r := range receiptsIn(all) {
		if r.City == all[0].City && r.Subject == all[0].Subject {
			versions = append(versions, version(r.Subject, r.Revision))
			newest = r
		}
	}
	values["record"] = titled(absence.Title(newest.Signed.Body, "en"), firstOf(distinct(versions)))
	names = []string{"signed"}
	if newest.Signed.Statement.Provenance == declaration.ImportedByOthers {
		names = append(names, "copied")
	}
	if newest.Signed.Statement.Operation == declaration.Withdraw {
		names = append(names, "withdrawn")
	}
	if newest.Signed.Statement.Operation == declaration.Amend {
		names = append(names, "amended")
	}
	if s.line("last_word").Kind != "" {
		names = append(names, "last_word", "as_of")
	}
	values["changed"], values["gone"] = otherRecords(all)
	return append(names, "other_changed", "other_withdrawn"), values
}

// otherRecords lists the city's other records whose newest receipt is a change, and those whose newest is a withdrawal.
// A camera's period of retention stands in its data use, so the camera's own record may have no second version.
func otherRecords(all []*Result) (changed, gone string) {
	others := slices.DeleteFunc(receiptsIn(all), func(r *Result) bool { return r.City != all[0].City || r.Subject == all[0].Subject })
	newest := map[string]*Result{}
	for _, r := range others {
		newest[r.Subject] = r
	}
	var changes, withdrawals []string
	for _, r := range others {
		if newest[r.Subject] != r {
			continue
		}
		record := titled(absence.Title(r.Signed.Body, "en"), version(r.Subject, r.Revision))
		switch op := r.Signed.Statement.Operation; {
		case isChange(op):
			changes = append(changes, record)
		case op == declaration.Withdraw:
			withdrawals = append(withdrawals, record)
		}
	}
	return firstOf(changes), firstOf(withdrawals)
}

// maxTold is the most differences that a headline tells, and maxToldValue the most characters of each of their parts.
const maxTold, maxToldValue = 3, 100

// netDifference is one between the oldest and the newest version of a record in a file. The versions between them
// don't count, because a headline says "now".
type netDifference struct {
	difference
	newest *Result
}

// netDifferences returns those of the first receipt's city, the weightiest first.
func netDifferences(all []*Result) (found []netDifference) {
	var subjects []string
	versions := map[string][]*Result{}
	for _, r := range receiptsIn(all) {
		if r.City == all[0].City {
			subjects, versions[r.Subject] = append(subjects, r.Subject), append(versions[r.Subject], r)
		}
	}
	byRevision := func(a, b *Result) int { return cmp.Compare(a.Revision, b.Revision) } // A repeat of an old one has a later index.
	for _, subject := range distinct(subjects) {
		oldest, newest := slices.MinFunc(versions[subject], byRevision), slices.MaxFunc(versions[subject], byRevision)
		if !isChange(newest.Signed.Statement.Operation) {
			continue
		}
		for _, d := range differences(oldest.Body, newest.Body) {
			found = append(found, netDifference{d, newest})
		}
	}
	slices.SortStableFunc(found, func(a, b netDifference) int { return cmp.Compare(a.rank(), b.rank()) })
	return found
}

// toldDifferences returns the sentences with which the headline of a record ends.
func toldDifferences(all []*Result, known sentences) (parts []string) {
	found, told := netDifferences(all), 0
	if len(found) == 0 {
		return nil
	}
	n := english()
	for _, d := range found {
		if told == maxTold {
			break
		}
		said := d.sentence(known, n)
		if len(said) == 0 {
			continue
		}
		parts, told = append(parts, said...), told+1
		if s := d.newest.Signed.Statement; s.EffectiveOn.String() > stamp(s.DeclaredAt) {
			parts = append(parts, fill(known["from"], map[string]string{"day": s.EffectiveOn.String()})...)
		}
	}
	return append(parts, fill(known["more"], map[string]string{"count": number(len(found) - told)})...)
}

// sentence returns nothing if both values read the same, or if there is no field.
func (d netDifference) sentence(known sentences, n names) []string {
	c := d.change(n)
	before, after := excerpts(c.Before, c.After, maxToldValue)
	if before == after {
		return nil
	}
	which := 0
	if before == "" {
		which = 1
	} else if after == "" {
		which = 2
	}
	name := []string{"now", "first", "dropped"}[which]
	if d.ofItems {
		name = []string{"replaced", "added", "removed"}[which]
	}
	marked := func(value any, words string) string {
		if _, isNumber := value.(json.Number); isNumber || words == durationInWords(value) {
			return words
		}
		return quoted(words)
	}
	return fill(known[name], map[string]string{
		"field": absence.Quotable(c.Field, maxToldValue), "before": marked(d.before, before), "after": marked(d.after, after),
		"record": version(d.newest.Subject, d.newest.Revision),
	})
}
