package desk

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// Oversees reports whether the desk is the secretariat's.
func (v *visit) Oversees() bool { return v.desk.oversees }

// Pilot reports whether one operator runs the city's whole alliance.
func (v *visit) Pilot() bool { return v.desk.opts.Access.InPilot() }

// Hosts reports whether the alliance is or was a pilot.
func (v *visit) Hosts() bool { return v.Pilot() || v.desk.opts.Access.IsGrown() }

// inRegister calls f with the register. If city is not empty, the page is about that city alone.
//
// A gap in a log is a fact about one member. So it never fails the page, and it is never passed
// over: the frame says whose records may be incomplete, and a page asks IsUnsure before it says
// anything against a member.
func (v *visit) inRegister(city string, f func(context.Context, *finding.Register) error) error {
	const patience = 3 * time.Minute
	ctx, cancel := context.WithTimeout(v.R.Context(), patience)
	defer cancel()
	v.city(whileWriting)
	return v.desk.hinted(v.desk.judge(ctx, city, func(r *finding.Register) error {
		v.Gaps = r.Logs.GapsByCity()
		maps.DeleteFunc(v.Gaps, func(id string, _ []error) bool { return city != "" && id != "" && id != city })
		if err := r.Index.Read(ctx, "", func(view *index.View) error { return v.learn(ctx, view) }); err != nil {
			return err
		}
		if book, _, err := r.Judge.Book(ctx, ""); err == nil { // Otherwise f fails, if it needs the book.
			v.desk.book = book
		}
		return f(ctx, r)
	}))
}

// judge is inRegister for a page that needs only the index and its judge.
func (v *visit) judge(city string, f func(context.Context, *index.Index, *rulebook.Judge) error) error {
	return v.inRegister(city, func(ctx context.Context, r *finding.Register) error { return f(ctx, r.Index, r.Judge) })
}

// sayGaps says whose records may be incomplete, or is nil. The frame shows it.
func (v *visit) sayGaps() *frame.Trouble {
	if len(v.Gaps) == 0 {
		return nil
	}
	t := &frame.Trouble{Text: v.Say("office.gaps.all")}
	var names []words.Phrase
	for _, id := range slices.Sorted(maps.Keys(v.Gaps)) {
		names = append(names, v.memberName(id))
		for _, err := range v.Gaps[id] {
			t.Details = append(t.Details, err.Error())
		}
	}
	if v.Gaps[""] == nil {
		t.Text = v.Say("office.gaps", "cities", v.List(names...))
	}
	return t
}

// learn remembers the members, and the names of the records that findings are about. It forgets
// the earlier names, because a record may have been erased since.
func (v *visit) learn(ctx context.Context, view *index.View) (err error) {
	d := v.desk
	if d.members, err = view.Cities(ctx); err != nil {
		return err
	}
	d.oversees = slices.ContainsFunc(d.members, func(c index.City) bool { return c.ID == v.CityID() && c.Secretariat })
	keys := slices.Collect(maps.Keys(d.names))
	for _, r := range d.known.records {
		keys = append(keys, keyAbout(r.Body.GetFinding()))
	}
	for _, c := range d.charges {
		keys = append(keys, keyAbout(c.Body.GetFinding()))
	}
	d.names = map[string]finding.Name{}
	return v.learnNames(ctx, view, keys...)
}

// keyAbout returns the key of the record that a finding is about, or "".
func keyAbout(f *declarationv1.Finding) string {
	if about := f.GetAbout(); about.GetSubject() != "" {
		return about.GetCity() + "/" + about.GetSubject()
	}
	return ""
}

func (v *visit) learnNames(ctx context.Context, view *index.View, keys ...string) error {
	for _, key := range keys {
		if _, known := v.desk.names[key]; known || key == "" {
			continue
		}
		view.Release()
		rec, err := view.Record(ctx, key)
		if errors.Is(err, index.ErrNotFound) {
			continue
		} else if err != nil {
			return err
		}
		if v.desk.names[key], err = finding.NameOf(ctx, view, rec); err != nil {
			return err
		}
	}
	return nil
}

// memberName returns the name under which a member was admitted.
func (v *visit) memberName(id string) words.Phrase {
	if i := slices.IndexFunc(v.desk.members, func(c index.City) bool { return c.ID == id }); i >= 0 {
		return words.Own(cmp.Or(v.desk.members[i].Name, id), "")
	}
	return describe.NameFromID(id)
}

// sayFinding says in words what the fields of a finding say. Its signed note has numbers in their
// place, because it may not copy the city's words.
func (v *visit) sayFinding(f *declarationv1.Finding) words.Phrase {
	if f.GetType() == declarationv1.FindingType_FINDING_TYPE_SCORECARD {
		return v.Say("duties.findings.scorecard", "date", v.Date(f.GetAsOf()))
	}
	if f.GetAbout().GetCity() == "" || f.GetRuleId() == "" {
		return v.Every(f.GetNote())
	}
	if v.desk.names == nil { // The register has not been read since the desk started.
		v.desk.names = map[string]finding.Name{}
		_ = v.inRegister("", func(context.Context, *finding.Register) error { return nil }) // Ids stand in for names.
		v.Gaps = nil
	}
	about := v.memberName(f.GetAbout().GetCity())
	if name, ok := v.desk.names[keyAbout(f)]; ok {
		about = slices.Concat(about, words.Plain(" · "), name.Say(v.Language))
	} else if subject := f.GetAbout().GetSubject(); subject != "" {
		about = slices.Concat(about, words.Plain(" · "), v.Numbered(subject))
	}
	return slices.Concat(about, words.Plain(" · "), v.sayVerdict(f.GetRuleId(), v.Enum(f.GetVerdict())))
}

// sayVerdict names a rule, and says how it is kept.
func (v *visit) sayVerdict(rule, verdict string) words.Phrase {
	title := words.Own(rule, "")
	if v.desk.book.Rule(rule) != nil || v.Has("rule."+rule) {
		title = v.ruleText(v.desk.book, rule, false)
	}
	return v.Say("pages.pair", "name", title, "value", verdict)
}

// quoteFinding is sayFinding with whatever else its author has written.
func (v *visit) quoteFinding(f *declarationv1.Finding) words.Phrase {
	said := v.Sentence(v.sayFinding(f))
	if finding.OwnNote(v.desk.book, f) != "" && (f.GetRuleId() != "" || f.GetScorecardSha256() != nil) {
		return slices.Concat(said, words.Plain(" "), v.Quote(v.Every(f.GetNote())))
	}
	return said
}
