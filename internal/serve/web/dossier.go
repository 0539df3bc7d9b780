package web

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"html/template"
	"slices"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/lazy"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/verifier"
)

// ErrLongHistory means that a record's history does not fit into one dossier.
var ErrLongHistory = errors.New("the history is too long for one dossier")

// Dossier is an account in the pages' words, for a proof file.
type Dossier struct {
	verifier.Account
	// Sources are the revisions that the account quotes. All have their bodies.
	Sources []*index.Record

	data *dossier
}

// dossier is the data of templates/dossier.html.
type dossier struct {
	Title     words.Phrase
	Member    member
	Copied    bool // the record is an observer's copy
	Caveats   []caveat
	Questions []question
	Since     []exhibit
	Texts     []exhibit

	Absence        *absence.Result
	Mentions, Gaps []exhibit

	Whole  *absence.LastWords
	IsList bool // Since has all commitments

	sources []*index.Record
}

// exhibit is one revision in a dossier.
type exhibit struct {
	Name, Place, Reason, Notice, Gap words.Phrase
	Day, Operation                   words.Phrase
	Changes                          []*change
	Details                          []field
}

// read calls f with a visit of the register on a day, or today if day is empty.
func (s *Site) read(ctx context.Context, lang, day string, f func(*visit) error) error {
	return s.index.Read(ctx, day, func(view *index.View) error {
		v := &visit{Language: words.In(lang), site: s, view: view, Day: view.Day, Today: s.opts.Now().UTC().Format(time.DateOnly)}
		if err := v.loadMembers(ctx); err != nil {
			return err
		}
		return f(v)
	})
}

// RecordDossier tells what a record said at the end of a day, and what became of it. The empty day is that of its first
// revision. It returns index.ErrNotFound if the record was not logged by then.
func (s *Site) RecordDossier(ctx context.Context, lang, key, day string) (out *Dossier, err error) {
	if day == "" {
		err = s.read(ctx, lang, "", func(v *visit) error {
			r, err := v.view.Revision(ctx, key, 1)
			if err == nil && isDated(r) {
				day = dayOf(r)
			}
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	d := &dossier{}
	var then []*index.Record
	err = s.read(ctx, lang, day, func(v *visit) (err error) {
		then, err = v.saidThen(ctx, d, key)
		day = v.Day
		return err
	})
	if err != nil {
		return nil, err
	}
	err = s.read(ctx, lang, "", func(v *visit) (err error) {
		if err := v.saidSince(ctx, d, then, day); err != nil {
			return err
		}
		if err := v.saidEarlier(ctx, d, then, day); err != nil {
			return err
		}
		out, err = v.renderDossier(d, then[0].City)
		return err
	})
	return out, err
}

// isDated reports whether a revision has its day. A copy has that of its reading before any anchor.
func isDated(r *index.Record) bool { return !r.Pending || r.ByReading }

// saidThen adds a record's answers on the visit's day. It returns the record, its data uses and its assessments.
func (v *visit) saidThen(ctx context.Context, d *dossier, key string) ([]*index.Record, error) {
	r, err := v.view.Record(ctx, key)
	if err != nil {
		return nil, err
	}
	s, err := v.summarise(ctx, r)
	if err != nil {
		return nil, err
	}
	linked, assessments, err := v.neighbours(ctx, r)
	if err != nil {
		return nil, err
	}
	gone, err := v.otherUses(ctx, r, s.uses)
	if err != nil {
		return nil, err
	}
	s.restsOn(assessments)
	s.alone = standsAlone(r, linked)
	d.Title = v.Say("dossier.title", "city", v.cityName(r.City), "record", v.Quote(s.Link.Text), "date", v.Date(v.Day))
	d.Copied = r.ByReading
	if d.Copied {
		id := "account.dossier.title"
		if r.Body.GetSource().GetRegister() == "" { // See copiedFrom.
			id = "account.dossier.title.elsewhere"
		}
		d.Title = v.Say(id, "observer", v.cityName(r.City), "name", v.owner(r), "record", v.Quote(s.Link.Text), "date", v.Date(v.Day))
	}
	d.Caveats = v.caveats(r)
	if later := v.Later(s); later != nil {
		d.Caveats = append(d.Caveats, caveat{Text: later})
	}
	if (s.alone || r.Body.GetDeployment() != nil) && r.Operation != declaration.Withdraw && !s.Copied {
		if s.weakenings, s.unlisted, err = v.weakenings(ctx, s.Key()); err != nil {
			return nil, err
		}
		all := v.questions(s, assessments)
		d.Questions = all[:len(all)-1] // The last asks what changed.
		if len(gone) > 0 || slices.ContainsFunc(s.uses, func(use *index.Record) bool { return use.Body == nil }) {
			d.Caveats = append(d.Caveats, caveat{Text: v.Say("pages.record.use_gone")})
		}
	}
	return distinct(slices.Concat([]*index.Record{r}, s.uses, gone, assessments)), nil
}

// successors returns, in the order of the log, the revisions after a day of the given records, and of those that they have
// come to rely on or that have come to name them. A record that they rely on comes with its revision of that time.
func (v *visit) successors(ctx context.Context, then []*index.Record, day string) (later []*index.Record, err error) {
	isLater := func(r *index.Record) bool { return day < v.Day && (!isDated(r) || dayOf(r) > day) }
	seen := map[string]bool{}
	for queue := slices.Clone(then); len(queue) > 0; queue = queue[1:] {
		from := queue[0]
		if seen[from.Key()] {
			continue
		}
		seen[from.Key()] = true
		revisions, err := v.view.Revisions(ctx, from.Key())
		if err != nil {
			return nil, err
		}
		for _, r := range revisions {
			if !isLater(r) && (r.ID != from.ID || slices.Contains(then, from)) {
				continue
			}
			uses, err := v.view.LinkedThen(ctx, r, "data_uses")
			if err != nil {
				return nil, err
			}
			assessments, err := v.view.LinkedThen(ctx, r, "assessments")
			if err != nil {
				return nil, err
			}
			if later, queue = append(later, r), slices.Concat(queue, uses, assessments); len(later) > verifier.MaxReceipts {
				return nil, ErrLongHistory
			}
		}
		for _, field := range []string{"replaces", "covers", "about"} {
			naming, err := v.view.LinkedFrom(ctx, from, field)
			if err != nil {
				return nil, err
			}
			queue = append(queue, slices.DeleteFunc(naming, func(r *index.Record) bool { return !isLater(r) || isCorrespondence(r) })...)
		}
	}
	slices.SortFunc(later, func(a, b *index.Record) int { return cmp.Compare(a.Index, b.Index) })
	return later, nil
}

// isCorrespondence reports whether r is a complaint or an answer. Strangers could fill a dossier with those.
func isCorrespondence(r *index.Record) bool {
	t := r.Body.GetNotice().GetType()
	return t == declarationv1.NoticeType_NOTICE_TYPE_COMPLAINT || t == declarationv1.NoticeType_NOTICE_TYPE_RESPONSE
}

// saidSince adds the full texts of the day, and all that followed them.
func (v *visit) saidSince(ctx context.Context, d *dossier, then []*index.Record, day string) error {
	later, err := v.successors(ctx, then, day)
	if err != nil {
		return err
	}
	all, newest := slices.Concat(then, later), map[string]*index.Record{}
	for i, r := range all {
		e, err := v.exhibit(ctx, d, r)
		if err != nil {
			return err
		}
		if newest[r.Key()] == nil {
			e.Details = v.details(r, all)
			d.Texts = append(d.Texts, e)
		}
		if newest[r.Key()] = r; i < len(then) {
			continue
		}
		if e.Changes, err = v.changesOf(ctx, r); err != nil {
			return err
		}
		d.Since = append(d.Since, e)
	}
	for _, r := range all {
		if newest[r.Key()] != r {
			continue
		}
		gaps, err := v.gaps(ctx, r)
		if err != nil {
			return err
		}
		for _, gap := range gaps {
			d.Caveats = append(d.Caveats, caveat{Text: v.Say("pages.pair", "name", v.recordName(r), "value", gap.Text)})
		}
	}
	return nil
}

// saidEarlier adds the revisions that were replaced during the day, or by one that did not hold yet.
func (v *visit) saidEarlier(ctx context.Context, d *dossier, then []*index.Record, day string) (err error) {
	for _, r := range then {
		for r.Revision > 1 && (!isDated(r) || dayOf(r) == day || r.EffectiveOn > day) {
			from := r.EffectiveOn
			if r, err = v.view.Revision(ctx, r.Key(), int(r.Revision)-1); errors.Is(err, index.ErrNotFound) {
				break // A key that had ended signed it.
			}
			if err != nil || len(d.Texts) > verifier.MaxReceipts {
				return cmp.Or(err, ErrLongHistory)
			}
			e, err := v.exhibit(ctx, d, r)
			if err != nil {
				return err
			}
			e.Details = v.details(r, then)
			d.Texts = append(d.Texts, e)
			if from <= day {
				d.Caveats = append(d.Caveats, caveat{Text: v.Say("dossier.earlier", "record", v.Quote(e.Name), "version", r.Revision)})
			}
		}
	}
	return nil
}

// exhibit describes a revision. It makes it a source of d, or else the notice that erased it.
func (v *visit) exhibit(ctx context.Context, d *dossier, r *index.Record) (exhibit, error) {
	e := exhibit{Name: v.recordName(r), Reason: v.reason(r), Day: words.Plain(v.Date(dayOf(r))), Operation: v.Say("dossier.operation." + string(r.Operation))}
	logged := words.Plain(v.Time(r.LoggedAt))
	if r.ByReading { // Nobody but the observer has published, amended or withdrawn anything here.
		e.Day, e.Operation, logged = v.Say("observed.read_on", "date", e.Day), nil, v.when(r)
	}
	e.Place = join(" · ", words.Own(r.Key(), ""), v.Say("pages.version", "version", r.Revision), v.Say("pages.entry", "entry", r.Index), logged)
	if r.EffectiveOn > loggedOn(r) {
		e.Place = join(" · ", e.Place, v.Say("pages.since.stated", "date", v.Date(r.EffectiveOn)))
	}
	if r.Pending {
		e.Place = join(" · ", e.Place, v.Say("pages.record.pending"))
	}
	if n := r.Body.GetNotice(); n != nil {
		e.Notice = v.Quote(shorten(v.Own(n.GetText()), sentenceChars))
		e.Name = v.Say("pages.pair", "name", label(v.Kind(string(declaration.Notice))), "value", v.Enum(n.GetType()))
	}
	if !r.ErasedBy.IsZero() {
		notice, err := v.view.ErasureNotice(ctx, r)
		if err != nil {
			return e, err
		}
		e.Gap, r = v.whyErased(notice), notice
	}
	switch r.BodyState {
	case index.Held:
		d.sources = append(d.sources, r)
	case index.TooLarge:
		return e, ErrLongHistory
	default:
		e.Gap = v.Say("dossier.unread")
	}
	return e, nil
}

// AbsenceDossier tells the result of a search that found no system.
func (s *Site) AbsenceDossier(ctx context.Context, lang string, r *absence.Result) (out *Dossier, err error) {
	err = s.read(ctx, lang, "", func(v *visit) (err error) {
		d, id, when := &dossier{Absence: r}, "dossier.absent.title", v.Date(r.Day)
		sought := words.Own(r.Word, "")
		if r.Word == "" {
			sought = words.Plain(r.Term.Label(v.Tag()))
		} else {
			id = "whole.word.title"
		}
		if r.Hidden() {
			id += ".hidden"
		}
		if r.Until.Equal(r.Head.Time) {
			when = v.Time(r.Until)
		}
		d.Title = v.Say(id, "city", v.cityName(r.Head.City), "term", v.Quote(sought), "date", when)
		v.warnOfCopies(d)
		if d.Mentions, err = v.exhibits(ctx, d, r.Mentions); err != nil {
			return err
		}
		if d.Gaps, err = v.exhibits(ctx, d, r.Gaps); err != nil {
			return err
		}
		out, err = v.renderDossier(d, r.Head.City)
		return err
	})
	return out, err
}

// exhibits describes the first entries of a list.
func (v *visit) exhibits(ctx context.Context, d *dossier, entries []absence.Entry) (out []exhibit, err error) {
	for _, at := range first(entries, maxRelated) {
		e := exhibit{Name: v.Say("pages.entry", "entry", at.Index), Gap: v.Say("dossier.unread")}
		if s := at.Statement; s != nil {
			r, err := v.view.Revision(ctx, d.Absence.Head.City+"/"+s.Subject.String(), int(s.Revision))
			if err == nil && r.Index == at.Index {
				e, err = v.exhibit(ctx, d, r)
				e.Details = v.details(r, nil)
			}
			if err != nil && !errors.Is(err, index.ErrNotFound) {
				return nil, err
			}
		}
		if out = append(out, e); e.Details != nil {
			d.Texts = append(d.Texts, e)
		}
	}
	if len(entries) > maxRelated {
		out = append(out, exhibit{Name: v.Say("pages.more", "n", len(entries)-maxRelated)})
	}
	return out, nil
}

// anyLink matches only our own markup, because quotes in a city's text are escaped.
var anyLink = lazy.Regexp(` href="[^"]*"`)

// renderDossier writes the account without links, since it must outlast every site.
func (v *visit) renderDossier(d *dossier, city string) (*Dossier, error) {
	if d.sources = distinct(d.sources); len(d.sources) > verifier.MaxReceipts {
		return nil, ErrLongHistory
	}
	d.Member = v.member(city)
	if m := d.Member; m.InDoubt || m.Left || m.Void > 0 || m.Unread() {
		d.Caveats = append(d.Caveats, caveat{Text: v.Say("pages.pair", "name", v.Say("pages.log"), "value", v.logState(m))})
	}
	article, err := v.article(d)
	return &Dossier{verifier.Account{Lang: v.Tag(), Title: strings.Map(Inert, d.Title.String()), Article: article}, d.sources, d}, err
}

func (v *visit) article(d *dossier) (template.HTML, error) {
	var b strings.Builder
	if err := templates()[v.Tag()]().ExecuteTemplate(&b, "dossier.html", frame{v, &page{Data: d}}); err != nil {
		return "", fmt.Errorf("rendering the dossier: %w", err)
	}
	return template.HTML(strings.Map(Inert, anyLink.ReplaceAllString(b.String(), ""))), nil //nolint:gosec // html/template made it
}
