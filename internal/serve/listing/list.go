package listing

import (
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/register/words"
)

// Rows in one part of a long list. CSV, workbooks and calendars come in parts only if the address names one.
const (
	PageRows = 20
	FeedRows = 50
	FileRows = 2000
	// This many rows are written well within a request's time limit.
	WorkbookRows = 10_000
	// Few GIS programs follow the link to a next part, so one part holds the places of a large city.
	FeatureRows = 20_000
)

// List is the rows of a page as data. An Export writes it as a file.
type List struct {
	Columns []string
	Later   []string // further columns; in CSV they follow "url", so that none changes its place
	Leading []string // the columns with which a workbook begins
	Items   []Item
	Dated   bool           // it is also offered as a calendar
	Tally   *Tally         // nil: it has no chart
	Extra   map[string]any // further keys of the JSON file
	About   []words.Phrase // set for a workbook: what the list is, its source and its date

	Meant *Suggestion // nil: the list is no search that found little

	// These are set for a list that comes in parts.
	Total, From, To int
	Previous, Next  string // addresses
	Restarted       bool   // the reader asked for a later part, and gets the first; see paging.Cursor.Lost

	rest     batches[Item] // fetches what follows Items; see Rows
	feedPart *Part         // is still to be taken from Items; see Take
}

// Item is one row of a list.
type Item struct {
	ID      string // changes whenever a feed reader should show the item again
	Link    words.Link
	Summary words.Phrase
	Updated time.Time // zero: see OrderFeed
	Rests   Basis     // what dates an item that has no time of its own
	Cells   []any     // one for each of Columns and then of Later: a string, an Address, a number, a bool or nil
	Event   *Event    // nil: it is in no calendar
}

// Address is a cell with a path of the site, an address on the web, or nothing.
type Address string

// Size returns the number of rows in the whole list.
func (l *List) Size() int { return max(l.Total, len(l.Items)) }

// lead returns a function that moves the leading columns of a row to the front. It does so to columns at once.
func (l *List) lead(columns []string) func(row []any) {
	var places []int
	for to, name := range l.Leading {
		from := slices.Index(columns, name)
		moveForward(columns, from, to)
		places = append(places, from)
	}
	return func(row []any) {
		for to, from := range places {
			moveForward(row, from, to)
		}
	}
}

func moveForward[T any](s []T, from, to int) {
	moved := s[from]
	copy(s[to+1:], s[to:from])
	s[to] = moved
}

// Long reports whether the list needs more than one JSON file.
func (l *List) Long() bool { return l.Total > FileRows }

// Event is the day of an item in a calendar.
type Event struct {
	ID  string // stays the same when the day moves
	Day string
	// Sequence must rise when the day moves, or a calendar keeps the old one (RFC 5545, 3.8.7.4).
	Sequence int
}

// Basis is what an item sums up.
type Basis struct {
	Organisation string   // its id
	Records      []string // their keys
}

// Suggestion is a search that the reader may have meant.
type Suggestion struct {
	Text string
	Link words.Link
}

// Choice is a link that chooses a value, or that takes the choice back.
type Choice struct {
	words.Link
	Count  string
	Chosen bool
}

// Optional returns a value as the cell of a list.
func Optional[T any](value *T) any {
	if value == nil {
		return nil
	}
	return *value
}

// OrNil returns a text as a cell of a list, which is empty if the text is.
func OrNil(text string) any {
	if text == "" {
		return nil
	}
	return text
}
