package web

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// homeObserved is what the first page says about copied registers.
type homeObserved struct {
	Held []describe.Caveat
	Week words.Link // to what is new in the last week that has news; zero if there is none
	// Compared names the readings that the week's were compared with; nil if there are none.
	Compared words.Phrase
	// Unassessed leads to the systems in use that have no assessment on record; zero if there is none.
	Unassessed listing.Choice
}

// homeObservedOf counts what is new, and the systems in use without an assessment.
func homeObservedOf(ctx context.Context, rd *describe.Reader) (data *homeObserved, err error) {
	data = &homeObserved{}
	if data.Held, err = heldFor(ctx, rd, nil); err != nil {
		return nil, err
	}
	since, _, err := weekOfNews(ctx, rd, "")
	if err != nil {
		return nil, err
	}
	week := index.NewsQuery{Since: since, Fold: true, FoldErasures: true}
	counts, err := rd.View.NewsFacets(ctx, week)
	if err != nil {
		return nil, err
	}
	if len(counts["what"]) > 0 {
		data.Week.Href = rd.Link("/new")
		if data.Week.Text, data.Compared, err = newsHeadline(ctx, rd, week, counts["what"], false); err != nil {
			return nil, err
		}
	}
	counts, err = rd.View.Facets(ctx, index.Query{Filter: filter{"kind": {"deployment"}, "status": {"IN_USE"}}}, "assessed")
	if n := index.CountOf(counts["assessed"], "NO") + index.CountOf(counts["assessed"], index.NotSaid); n > 0 {
		to := rd.Link("/records", "kind", "deployment", "status", "IN_USE", "assessed", "NO", "assessed", index.NotSaid)
		data.Unassessed = listing.Choice{Link: words.Link{Text: rd.Say("news.ask.assessed"), Href: to}, Count: rd.Number(n)}
	}
	return data, err
}

// homeUpdates is how many updated lists the first page shows.
const homeUpdates = 3

// homeStory is what has changed, in the order of the page.
type homeStory struct {
	Weakened []describe.News // at most one
	Updates  []*describe.Update
	Others   []describe.News
}

// HasStory reports whether there is anything to tell.
func (s homeStory) HasStory() bool { return len(s.Weakened)+len(s.Updates)+len(s.Others) > 0 }

// homeStoryOf returns weakenings, updated lists, and other changed words that may weaken. It returns
// strengthenings, or else any changes, only if the page has no other lead. Changes in copied registers come last.
func homeStoryOf(ctx context.Context, rd *describe.Reader, has index.Contents, hasOtherLead bool) (s homeStory, err error) {
	if s.Updates, _, err = describe.NewestUpdates(ctx, rd, "", homeUpdates); err != nil || !has.Changes {
		return s, err
	}
	own := func(effect string) index.ChangeQuery {
		return index.ChangeQuery{Effect: effect, Copied: new(false), InUpdates: new(false)}
	}
	for _, section := range []struct {
		into    *[]describe.News
		q       index.ChangeQuery
		title   string
		lines   int
		isMinor bool
	}{
		{&s.Weakened, index.ChangeQuery{Effect: describe.Weakens, Copied: new(false)}, "pages.weakened", 3, false},
		{&s.Others, own(describe.NotCompared), "pages.menu.changes", 3, false},
		{&s.Others, own(describe.Strengthens), "pages.strengthened", 3, true},
		{&s.Others, own(describe.Neutral), "pages.menu.changes", 5, true},
		{&s.Others, index.ChangeQuery{Copied: new(true)}, "observed.news", 5, false},
	} {
		if section.isMinor && (s.HasStory() || hasOtherLead) || section.q.Effect == describe.Neutral && rd.Observatory() {
			continue
		}
		found, err := newestLines(ctx, rd, section.q, section.lines)
		if err != nil {
			return s, err
		}
		if found.Lines == nil {
			continue
		}
		if found.Name = words.Capitalised(rd.Say(section.title)); section.into == &s.Weakened || !s.HasStory() {
			found.Lead, found.Lines = found.Lines[0], found.Lines[1:]
			if err := describe.AddSources(ctx, rd, found.Lead); err != nil {
				return s, err
			}
		}
		*section.into = append(*section.into, found)
	}
	return s, nil
}

// newestLines returns a line for each of the newest decisions, which is its most telling change.
func newestLines(ctx context.Context, rd *describe.Reader, q index.ChangeQuery, most int) (out describe.News, _ error) {
	q.Fold, q.FoldCompletions, q.Limit = true, true, listing.PageRows
	q.FoldErasures = true
	all, total, err := rd.View.Changes(ctx, q)
	if err != nil {
		return out, err
	}
	lines := slices.DeleteFunc(describe.FoldedLines(rd, all), func(c *describe.Change) bool { return c.Copied && c.Stored.Topic == changes.TopicWording })
	if i := slices.IndexFunc(lines, func(c *describe.Change) bool {
		return c.Stored.New.Code == "STATUS_IN_USE" || c.Stored.Effect != describe.Neutral
	}); i > 0 && *q.Copied {
		lines = slices.Concat(lines[i:i+1], lines[:i], lines[i+1:]) // a system that comes into use leads before a new text
	}

	last := ""
	for _, c := range lines {
		if at := describe.Occasion(rd, c.Stored); at != last {
			if len(out.Lines) == most {
				break
			}
			out.Lines, last = append(out.Lines, c), at
		} else if best := &out.Lines[len(out.Lines)-1]; !c.Copied && news.RankOf(c.Stored.Change) < news.RankOf((*best).Stored.Change) {
			*best = c
		}
	}
	describe.MarkCut(rd, out.Lines, q, all, total)

	// A count of all changed fields would seem to contradict the week's count of changed records.
	out.All = words.Link{Text: rd.Say("pages.changes.all"), Href: rd.Link("/changes")}
	if q.Effect == describe.Weakens || q.Effect == describe.Strengthens {
		out.All = words.Link{Text: rd.Say("pages.changes.title", "n", total), Href: rd.Link("/changes", "effect", q.Effect)}
	}
	return out, nil
}
