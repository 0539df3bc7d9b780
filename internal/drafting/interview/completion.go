package interview

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Completion returns a table that makes the city's imported systems, services and data uses its own. A system
// whose data are shared with another, or are completed already, is left out, and is changed alone.
func Completion(city *City, l *words.Language) (t Table) {
	users, nicknames := map[string]int{}, map[string]bool{}
	for _, r := range city.Records {
		for _, use := range declaration.DataUses(r.Body) {
			if r.Stands() {
				users[use]++
			}
		}
	}
	for _, r := range city.Records {
		subject, row := r.Statement.Subject.String(), &Batch{city: city, l: l, nicknames: nicknames}
		standsAlone := r.Body.GetService() != nil || r.Body.GetDataUse() != nil && users[subject] == 0
		isRow := r.Body.GetDeployment() != nil || standsAlone && r.Body.GetSourceId() != ""
		if !isRow || r.Statement.Provenance != declaration.ImportedByCity || row.beginWith(subject) != nil ||
			slices.ContainsFunc(row.Drafts, func(d *draft.Draft) bool { return !row.Completes(d) || users[d.Target] > 1 }) {
			continue
		}
		for _, d := range row.Drafts {
			d.Body.Reason = localized(row.own().Text("complete.reason"), d.Body.GetLanguage())
		}
		row.Begin(func(string) bool { return false })
		t = append(t, row)
	}
	return t
}

// isCompletion reports whether the batch is a row of such a table. It is asked what a new row is asked.
func (b *Batch) isCompletion() bool { return b.nicknames != nil && b.Changes() }

// roles asks once what the recipients are of which a table gave only the names. It is nil without any.
func (b *Batch) roles() *Question {
	open := func(b *Batch) (paths []string) {
		for i := range b.count("data_use.recipients") {
			if path := fmt.Sprintf("data_use.recipients[%d].party.role", i); !b.has(path) {
				paths = append(paths, path)
			}
		}
		return paths
	}
	if open(b) == nil {
		return nil
	}
	q := b.ask("roles", open(b)[0])
	q.Name = "data_use.recipients.role"
	q.set = func(b *Batch, values []string) {
		for _, path := range open(b) {
			b.set(path, values...)
		}
	}
	return q
}

// Answer gives the rows their written answers, for as long as those open further questions. written
// returns nil if it has none. Answer returns the questions that are still open.
func (t Table) Answer(written func(question, row string) []string) (open []Column, err error) {
	t.Settle()
	for tried := map[string]bool{}; ; {
		before := len(tried)
		open = t.Columns()
		name := func(at Cell) string { return t[at.Row].Name(t[at.Row].Drafts[0].Body).String() }
		mistakes := t.Take(open, func(at Cell) []string {
			q := open[at.Column].Rows[at.Row]
			tried[fmt.Sprintln(q.Name, at.Row)] = true
			return q.asSent(written(q.Name, name(at)))
		})
		if len(mistakes) > 0 {
			at := slices.MinFunc(slices.Collect(maps.Keys(mistakes)), func(a, b Cell) int { return cmp.Or(a.Column-b.Column, a.Row-b.Row) })
			return nil, fmt.Errorf("the answer to %s for %q: %s", open[at.Column].Name, name(at), mistakes[at])
		}
		if len(tried) == before {
			return open, nil
		}
	}
}

// Code returns an option's value as people write it: a term has no scheme there.
func (o *Option) Code() string { return o.Value[strings.LastIndex(o.Value, ":")+1:] }

// asSent returns written answers as a form would send them.
func (q *Question) asSent(written []string) (sent []string) {
	if q.Widget == Duration && len(written) == 1 { // "7 years"
		return strings.Fields(strings.TrimSuffix(written[0], "s") + "s")
	}
	for _, text := range written {
		if i := slices.IndexFunc(q.Options, func(o *Option) bool { return o.Code() == text }); i >= 0 {
			text = q.Options[i].Value
		}
		sent = append(sent, text)
	}
	return sent
}

// wasPublished reports whether a completion has a value from its record. The same value may be derived
// by chance, and must not follow other answers.
func (b *Batch) wasPublished(path string) bool {
	was := &Batch{city: b.city, l: b.l}
	return b.isCompletion() && was.beginWith(b.Drafts[0].Target) == nil && was.has(path)
}
