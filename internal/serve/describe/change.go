package describe

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/chart"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// The effects of a change, as addresses and the index spell them.
const (
	Weakens     = "WEAKENS"
	NotCompared = string(changes.NotCompared)
	Strengthens = "STRENGTHENS"
	Neutral     = "NEUTRAL"
)

// Effects has them all, the gravest first.
var Effects = []string{Weakens, NotCompared, Strengthens, Neutral}

// Change is one line about a change, or about several of one kind. It links to the versions side by side.
type Change struct {
	words.Link
	Brief   words.Phrase  // a caption, for a place that already names the record
	Edits   *changes.Edit // nil unless a text changed, or a long list of places
	Effect  string
	Day     string
	Reason  words.Phrase
	Copied  bool
	Read    string // the day on which an observer read it
	InDoubt bool

	// These are set by AddSources.
	Periods []period
	sources []*index.Record

	Stored index.Change

	isShared bool // its line is about several records
}

// weakensAfter reports whether c weakened something on a later day than r was logged. c may be nil.
func (c *Change) weakensAfter(r *index.Record) bool {
	return c != nil && c.Effect == Weakens && r.KnownOn < c.Day
}

// WordByWord returns what went and came in a cell, for a feed. It is nil for other changes.
func (c *Change) WordByWord() words.Phrase {
	if c.Edits == nil || !c.Stored.InWords() {
		return nil
	}
	return words.Own(c.Edits.Marked(), c.Edits.Lang)
}

// Owner returns who a record is about: the member, or the organisation whose entry the member copied.
func Owner(rd *Reader, r *index.Record) words.Phrase {
	if r.Provenance != declaration.ImportedByOthers {
		return rd.CityName(r.City)
	}
	if r.OrganisationName != "" {
		return words.Shorten(words.Own(r.OrganisationName, ""), words.NameChars)
	}
	return rd.Say("pages.copied.owner")
}

// OwnerLabel is Owner, whose word for an unknown owner needs a sentence around it.
func OwnerLabel(rd *Reader, r *index.Record) words.Phrase {
	if r.Provenance == declaration.ImportedByOthers && r.OrganisationName == "" {
		return rd.Say("lists.owner.unnamed")
	}
	return Owner(rd, r)
}

// Quotation returns the start of a member's own text between quotation marks, or nil if there is no text.
func Quotation(l *words.Language, t *declarationv1.LocalizedText) words.Phrase {
	if text := l.Own(t); text != nil {
		return words.InQuotes(words.Shorten(text, words.SentenceChars))
	}
	return nil
}

// NewChange prepares a change for a page. Its effect and its sentence are those of package changes,
// as in the commands.
func NewChange(rd *Reader, c index.Change) *Change {
	r, key := c.Record, c.Record.Key()
	if len(c.Affects) == 1 && r.Subject.Kind == declaration.DataUse {
		key = c.Affects[0]
	}
	out := &Change{
		Link:   words.Link{Text: c.Sentence(rd.Language, rd.CityName(r.City)), Href: rd.Link("/records/"+key+"/revisions", "entry", strconv.FormatUint(r.Index, 10))},
		Effect: string(c.Effect), Day: r.KnownOn, Reason: Quotation(rd.Language, r.Body.GetReason()),
		Copied: r.Provenance == declaration.ImportedByOthers && !c.Disowned, InDoubt: rd.Members[r.City].InDoubt, Stored: c,
		Edits: c.Edits.In(rd.Language),
	}
	if r.ByReading {
		out.Read = out.Day
	}
	topic := FacetValue(rd, "field", c.Topic)
	if c.Field == "deployment.legal_class" { // Its topic is "assessment", but a city states the class without one.
		topic = rd.Say("legal_class.fact")
	}
	out.Brief = rd.Say("pages.changed."+out.Effect, "topic", strings.ToLower(topic.String()))
	if c.Effect == changes.Neutral && c.Topic == changes.TopicWording {
		out.Brief = rd.Say("pages.changed.reworded")
	}
	if len([]rune(out.Text.String())) <= words.BriefChars || out.Copied {
		out.Brief = out.Text
	}
	if before, after, ok := retentionDays(c); ok && min(before, after) > 0 && !out.Copied {
		out.Brief = rd.Say("pages.changed.kept", "new", c.New.Say(rd.Language), "old", c.Old.Say(rd.Language))
	}
	out.Text, out.Brief = c.Dated(rd.Language, out.Text, rd.Day), c.Dated(rd.Language, out.Brief, rd.Day)
	if c.InRegister() {
		out.Href = rd.Link("/records/"+r.Key(), "revision", strconv.Itoa(int(r.Revision)))
	}
	return out
}

func retentionDays(c index.Change) (before, after int, ok bool) {
	before, known := c.Old.Days()
	after, ok = c.New.Days()
	return before, after, ok && known && c.Topic == "retention"
}

// Occasion is equal for the changes that a city made on one day for one reason, and that take effect together.
func Occasion(rd *Reader, c index.Change) string {
	if c.Erasure != nil {
		return c.Erasure.Notice.Key()
	}
	return fmt.Sprint(c.Record.City, c.Record.KnownOn, c.Completes, c.Of, Quotation(rd.Language, c.Record.Body.GetReason()), c.Dated(rd.Language, nil, rd.Day))
}

// ChangeLines tells changes, newest first. Changes of one kind and one occasion become one line.
func ChangeLines(rd *Reader, all []index.Change) []*Change {
	var out []*Change
	for len(all) > 0 {
		var run []changes.Change
		for at := Occasion(rd, all[0]); len(run) < len(all) && Occasion(rd, all[len(run)]) == at; {
			run = append(run, all[len(run)].Change)
		}
		for _, line := range changes.Group(run) {
			c := all[slices.IndexFunc(run, func(c changes.Change) bool {
				return c.Record == line[0].Record && c.Field == line[0].Field && c.Effect == line[0].Effect
			})]
			c.Change = line[0]
			told := NewChange(rd, c)
			told.Text = c.Dated(rd.Language, line.Sentence(rd.Language, rd.CityName(c.Record.City)), rd.Day)
			if len(line) > 1 && !c.InWords() { // The edits are those of one change alone.
				told.Edits = nil
			}
			if slices.ContainsFunc(line, func(other changes.Change) bool { return other.Record != line[0].Record }) {
				told.isShared = true
				told.Href = rd.Link("/changes", "city", c.Record.City, "field", c.Topic, "since", told.Day, "until", told.Day)
			}
			out = append(out, told)
		}
		all = all[len(run):]
	}
	return out
}

// NewestChanges returns the newest lines, and the number of all changes that match q.
func NewestChanges(ctx context.Context, rd *Reader, q index.ChangeQuery, most int) ([]*Change, int, error) {
	q.Limit, q.Fold = listing.PageRows, true // Unfolded, a renaming would count only the records of one page.
	q.FoldCompletions = true
	q.FoldErasures = true
	all, total, err := rd.View.Changes(ctx, q)
	if err != nil {
		return nil, 0, err
	}
	lines := first(FoldedLines(rd, all), most)
	MarkCut(rd, lines, q, all, total)
	return lines, total, nil
}

// MarkCut takes the number of records from the lines at either end of one page of a longer list. The
// same change may go on in records that are not on that page.
func MarkCut(rd *Reader, lines []*Change, q index.ChangeQuery, page []index.Change, total int) {
	if len(page) == total || q.Subject != "" {
		return
	}
	for _, c := range lines {
		if at := Occasion(rd, c.Stored); c.isShared && (at == Occasion(rd, page[0]) || at == Occasion(rd, page[len(page)-1])) {
			sentence := c.Stored.Sentence(rd.Language, rd.CityName(c.Stored.Record.City))
			c.Text = c.Stored.Dated(rd.Language, rd.Say("lists.others", "sentence", sentence), rd.Day)
		}
	}
}

// mainChange returns the most telling change of a record's newest revision that is not neutral, else
// of its newest that has changes, else nil.
func mainChange(ctx context.Context, rd *Reader, key string) (*Change, error) {
	main, err := newestChange(ctx, rd, key, Strengthens, NotCompared, Weakens)
	if main == nil || main.Effect == Weakens {
		return main, err
	}
	c := main.Stored
	all, err := rd.View.ChangesOf(ctx, c.Record)
	if len(all) < 2 {
		return main, err
	}
	c.Change = all[mostTelling(c.Record, all)].Change
	return NewChange(rd, c), err
}

// mostTelling returns the position of a revision's first weakening, or else of the change that the
// news would tell of it. all must not be empty.
func mostTelling(r *index.Record, all []index.Change) int {
	if at := slices.IndexFunc(all, func(c index.Change) bool { return c.Effect == changes.Weakens }); at >= 0 {
		return at
	}
	return news.Lead(plainChanges(all), news.IsWatched(r.Body))
}

// newestChange returns a record's newest change that has one of some effects, else its newest change,
// else nil. It asks for each effect apart, so that many small edits can't bury a weakening.
func newestChange(ctx context.Context, rd *Reader, key string, effects ...string) (*Change, error) {
	var main *Change
	for _, effect := range append([]string{""}, effects...) {
		found, total, err := rd.View.Changes(ctx, index.ChangeQuery{Subject: key, Effect: effect, Limit: 1})
		if err != nil {
			return nil, err
		}
		if len(found) > 0 && (main == nil || !slices.Contains(effects, main.Effect) || found[0].Record.Index >= main.Stored.Record.Index) {
			main = NewChange(rd, found[0])
		}
		if effect == "" && total <= 1 {
			break
		}
	}
	return main, nil
}

func plainChanges(all []index.Change) []changes.Change {
	list := make([]changes.Change, len(all))
	for i, c := range all {
		list[i] = c.Change
	}
	return list
}

// shownWeakenings is how many weakenings of one record a page or a feed's entry tells.
const shownWeakenings = 4

// weakenings returns a record's newest weakenings, and how many older ones it has. A page shows several, so that a small one
// can't displace a grave one. As many changes that are not compared follow them.
func weakenings(ctx context.Context, rd *Reader, key string) (newest []*Change, older int, err error) {
	found, total, err := rd.View.Changes(ctx, index.ChangeQuery{Subject: key, Effect: Weakens, Limit: shownWeakenings})
	if err != nil {
		return nil, 0, err
	}
	reworded, _, err := rd.View.Changes(ctx, index.ChangeQuery{Subject: key, Effect: NotCompared, Limit: shownWeakenings})
	for _, c := range slices.Concat(found, reworded) {
		newest = append(newest, NewChange(rd, c))
	}
	return newest, total - len(found), err
}

// AddSources gives a change the revisions after and before it, and its drawing.
func AddSources(ctx context.Context, rd *Reader, c *Change) error {
	if c.Stored.Completes || c.Stored.Erasure != nil { // It stands for many revisions.
		return nil
	}
	r := c.Stored.Record
	c.Periods = drawPeriods(rd.Language, c.Stored)
	c.sources = []*index.Record{r}
	before, err := rd.View.Revision(ctx, r.Key(), int(r.Revision)-1)
	if errors.Is(err, index.ErrNotFound) {
		return nil
	}
	if err == nil {
		c.sources = append(c.sources, before)
	}
	return err
}

// FoldedLines is like ChangeLines, for changes that may be folded.
func FoldedLines(rd *Reader, all []index.Change) []*Change {
	lines := ChangeLines(rd, all)
	for _, c := range lines {
		LeadToAlike(rd, c)
	}
	return lines
}

// LeadToAlike makes a folded change lead to the list of all that it stands for.
func LeadToAlike(rd *Reader, c *Change) *Change {
	if r := c.Stored.Record; c.Stored.Erasure != nil {
		c.Link = ErasureLink(rd, c.Stored.Erasure)
		c.Brief, c.Edits = c.Text, nil
	} else if c.Stored.Completes {
		c.Text = rd.Say("complete.line", "city", rd.CityName(r.City), "n", c.Stored.Alike+1)
		c.Href = rd.Link("/changes", "city", r.City, "since", c.Day, "until", c.Day)
		c.Brief, c.Edits = c.Text, nil
	} else if c.Stored.Alike > 0 {
		c.Href = rd.Link("/changes", "city", r.City, "organisation", r.Organisation, "field", c.Stored.Topic, "since", c.Day, "until", c.Day)
	}
	return c
}

// News is the newest changes of one effect.
type News struct {
	Name  words.Phrase
	All   words.Link
	Lead  *Change
	Lines []*Change
}

// period draws how long something is kept: a block for each day and a row for each week, or a bar for a long period.
type period struct {
	Name, Text           words.Phrase
	Height               int    // of the blocks; 0: draw a bar
	Kept, Added, Removed string // SVG paths
	Percent              int
}

// drawPeriods draws a change of retention. It returns nil for any other change.
func drawPeriods(l *words.Language, c index.Change) []period {
	const maxBlocks, step = 60, 18
	before, after, ok := retentionDays(c)
	if !ok || before == after {
		return nil
	}
	most := max(before, after)
	old := period{Name: l.Say("pages.before"), Text: c.Old.Say(l), Percent: chart.Percent(float64(before), float64(most))}
	now := period{Name: l.Say("pages.after"), Text: c.New.Say(l), Percent: chart.Percent(float64(after), float64(most))}
	blocks := func(from, to int) string {
		var path strings.Builder
		for day := from; day < to; day++ {
			fmt.Fprintf(&path, "M%d %dh15v15h-15z", day%7*step, day/7*step)
		}
		return path.String()
	}
	if most <= maxBlocks {
		old.Height, old.Kept = (most+6)/7*step, blocks(0, before)
		now.Height, now.Kept, now.Added, now.Removed = old.Height, blocks(0, min(before, after)), blocks(before, after), blocks(after, before)
	}
	return []period{old, now}
}
