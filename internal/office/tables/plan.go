package tables

import (
	"crypto/sha256"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// City is what a plan knows of the officer's city. With the zero value, all rows are new.
type City struct {
	// Name is the accountable body of a table that gives departments or postal addresses, if neither
	// it nor the workspace names one. Without it, the plan has a warning instead.
	Name string
	// ListName is the nickname of a new list of places, unless the sheet's options give one.
	ListName string
	// Taken reports whether a nickname is in use outside the log. It may be nil.
	Taken func(nickname string) bool

	// History is nil if the log was not read. Otherwise Records has all records, withdrawn ones too.
	History History
	Records []publication.Published
	// LacksOwnWords says that the node is too old to take a table's own words.
	LacksOwnWords bool
	// Stops is the list that Office.ExchangeStopList has just returned. If it is nil, the folder's copy counts.
	Stops *stoplist.List
}

// History reads what the newest revisions of a city's records don't tell. office.History is one.
type History interface {
	// Revision returns an earlier revision, whose body is nil if it was erased.
	Revision(s declaration.Subject, n uint32) (*declaration.Statement, *declarationv1.Body, error)
	// Attachment returns a published list of places.
	Attachment(sum [sha256.Size]byte) ([]byte, error)
	// WasOwn is that method of changes.History.
	WasOwn(declaration.Subject) bool
}

// Plan is what a sheet would publish. Making one saves nothing.
type Plan struct {
	// Result has the differences. Unless IsCompared, only its Report, Private and Doubtful count.
	*update.Result
	IsCompared bool
	Warnings   []Warning
	// Sites are the places of a sheet that IsSites. Such a plan gives no drafts.
	Sites []*declarationv1.Site

	sheet   *Sheet
	stops   *stoplist.List // nil if no city is known
	options importer.Options
	// uses are the questions about technologies of its last Drafts.
	uses []assumption.Assumption
	// whole has the drafts of a table that needed no comparison, if isWhole is set.
	whole   []*draft.Draft
	isWhole bool
}

// Plan holds the sheet against what the city has published, and against the folder's private rows.
// It corrects the guesses of the sheet's mapping by what is published. With a person, it may also find
// that some answers of that mapping were about another table, and drop them.
func (s *Sheet) Plan(city City) (*Plan, error) {
	if err := s.keepPublishedKind(city.Records); err != nil {
		return nil, err
	}
	p, err := s.plan(city)
	if err != nil {
		return nil, err
	}
	p, err = s.agreeWithLog(city, p)
	if err != nil {
		return nil, err
	}
	if s.HasPerson && !s.isSorted && s.forgetOthersAnswers(p) {
		return s.plan(city)
	}
	return p, s.checkDoubling(p)
}

func (s *Sheet) plan(city City) (*Plan, error) {
	s.In.IsTicked = false
	opt := s.optionsIn(city)
	p := &Plan{sheet: s, options: opt, stops: stopListOf(s, city), IsCompared: city.History != nil && !s.IsSites}
	if err := p.read(city, opt); err != nil {
		return nil, err
	}
	p.Warnings = p.warnings(opt)
	return p, nil
}

func (s *Sheet) optionsIn(city City) importer.Options {
	opt := s.Options
	opt.Taken = city.Taken
	if opt.As == "" && s.In.Mapping.Rows == mapping.Places && !s.IsSites {
		opt.As = city.ListName
	}
	if s.lacksAccountable(opt) {
		opt.Accountable = city.Name
	}
	return opt
}

// lacksAccountable reports whether the table describes a body that nobody has named.
func (s *Sheet) lacksAccountable(opt importer.Options) bool {
	m := s.In.Mapping
	return opt.Accountable == "" && !s.IsSites && m.Has(mapping.Department, mapping.PostalAddress) && !m.Has(mapping.Accountable, mapping.Office)
}

func (p *Plan) read(city City, opt importer.Options) error {
	s := p.sheet
	if s.IsSites {
		sites, report, err := s.In.Sites(opt)
		p.Result, p.Sites, p.isWhole = &update.Result{Report: report}, sites, true
		return err
	}
	private, err := s.folder.Private(s.ws)
	if err != nil {
		return err
	}
	hasPrivateRows := private != nil || s.In.Mapping.Has(mapping.Publish) || s.In.Mapping.Restricts(mapping.Public)
	if !p.IsCompared && !hasPrivateRows {
		drafts, report, err := s.In.Apply(opt)
		p.Result, p.whole, p.isWhole = &update.Result{Report: report}, drafts, true
		return err
	}
	memory, err := s.memory()
	if err != nil {
		return err
	}
	log := update.Log{Private: private}
	if h := city.History; h != nil {
		log = update.Log{Private: private, Records: city.Records, IsWordless: city.LacksOwnWords, Consent: s.consent(), Same: s.same(),
			Revision: h.Revision, Attachment: h.Attachment, WasOwn: h.WasOwn, Stops: p.stops}
	}
	if len(s.Edits) > 0 || s.saved != nil { // A column that it adds is the officer's choice, and no better guess.
		opt.Mapping = s.In.Mapping
	}
	p.Result, err = update.Compare(s.In, opt, log, memory)
	if err != nil {
		return err
	}
	s.In.IsTicked = p.IsTicking()
	return nil
}
