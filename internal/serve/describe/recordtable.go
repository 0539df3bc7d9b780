package describe

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// maxAnswerColumns is how many columns of answers fit beside the records' names and the filters.
const maxAnswerColumns = 3

// RecordTable is a list of records with the columns that they have.
type RecordTable struct {
	Heads []words.Phrase
	Rows  []recordRow
}

type recordRow struct {
	*Summary
	About, Later words.Phrase // the lines under its name
	Opening      words.Phrase // what it says about itself
	Span         int          // the columns that its name takes
	Cells        []recordCell
}

// recordCell is empty if its column does not apply to the kind of record.
type recordCell struct {
	Answer
	Head words.Phrase
	Eye  string // the code that picks a symbol, if the column has one
}

// answerColumn is a column of a RecordTable, named by its facet.
type answerColumn struct {
	facet string
	head  words.Phrase
	of    func(*Summary) Answer
}

// answerColumns returns the columns in which some row says something, and those that the reader
// filters by. A register says first whether a system runs and was assessed. A member says first what
// it does with data, and the line under the name has its status.
func answerColumns(l *words.Language, rows []*Summary, copies bool, opts TableOptions) (out []answerColumn) {
	status := answerColumn{"status", FacetName(l, "status"), func(s *Summary) Answer { return s.Status }}
	assessed := answerColumn{"assessed", FacetName(l, "assessed"), func(s *Summary) Answer { return s.Assessed }}
	all := []answerColumn{
		{"identifiable", FacetName(l, "identifiable"), func(s *Summary) Answer { return s.Identifies }},
		{"kept", l.Say("pages.kept"), func(s *Summary) Answer {
			a := s.Kept
			a.Details = slices.Clone(first(a.Details, 1))
			if s.AlsoKept != nil {
				a.Details = append(a.Details, s.AlsoKept)
			}
			return a
		}},
		{"access", FacetName(l, "access"), func(s *Summary) Answer { return s.Access }},
	}
	if copies {
		all = append([]answerColumn{status, assessed}, all...)
	} else {
		all = append(all, assessed)
	}
	for _, c := range all {
		said := slices.ContainsFunc(rows, func(s *Summary) bool {
			a := c.of(s)
			return a.Code != "" && a.Code != index.NotSaid || a.InWords || a.said
		})
		if opts.Counts != nil {
			said = index.SumOf(opts.Counts[c.facet]) > index.CountOf(opts.Counts[c.facet], index.NotSaid)
		}
		if said && len(out) < maxAnswerColumns || len(opts.Filter[c.facet]) > 0 {
			out = append(out, c)
		}
	}
	return out
}

// TableOptions say what a reader knows of a table's rows already.
type TableOptions struct {
	Filter map[string][]string // by facet; a facet that is filtered by keeps its column
	OfOne  bool                // the table stands under the name of one organisation
	// Counts are the facets of a list with several pages. They choose the columns in place of the
	// rows, so that all its pages have the same.
	Counts map[string][]index.Count
}

// TableOf lays out the rows of a list. Copies get a column for their organisation, or for the
// day of reading if the table is about that one organisation.
func TableOf(rd *Reader, rows []*Summary, opts TableOptions) RecordTable {
	copies := slices.ContainsFunc(rows, func(s *Summary) bool { return s.Copied })
	copies = copies || index.CountOf(opts.Counts["provenance"], string(declaration.ImportedByOthers)) > 0
	several := slices.ContainsFunc(rows, func(s *Summary) bool { return s.Organisation != rows[0].Organisation })
	byOrganisation := copies && (several || !opts.OfOne)
	answers := answerColumns(rd.Language, rows, copies, opts)
	hasStatus := len(answers) > 0 && answers[0].facet == "status"
	hasKept := slices.ContainsFunc(answers, func(c answerColumn) bool { return c.facet == "kept" })

	columns := answers
	if byOrganisation {
		columns = slices.Insert(columns, 0, answerColumn{"organisation",
			FacetName(rd.Language, "organisation"), func(s *Summary) Answer { return ownerAnswer(rd, s) }})
	} else if copies && len(answers) < maxAnswerColumns {
		columns = append(columns, answerColumn{"month", rd.Say("observed.read"), func(s *Summary) Answer { return readingAnswer(rd.Language, s) }})
	}
	var t RecordTable
	for _, c := range columns {
		t.Heads = append(t.Heads, c.head)
	}
	for _, s := range rows {
		row := recordRow{Summary: s, About: aboutRow(rd, s, byOrganisation, hasStatus), Later: notYetInForce(rd, s), Span: 1}
		if !hasKept {
			row.About = words.Join(" · ", row.About, s.KnownRetention(rd.Language))
		}
		row.Opening = Opening(rd.Language, s.Record)
		for _, c := range columns {
			cell := recordCell{Answer: c.of(s), Head: c.head}
			cell.AddDetail(cell.besides(rd.Language))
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
func aboutRow(rd *Reader, s *Summary, byOrganisation, hasStatus bool) words.Phrase {
	what := s.What.Text
	if hasStatus {
		what = WhatWithoutStatus(rd.Language, s)
	}
	switch {
	case byOrganisation && s.Copied:
		return words.Join(" · ", rd.Say("organisations.copied", "observer", s.Member.Link.Text), what)
	case byOrganisation:
		return words.Join(" · ", Office(s), what)
	}
	return words.Join(" · ", rd.Speaker(s), Office(s), what)
}

// WhatWithoutStatus says what a record is, for a list that has a system's status elsewhere.
func WhatWithoutStatus(l *words.Language, s *Summary) words.Phrase {
	if d := s.Body.GetDeployment(); d != nil {
		return kindOfSystem(l, d)
	}
	return s.What.Text
}

// KnownRetention says how long a record's data are kept, for a list without that column. It returns
// nil if the record does not say.
func (s *Summary) KnownRetention(l *words.Language) words.Phrase {
	kept := s.Kept.Text
	switch {
	case !s.HasData || s.Kept.Code == index.NotSaid && !s.Kept.InWords:
		return nil
	case s.Kept.Code != "NOT_KEPT":
		kept = l.Say("pages.pair", "name", l.Say("pages.kept"), "value", kept)
	}
	return words.Join(" · ", kept, s.AlsoKept)
}

// ownerAnswer names whom a record is about.
func ownerAnswer(rd *Reader, s *Summary) Answer {
	switch _, isMember := rd.Members[s.Organisation]; {
	case s.Organisation == "":
		return Answer{Link: words.Link{Text: rd.Say("pages.not_said")}}
	case isMember:
		return Answer{Link: words.Link{Text: rd.CityName(s.Organisation), Href: OrganisationAddress(rd, s.Organisation)}}
	}
	return Answer{Link: words.Link{Text: words.Shorten(words.Own(s.OrganisationName, ""), words.NameChars), Href: OrganisationAddress(rd, s.Organisation)}}
}

// readingAnswer gives the day on which a copy's source was read.
func readingAnswer(l *words.Language, s *Summary) Answer {
	if !s.ByReading {
		return Answer{}
	}
	return Answer{Link: words.Link{Text: words.Plain(l.Date(s.KnownOn))}}
}

// RecordColumns name the first cells of RecordItem.
var RecordColumns = []string{
	"record", "city", "kind", "name", "what", "summary", "identifiable", "kept", "kept_for", "access",
	"revision", "logged_on", "provenance", "in_doubt", "receipt", "holds_from",
}

// LaterRecordColumns name the others. A new column goes at their end.
var LaterRecordColumns = []string{
	"organisation", "status", "assessed", "organisation_id", "organisation_kind", "region", "known_on", "register", "words", "left_on",
	"description", "legal_basis", "devices", "vendors", "accountable", "identifiable_words", "kept_words", "access_words",
}

// statusCell returns the status of a system or a service on the day, or else the state of an
// assessment or a commitment, or the verdict of a finding.
func statusCell(s *Summary) string {
	if s.Status.Code != "" && s.Status.Code != index.NotSaid {
		return s.Status.Code
	}
	for _, e := range []protoreflect.Enum{s.Body.GetAssessment().GetState(), s.Body.GetCommitment().GetState(), s.Body.GetFinding().GetVerdict()} {
		if e.Number() != 0 {
			return strings.ToUpper(draft.ShortEnum(e.Descriptor(), e.Number()))
		}
	}
	return ""
}

// Devices returns the number of devices that a system gives, or 0.
func Devices(r *index.Record) int {
	if d := r.Body.GetDeployment(); d != nil && d.Units != nil {
		return int(d.GetUnits())
	}
	return r.Sites.Devices
}

func devicesCell(r *index.Record) any {
	if n := Devices(r); n > 0 {
		return n
	}
	return nil
}

// vendorsCell has a line for each vendor of a system, as the record spells it.
func vendorsCell(b *declarationv1.Body) string {
	var names []string
	for _, p := range b.GetDeployment().GetParties() {
		if p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_VENDOR {
			names = append(names, p.GetName())
		}
	}
	return strings.Join(names, "\n")
}

// quotesCell has a line for each cell of original text that a page shows under an answer. Its code may be index.NotSaid all the same.
func quotesCell(l *words.Language, a Answer) string {
	var all []words.Phrase
	for _, q := range a.Quotes {
		all = append(all, q.under(l, ""))
	}
	return words.Shorten(words.Join("\n", all...), maxWordsCell).String()
}

// RecordItem returns a record as a row of a file or a feed. receipt is the absolute address of its receipt.
func RecordItem(rd *Reader, s *Summary, receipt string) listing.Item {
	const mostQuotes = 6
	description := OwnSummary(rd.Language, s.Body)
	title, about := s.Link, []words.Phrase{rd.Speaker(s), s.What.Text, description, notYetInForce(rd, s), importedBy(rd, s.Record)}
	for _, q := range first(slices.Concat(s.Kept.Quotes, s.Access.Quotes, s.Identifies.Quotes), mostQuotes) {
		about = append(about, words.Shorten(q.under(rd.Language, ""), words.SentenceChars))
	}
	if c := s.Change; c != nil && c.Stored.Record.Leaf == s.Leaf { // A feed's reader sees only titles, and the change is the news.
		title = words.Link{Text: rd.Say("pages.pair", "name", FacetValue(rd, "effect", c.Effect), "value", c.Text), Href: c.Href}
	}
	for _, c := range s.weakenings {
		if c.Href != title.Href || c.Text.String() != s.Change.Text.String() {
			about = append(about, rd.Say("pages.pair", "name", FacetValue(rd, "effect", c.Effect), "value", c.Text), words.Plain(rd.Date(c.Day)))
		}
		about = append(about, c.WordByWord())
	}
	if s.OlderWeakenings > 0 {
		about = append(about, rd.Say("pages.changes.weakened", "n", s.OlderWeakenings+shownWeakenings))
	}
	o := rd.OrganisationWith(s.Organisation)
	return listing.Item{
		ID: s.Leaf.String(), Link: title, Updated: s.KnownAt, Summary: words.Join(" · ", about...),
		Cells: []any{
			s.Key(), s.City, string(s.Subject.Kind), s.Link.Text.String(), s.What.Text.String(), description.String(),
			s.Identifies.Code, s.Kept.Code, keptCell(rd.Language, s), s.Access.Code,
			s.Revision, LoggedOn(s.Record), string(s.Provenance), s.Member.InDoubt, receipt, s.LastToApply.EffectiveOn,
			o.Name, statusCell(s), strings.ToLower(strings.ReplaceAll(s.Assessed.Code, "_", " ")), o.ID, o.Kind, o.Region, s.KnownOn,
			s.Body.GetSource().GetRegister(), wordsCell(s), s.Member.LeftOn,
			WholeDescription(s.Body), LegalBasis(rd.Language, s.Record, s.Uses),
			devicesCell(s.Record), vendorsCell(s.Body), accountableOf(s.Body),
			quotesCell(rd.Language, s.Identifies), quotesCell(rd.Language, s.Kept), quotesCell(rd.Language, s.Access),
		},
	}
}
