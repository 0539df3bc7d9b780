package desk

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/startingpoint"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// fromPage is the data of templates/from.html.
type fromPage struct {
	Text   string // an address, or words to search for
	Groups []originals
}

// originals lists the records of one kind that a draft can start from.
type originals struct {
	Title   words.Phrase
	Records []original
	More    bool
}

type original struct {
	Link  link
	About words.Phrase
}

// from lets the officer choose a record to start from, and then read what is taken over.
func (v *visit) from() error {
	if v.Posted() {
		content := []byte(v.R.PostFormValue("file"))
		names, _ := startingpoint.IsFile(content)
		return v.takeStartingPoint(content, names)
	}
	p, status := &fromPage{Text: strings.TrimSpace(v.R.FormValue("q"))}, http.StatusOK
	text := p.Text
	if key, isKey := startingpoint.ParseKey(text); isKey {
		content, err := v.startingPointOf(key)
		if err == nil {
			names, _ := startingpoint.IsFile(content)
			return v.takeStartingPoint(content, names)
		}
		if v.Trouble = v.whyNoStart(key, err); v.Trouble == nil {
			return err
		}
		text, status = "", http.StatusUnprocessableEntity
	} else if strings.Contains(text, "://") {
		v.Trouble = &frame.Trouble{Text: v.Say("follow.address")}
		text, status = "", http.StatusUnprocessableEntity
	}
	err := v.readRegister("", func(ctx context.Context, view *index.View) (err error) {
		p.Groups, err = v.originals(ctx, view, text)
		return err
	})
	if err != nil {
		return err
	}
	return v.show(status, "from", v.Say("follow.title"), p)
}

// readRegister calls f with today's verified register. See Access.Judge for city.
func (v *visit) readRegister(city string, f func(context.Context, *index.View) error) error {
	return v.judge(city, func(ctx context.Context, x *index.Index, _ *rulebook.Judge) error {
		return x.Read(ctx, "", func(view *index.View) error { return f(ctx, view) })
	})
}

// startingPointOf returns the same file as a public site, but made from the verified record.
func (v *visit) startingPointOf(key string) (content []byte, err error) {
	city, _, _ := strings.Cut(key, "/")
	err = v.readRegister(city, func(ctx context.Context, view *index.View) error {
		r, err := view.Record(ctx, key)
		if err != nil {
			return err
		}
		o, err := view.Original(ctx, r)
		if err != nil {
			return err
		}
		drafts, err := o.Drafts("")
		if err == nil {
			content = o.Format(drafts)
		}
		return err
	})
	return content, err
}

// whyNoStart explains why a record is no starting point. It returns nil for other errors.
func (v *visit) whyNoStart(key string, err error) *frame.Trouble {
	if errors.Is(err, index.ErrNotFound) {
		return &frame.Trouble{Text: v.Say("follow.missing", "record", words.Own(key, ""), "page", v.Say("desk.menu.bring"))}
	}
	for _, unfit := range []error{index.ErrGone, index.ErrCopy, startingpoint.ErrKind, startingpoint.ErrNoMethod} {
		if errors.Is(err, unfit) {
			return &frame.Trouble{Text: v.Say("follow.unfit"), Details: []string{key + ": " + unfit.Error()}}
		}
	}
	return nil
}

// originals lists the templates, and then the other members' records, that have some words.
func (v *visit) originals(ctx context.Context, view *index.View, text string) (out []originals, err error) {
	cities, err := view.Cities(ctx)
	if err != nil {
		return nil, err
	}
	names := map[string]words.Phrase{}
	for _, c := range cities {
		if names[c.ID] = v.Own(c.Member.GetNames()); names[c.ID] == nil {
			names[c.ID] = words.Own(cmp.Or(c.Name, c.ID), "")
		}
	}
	for _, kind := range []string{"template", "assessment", "commitment", "deployment"} {
		q := index.Query{Text: text, Filter: map[string][]string{
			"kind": {kind}, "provenance": {string(declaration.CityOwn), string(declaration.ImportedByCity)},
		}}
		except := v.CityID()
		if kind == "template" {
			q.Filter, except = map[string][]string{"notice": {"TEMPLATE"}}, ""
		}
		records, more, err := firstOriginals(ctx, view, q, except)
		if errors.Is(err, index.ErrBadQuery) {
			return nil, nil
		} else if err != nil {
			return nil, err
		}
		group := originals{Title: v.Say("follow.kind." + kind), More: more}
		for _, r := range records {
			name, err := v.originalName(ctx, view, r)
			if err != nil {
				return nil, err
			}
			about := names[r.City]
			if author := r.Body.GetNotice().GetTemplate().GetAuthor(); author != "" {
				about = v.Say("follow.author", "author", words.Own(author, ""), "city", about)
			}
			group.Records = append(group.Records, original{link{name, v.Link("/from", "q", r.Key())}, about})
		}
		if group.Records != nil {
			out = append(out, group)
		}
	}
	return out, nil
}

// firstOriginals returns the first records of a query that a draft can start from, except those of
// one city. A filter can't name all the others, because a query takes only a few dozen values.
func firstOriginals(ctx context.Context, view *index.View, q index.Query, except string) (found []*index.Record, more bool, _ error) {
	const most, mostPages = 20, 50
	for range mostPages {
		view.Release()
		records, total, err := view.Records(ctx, q)
		if err != nil {
			return nil, false, err
		}
		for _, r := range records {
			if r.City != except && r.CheckOriginal() == nil {
				found = append(found, r)
			}
		}
		if len(found) > most {
			return found[:most], true, nil
		}
		if q.Offset += len(records); q.Offset >= total {
			return found, false, nil
		}
	}
	return found, true, nil
}

// originalName names another member's record. An assessment is named after what it covers.
func (v *visit) originalName(ctx context.Context, view *index.View, r *index.Record) (words.Phrase, error) {
	nameOf := func(r *index.Record) words.Phrase { return new(interview.City).Name(r.Body, v.Language) }
	if r.Subject.Kind != declaration.Assessment {
		return nameOf(r), nil
	}
	covered, err := view.Covered(ctx, r)
	if len(covered) == 0 || covered[0].Body == nil {
		return nameOf(r), err
	}
	return v.Say("desk.assessment.of", "name", nameOf(covered[0])), err
}
