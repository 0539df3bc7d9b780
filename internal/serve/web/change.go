package web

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
	"github.com/cityproof/cityproof/internal/register/words"
)

// The effects of a change, as addresses and the index spell them.
const (
	weakens     = "WEAKENS"
	notCompared = string(changes.NotCompared)
	strengthens = "STRENGTHENS"
	neutral     = "NEUTRAL"
)

// change is one line about a change, or about several of one kind. It links to the versions side by side.
type change struct {
	link
	Brief   words.Phrase  // a caption, for a place that already names the record
	Edits   *changes.Edit // nil unless a text changed, or a long list of places
	Effect  string
	Day     string
	Reason  words.Phrase
	Copied  bool
	Read    string // the day on which an observer read it
	InDoubt bool

	// These are set by addProof.
	Periods []period
	sources []*index.Record

	from index.Change
}

// weakensAfter reports whether c weakened something on a later day than r was logged. c may be nil.
func (c *change) weakensAfter(r *index.Record) bool {
	return c != nil && c.Effect == weakens && dayOf(r) < c.Day
}

// wordByWord returns what went and came in a cell, for a feed. It is nil for other changes.
func (c *change) wordByWord() words.Phrase {
	if c.Edits == nil || !c.from.InWords() {
		return nil
	}
	return words.Own(c.Edits.Marked(), c.Edits.Lang)
}

// owner returns who a record is about: the member, or the organisation whose entry the member copied.
func (v *visit) owner(r *index.Record) words.Phrase {
	if r.Provenance != declaration.ImportedByOthers {
		return v.cityName(r.City)
	}
	if r.OrganisationName != "" {
		return shorten(words.Own(r.OrganisationName, ""), nameChars)
	}
	return v.Say("pages.copied.owner")
}

// quotation returns the start of a member's own text between quotation marks, or nil if there is no text.
func (v *visit) quotation(t *declarationv1.LocalizedText) words.Phrase {
	if text := v.Own(t); text != nil {
		return inQuotes(shorten(text, sentenceChars))
	}
	return nil
}

// newChange prepares a change for a page. Its effect and its sentence are those of package changes,
// as in the commands.
func (v *visit) newChange(c index.Change) *change {
	r, key := c.Record, c.Record.Key()
	if len(c.Affects) == 1 && r.Subject.Kind == declaration.DataUse {
		key = c.Affects[0]
	}
	out := &change{
		link:   link{c.Sentence(v.Language, v.cityName(r.City)), v.Link("/records/"+key+"/revisions", "entry", strconv.FormatUint(r.Index, 10))},
		Effect: string(c.Effect), Day: dayOf(r), Reason: v.quotation(r.Body.GetReason()),
		Copied: r.Provenance == declaration.ImportedByOthers && !c.Disowned, InDoubt: v.members[r.City].InDoubt, from: c,
		Edits: c.Edits.In(v.Language),
	}
	if r.ByReading {
		out.Read = out.Day
	}
	out.Brief = v.Say("pages.changed."+out.Effect, "topic", strings.ToLower(v.facetValue("field", c.Topic).String()))
	if len([]rune(out.Text.String())) <= briefChars || out.Copied {
		out.Brief = out.Text
	}
	if before, after, ok := retentionDays(c); ok && min(before, after) > 0 && !out.Copied {
		out.Brief = v.Say("pages.changed.kept", "new", c.New.Say(v.Language), "old", c.Old.Say(v.Language))
	}
	out.Text, out.Brief = c.Dated(v.Language, out.Text, v.Day), c.Dated(v.Language, out.Brief, v.Day)
	if c.InRegister() {
		out.Href = v.Link("/records/"+r.Key(), "revision", strconv.Itoa(int(r.Revision)))
	}
	return out
}

func retentionDays(c index.Change) (before, after int, ok bool) {
	before, known := c.Old.Days()
	after, ok = c.New.Days()
	return before, after, ok && known && c.Topic == "retention"
}

// occasion is equal for the changes that a city made on one day for one reason, and that take effect together.
func (v *visit) occasion(c index.Change) string {
	return fmt.Sprint(c.Record.City, dayOf(c.Record), c.Of, v.quotation(c.Record.Body.GetReason()), c.Dated(v.Language, nil, v.Day))
}

// lines tells changes, newest first. Changes of one kind and one occasion become one line.
func (v *visit) lines(all []index.Change) []*change {
	var out []*change
	for len(all) > 0 {
		var run []changes.Change
		for at := v.occasion(all[0]); len(run) < len(all) && v.occasion(all[len(run)]) == at; {
			run = append(run, all[len(run)].Change)
		}
		for _, line := range changes.Group(run) {
			c := all[slices.IndexFunc(run, func(c changes.Change) bool {
				return c.Record == line[0].Record && c.Field == line[0].Field && c.Effect == line[0].Effect
			})]
			c.Change = line[0]
			told := v.newChange(c)
			told.Text = c.Dated(v.Language, line.Sentence(v.Language, v.cityName(c.Record.City)), v.Day)
			if len(line) > 1 && !c.InWords() { // The edits are those of one change alone.
				told.Edits = nil
			}
			if slices.ContainsFunc(line, func(other changes.Change) bool { return other.Record != line[0].Record }) {
				told.Href = v.Link("/changes", "city", c.Record.City, "field", c.Topic, "since", told.Day, "until", told.Day)
			}
			out = append(out, told)
		}
		all = all[len(run):]
	}
	return out
}

// changeLines returns the newest lines, and the number of all changes that match q.
func (v *visit) changeLines(ctx context.Context, q index.ChangeQuery, most int) ([]*change, int, error) {
	q.Limit, q.Fold = pageRows, true // Unfolded, a renaming would count only the records of one page.
	all, total, err := v.view.Changes(ctx, q)
	return first(v.changesInLines(all), most), total, err
}

// mainChange returns a record's newest change that is not neutral, else its newest change, else nil.
// It asks for each effect apart, so that many small edits can't bury a weakening.
func (v *visit) mainChange(ctx context.Context, key string) (*change, error) {
	var main *change
	for _, effect := range []string{"", strengthens, notCompared, weakens} {
		found, total, err := v.view.Changes(ctx, index.ChangeQuery{Subject: key, Effect: effect, Limit: 1})
		if err != nil {
			return nil, err
		}
		if len(found) > 0 && (main == nil || main.Effect == neutral || found[0].Record.Index >= main.from.Record.Index) {
			main = v.newChange(found[0])
		}
		if effect == "" && total <= 1 {
			break
		}
	}
	return main, nil
}

// shownWeakenings is how many weakenings of one record a page or a feed's entry tells.
const shownWeakenings = 4

// weakenings returns a record's newest weakenings, and how many older ones it has. A page shows several, so that a small one
// can't displace a grave one. As many changes that are not compared follow them.
func (v *visit) weakenings(ctx context.Context, key string) (newest []*change, older int, err error) {
	found, total, err := v.view.Changes(ctx, index.ChangeQuery{Subject: key, Effect: weakens, Limit: shownWeakenings})
	if err != nil {
		return nil, 0, err
	}
	reworded, _, err := v.view.Changes(ctx, index.ChangeQuery{Subject: key, Effect: notCompared, Limit: shownWeakenings})
	for _, c := range slices.Concat(found, reworded) {
		newest = append(newest, v.newChange(c))
	}
	return newest, total - len(found), err
}

// addProof gives a change the revisions after and before it, and its drawing.
func (v *visit) addProof(ctx context.Context, c *change) error {
	r := c.from.Record
	c.Periods = v.periods(c.from)
	c.sources = []*index.Record{r}
	before, err := v.view.Revision(ctx, r.Key(), int(r.Revision)-1)
	if errors.Is(err, index.ErrNotFound) {
		return nil
	}
	if err == nil {
		c.sources = append(c.sources, before)
	}
	return err
}
