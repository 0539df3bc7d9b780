package interview

import (
	"fmt"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file holds the interview about a yearly report.

const (
	yearly = "notice.report"
	// Covered is the id of the page that says which systems a yearly report covers.
	Covered = "covered"
	// systemsPerPage is how many systems of a report share a page.
	systemsPerPage = 5
)

// Report returns the yearly report that the batch is about, or nil.
func (b *Batch) Report() *declarationv1.Report { return b.Drafts[0].Body.GetNotice().GetReport() }

// annualPages asks for the one answer that is required last. The desk shows optional pages only on
// the way to an open question, so any page after it would be skipped.
func (b *Batch) annualPages() (pages []*Page) {
	add := func(id string, title words.Phrase, questions ...*Question) {
		p := b.page(id, questions...)
		p.Title, pages = title, append(pages, p)
	}
	if q := b.covered(); q.Options != nil {
		add(Covered, b.l.Say("annual.page.covered"), q)
	}
	done, reported := 0, b.reportedSystems()
	for systems := range slices.Chunk(reported, systemsPerPage) {
		var questions []*Question
		for _, system := range systems {
			questions = append(questions, b.systemReport(system))
		}
		title := b.l.Say("annual.page.systems")
		if done++; len(systems) < len(reported) {
			title = slices.Concat(title, words.Plain(fmt.Sprintf(" (%d/%d)", done, (len(reported)-1)/systemsPerPage+1)))
		}
		add(fmt.Sprint("systems-", done), title, questions...)
	}
	add("policies", b.l.Say("annual.page.policies"), b.policyReports()...)
	add("words", b.l.Say("annual.page.words"),
		when(b.Report().GetYear() == 0, b.ask("", yearly+".year")),
		b.askYearly("activities", "notice.text"),
		b.askYearly("achievements", yearly+".achievements").optional(),
		b.currency())
	return pages
}

// askYearly is ask with the messages "annual.q.ID" and "annual.q.ID.hint", where they exist.
func (b *Batch) askYearly(id, path string) *Question {
	q := b.ask("", path)
	q.Label = or(b.say("annual.q."+id), q.Label)
	if hint := b.say("annual.q." + id + ".hint"); hint != nil {
		q.Hint, q.Explains = hint, false
	}
	return q
}

func systemAt(subject string) string { return yearly + ".systems[system=" + subject + "]" }

// reportedSystems returns the subjects of the report's systems. It leaves out what a file that was
// written by hand may hold in their place, because a subject becomes part of a path.
func (b *Batch) reportedSystems() (out []string) {
	for _, s := range b.Report().GetSystems() {
		if b.city.Find(s.GetSystem()) != nil && !slices.Contains(out, s.GetSystem()) {
			out = append(out, s.GetSystem())
		}
	}
	return out
}

func (b *Batch) covered() *Question {
	q := b.choose(Covered, "").many().optional()
	q.Label, q.Hint = b.l.Say("annual.q.covered"), b.l.Say("annual.q.covered.hint")
	for _, subject := range slices.Concat(b.reportedSystems(), b.published("deployment")) {
		if q.option(subject) == nil {
			q.Options = append(q.Options, &Option{Value: subject, Label: b.Name(b.city.Find(subject).Body)})
		}
	}
	q.get = b.reportedSystems
	q.set = func(b *Batch, values []string) {
		for _, subject := range b.reportedSystems() {
			if !slices.Contains(values, subject) {
				b.set(systemAt(subject))
			}
		}
		for _, subject := range values {
			b.set(systemAt(subject), yes)
		}
	}
	return q
}

// systemReport asks for a system's results, and folds each other topic away until it has an answer.
func (b *Batch) systemReport(subject string) *Question {
	name := b.Name(b.city.Find(subject).Body)
	ask := func(field string) *Question {
		q := b.askYearly(field, systemAt(subject)+"."+field).optional()
		q.Of = name
		return q
	}
	topics := []*Question{ask("results")}
	for _, fields := range []string{
		"uses uses_text",
		"disclosures disclosures_text",
		"audits violations audits_text civil_rights",
		"complaints complaints_text",
		"spending funding",
		"records_requests proposed_changes",
	} {
		var questions []*Question
		for field := range strings.FieldsSeq(fields) {
			questions = append(questions, ask(field))
		}
		first, _, _ := strings.Cut(fields, " ")
		topic := b.group("", questions...)
		topic.Label, topic.Folded = b.l.Say("annual.topic."+first), true
		topics = append(topics, topic)
	}
	all := b.group("", topics...)
	all.Label = name
	return all
}

// currency is asked once there is spending that needs one.
func (b *Batch) currency() *Question {
	spends := slices.ContainsFunc(b.Report().GetSystems(), func(s *declarationv1.SystemReport) bool { return s.Spending != nil })
	if !spends {
		return nil
	}
	earlier := b.city.reportBefore(int(b.Report().GetYear()))
	return b.askYearly("currency", yearly+".currency").suggest(earlier.GetNotice().GetReport().GetCurrency())
}

func policyAt(term string) string { return yearly + ".policies[policy=" + term + "]" }

// policyReports asks about the five policies that every member is expected to adopt. The others are
// folded away until they have an answer.
func (b *Batch) policyReports() (out []*Question) {
	var first []string
	for _, f := range vocabulary.FoundationalPolicies() {
		first = append(first, f.Policy.String())
		out = append(out, b.policyReport(f.Policy))
	}
	for _, term := range all(vocabulary.GSCAPolicy) {
		if t, _ := lookup(term); !slices.Contains(first, term) {
			q := b.policyReport(t)
			q.Folded = true
			out = append(out, q)
		}
	}
	return out
}

func (b *Batch) policyReport(policy vocabulary.Term) *Question {
	at, name := policyAt(policy.String()), plain(policy.Label(b.l.Tag()))
	stage := b.askYearly("stage", at+".stage").optional()
	stage.Widget, stage.Of = Menu, name // Unlike a radio button, a menu can be emptied again.
	for _, o := range stage.Options {
		o.Label = b.l.Say("annual.stage." + o.Value)
	}
	document := b.askYearly("document", at+".document").optional()
	document.Widget, document.Of, document.titled = File, name, true
	b.offer(document, b.get(document.path))
	document.set = func(b *Batch, values []string) { b.setDocument(at+".document", values...) }
	q := b.group("", stage, document)
	if q.Label = name; policy.Gloss(b.l.Tag()) != "" {
		q.Hint = plain(policy.Gloss(b.l.Tag()))
	}
	return q
}

// setDocument gives a policy the title of its document. The file that it named before leaves the
// draft, unless another policy names it too: it would be published without being shown.
func (b *Batch) setDocument(path string, title ...string) {
	old := b.first(path)
	b.set(path, title...)
	isNamed := slices.ContainsFunc(b.Report().GetPolicies(), func(p *declarationv1.PolicyReport) bool { return p.GetDocument() == old })
	if old != "" && !isNamed {
		b.set("body.attachments", slices.DeleteFunc(b.get("body.attachments"), func(other string) bool { return other == old })...)
	}
}

// attachDocument is Attach for a question whose field holds only the title of an attachment.
func (b *Batch) attachDocument(q *Question, name string, content []byte) error {
	b.setDocument(q.path)
	d, a := b.Drafts[0], &declarationv1.Attachment{Title: new(b.freeTitle(name))}
	b.setDocument(q.path, a.GetTitle())
	d.Body.Attachments = append(d.Body.Attachments, a)
	q.Options = nil
	b.offer(q, b.get(q.path))
	return d.Attach(a, name, content)
}

// freeTitle returns a title that no attachment has, because a policy finds its document by that.
func (b *Batch) freeTitle(wish string) string {
	const longest = 190 // leaves room for a number
	title := wish
	for n := 2; slices.Contains(b.get("body.attachments"), title); n++ {
		title = fmt.Sprintf("%s (%d)", clip(wish, longest), n)
	}
	return title
}

// dropUnsaidPolicies takes out the policies of which nothing is left but their names.
func (b *Batch) dropUnsaidPolicies() {
	if r := b.Report(); r != nil {
		r.Policies = slices.DeleteFunc(r.Policies, func(p *declarationv1.PolicyReport) bool { return p.Stage == nil && p.Document == nil })
	}
}

// reportedName returns the name of the system whose report a path leads into, or nil.
func (b *Batch) reportedName(path string) words.Phrase {
	entry, _, isItem := strings.Cut(path, "].")
	if !isItem || !strings.Contains(entry, ".report.systems[") {
		return nil
	}
	return b.valueLabel(b.describe(entry+"].system"), b.first(entry+"].system"))
}
