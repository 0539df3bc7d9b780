package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
)

// changeLister runs the commands changes and diff.
type changeLister struct {
	app.Register
	index.ChangeQuery
	lang     string
	by       string
	limit    int
	revision uint32
	asJSON   bool
}

func (l *changeLister) bind(a *app.App, cmd *cobra.Command) *cobra.Command {
	l.SkipIdle = true
	l.Flags(cmd)
	cmd.Flags().StringVar(&l.Effect, "effect", "", "only this `effect`: weakens, not_compared, strengthens or neutral")
	cmd.Flags().StringVar(&l.Field, "field", "", "only this `field`, such as retention")
	cmd.Flags().StringVar(&l.Since, "since", "", "only changes known since this `day` or later")
	cmd.Flags().StringVar(&l.Until, "until", "", "only changes known since this `day` or earlier")
	cmd.Flags().StringVar(&l.lang, "lang", "en", "`language`: "+strings.Join(words.Tags(), ", "))
	cmd.Flags().BoolVar(&l.asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if !slices.Contains(words.Tags(), l.lang) {
			return app.Usage(fmt.Errorf("unknown language %q", l.lang), "the languages are "+strings.Join(words.Tags(), ", "))
		}
		l.Subject = strings.Join(args, "")
		return l.View(cmd.Context(), a, func(v *index.View) error { return l.run(cmd.Context(), a, v) })
	}
	return cmd
}

func changesCommand(a *app.App) *cobra.Command {
	var l changeLister
	cmd := l.bind(a, &cobra.Command{
		Use:   "changes",
		Short: "List what cities changed, and what that weakens",
		Long: `Tells each change of a record in one sentence, newest first, with the city's
reason. A day with a star is the city's own word: no witness has dated it yet.
A change in a copied register has the day on which the register was read, and
is marked so: that day is the observer's word. A city's own words that may
promise less are NOT_COMPARED. --effect weakens lists them too, except in JSON.` + app.AboutIndex,
		Example: "  cityproof changes --effect weakens --field retention --since 2026-01-01\n  cityproof changes --organisation-kind municipality --by organisation",
		Args:    cobra.NoArgs,
	})
	cmd.Flags().StringVar(&l.City, "city", "", "only the city with this `id`")
	cmd.Flags().StringArrayVar(&l.Organisations, "organisation", nil, "only the organisation with this `name` or id; may be repeated")
	cmd.Flags().StringArrayVar(&l.Regions, "region", nil, "only the organisations in this `region`; may be repeated")
	cmd.Flags().StringArrayVar(&l.OrganisationKinds, "organisation-kind", nil, "only the organisations of this `kind`; may be repeated")
	cmd.Flags().StringVar(&l.by, "by", "", "count the changes by `what`: "+strings.Join(waysToCount, ", "))
	cmd.Flags().IntVar(&l.limit, "limit", 50, "show at most `n` changes; 0 for all")
	return cmd
}

func diffCommand(a *app.App) *cobra.Command {
	var l changeLister
	cmd := l.bind(a, &cobra.Command{
		Use:   "diff [CITY/]SUBJECT",
		Short: "Show how one record has changed, field by field",
		Long: `Shows the old and the new value of every field that changed in a record, or in
the data uses and assessments that it relies on, newest first.` + app.AboutIndex,
		Example: "  cityproof diff nl-kanaalstad/dep/1 --since 2026-06-01\n  cityproof diff nl-kanaalstad/use/1 --revision 2",
		Args:    cobra.ExactArgs(1),
	})
	cmd.Flags().Uint32Var(&l.revision, "revision", 0, "only what revision `n` of the record itself changed")
	return cmd
}

// check refuses a field or a record that does not exist, which would otherwise look as if nothing had changed.
func (l *changeLister) check(ctx context.Context, v *index.View, cities []string) error {
	if topics := changes.Topics(); l.Field != "" && !strings.Contains(l.Field, ".") && !slices.Contains(topics, l.Field) {
		return app.Usage(fmt.Errorf("unknown field %q", l.Field), "the fields are "+strings.Join(topics, ", "))
	}
	if l.Until != "" && l.Until < l.Since {
		return app.Usage(errors.New("the period ends before it begins"), "swap the days of --since and --until")
	}
	if l.Subject == "" {
		return l.checkOrganisations(ctx, v)
	}
	if strings.Count(l.Subject, "/") == 1 && len(cities) == 1 {
		l.Subject = cities[0] + "/" + l.Subject
	}
	r, err := v.Record(ctx, l.Subject)
	if errors.Is(err, index.ErrNotFound) {
		return app.Unknown(fmt.Errorf("%q is %w on %s", l.Subject, err, v.Day), "name it like nl-kanaalstad/dep/17; cityproof search finds records")
	}
	if err == nil && l.revision > r.Revision {
		return app.Usage(fmt.Errorf("%s has no revision %d", l.Subject, l.revision), fmt.Sprintf("its newest revision is %d", r.Revision))
	}
	return err
}

// toldRevision is a revision with its changes.
type toldRevision struct {
	listed
	EffectiveOn string       `json:"effective_on"`
	Redated     string       `json:"redated,omitempty"`
	Reason      string       `json:"reason,omitempty"`
	Affects     []string     `json:"affects,omitempty"`
	Changes     []toldChange `json:"changes"`
	// KnownOn is the day of LoggedAt, or with ByReading the day on which an observer read the source.
	KnownOn      string `json:"known_on"`
	ByReading    bool   `json:"by_reading"`
	Organisation string `json:"organisation"`

	alike int // see index.Change
	who   words.Phrase
	all   []changes.Change
}

type toldChange struct {
	Effect   changes.Effect `json:"effect"`
	Topic    string         `json:"topic"`
	Field    string         `json:"field"`
	Old      string         `json:"old"`
	New      string         `json:"new"`
	Sentence string         `json:"sentence"`
	Edits    changes.Edits  `json:"edits,omitempty"`
}

func (l *changeLister) run(ctx context.Context, a *app.App, v *index.View) error {
	lang := words.In(l.lang)
	names, err := app.CityNames(ctx, v, lang, l.City)
	if err = cmp.Or(err, l.check(ctx, v, slices.Collect(maps.Keys(names)))); err != nil {
		return err
	}
	if l.by != "" {
		return l.count(ctx, a, v)
	}
	l.Fold, l.Beside = !l.asJSON && l.Subject == "", !l.asJSON
	told, shown, total := []*toldRevision{}, 0, 1
	for limit := rowLimit(l.limit); l.Offset < min(total, limit); l.Offset += index.MaxLimit {
		var page []index.Change
		l.Limit = limit - l.Offset
		v.Release()
		if page, total, err = v.Changes(ctx, l.ChangeQuery); err != nil {
			return err
		}
		for _, c := range page {
			r := c.Record
			if l.revision != 0 && (r.Revision != l.revision || r.Key() != l.Subject) {
				continue
			}
			if n := len(told); n == 0 || told[n-1].Leaf != r.Leaf.String() {
				told = append(told, &toldRevision{listed: listedOf(r), Reason: lang.Own(r.Body.GetReason()).String(), Affects: c.Affects, who: names[r.City],
					EffectiveOn: r.EffectiveOn, Redated: c.Redated, KnownOn: r.KnownOn, ByReading: r.ByReading, Organisation: r.OrganisationName})
			}
			t := told[len(told)-1]
			t.all, shown = append(t.all, c.Change), shown+1+c.Alike
			t.Changes = append(t.Changes, toldChange{c.Effect, c.Topic, c.Field, c.Old.String(), c.New.String(), c.Dated(lang, c.Sentence(lang, t.who), v.Day).String(), c.Edits})
			t.alike += c.Alike
		}
	}
	if l.revision != 0 {
		total = shown
	}
	if l.asJSON {
		return a.PrintResult(map[string]any{"as_of": v.Day, "total": total, "revisions": told})
	}
	for i, t := range told {
		if i > 0 {
			a.Say("")
		}
		t.print(a, lang, l.Subject != "")
	}
	if l.Fold { // A renamed organisation was one line, and its changes count one by one.
		l.Fold, l.Offset, l.Limit = false, 0, 1
		if _, total, err = v.Changes(ctx, l.ChangeQuery); err != nil {
			return err
		}
	}
	sayTotal(a, shown, total, "change", v.Day)
	if l.Subject == "" && l.Effect == "" && l.Field == "" {
		a.Say("New records are not among them; cityproof search lists those.")
	}
	return nil
}

func (t *toldRevision) print(a *app.App, lang *words.Language, values bool) {
	say := func(head, text string) {
		a.Say("%s", term.Hang(term.Padded(head, 13), term.Line(words.Typed(text)), a.Width()))
	}
	day, head := t.KnownOn, fmt.Sprintf("%s, revision %d", t.Record, t.Revision)
	if t.ByReading {
		head += "; read on this day, in the observer's word"
	} else if t.Pending {
		day += "*"
	}
	say(day, head)
	if values {
		for _, c := range t.all {
			say(string(c.Effect), c.Sentence(lang, t.who).String())
			if e := c.Edits.In(lang); e != nil {
				say("", e.Marked())
			} else if _, _, isTally := c.Tally(); !isTally && (c.Old.String() != "" || c.New.String() != "") {
				say("", fmt.Sprintf("%s: %s → %s", c.Label(lang), c.Old.Say(lang), c.New.Say(lang)))
			}
		}
	} else {
		for _, line := range changes.Group(t.all) {
			sentence := line.Sentence(lang, t.who)
			if t.alike > 0 && line[0].Field == "source.organisation" {
				sentence = lang.Say("change.line.records", "sentence", sentence, "n", t.alike)
			}
			say(string(line[0].Effect), sentence.String())
			if e := line[0].Edits.In(lang); e != nil && (len(line) == 1 || line[0].InWords()) {
				say("", e.Marked())
			}
		}
	}
	if t.Redated != "" {
		say("holds from", t.EffectiveOn+"; a later revision says "+t.Redated)
	} else if t.EffectiveOn != t.KnownOn {
		say("holds from", t.EffectiveOn)
	}
	if t.Reason != "" {
		say("reason", t.Reason)
	}
}
