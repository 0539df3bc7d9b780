package interview

import (
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file begins a yearly report with what the log knows.

// Year is what a city's log says of one year. Records are named by their subjects.
type Year struct {
	Number  int
	Systems []SystemYear
	// Assessments were completed in it, Pledges kept in it, and Policies adopted by its end.
	Assessments, Pledges, Policies []string
}

// SystemYear counts what a log lists about one system in a year.
type SystemYear struct {
	Subject               string
	Complaints, Incidents int
}

// Known is one thing that a new report was given, and where it came from.
type Known struct {
	Name, From words.Phrase
	Values     []words.Phrase
}

// Report returns the city's standing report for a year, or nil.
func (c *City) Report(year int) *Record {
	for i, r := range slices.Backward(c.Records) {
		report := r.Body.GetNotice().GetReport()
		if report != nil && int(report.GetYear()) == year && r.Stands() && r.Statement.Provenance != declaration.ImportedByOthers {
			return &c.Records[i]
		}
	}
	return nil
}

// reportBefore returns the body of the report for the year before, or nil.
func (c *City) reportBefore(year int) *declarationv1.Body {
	if r := c.Report(year - 1); r != nil {
		return r.Body
	}
	return nil
}

// StartReport begins the report of a year, and lists what it has filled in. It writes no zero and
// calls no policy absent on its own: that a log lists nothing does not mean that nothing happened.
func StartReport(city *City, l *words.Language, year Year) (*Batch, []Known, error) {
	b, err := city.blank("notice: report")
	if err != nil {
		return nil, nil, err
	}
	b.l = l
	b.set(yearly+".year", strconv.Itoa(year.Number))
	known := slices.Concat(b.fillSystems(year.Systems), b.fillAchievements(year), b.fillPolicies(year))
	return b, slices.DeleteFunc(known, func(k Known) bool { return k.Values == nil }), nil
}

func (b *Batch) fillSystems(systems []SystemYear) []Known {
	inUse := Known{Name: plain(b.l.Field(b.describe(yearly + ".systems"))), From: b.l.Say("annual.from.systems")}
	complaints := Known{Name: b.l.Say("annual.topic.complaints"), From: b.l.Say("annual.from.complaints")}
	incidents := Known{Name: b.l.Say("annual.incidents"), From: b.l.Say("annual.from.incidents")}
	systems = slices.DeleteFunc(slices.Clone(systems), func(s SystemYear) bool { return b.city.Find(s.Subject) == nil })
	if most := int(declaration.RulesOf(b.describe(yearly + ".systems")).GetMaxItems()); len(systems) > most {
		slices.SortStableFunc(systems, func(x, y SystemYear) int { return y.Complaints + y.Incidents - x.Complaints - x.Incidents })
		inUse.From = slices.Concat(inUse.From, words.Plain(" "), b.l.Say("annual.from.most", "most", most, "count", len(systems)))
		systems = systems[:most]
	}
	for _, s := range systems {
		at, name := systemAt(s.Subject), b.Name(b.city.Find(s.Subject).Body)
		b.set(at, yes)
		inUse.Values = append(inUse.Values, name)
		if s.Complaints > 0 {
			b.set(at+".complaints", strconv.Itoa(s.Complaints))
			complaints.Values = append(complaints.Values, b.l.Say("pages.pair", "name", name, "value", s.Complaints))
		}
		if s.Incidents > 0 { // An incident need not be a violation, so only the city can give that number.
			b.set(at+".audits_text", b.own().Text("annual.text.incidents", "count", s.Incidents))
			incidents.Values = append(incidents.Values, b.l.Say("pages.pair", "name", name, "value", s.Incidents))
		}
	}
	return []Known{inUse, complaints, incidents}
}

func (b *Batch) fillAchievements(year Year) (out []Known) {
	const named = 15 // of each kind, so that the text stays within its limit
	var paragraphs []string
	for _, kind := range []struct {
		id       string
		subjects []string
	}{{"annual.assessments", year.Assessments}, {"annual.pledges", year.Pledges}} {
		known, own := Known{Name: b.l.Say(kind.id), From: b.l.Say("annual.from.records")}, []words.Phrase(nil)
		for _, subject := range kind.subjects {
			if r := b.city.Find(subject); r != nil {
				known.Values = append(known.Values, b.city.Name(r.Body, b.l))
				own = append(own, b.own().Quote(b.city.Name(r.Body, b.own())))
			}
		}
		if more := len(own) - named; more > 0 {
			own = append(own[:named], b.own().Say("pages.more", "n", more))
		}
		if own != nil {
			paragraphs = append(paragraphs, clean(b.own().Text("pages.pair", "name", b.own().Say(kind.id), "value", b.own().List(own...))))
		}
		out = append(out, known)
	}
	if paragraphs != nil {
		b.set(yearly+".achievements", strings.Join(paragraphs, "\n\n"))
	}
	return out
}

// fillPolicies takes last year's answers, and then calls a policy written that the city has adopted.
// Whether it is practised, no other record says.
func (b *Batch) fillPolicies(year Year) []Known {
	last := b.city.reportBefore(year.Number)
	again := Known{Name: b.l.Say("annual.page.policies"), From: b.l.Say("annual.from.report", "year", strconv.Itoa(year.Number-1))}
	adopted := Known{Name: again.Name, From: b.l.Say("annual.from.adopted")}
	from := map[string]*Known{}
	for _, p := range last.GetNotice().GetReport().GetPolicies() {
		if term := modelPolicy(p.GetPolicy()); term != "" {
			b.set(policyAt(term), yes)
			b.Report().Policies[len(b.Report().GetPolicies())-1].Stage = p.GetStage().Enum()
			b.reuse(term, declaration.Document(last, p))
			from[term] = &again
		}
	}
	for _, subject := range year.Policies {
		r := b.city.Find(subject)
		if r == nil || modelPolicy(r.Body.GetCommitment().GetTarget()) == "" {
			continue
		}
		term := modelPolicy(r.Body.GetCommitment().GetTarget())
		stage := b.first(policyAt(term) + ".stage")
		// A report that came after the adoption, and calls the policy absent, is the city's last word.
		isNews := stage == "" || stage == "absent" && r.Index > b.city.Report(year.Number-1).Index
		if !isNews {
			continue
		}
		b.set(policyAt(term)+".stage", "written")
		if files := declaration.Joined(r.Body).GetAttachments(); len(files) > 0 {
			b.reuse(term, files[0])
		}
		from[term] = &adopted
	}
	for _, q := range b.policyReports() {
		for term, known := range from {
			if q.Beside[0].path == policyAt(term)+".stage" {
				known.Values = append(known.Values, b.l.Say("pages.pair", "name", q.Label, "value", b.l.List(slices.Concat(b.Told(q.Beside[0]), b.Told(q.Beside[1]))...)))
			}
		}
	}
	return []Known{again, adopted}
}

// modelPolicy returns the term of a listed model policy, or "".
func modelPolicy(t *declarationv1.Term) string {
	if term := formatMessage(t.ProtoReflect(), ""); slices.Contains(all(vocabulary.GSCAPolicy), term) {
		return term
	}
	return ""
}

// reuse makes a published attachment a policy's document. The node has its bytes already. A file in
// parts is left out, because a new draft can name its parts only through the file itself.
func (b *Batch) reuse(term string, a *declarationv1.Attachment) {
	if a == nil || a.GetSize() > declaration.MaxAttachment {
		return
	}
	body := b.Drafts[0].Body
	if !slices.ContainsFunc(body.GetAttachments(), func(other *declarationv1.Attachment) bool { return proto.Equal(other, a) }) {
		a = proto.CloneOf(a)
		a.Title = new(b.freeTitle(a.GetTitle()))
		body.Attachments = append(body.Attachments, a)
	}
	b.setDocument(policyAt(term)+".document", a.GetTitle())
}
