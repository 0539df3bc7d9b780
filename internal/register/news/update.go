package news

import (
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Update collects the revisions of an update, for a caller that has their bodies at hand.
type Update struct {
	// Dated is the list's own day or year, or "".
	Dated string

	revisions []Revision
	entries   []changes.Entry
	lists     [][]changes.Change
}

// Add adds a revision with what changes.Explain says of it, and returns its position.
func (u *Update) Add(e changes.Entry, list []changes.Change) int {
	u.revisions = append(u.revisions, Weigh(e.Statement.Subject, e.Statement.Operation, e.Body.GetSourceId(), IsWatched(e.Body), list))
	u.entries, u.lists = append(u.entries, e), append(u.lists, list)
	return len(u.revisions) - 1
}

// Item returns the item of the revisions so far.
func (u *Update) Item() Item { return Of(u.revisions) }

// Tell returns the update's headline and its first ShownLines lines.
func (u *Update) Tell(l *words.Language, city words.Phrase) (title words.Phrase, lines []Told) {
	item := u.Item()
	for _, line := range item.Lines(ShownLines) {
		e := u.entries[line.Lead]
		lines = append(lines, line.Tell(l, city, words.Plain(e.Statement.Subject.String()), e.Body, u.lists[line.Lead]))
	}
	return item.Counts().Title(l, city, u.Dated), lines
}
