package interview

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/register/words"
)

// criteria are the ids of the criteria that the interview proposes.
var criteria = []string{"need", "least", "told"}

// risks lists the risks that the interview proposes for each stage of the data's life, as "ID:HARM".
var risks = [][]string{
	{"collection", "watched:civil_liberties_harm", "excess:compromise_of_privacy"},
	{"transfer", "tapped:compromise_of_privacy"},
	{"storage", "leak:compromise_of_privacy"},
	{"use", "snooping:compromise_of_privacy", "unfair:unequal_performance", "trusted:overreliance_automation_bias"},
	{"sharing", "creep:function_creep"},
	{"deletion", "copies:compromise_of_privacy"},
}

// writtenBefore marks an assessment that the city made without the desk.
const writtenBefore = "assessment.method=@desk.text.method.report"

// assessmentPages follows the questions of Tsukuba's privacy impact assessment.
func (b *Batch) assessmentPages() []*Page {
	const at = "assessment."
	how := b.choose("method", at+"method", option("report", writtenBefore), option("desk", at+"method=@desk.text.method.desk"))
	isTakenOver := b.has(at+"based_on") && b.has(at+"method") && !b.holds(how.Options[0].sets) && !b.holds(how.Options[1].sets)
	pages := []*Page{b.page("method", b.covers(), when(!b.Changes() && !isTakenOver, how))}
	var riskPages []*Page
	for i := 0; b.has(fmt.Sprintf(at+"risks[%d]", i)); i++ {
		riskPages = append(riskPages, b.riskPage(i))
	}
	if b.holds([]string{writtenBefore}) {
		if b.has(at + "based_on") { // Its risks came without their ratings.
			pages = append(pages, riskPages...)
		}
		if pages = append(pages, b.reportPage()); b.Changes() { // O-05 may ask for it.
			pages = append(pages, b.page("heard", b.heard()))
		}
		return pages
	}
	pages = append(pages,
		b.page("need", b.ask("need", at+"criteria[id=need].note"), b.ask("tried", at+"criteria[id=least].note")),
		b.page("heard", b.heard()),
		b.page("criteria", b.criteria()...),
		b.page("harms", b.stages()...))
	return append(slices.Concat(pages, riskPages),
		b.page("decision", b.advice(), b.ask("assessor", at+"assessor.party.name"), b.ask("independence", at+"assessor.independence"),
			b.ask("completed", at+"completed_on").suggest(b.today())),
		b.page("public", b.ask("public", at+"public_summary").suggest(b.summary()), b.ask("report", at+"report").optional()),
		b.page(Facts, b.ask("assessment.kind", at+"kind"), b.ask("outcome", at+"outcome"), b.ask("valid", at+"valid_until").optional()))
}

// covers asks what is assessed. A system may also name its assessment, which then needs no answer.
func (b *Batch) covers() *Question {
	q := b.ask("covers", "assessment.covers", b.assessable()...)
	q.more = func(b *Batch) (names []words.Phrase) {
		for _, r := range b.city.Records {
			namesIt := r.Stands() && slices.Contains(r.Body.GetDeployment().GetAssessments(), b.draftAt("assessment").Target)
			if namesIt && !slices.Contains(b.get(q.path), r.Statement.Subject.String()) {
				names = append(names, b.Name(r.Body))
			}
		}
		return names
	}
	if q.more(b) != nil {
		q.optional()
	}
	return q
}

func (b *Batch) advice() *Question {
	const at = "assessment."
	var conditions []*Question
	for i := 0; i == 0 || b.has(fmt.Sprintf(at+"conditions[%d]", i)); i++ {
		c := fmt.Sprintf(at+"conditions[%d]", i)
		conditions = append(conditions, b.ask("condition", c+".text"), b.ask("due", c+".due_on"), b.ask("condition.met", c+".met"))
	}
	return b.choose("advice", at+"recommendation", option("go", at+"recommendation=continue"),
		option("conditions", at+"recommendation=continue_with_conditions", conditions...),
		option("stop", at+"recommendation=do_not_continue"))
}

// reportPage asks only what a record must say about an assessment that is written already.
func (b *Batch) reportPage() *Page {
	const at = "assessment."
	return b.page("report", slices.Concat([]*Question{
		b.ask("report.file", at+"report").optional(), b.ask("report.summary", at+"public_summary"), b.ask("assessment.kind", at+"kind"),
		b.ask("assessor", at+"assessor.party.name"), b.ask("independence", at+"assessor.independence"), b.ask("completed", at+"completed_on"),
		b.ask("valid", at+"valid_until"), b.ask("report.stages", at+"lifecycle"),
	}, b.criteria(), []*Question{b.ask("outcome", at+"outcome"), b.advice()})...)
}

func (b *Batch) heard() *Question {
	fd := b.describe("assessment.consulted[0].group")
	var groups []*Option
	for _, group := range b.allValues(fd) {
		at := "assessment.consulted[group=" + group + "]"
		o := option(group, at, b.ask("heard.when", at+".held_on").optional(), b.ask("heard.changed", at+".what_changed").optional())
		o.Label = b.valueLabel(fd, group)
		groups = append(groups, o)
	}
	return b.choose("heard", "assessment.consulted", groups...).many().optional()
}

// criteria asks for the result of each proposed criterion, or else of those that the record has.
func (b *Batch) criteria() (out []*Question) {
	for i, c := range b.draftAt("assessment").Body.GetAssessment().GetCriteria() {
		if !slices.Contains(criteria, c.GetId()) {
			q := b.ask("result", fmt.Sprintf("assessment.criteria[%d].result", i))
			q.Label = b.l.Own(c.GetText())
			out = append(out, q)
		}
	}
	if out != nil && !b.has("assessment.criteria[id=need]") {
		return out
	}
	for _, id := range criteria {
		q := b.ask("result", "assessment.criteria[id="+id+"].result")
		q.Label = b.l.Say("desk.criterion." + id)
		out = append(out, q)
	}
	return out
}

// stages asks what could go wrong in each stage. A stage counts as assessed only once it is answered.
func (b *Batch) stages() (out []*Question) {
	for _, stage := range risks {
		var options []*Option
		for _, risk := range stage[1:] {
			id, harm, _ := strings.Cut(risk, ":")
			at := "assessment.risks[text=@desk.risk." + id + "]"
			o := option(id, at+" "+at+".harm=DTPR_HARM:"+harm)
			o.Label = b.l.Say("desk.risk." + id)
			options = append(options, o)
		}
		covered := "assessment.lifecycle=" + stage[0]
		q := b.orNone(b.choose("stage."+stage[0], "", options...).many(), covered)
		q.also = []string{covered}
		out = append(out, q)
	}
	own := b.ask("risk.own", "assessment.risks[new].text").optional()
	own.Widget = Line
	return append(out, own)
}

func (b *Batch) riskPage(i int) *Page {
	at := fmt.Sprintf("assessment.risks[%d]", i)
	scale := func(id string, from, to int) *Question {
		var steps []*Option
		for n := from; n <= to; n++ {
			steps = append(steps, option(strconv.Itoa(n), fmt.Sprintf("%s.%s=%d", at, id, n)))
		}
		return b.choose(id, at+"."+id, steps...)
	}
	text := b.first(at + ".text")
	proposed := slices.ContainsFunc(slices.Concat(risks...), func(risk string) bool {
		id, _, _ := strings.Cut(risk, ":")
		return b.own().Text("desk.risk."+id) == text
	})
	mitigation := b.ask("mitigation", at+".mitigation")
	mitigation.unless = at + ".acceptance"
	p := b.page(fmt.Sprint("risk-", i+1), when(!proposed, b.ask("harm", at+".harm")), scale("likelihood", 1, 5), scale("severity", 1, 5), mitigation, scale("residual", 2, 4))
	if p.Title = b.l.Quote(words.Own(clip(text, 120), b.own().Tag())); text == "" {
		p.Title = b.valueLabel(b.describe(at+".harm"), b.first(at+".harm"))
	}
	return p
}

const publicSummary = "assessment.public_summary"

// hasSummary reports whether the officer has taken a summary of the desk as it is. Only such a summary follows later answers.
func (b *Batch) hasSummary(text string) bool {
	return text != "" && slices.Equal(strings.Fields(b.first(publicSummary)), strings.Fields(text))
}

// summary writes a public summary from the answers. It returns "" unless the batch is a guided assessment.
func (b *Batch) summary() string { return review.Summary(b.Drafts[0].Body) }

// assessable returns the published systems, and the data uses that belong to none.
func (b *Batch) assessable() []string {
	isPart := map[string]bool{}
	for _, r := range b.city.Records {
		for _, use := range r.Body.GetDeployment().GetDataUses() {
			isPart[use] = isPart[use] || r.Stands()
		}
	}
	return slices.DeleteFunc(b.published("deployment", "data_use"), func(subject string) bool { return isPart[subject] })
}
