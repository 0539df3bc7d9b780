package watch

import (
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/words"
)

// namedRecords is how many records the message about an erasure names. Its page has all.
const namedRecords = 20

// foldErasures adds one message for people about each erasure, and leaves the events of its entries to programs.
// A program needs those, because Event.Erases names only one record.
func (c *city) foldErasures(h *history) {
	var finder news.ErasureFinder
	for i, e := range c.found {
		if e.Erases != "" {
			finder.AddNotice(i, e.entry.Statement, e.entry.Body, e.erased)
		} else if e.entry.Statement != nil {
			finder.AddAmendment(i, e.entry.Statement, e.entry.Body, e.Kind == Weakened)
		}
	}

	messages := map[int]Event{} // by the position of the event that each follows
	for _, erasure := range finder.Finish() {
		told := slices.DeleteFunc(slices.Concat(erasure.Notices, erasure.Amendments), func(at int) bool {
			e := c.found[at]
			return !c.w.passes(e) || c.Unread[*e.Index] // An unread entry is told again later.
		})
		if len(told) < 2 {
			continue
		}

		messages[told[0]] = erasureMessage(erasure, c.found, told, c.name(h))
		for _, at := range told {
			c.found[at].audience = programs
		}
	}

	var all []Event
	for i, e := range c.found {
		all = append(all, e)
		if message, ok := messages[i]; ok {
			all = append(all, message)
		}
	}
	c.found = all
}

// erasureMessage returns the event that stands for the events at the positions told. It quotes only the
// first notice, which can't be erased.
func erasureMessage(erasure *news.Erasure, events []Event, told []int, city words.Phrase) Event {
	first := events[erasure.Notices[0]]
	out := first
	out.audience = people
	out.name = events[told[0]].name
	out.Index = events[told[0]].Index
	out.Kind = events[told[0]].Kind
	if at := slices.IndexFunc(told, func(at int) bool { return events[at].Kind == Weakened }); at >= 0 {
		out.Kind = Weakened
		out.Check = events[told[at]].Check
	}

	l, records, notice := words.English(), erasure.Records(), first.entry.Body.GetNotice()
	out.Title = words.Typed(news.ErasureTitle(l, city, len(erasure.Erased), len(records)).String())
	out.Text = fmt.Sprintf("%s: %s; the erased texts can no longer be compared", out.Title, listRecords(records))
	if n := len(erasure.Amendments); n > 0 {
		out.Text += fmt.Sprintf("; records that are amended and stay: %d", n)
	}
	out.Text += fmt.Sprintf("; the ground: %s; the authority: %q; the first notice: %s %q (entry %d)",
		l.Enum(notice.GetErasure().GetGround()), words.Typed(notice.GetErasure().GetAuthority()), first.Subject, first.Title, *first.Index)
	return out
}

func listRecords(all []declaration.Subject) string {
	var names []string
	for _, subject := range all[:min(len(all), namedRecords)] {
		names = append(names, subject.String())
	}

	list := strings.Join(names, ", ")
	if more := len(all) - len(names); more > 0 {
		list += fmt.Sprintf(" and %d more", more)
	}
	return list
}
