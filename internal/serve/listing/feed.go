package listing

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/xml"
	"io"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Feed is a list for a feed reader.
type Feed struct {
	Title, Author, Hint words.Phrase
	Self, Page, Next    string // addresses; Next may be empty
	Items               []Item
	LastPublished       time.Time // dates the items that have no time
}

// Atom writes a feed.
func (x Export) Atom(w io.Writer, f Feed) error {
	self := x.Absolute(f.Self)
	feed := atomFeed{
		Lang: x.Tag(), ID: self, Title: f.Title.String(), Author: f.Author.String(), Hint: f.Hint.String(),
		Links: []atomLink{{"self", self}, {"alternate", x.Absolute(f.Page)}},
	}
	if f.Next != "" {
		feed.Links = append(feed.Links, atomLink{"next", x.Absolute(f.Next)})
	}
	for _, it := range f.Items {
		hash := sha256.Sum256([]byte(it.ID))
		updated := cmp.Or(it.Updated, f.LastPublished).UTC() // See OrderFeed.
		feed.Entries = append(feed.Entries, atomEntry{
			ID:    "ni:///sha-256;" + base64.RawURLEncoding.EncodeToString(hash[:]), // RFC 6920; the same on every node
			Title: it.Link.Text.String(), Updated: updated, Link: atomLink{"alternate", x.Absolute(it.Link.Href)}, Summary: it.Summary.String(),
		})
		if updated.After(feed.Updated) {
			feed.Updated = updated
		}
	}
	feed.Updated = cmp.Or(feed.Updated, f.LastPublished)
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	return xml.NewEncoder(w).Encode(feed)
}

// atomFeed is a feed of RFC 4287. Its texts have the default type "text", so no reader takes them for HTML.
type atomFeed struct {
	XMLName xml.Name    `xml:"http://www.w3.org/2005/Atom feed"`
	Lang    string      `xml:"xml:lang,attr"`
	ID      string      `xml:"id"`
	Title   string      `xml:"title"`
	Hint    string      `xml:"subtitle"` // for a person who opens the feed in a browser
	Updated time.Time   `xml:"updated"`
	Author  string      `xml:"author>name"`
	Links   []atomLink  `xml:"link"`
	Entries []atomEntry `xml:"entry"`
}

type atomEntry struct {
	ID      string    `xml:"id"`
	Title   string    `xml:"title"`
	Updated time.Time `xml:"updated"`
	Link    atomLink  `xml:"link"`
	Summary string    `xml:"summary,omitempty"`
}

type atomLink struct {
	Rel  string `xml:"rel,attr"`
	Href string `xml:"href,attr"`
}

// OrderFeed dates the items of a list and puts the newest first. If Take has left it all rows, it then
// keeps only the part that the reader asks for.
func OrderFeed(ctx context.Context, view *index.View, l *List, lastPublished time.Time) error {
	if err := dateItems(ctx, view, l.Items); err != nil {
		return err
	}
	SortNewestFirst(l.Items, lastPublished)
	if l.feedPart == nil {
		return nil
	}
	items, taken, err := Fetch(*l.feedPart, InMemory(l.Items, func(it Item) paging.Key { return paging.KeyOf(it.ID) }))
	if err != nil {
		return err
	}
	l.Items, l.feedPart = items, nil
	l.From, l.To, l.Previous, l.Next, l.Restarted = taken.From, taken.To, taken.Previous, taken.Next, taken.Restarted
	return nil
}

// SortNewestFirst sorts items by the times that a feed gives them. Those of one time keep their order.
func SortNewestFirst(items []Item, lastPublished time.Time) {
	slices.SortStableFunc(items, func(a, b Item) int {
		return cmp.Or(b.Updated, lastPublished).Compare(cmp.Or(a.Updated, lastPublished))
	})
}

// dateItems gives a time to the items of a feed that have none. An item is as new as the newest of
// its records, or else as old as its organisation. Any other item sums up the whole register, as a
// score does, and is written with the time of the newest publication. The day of the request would
// make it news every morning.
func dateItems(ctx context.Context, view *index.View, items []Item) (err error) {
	for i := range items {
		it := &items[i]
		switch {
		case !it.Updated.IsZero():
		case len(it.Rests.Records) > 0:
			it.Updated, err = view.LastKnown(ctx, it.Rests.Records)
		case it.Rests.Organisation != "":
			it.Updated, err = view.FirstKnown(ctx, it.Rests.Organisation)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
