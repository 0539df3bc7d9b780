package web

import (
	"slices"

	"github.com/cityproof/cityproof/internal/register/words"
)

// maxAnswerColumns is how many columns of answers fit beside the records' names and the filters.
const maxAnswerColumns = 3

// recordTable is a list of records with the columns that they have.
type recordTable struct {
	Heads []words.Phrase
	Rows  []recordRow
}

type recordRow struct {
	*summary
	About, Later words.Phrase // the lines under its name
	Span         int          // the columns that its name takes
	Cells        []recordCell
}

// recordCell is empty if its column does not apply to the kind of record.
type recordCell struct {
	answer
	Head words.Phrase
	Eye  string // the code that picks a symbol, if the column has one
}

// answerColumn is a column of a recordTable, named by its facet.
type answerColumn struct {
	facet string
	head  words.Phrase
	of    func(*summary) answer
}

// answerColumns returns the columns in which some row says something, and those that the reader
// filters by. A register says first whether a system runs and was assessed. A member says first what
// it does with data, and the line under the name has its status.
func (v *visit) answerColumns(rows []*summary, copies bool) (out []answerColumn) {
	status := answerColumn{"status", v.facetName("status"), func(s *summary) answer { return s.Status }}
	assessed := answerColumn{"assessed", v.facetName("assessed"), func(s *summary) answer { return s.Assessed }}
	all := []answerColumn{
		{"identifiable", v.facetName("identifiable"), func(s *summary) answer { return s.Identifies }},
		{"kept", v.Say("pages.kept"), func(s *summary) answer {
			a := s.Kept
			a.Details = slices.Clone(first(a.Details, 1))
			if s.AlsoKept != nil {
				a.Details = append(a.Details, s.AlsoKept)
			}
			return a
		}},
		{"access", v.facetName("access"), func(s *summary) answer { return s.Access }},
	}
	if copies {
		all = append([]answerColumn{status, assessed}, all...)
	} else {
		all = append(all, assessed)
	}
	for _, c := range all {
		said := slices.ContainsFunc(rows, func(s *summary) bool {
			a := c.of(s)
			return a.Code != "" && a.Code != notSaid || a.InWords || a.said
		})
		if said && len(out) < maxAnswerColumns || v.query.Has(c.facet) {
			out = append(out, c)
		}
	}
	return out
}

// RecordTable lays out the rows of a list. Copies get a column for their organisation, or for the
// day of reading if the page is about that one organisation.
func (v *visit) RecordTable(rows []*summary) recordTable {
	copies := slices.ContainsFunc(rows, func(s *summary) bool { return s.Copied })
	several := slices.ContainsFunc(rows, func(s *summary) bool { return s.Organisation != rows[0].Organisation })
	byOrganisation := copies && (several || len(v.args) == 0)
	answers := v.answerColumns(rows, copies)
	hasStatus := len(answers) > 0 && answers[0].facet == "status"

	columns := answers
	if byOrganisation {
		columns = slices.Insert(columns, 0, answerColumn{"organisation", v.facetName("organisation"), v.ownerAnswer})
	} else if copies && len(answers) < maxAnswerColumns {
		columns = append(columns, answerColumn{"month", v.Say("observed.read"), v.readingAnswer})
	}
	var t recordTable
	for _, c := range columns {
		t.Heads = append(t.Heads, c.head)
	}
	for _, s := range rows {
		row := recordRow{summary: s, About: v.aboutRow(s, byOrganisation, hasStatus), Later: v.Later(s), Span: 1}
		for _, c := range columns {
			cell := recordCell{answer: c.of(s), Head: c.head}
			cell.add(cell.besides(v.Language))
			if c.facet == "identifiable" {
				cell.Eye = cell.Code
			}
			row.Cells = append(row.Cells, cell)
		}
		if !s.HasData && !copies {
			row.Span, row.Cells = 1+len(columns), nil
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// aboutRow says whose word a record is and what it is, without what its columns say.
func (v *visit) aboutRow(s *summary, byOrganisation, hasStatus bool) words.Phrase {
	what := s.What.Text
	if d := s.Body.GetDeployment(); d != nil && hasStatus {
		what = v.kindOfSystem(d)
	}
	switch {
	case byOrganisation && s.Copied:
		return join(" · ", v.Say("organisations.copied", "observer", s.Member.Link.Text), what)
	case byOrganisation, v.route != nil && v.route.pattern == "/cities/*":
		return what
	}
	return join(" · ", v.Speaker(s), what)
}

// ownerAnswer names whom a record is about.
func (v *visit) ownerAnswer(s *summary) answer {
	switch _, isMember := v.members[s.Organisation]; {
	case s.Organisation == "":
		return answer{link: link{Text: v.Say("pages.not_said")}}
	case isMember:
		return answer{link: link{v.cityName(s.Organisation), v.organisationAddress(s.Organisation)}}
	}
	return answer{link: link{shorten(words.Own(s.OrganisationName, ""), nameChars), v.organisationAddress(s.Organisation)}}
}

// readingAnswer gives the day on which a copy's source was read.
func (v *visit) readingAnswer(s *summary) answer {
	if !s.ByReading {
		return answer{}
	}
	return answer{link: link{Text: words.Plain(v.Date(s.KnownOn))}}
}
