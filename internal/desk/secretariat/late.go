package secretariat

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

func letterFile(topic, day string) string { return finding.LetterFile(topic, day) }

// toldOn returns the days on which a letter with a topic was sent, the oldest first.
func (v *Visit) toldOn(topic string) ([]string, error) {
	return finding.ToldOn(v.Drafts.Folder.Path("."), topic)
}

// sayTold says when a city got its last letter. wait is the number of days that the city then has.
func (v *Visit) sayTold(days []string, wait int) words.Phrase {
	if len(days) == 0 && v.chosenRule() != "" {
		return v.Say("policy.untold")
	}
	if len(days) == 0 {
		return v.Say("desk.members.untold")
	}
	last := days[len(days)-1]
	return v.Say("desk.members.told", "date", v.Date(last), "from", v.Date(rulebook.AddDays(last, wait)))
}

// letterPage is the data of templates/letter.html.
type letterPage struct {
	*finding.Letter
	Own        *finding.Letter // the same in the desk's language, if that is another
	Seal       string          // the hash of its text
	Told       words.Phrase
	ToldOn     string // the value of the date field
	Wait       int
	Unrecorded bool // the desk has no letter of that day, and asks whether there was one
}

// matter is something that a city is told of, and that is published if it is still so later.
type matter struct {
	city  string
	topic string // of its letters; see finding.LetterFile
	back  string // the page that lists such matters
	draft string // the beginning of the findings' file name
	// letter returns nil if there is nothing to tell. in is as for finding.Register.NewLetter.
	letter   func(ctx context.Context, r *finding.Register, in *words.Language) (*finding.Letter, error)
	findings func(ctx context.Context, r *finding.Register, told string) ([]*declarationv1.Body, error)
}

// LateMember follows up on a city's overdue duties.
func (v *Visit) LateMember() error {
	city, rule := v.R.PathValue("city"), v.chosenRule()
	if !v.Drafts.IsName(city) {
		return frame.ErrNotFound
	}
	caseIn := func(r *finding.Register) *finding.Case {
		return &finding.Case{Index: r.Index, Judge: r.Judge, By: v.CityID(), City: city, Rule: rule}
	}
	return v.followUp(matter{
		city: city, topic: finding.Topic(city, rule), back: "/late", draft: "findings-" + strings.ToLower(finding.Topic(city, rule)),
		letter: func(ctx context.Context, r *finding.Register, in *words.Language) (*finding.Letter, error) {
			return r.Letter(ctx, caseIn(r), in)
		},
		findings: func(ctx context.Context, r *finding.Register, told string) ([]*declarationv1.Body, error) {
			return caseIn(r).Findings(ctx, told, r.Yesterday())
		},
	})
}

// followUp shows the letter to a city. Its two forms keep a copy of the letter, and draft the findings.
func (v *Visit) followUp(m matter) error {
	p, today := letterPage{ToldOn: strings.TrimSpace(v.R.PostFormValue("told"))}, v.today()
	drafting := v.R.PostForm.Has("told")
	told, err := v.toldOn(m.topic)
	if err != nil {
		return err
	}
	var bodies []*declarationv1.Body
	err = v.readForLetters(m.city, func(ctx context.Context, r *finding.Register) (err error) {
		if len(v.Gaps) > 0 { // The records that the desk lacks may be those that settle the matter.
			return nil
		}
		if p.Wait, err = r.Judge.TellDays(ctx, ""); err == nil {
			p.Letter, err = m.letter(ctx, r, nil)
		}
		if err == nil && p.Letter != nil && p.Language.Tag() != v.Tag() {
			p.Own, err = m.letter(ctx, r, v.Language)
		}
		if err != nil || !drafting || !v.mayPublish(&p, told) {
			return err
		}
		if bodies, err = m.findings(ctx, r, p.ToldOn); err != nil {
			return err
		}
		if len(bodies) == 0 {
			v.Trouble = &frame.Trouble{Text: v.Say("desk.letter.nothing")}
		}
		return r.Index.Read(ctx, "", func(view *index.View) error { return v.Register.LearnNames(ctx, view, bodies) })
	})
	if v.Posted() && !drafting {
		if isAnswered, err := v.keepOne(p.Letter, err, m.city, m.topic, v.RuleLink(m.back)); isAnswered {
			return err
		}
		v.Trouble = &frame.Trouble{Text: v.Say("desk.letter.changed")}
	}
	switch {
	case err != nil:
		return err
	case len(v.Gaps) > 0:
		return v.show(http.StatusOK, "unsure", v.Say("desk.letter", "city", v.Register.MemberName(m.city)), v.RuleLink(m.back))
	case p.Letter == nil:
		return v.GoTo(v.RuleLink(m.back))
	case len(bodies) > 0:
		return v.draftFindings(m.draft+"-"+today, bodies)
	}
	p.Seal = v.Shown.add(p.Letter)
	return v.showLetter(told, today, &p)
}

// mayPublish checks the day on which the city was told. If it does not allow findings, the page says why.
func (v *Visit) mayPublish(p *letterPage, letters []string) bool {
	err := finding.CheckTold(p.ToldOn, v.today(), p.Wait, letters)
	switch early, isEarly := errors.AsType[*finding.EarlyError](err); {
	case isEarly:
		v.Trouble = &frame.Trouble{Text: v.Say("desk.letter.early", "date", v.Date(early.From))}
	case errors.Is(err, finding.ErrUnrecorded):
		if p.Unrecorded = v.R.PostFormValue("otherwise") != p.ToldOn; p.Unrecorded {
			v.Trouble = &frame.Trouble{Text: v.Say("desk.letter.unrecorded", "date", v.Date(p.ToldOn))}
		}
	case err != nil:
		v.Trouble = &frame.Trouble{Text: v.Say("desk.letter.no_day", "example", v.today())}
	}
	return v.Trouble == nil
}

func (v *Visit) showLetter(told []string, today string, p *letterPage) error {
	for _, day := range slices.Backward(told) { // The newest letter that is old enough covers the most duties.
		if p.ToldOn == "" && rulebook.AddDays(day, p.Wait) <= today {
			p.ToldOn = day
		}
	}
	p.Told = v.sayTold(told, p.Wait)
	status := http.StatusOK
	if v.Trouble != nil {
		status = http.StatusUnprocessableEntity
	}
	return v.show(status, "letter", v.Say("desk.letter", "city", words.Own(p.To, "")), p)
}

// draftFindings saves findings as a draft, and leads to the page that signs it. It replaces an unsigned draft of the same day.
func (v *Visit) draftFindings(name string, bodies []*declarationv1.Body) error {
	var drafts []*draft.Draft
	for _, b := range bodies {
		drafts = append(drafts, &draft.Draft{Operation: declaration.Publish, Provenance: declaration.CityOwn, Body: b})
	}
	return v.Drafts.Offer(v.Drafts.UnpublishedName(name), drafts...)
}
