package web

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

const rulePattern = "/rules/*"

type rulesPage struct {
	Groups   []ruleGroup
	Book     *rulebook.Book
	Editions []rulebook.Edition
	Coming   []rulebook.Coming
}

type ruleGroup struct {
	Name  words.Phrase
	Rules []*rulebook.Rule
}

// ruleHeading returns the heading that a rule stands under.
func ruleHeading(rv *duties.Review, r *rulebook.Rule) words.Phrase {
	if r.ForSecretariat() {
		return rv.Say("duties.secretariat")
	}
	return duties.PrincipleName(rv, r.Principle)
}

func (v *visit) rules(context.Context) (*page, error) {
	data := rulesPage{Book: v.Report.Book, Editions: v.Report.Editions, Coming: rulebook.ComingAfter(v.Report.Editions, v.Day)}
	l := &listing.List{Columns: []string{"rule", "title", "sentence", "principle", "weight", "source", "query"}}
	place := func(r *rulebook.Rule) int { return (r.Principle + rulebook.Principles) % (1 + rulebook.Principles) } // 0 comes last
	for _, r := range slices.SortedStableFunc(slices.Values(data.Book.Rules), func(a, b *rulebook.Rule) int { return place(a) - place(b) }) {
		if n := len(data.Groups); n == 0 || data.Groups[n-1].Name.String() != ruleHeading(v.Review, r).String() {
			data.Groups = append(data.Groups, ruleGroup{Name: ruleHeading(v.Review, r)})
		}
		g := &data.Groups[len(data.Groups)-1]
		g.Rules = append(g.Rules, r)
		l.Items = append(l.Items, listing.Item{
			ID: data.Book.Files[r.ID+".sql"], Link: words.Link{Text: v.RuleTitle(r.ID), Href: v.Link("/rules/" + r.ID)}, Summary: v.RuleSentence(r),
			Cells: []any{r.ID, v.RuleTitle(r.ID).String(), v.RuleSentence(r).String(), r.Principle, r.Weight, r.Source, r.Query},
		})
	}
	p := &page{Template: "rules", Title: v.Say("duties.rules"), Lede: v.Unscored(), List: l, Data: data}
	if v.Scored() {
		p.Title, p.Lede = v.Say("duties.rules.title", "count", len(data.Book.Rules)), v.Say("duties.rules.lede")
	}
	return p, nil
}

type rulePage struct {
	*rulebook.Rule
	Group   words.Phrase
	Members []ruleRow // without a chosen member
	Member  describe.Member
	Rows    []*duties.Duty
	Grounds *duties.Grounds
	Gone    bool // the address names a mark that does not exist on this day
}

// ruleRow is how one member keeps a rule.
type ruleRow struct {
	describe.Member
	Kept words.Link
}

func (v *visit) prepareRule(ctx context.Context) error {
	if err := v.needReport(ctx); err != nil {
		return err
	}
	if v.Report.Book.Rule(v.args[0]) == nil {
		return v.notFound("pages.error.address")
	}
	if v.Report.Account(v.Param("city")) == nil {
		return nil
	}
	return v.loadMarks(ctx, v.Param("city"), v.args[0])
}

func (v *visit) rule(ctx context.Context) (p *page, err error) {
	if err := v.checkCities(v.query["city"]...); err != nil {
		return nil, err
	}
	r := v.Report.Book.Rule(v.args[0])
	data := &rulePage{Rule: r, Group: ruleHeading(v.Review, r)}
	p = &page{Template: "rule", Title: v.RuleTitle(r.ID), Lede: v.RuleSentence(r),
		Data: data, Crumbs: []words.Link{{Text: v.Say("duties.rules"), Href: v.Link("/rules")}}}
	if city := v.Param("city"); city != "" {
		data.Member = v.Member(city)
		p.Crumbs = append(p.Crumbs, words.Link{Text: p.Title, Href: v.Link("/rules/" + r.ID)})
		p.Title = v.Say("pages.pair", "name", data.Member.Link.Text, "value", p.Title)
		if data.Grounds, err = duties.GroundsOf(ctx, v.Review, v.marks, v.Param("about")); err != nil {
			return nil, err
		}
		data.Gone = data.Grounds == nil && v.query.Has("about")
		data.Rows, p.List, err = dutyList(ctx, v.Review, v.part(), v.marks)
		return p, err
	}
	p.List = &listing.List{Columns: []string{"city", "name", "checks", "met", "unknown"}}
	for _, m := range describe.AllMembers(v.Reader) {
		a := v.Report.Account(m.ID)
		if a == nil || a.Tally(r.ID).Checks == 0 {
			continue
		}
		t := a.Tally(r.ID)
		kept := words.Link{Text: v.Say("duties.kept", "count", t.Met, "total", t.Checks), Href: v.Link("/rules/"+r.ID, "city", m.ID)}
		if !v.Scored() {
			kept.Text = v.Say("look.unscored.why")
		}
		data.Members = append(data.Members, ruleRow{m, kept})
		p.List.Items = append(p.List.Items, listing.Item{
			ID: fmt.Sprint(m.ID, t), Link: words.Link{Text: v.Say("pages.pair", "name", m.Link.Text, "value", kept.Text), Href: kept.Href},
			Cells: []any{m.ID, m.Link.Text.String(), t.Checks, t.Met, t.Unknown},
		})
	}
	return p, nil
}

// writeRule writes a rule as a script that the program sqlite3 runs on /register.sqlite.
func (v *visit) writeRule(_ *page, b *bytes.Buffer) error {
	files := v.Report.Book.Files
	_, err := fmt.Fprintf(b, "-- sqlite3 register.sqlite < %s.sql\n\n%s\n%s", v.args[0], files[rulebook.SharedFile], files[v.args[0]+".sql"])
	return err
}
