package web

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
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
	week := index.NewsQuery{Since: since, Fold: true}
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

// newestByEffect returns weakenings and changed words, which may weaken too. It returns strengthenings, or else other changes,
// only if there are none and the page has no other lead. Changes in copied registers come last. The newest of the first kind leads.
func newestByEffect(ctx context.Context, rd *describe.Reader, hasOtherLead bool) ([]describe.News, error) {
	var out []describe.News
	for _, kind := range []struct {
		effect, id string
		lines      int
	}{
		{describe.Weakens, "pages.weakened", 3}, {describe.NotCompared, "change.effect." + describe.NotCompared, 3},
		{describe.Strengthens, "pages.strengthened", 3}, {describe.Neutral, "pages.menu.changes", 5}, {"", "observed.news", 5},
	} {
		isMinor := kind.effect == describe.Strengthens || kind.effect == describe.Neutral
		if isMinor && (out != nil || hasOtherLead) || kind.effect == describe.Neutral && rd.Observatory() {
			continue
		}
		q := index.ChangeQuery{Effect: kind.effect, Copied: new(kind.effect == ""), Fold: true, FoldCompletions: true, Limit: listing.PageRows}
		all, total, err := rd.View.Changes(ctx, q)
		if err != nil {
			return nil, err
		}
		lines := slices.DeleteFunc(describe.FoldedLines(rd, all), func(c *describe.Change) bool { return c.Copied && c.Stored.Topic == changes.TopicWording })
		if i := slices.IndexFunc(lines, func(c *describe.Change) bool {
			return c.Stored.New.Code == "STATUS_IN_USE" || c.Stored.Effect != describe.Neutral
		}); i > 0 && kind.effect == "" {
			lines = slices.Concat(lines[i:i+1], lines[:i], lines[i+1:]) // a system that comes into use leads before a new text
		}
		// One decision often changes several fields. It gets one line here.
		lines = slices.CompactFunc(lines, func(a, b *describe.Change) bool {
			return describe.Occasion(rd, a.Stored) == describe.Occasion(rd, b.Stored)
		})
		lines = first(lines, kind.lines)
		if err := describe.CountBeyond(ctx, rd, lines, q, all, total); err != nil {
			return nil, err
		}
		if len(lines) > 0 {
			// A count of all changed fields would seem to contradict the week's count of changed records.
			to := words.Link{Text: rd.Say("pages.changes.all"), Href: rd.Link("/changes")}
			if kind.effect != describe.Neutral && kind.effect != "" {
				to = words.Link{Text: rd.Say("pages.changes.title", "n", total), Href: rd.Link("/changes", "effect", kind.effect)}
			}
			out = append(out, describe.News{Name: words.Capitalised(rd.Say(kind.id)), All: to, Lines: lines})
		}
	}
	if out == nil {
		return nil, nil
	}
	out[0].Lead, out[0].Lines = out[0].Lines[0], out[0].Lines[1:]
	return out, describe.AddSources(ctx, rd, out[0].Lead)
}
