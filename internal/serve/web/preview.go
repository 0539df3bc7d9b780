package web

import (
	"bytes"
	"context"
	"fmt"
	"html/template"
	"path"
	"slices"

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
func PreviewOf(ctx context.Context, view *index.View, l *words.Language, key string) (*Preview, error) {
	v := &visit{Language: l, site: &Site{}, view: view, Day: view.Day, Today: view.Day, path: "/records/" + key, unsigned: true}
	if err := v.loadMembers(ctx); err != nil {
		return nil, err
	}
	r, err := view.Record(ctx, key)
	if err != nil {
		return nil, err
	}
	p := &recordPage{}
	if p.summary, err = v.summarise(ctx, r); err != nil {
		return nil, err
	}
	linked, assessments, err := v.neighbours(ctx, r)
	if err != nil {
		return nil, err
	}
	p.alone = standsAlone(r, linked)
	if p.Change, err = v.mainChange(ctx, key); err != nil {
		return nil, err
	}
	if p.weakenings, p.unlisted, err = v.weakenings(ctx, p.Key()); err != nil {
		return nil, err
	}
	if p.Details = v.details(r, linked); p.asksQuestions() {
		v.addAnswers(p, assessments)
	}
	if p.Report, err = v.annualReport(ctx, r, linked); err != nil {
		return nil, err
	}
	// The desk takes a system's purpose from its summary, and the officer need not read that twice.
	lede := v.description(r.Body)
	p.Facts = slices.DeleteFunc(p.Facts, func(f field) bool { return len(f.Values) == 1 && f.Values[0].Text.String() == lede.String() })
	if err := v.addWhere(ctx, p); err != nil {
		return nil, err
	}
	var b bytes.Buffer
	if err := templates()[l.Tag()]().ExecuteTemplate(&b, "preview.html", p); err != nil {
		return nil, fmt.Errorf("rendering the preview: %w", err)
	}
	return &Preview{p.Link.Text, lede, template.HTML(hrefs.ReplaceAll(b.Bytes(), nil))}, nil //nolint:gosec // html/template wrote it
}

// asksQuestions reports whether the record's page begins with the six answers.
func (p *recordPage) asksQuestions() bool {
	namesNoData := p.Body.GetService() != nil && len(p.Body.GetService().GetDataUses()) == 0
	return p.HasData && !namesNoData && p.Operation != declaration.Withdraw
}

func (v *visit) addAnswers(p *recordPage, assessments []*index.Record) {
	p.Questions, p.Facts = v.questions(p.summary, assessments), v.facts(p.summary)
	p.Refusal, p.Rights = v.rights(p.summary)
}

// Static returns one of the site's stylesheets, fonts or pictures with its type, or nil.
func Static(name string) (content []byte, contentType string) {
	content, _ = static.ReadFile("static/" + name)
	return content, assetTypes[path.Ext(name)]
}
