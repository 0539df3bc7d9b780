package publication

import (
	"fmt"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// span is a time in days, both ends included; zero times are open ends.
type span struct{ from, to time.Time }

func (a span) overlaps(b span) bool {
	return !endsBefore(a, b) && !endsBefore(b, a)
}

func endsBefore(a, b span) bool {
	return !a.to.IsZero() && !b.from.IsZero() && a.to.Before(b.from)
}

// spanOf returns the longest span that two dates may mean.
func spanOf(from, to string) span {
	var s span
	if d, ok := date(from); ok {
		s.from = d.First()
	}
	if d, ok := date(to); ok {
		s.to = d.Last()
	}
	return s
}

// contradicts reports whether a deployment exists during the period of a negative
// statement.
func contradicts(d *declarationv1.Deployment, n *declarationv1.Negative) bool {
	return spanOf(d.GetStartsOn(), d.GetEndsOn()).overlaps(spanOf(n.GetSince(), n.GetUntil()))
}

// checkNegative checks V-43 for a new negative statement.
func (b *batch) checkNegative(i int, c *declarationv1.Commitment) {
	n := c.GetNegative()
	code := n.GetTerm().GetCode()
	if code == "" || code == vocabulary.Other || b.last[b.records[i].Statement.Subject] != i {
		return
	}
	with := slices.DeleteFunc(b.after.find(termKey(schemeOf(n.GetTerm()), code)), func(s declaration.Subject) bool {
		d := b.after.body(s).GetDeployment()
		return d == nil || !contradicts(d, n)
	})
	if len(with) > 0 {
		label := code
		if t, ok := vocabulary.Lookup(schemeOf(n.GetTerm()), code); ok {
			label = t.Label("en")
		}
		b.reports[i].wrong("V-43", "commitment.negative.term", code,
			fmt.Sprintf("You say that the city does not use %q, but a deployment has it: %s.", label, names(with)),
			"If it has ended, give the deployment its end (ends_on), and begin this statement after it (since).")
	}
}

// checkCarried checks V-43 for a new deployment that contradicts a negative statement. It
// accepts the deployment and asks to withdraw the statement. checkNegative refuses a
// statement in the same batch.
func (b *batch) checkCarried(i int, d *declarationv1.Deployment) {
	for _, k := range b.keys[i].terms {
		name := string(k[len("term/"):])
		for _, s := range b.after.find(Key("none/" + name)) {
			n := b.after.body(s).GetCommitment().GetNegative()
			if _, inBatch := b.last[s]; inBatch || n == nil || !contradicts(d, n) {
				continue
			}
			b.reports[i].warn("V-43", "deployment.capabilities", n.GetTerm().GetCode(),
				fmt.Sprintf("%s says that the city does not use this.", s), fmt.Sprintf("Withdraw %s, with the reason.", s))
		}
	}
}

func selfAssessed(a *declarationv1.Assessment) bool {
	return a.GetAssessor().GetIndependence() == declarationv1.Independence_INDEPENDENCE_SELF
}

const selfHint = "It is accepted and shown. Another office, an expert or an authority would be more convincing."

// checkOwnAssessor gives V-31's warning for a new assessment.
func (b *batch) checkOwnAssessor(i int, a *declarationv1.Assessment) {
	if !selfAssessed(a) {
		return
	}
	s := b.records[i].Statement.Subject
	var high []declaration.Subject
	for _, x := range slices.Concat(Links(b.records[i].Body), b.after.linking(s)) {
		if b.after.body(x).GetDeployment().GetImpactClass() == declarationv1.ImpactClass_IMPACT_CLASS_HIGH && !slices.Contains(high, x) {
			high = append(high, x)
		}
	}
	if len(high) > 0 {
		b.reports[i].warn("V-31", "assessment.assessor.independence", "self",
			fmt.Sprintf("The body assesses itself, and the impact is high: %s.", names(high)), selfHint)
	}
}

// checkAssessors gives V-31's warning for a new deployment with an existing assessment.
func (b *batch) checkAssessors(i int, d *declarationv1.Deployment) {
	if d.GetImpactClass() != declarationv1.ImpactClass_IMPACT_CLASS_HIGH {
		return
	}
	for _, a := range assessmentsOf(b.after, b.records[i].Statement.Subject, d) {
		if _, inBatch := b.last[a]; !inBatch && selfAssessed(b.after.body(a).GetAssessment()) {
			b.reports[i].warn("V-31", "deployment.assessments", a.String(), "Its impact is high, and the body assessed itself.", selfHint)
		}
	}
}

// deniesService reports whether people who refuse a data use lose a service.
func deniesService(v *view, name string) bool {
	s, err := declaration.ParseSubject(name)
	return err == nil && v.body(s).GetDataUse().GetRefusal().GetConsequence() == declarationv1.RefusalConsequence_REFUSAL_CONSEQUENCE_SERVICE_DENIED
}

// checkOffline checks V-63 for a new service.
func (b *batch) checkOffline(i int, s *declarationv1.Service) {
	if s.OfflineAlternative != nil {
		return
	}
	for _, name := range s.GetDataUses() {
		if deniesService(b.after, name) {
			b.reports[i].warn("V-63", "service.offline_alternative", "",
				fmt.Sprintf("People who refuse %s get no service, so say whether there is a way without it.", name), "Write  offline_alternative: yes  or  no")
			return
		}
	}
}

// checkOfflineOutside checks V-63 for a new data use of an existing service.
func (b *batch) checkOfflineOutside(i int, by declaration.Subject) {
	use := b.records[i].Statement.Subject.String()
	service := b.after.body(by).GetService()
	if _, inBatch := b.last[by]; inBatch || service == nil || service.OfflineAlternative != nil ||
		!deniesService(b.after, use) || deniesService(b.before, use) {
		return
	}
	b.reports[i].warn("V-63", "data_use.refusal.consequence", "service_denied",
		fmt.Sprintf("%s does not say whether there is a way without it.", by), fmt.Sprintf("Amend %s:  offline_alternative: yes  or  no", by))
}
