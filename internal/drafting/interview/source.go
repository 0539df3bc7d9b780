package interview

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file tells the values that the desk has filled in from those that the officer, her table or
// a published record gave. That a value equals the derived one does not tell them apart.

// Source says where a question's answer comes from. It returns nil unless the desk has filled it in.
func (b *Batch) Source(q *Question) words.Phrase { return sourceIn(b.filledIn(), q) }

func sourceIn(filled derivations, q *Question) words.Phrase {
	if q.Widget == Group {
		q = q.Beside[0]
	}
	if q.id == "rights" {
		return filled.at(q.path + "[0].term").from
	}
	return filled.at(q.path).from
}

// filledIn returns the derived values that the batch has because the desk has filled them in.
func (b *Batch) filledIn() derivations {
	all := slices.DeleteFunc(b.derive(), func(d derived) bool { return !slices.Equal(b.get(d.path), d.values) })
	switch {
	case b.Changes():
		return slices.DeleteFunc(all, b.isOlderThanChange())
	case b.imported():
		noted := assumption.Filled(b.Drafts[0])
		return slices.DeleteFunc(all, func(d derived) bool {
			isOffice := strings.HasPrefix(d.path, accountable) // An import takes it from the same settings.
			return !isOffice && !slices.Contains(noted, d.path)
		})
	}
	return all
}

// isOlderThanChange returns a test for the values that a change has not filled in: its record had
// them, or they followed from that record already, and so were left to the officer.
func (b *Batch) isOlderThanChange() func(derived) bool {
	was := &Batch{city: b.city, l: b.l}
	if was.beginWith(b.Drafts[0].Target) != nil {
		return func(derived) bool { return true }
	}
	followed := was.derive()
	return func(d derived) bool {
		if slices.Equal(was.get(d.path), d.values) {
			return true
		}
		return !b.isNew(d.path) && slices.Equal(followed.at(d.path).values, d.values)
	}
}

// fillIn gives a path its derived values. A new row of a table gets a note of that, because its
// file may have said the same.
func (b *Batch) fillIn(path string, d derived) {
	b.set(path, d.values...)
	if d.from != nil && b.imported() && !b.Changes() {
		assumption.NoteFilled(b.Drafts[0], path)
	}
}

// fromAnswers names the source of a value that follows of necessity.
func (b *Batch) fromAnswers() words.Phrase {
	if b.isFromTable() {
		return b.l.Say("complete.from")
	}
	return b.l.Say("desk.from.answers")
}
