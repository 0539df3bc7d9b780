package describe

import (
	"context"
	"errors"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/words"
)

// UpdateParam selects on /new the records of one update, by the key of one of its notices.
const UpdateParam = "update"

// Update is a city's new version of a table, as one item of news. It links to all its records.
type Update struct {
	words.Link
	Day     string // on which it was published
	Lines   []UpdateLine
	InDoubt bool
	// MayHideRenaming says that systems have both come and gone.
	MayHideRenaming bool
}

// UpdateLine tells of one record of an update, or of all that came or went.
type UpdateLine struct {
	words.Link
	Edits *changes.Edit
	// Effect is Weakens, Strengthens or Neutral.
	Effect string
}

// UpdateOf prepares an update for a page or a feed.
func UpdateOf(rd *Reader, u *index.Update) *Update {
	key, city := u.Notice.Key(), rd.CityName(u.Notice.City)
	out := &Update{
		Link: words.Link{Text: u.Counts.Title(rd.Language, city, u.Dated()), Href: rd.Link("/new", UpdateParam, key)},
		Day:  u.Notice.KnownOn, InDoubt: rd.Members[u.Notice.City].InDoubt,
		MayHideRenaming: u.Counts.Added > 0 && u.Counts.Gone > 0,
	}
	for _, line := range u.Lines {
		to := RecordLink(rd, line.Record)
		told := line.Tell(rd.Language, city, to.Text, line.Record.Body, plainChanges(line.Changes))
		shown := UpdateLine{Link: words.Link{Text: told.Text, Href: to.Href}, Edits: told.Edit, Effect: Neutral}
		switch {
		case told.Change >= 0:
			c := line.Changes[told.Change]
			shown.Text, shown.Href = c.Dated(rd.Language, told.Text, rd.Day), NewChange(rd, c).Href
			if c.Effect != changes.NotCompared {
				shown.Effect = string(c.Effect)
			}
		case line.More > 0 && line.State == news.Added:
			shown.Href = out.Href + "#" + string(index.New)
		case line.More > 0:
			shown.Href = out.Href + "#" + string(index.Gone)
		}
		out.Lines = append(out.Lines, shown)
	}
	return out
}

// Summary returns the lines as one text, for a feed.
func (u *Update) Summary(l *words.Language) words.Phrase {
	var all []words.Phrase
	for _, line := range u.Lines {
		text := news.Told{Text: line.Text, Edit: line.Edits}.Phrase(l)
		if line.Effect != Neutral {
			text = l.Say("pages.pair", "name", l.Say("change.effect."+line.Effect), "value", text)
		}
		all = append(all, text)
	}
	if slices.ContainsFunc(u.Lines, func(line UpdateLine) bool { return line.Edits != nil }) {
		all = append(all, l.Say("lists.marks", "came", words.Plain("{+…+}"), "went", words.Plain("[-…-]")))
	}
	return words.Join(" · ", all...)
}

// addWholeUpdate leads from the notice of an update to all of that, of which it may count only a part.
func addWholeUpdate(ctx context.Context, rd *Reader, p *Description) error {
	if news.UpdateOf(p.Body) == "" {
		return nil
	}
	u, err := rd.View.Update(ctx, p.Key(), 0)
	if errors.Is(err, index.ErrNotFound) {
		return nil
	} else if err != nil {
		return err
	}
	p.Caveats = append(p.Caveats, Caveat{Text: rd.Say("lists.notice.whole"), More: UpdateOf(rd, u).Link})
	return nil
}

// NewestUpdates returns the newest updates of a city, or of all if that is "", and the number of all.
func NewestUpdates(ctx context.Context, rd *Reader, city string, most int) (out []*Update, total int, err error) {
	found, total, err := rd.View.News(ctx, index.NewsQuery{City: city, InUpdates: new(true), FoldUpdates: true, Limit: most})
	if err != nil {
		return nil, 0, err
	}
	for _, n := range found {
		out = append(out, UpdateOf(rd, n.Update))
	}
	return out, total, nil
}
