package describe

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// maxReportedSystems is what the door allows. Another node's door may have let in more.
const maxReportedSystems = 200

// annualReport is a yearly report on its own page.
type annualReport struct {
	Text, Achievements words.Phrase
	IsEarly            bool // its year had not ended
	Systems            []reportedSystem
	Policies           []Field
	Files              []words.Link // the attachments that no policy names
}

type reportedSystem struct {
	Anchor string
	Link   words.Link
	Fields []Field
	Doubts []words.Phrase // where the city's own log says more
}

// annualReportOf returns nil unless r is a standing report. linked gives names to its systems.
func annualReportOf(ctx context.Context, rd *Reader, r *index.Record, linked []*index.Record) (*annualReport, error) {
	notice := r.Body.GetNotice()
	report := notice.GetReport()
	if notice.GetType() != declarationv1.NoticeType_NOTICE_TYPE_REPORT || report == nil || r.Operation == declaration.Withdraw {
		return nil, nil
	}
	contradictions, err := rd.View.Contradictions(ctx, r)
	if err != nil {
		return nil, err
	}
	out := &annualReport{
		Text:         rd.Own(notice.GetText()),
		Achievements: rd.Own(report.GetAchievements()),
		IsEarly:      r.LoggedAt.Year() <= int(report.GetYear()),
	}
	d := &detailer{Reader: rd, of: r, linked: linked}
	for _, s := range first(report.GetSystems(), maxReportedSystems) {
		system := reportedSystem{
			Anchor: reportAnchor(s),
			Link:   d.text(declarationv1.Format_FORMAT_SUBJECT, s.GetSystem()),
			Fields: d.reportedFields(s, report.GetCurrency()),
		}
		for _, c := range contradictions {
			if c.System.String() == s.GetSystem() {
				c.Name = system.Link.Text.String() // It is in the reader's language.
				system.Doubts = append(system.Doubts, c.Sentence(rd.Language))
			}
		}
		out.Systems = append(out.Systems, system)
	}
	d.addPolicies(out, first(report.GetPolicies(), maxListItems))
	return out, nil
}

// reportAnchor is the id of a system's part of a report's page.
func reportAnchor(s *declarationv1.SystemReport) string {
	subject, _ := declaration.ParseSubject(s.GetSystem()) // It is zero if another node let in nonsense.
	return fmt.Sprint("system-", subject.Number)
}

// reportedFields returns what a report says of a system.
func (d *detailer) reportedFields(s *declarationv1.SystemReport, currency string) (out []Field) {
	m := s.ProtoReflect()
	all := m.Descriptor().Fields()
	for i := range all.Len() {
		fd := all.Get(i)
		var x Value
		switch {
		case !m.Has(fd) || fd.Name() == "system":
			continue
		case fd.Name() == "spending":
			x.Text = words.Own(currency+" "+amount(d.Language, s.GetSpending()), "")
		case fd.Kind() == protoreflect.Uint32Kind:
			x.Text = words.Plain(d.Number(int(m.Get(fd).Uint()))) //nolint:gosec // a uint32
		default:
			x = d.value(fd, m.Get(fd))
		}
		out = append(out, Field{words.Capital(d.Field(fd)), []Value{x}})
	}
	return out
}

// amount groups the digits of a whole amount. It leaves a fraction as the city wrote it, because
// the reader's language may group digits with a point.
func amount(l *words.Language, decimal string) string {
	if n, err := strconv.Atoi(decimal); err == nil {
		return l.Number(n)
	}
	return decimal
}

// addPolicies gives each policy its stage and its document, and lists the other attachments.
func (d *detailer) addPolicies(out *annualReport, policies []*declarationv1.PolicyReport) {
	body := declaration.Joined(d.of.Body)
	var named []*declarationv1.Attachment
	for _, p := range policies {
		values := []Value{{Link: words.Link{Text: words.Label(d.Enum(p.GetStage()))}}}
		if file := declaration.Document(body, p); file != nil {
			values = append(values, Value{Link: d.message(file.ProtoReflect()).Link})
			named = append(named, file)
		} else if p.GetStage() > declarationv1.PolicyStage_POLICY_STAGE_ABSENT {
			values[0].Text = words.Join(d.Text("format.comma"), values[0].Text, d.Say("report.no_document"))
		}
		out.Policies = append(out.Policies, Field{words.Capitalised(d.Term(p.GetPolicy())).String(), values})
	}
	for _, file := range first(body.GetAttachments(), maxListItems) {
		if !slices.Contains(named, file) {
			out.Files = append(out.Files, d.message(file.ProtoReflect()).Link)
		}
	}
}

// relatedTo returns another record as an item of the list on r's page. A report leads to what it
// says of the system r, and gives its first numbers.
func relatedTo(rd *Reader, r, other *index.Record) Related {
	item := Related{RecordLink(rd, other), whatItIs(rd.Language, other).Text}
	for _, s := range other.Body.GetNotice().GetReport().GetSystems() {
		if s.GetSystem() != r.Subject.String() {
			continue
		}
		var numbers []words.Phrase
		add := func(id string, n *uint32) {
			if n != nil {
				numbers = append(numbers, rd.Say("pages.pair", "name", words.Capital(rd.Text(id)), "value", rd.Number(int(*n))))
			}
		}
		add("field.uses", s.Uses)
		add("field.disclosures", s.Disclosures)
		item.Link.Href += "#" + reportAnchor(s)
		item.What = words.Join(" · ", numbers...)
		break
	}
	return item
}

// requestCaveats says that a request for reports binds nobody, unless it is the secretariat's.
func requestCaveats(rd *Reader, r *index.Record) []Caveat {
	if r.Body.GetNotice().GetType() != declarationv1.NoticeType_NOTICE_TYPE_REPORT_REQUEST || rd.Member(r.City).Secretariat {
		return nil
	}
	return []Caveat{{Text: rd.Say("report.not_secretariat")}}
}
