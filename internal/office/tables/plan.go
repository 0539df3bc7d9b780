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
	// Stops is the list that Office.ExchangeStopList has just returned. If it is nil, the folder's copy counts.
	Stops *stoplist.List
	// Cards are those of Office.Tables, or else the folder's copies.
	Cards []*update.Card
}

func (c City) log() update.Log {
	log := update.Log{Cards: c.Cards, Stops: c.Stops}
	if h := c.History; h != nil {
		log.Records, log.IsRead = c.Records, true
		log.Revision, log.Attachment, log.WasOwn = h.Revision, h.Attachment, h.WasOwn
	}
	return log
}

// Accounts reports whether the city's cards tell of all that its tables have published. If they are a
// folder's copies and don't, only the node knows what the town has decided. It links them.
func (c City) Accounts() (bool, error) {
	if err := update.Link(c.log()); err != nil {
		return false, err
	}
	return update.Accounts(c.log()), nil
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
	// Its Report has their margins.
	Sites []*declarationv1.Site

	sheet   *Sheet
	table   string // the name of its card
	options importer.Options
	// uses are the questions about technologies of its last Drafts.
	uses []assumption.Assumption
	// whole has the drafts of a trial that needed no comparison, if isWhole is set.
	whole   []*draft.Draft
	isWhole bool
}

// Plan holds the sheet against its card, against what the city has published, and against the folder's
// private rows. A script's errors include *VersionError, *NewColumnsError, ErrWhichTable and ErrUnvouched.
func (s *Sheet) Plan(city City) (*Plan, error) {
	if err := s.Recognise(city); err != nil {
		return nil, err
	}
	if err := s.checkScript(); err != nil {
		return nil, err
	}

	s.mayAdopt = s.mayAdopt || s.hasNamesakes
	p, err := s.plan(city)
	switch {
	case err != nil || !s.mayAdopt:
		return p, err
	case p.IsAdoption:
		return s.adopt(city, p)
	case !s.HasPerson:
		return p, nil
	}
	s.mayAdopt, s.hasNamesakes = false, true
	s.suggestPrivate()
	return s.plan(city)
}

func (s *Sheet) plan(city City) (*Plan, error) {
	s.In.IsTicked, s.In.WasUnattended = false, s.wasUnattended
	if s.card != nil {
		s.In.EarlierYeses = s.card.WithYes
	}
	opt := s.optionsIn(city)
	p := &Plan{sheet: s, options: opt, table: s.TableName(), IsCompared: city.History != nil && !s.IsSites}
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
	if s.IsTrial && !hasPrivateRows {
		drafts, report, err := s.In.Apply(opt)
		p.Result, p.whole, p.isWhole = &update.Result{Report: report}, drafts, true
		return err
	}

	memory, err := s.folder.TableMemory()
	if err != nil {
		return err
	}
	log := city.log()
	log.Private, log.Same, log.AllowsErased = private, s.same(), s.AllowsErased
	log.OmitsUnchanged = s.OmitsUnchanged
	if log.Stops == nil {
		log.Stops = stopListOf(s, city)
	}
	if p.IsCompared {
		log.Card = s.card
		log.Adopts = s.mayAdopt || s.HasCard() && !s.card.IsVouched // A backup's card lacks the records that came after it.
	}

	if p.Result, err = update.Compare(s.In, opt, log, memory); err != nil {
		return err
	}
	s.In.IsAdopted = p.IsAdoption && !s.HasCard()
	s.In.IsTicked = p.IsCompared && s.asksEachRow()
	return nil
}

// stopListOf returns the folder's copy of the stop list, or nil if no city is known.
func stopListOf(s *Sheet, city City) *stoplist.List {
	id := s.Options.City
	if len(city.Records) > 0 {
		id = city.Records[0].Statement.City
	}
	if id == "" {
		return nil
	}
	list, _ := s.folder.StopList(id).Read() // Signing reports damage.
	return list
}

// asksEachRow reports whether the review of an update takes the place of the questions about all rows.
func (s *Sheet) asksEachRow() bool {
	if s.HasPerson { // She answers for all rows of a new table at once.
		return s.HasCard() || s.mayAdopt
	}
	return s.In.Mapping.AsksPublic && !s.In.Mapping.Restricts(mapping.Public)
}
