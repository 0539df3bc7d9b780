package web

import (
	"context"
	"errors"
	"html/template"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/verifier"
)

// admittedEntries is the most void entries that a page tells its checker of.
const admittedEntries = 1000

// wholeLine returns the line with which a reader checks that a page leaves nothing out. The
// receipt of first gives the head. A page of an earlier day claims no such thing.
func (v *visit) wholeLine(ctx context.Context, about string, first *index.Record, shown []*index.Record) template.HTML {
	if v.AsOf != "" || v.Framed() || v.site.opts.Trial != nil || first.BodyState != index.Held {
		return ""
	}
	var entries []verifier.Entry
	for _, r := range shown {
		entries = append(entries, entryOf(r))
	}
	return verifier.WholeLine(v.verifierPage(), about, entryOf(first), entries, v.view.Ignored(ctx, first.City, admittedEntries))
}

// lastWordLine covers a record and its data uses, which hold most of its promises.
func (v *visit) lastWordLine(ctx context.Context, p *recordPage) template.HTML {
	subjects := append(declaration.DataUses(p.Body), p.Subject.String())
	return v.wholeLine(ctx, absence.Records, p.Record, slices.DeleteFunc(slices.Clone(p.Sources), func(r *index.Record) bool {
		return r.City != p.City || !slices.Contains(subjects, r.Subject.String())
	}))
}

// commitmentsLine is for a list that has all commitments of a city.
func (v *visit) commitmentsLine(ctx context.Context, city string) (template.HTML, error) {
	r, err := v.view.FirstHeld(ctx, city)
	if errors.Is(err, index.ErrNotFound) { // No receipt could carry the head.
		return "", nil
	}
	if err != nil {
		return "", err
	}
	return v.wholeLine(ctx, absence.Commitments, r, nil), nil
}

// CommitmentsDossier quotes the newest revision of each commitment of a city, withdrawn or not.
func (s *Site) CommitmentsDossier(ctx context.Context, lang, city string) (out *Dossier, err error) {
	err = s.read(ctx, lang, "", func(v *visit) error {
		newest := map[uint32]*index.Record{}
		err := v.view.EachOf(ctx, city, func(r *index.Record) error {
			if r.Subject.Kind == declaration.Commitment {
				newest[r.Subject.Number] = r
			}
			if len(newest) > verifier.MaxReceipts {
				return ErrLongHistory
			}
			return nil
		})
		if err != nil {
			return err
		}
		d := &dossier{Title: v.Say("whole.title", "city", v.cityName(city), "count", len(newest)), IsList: true}
		for _, number := range slices.Sorted(maps.Keys(newest)) {
			e, err := v.exhibit(ctx, d, newest[number])
			if err != nil {
				return err
			}
			if due := newest[number].Body.GetCommitment().GetDueOn(); due != "" {
				e.Place = join(" · ", v.Say("pages.pair", "name", v.Say("commitments.due"), "value", words.Own(v.Date(due), "")), e.Place)
			}
			e.Details = v.details(newest[number], nil)
			d.Since, d.Texts = append(d.Since, e), append(d.Texts, e)
		}
		out, err = v.renderDossier(d, city)
		return err
	})
	return out, err
}

// AddLastWords writes an account again, with what the whole log shows of its sources.
func (s *Site) AddLastWords(ctx context.Context, told *Dossier, found *absence.LastWords) error {
	return s.read(ctx, told.Lang, "", func(v *visit) (err error) {
		told.data.Whole = found
		told.Article, err = v.article(told.data)
		return err
	})
}

// EntryNames lists the first of some entries with their records.
func (v *visit) EntryNames(entries []absence.Entry) words.Phrase {
	var names []words.Phrase
	for _, e := range first(entries, verifier.MaxReceipts) {
		name := v.Say("pages.entry", "entry", e.Index)
		if e.Statement != nil {
			name = v.Say("pages.pair", "name", words.Own(e.Statement.Subject.String(), ""), "value", name)
		}
		names = append(names, name)
	}
	if more := len(entries) - len(names); more > 0 {
		names = append(names, v.Say("pages.more", "n", more))
	}
	return join(" · ", names...)
}
