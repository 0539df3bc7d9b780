package describe

import (
	"context"
	"html/template"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Preview is what a record's page says.
type Preview struct {
	Title, Lede words.Phrase
	Body        template.HTML
}

// PreviewOf returns the words of a record's page, for an index whose entries are not signed yet. It shows no proof.
// get reads the attachments of the record, and may be nil.
func PreviewOf(ctx context.Context, view *index.View, l *words.Language, key string, get declaration.Getter) (*Preview, error) {
	rd := &Reader{Language: l, View: view, Day: view.Day, Today: view.Day, unsigned: true}
	if err := rd.LoadMembers(ctx); err != nil {
		return nil, err
	}
	r, err := view.Record(ctx, key)
	if err != nil {
		return nil, err
	}
	p, err := newDescription(ctx, rd, r)
	if err != nil {
		return nil, err
	}
	if p.Change, err = mainChange(ctx, rd, key); err != nil {
		return nil, err
	}
	if p.weakenings, p.OlderWeakenings, err = weakenings(ctx, rd, p.Key()); err != nil {
		return nil, err
	}
	if p.AsksQuestions() {
		AddAnswers(rd, p)
	}
	if p.Report, err = annualReportOf(ctx, rd, r, p.Linked); err != nil {
		return nil, err
	}
	if p.Where, err = whereOf(ctx, rd, p.Summary, false); err != nil {
		return nil, err
	}
	if err := AddPlaces(ctx, rd, p, get); err != nil {
		return nil, err
	}
	body, err := render(l, "preview.html", p)
	return &Preview{p.Link.Text, p.standing, Unlinked(body)}, err
}
