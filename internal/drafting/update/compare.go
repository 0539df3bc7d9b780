package update

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/pairing"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/table"
)

// comparison is one file held against the log. Without a file it only indexes the log.
type comparison struct {
	*Result
	in        *importer.Input
	opt       importer.Options
	log       Log
	card      *Card // the table's, or an empty one
	memory    *memory
	trace     *importer.Trace
	isPlaces  bool
	addsWords bool  // see Choices.AddWords
	err       error // the first from reading a revision while merging
	given     given

	bySubject   map[string]*Record
	byMark      map[string]*Record   // of systems
	systems     []*Record            // the readable records that may be rows, the standing ones first
	withholders []*Record            // those of them that withhold their places, also the withdrawn ones
	namedBy     map[string][]*Record // the standing records that link to a subject
	nicknames   map[string]bool      // of the log and the file
	firsts      map[*Record]*Record
	revisions   map[string]publication.Record // the earlier ones that were read
	used        []usedColumn
	files       map[string]importer.File // the import's attachments, by their hashes
	erasures    map[string]int           // how many notices of erasure are about a subject
	lists       map[[sha256.Size]byte][]byte
	listed      map[*declarationv1.Body]changes.Sites
	siteKeys    map[*declarationv1.Site][]string // see keysOf

	pairs []*pair // those of the file in its order, and then the records that it lacks
	moves []*move // the differences among places

	marking    *marking
	lookalikes map[string]bool // the keys of the new rows that may have erased words

	arrivals    []*arrival
	noes        noes
	isUnseenRow map[importer.Line]bool // the rows that were left out, and have a record or a site
	heldPlaces  map[oldPlace]bool      // see placesOf
	isOnlyHeld  bool                   // see dropOnlyHeld
	returning   map[*Record]bool       // see findReturning
	margins     *margins               // see marginOf

	private     []*privateSystem
	unpublished []*importer.System // the rows and lists that are only for filings, or have turned private
	filed       []*entry           // what the memory keeps of the private rows
	rewritten   []PrivateFile
}

// given has the arguments of Compare.
type given struct {
	opt    importer.Options
	log    Log
	memory []byte
}

// pair is a system of the file and its record. One of them may be nil.
type pair struct {
	system *importer.System
	says   *said // what the file says
	*candidate

	// drafts are what the row changes, without a reason. next is the base once they are signed.
	drafts []*draft.Draft
	next   *said
	effects
	gone []goneAssessment
	why  Why // a record that the file lacks is missing only if this is empty

	filing *privateSystem // the draft that the row had while a rule kept it private

	ignored []string // the paths that the file does not speak for

	isDoubtful bool // it may hold erased text
	isBack     bool // a run has withdrawn its record, and its row is in the file again
	isChosen   bool // the officer has said that it continues its record

	list // of a table of places
}

// goneAssessment is one whose cell was emptied, with what that cell has said.
type goneAssessment struct {
	*Record
	base *declarationv1.Body
}

// candidate is a record that a row may continue.
type candidate struct {
	record *Record
	entry  *entry // nil unless the table's card has it
	base   *said
	trust  trust
	// isBaseErased says that the revision which the table last wrote is gone.
	isBaseErased bool

	// These come from what an earlier release has noted in the memory.
	earlierTable string
	imported     map[string]bool // see memory.Words
}

// title names a record or a draft for people.
func title(b *declarationv1.Body) string { return cmp.Or(textOf(declaration.Name(b)), b.GetNickname()) }

// Compare holds a file against the log, whose cards are linked. memory is the content of the MemoryFile,
// or nil. The options are those of an import. An error of the memory wraps ErrMemory.
func Compare(in *importer.Input, opt importer.Options, log Log, memory []byte) (*Result, error) {
	c := newComparison(log)
	if err := c.run(in, opt, memory); err != nil {
		return nil, err
	}
	c.noteErasedCells()
	if err := c.hold(); err != nil {
		return nil, err
	}

	c.countHeld(Choices{})
	return c.Result, c.dropOnlyHeld()
}

func newComparison(log Log) *comparison {
	c := &comparison{Result: &Result{}, log: log, card: cmp.Or(log.Card, &Card{}), memory: &memory{}, given: given{log: log}}
	c.c = c
	c.marking = &marking{comparison: c}
	c.lookalikes = map[string]bool{}
	c.isUnseenRow = map[importer.Line]bool{}
	c.returning = map[*Record]bool{}
	c.index()
	c.indexPrivate()
	return c
}

// run finds the differences.
func (c *comparison) run(in *importer.Input, opt importer.Options, memory []byte) error {
	c.in, c.opt, c.isPlaces = in, opt, in.Mapping.Rows == mapping.Places
	c.given.opt, c.given.memory = opt, memory

	var err error
	if c.memory, err = parseMemory(c.given.memory); err != nil {
		return err
	}
	c.indexNoes()
	c.reserveNicknames()
	c.opt.Taken = func(nickname string) bool { return c.nicknames[nickname] || opt.Taken != nil && opt.Taken(nickname) }
	if c.trace, err = in.Trace(c.opt); err != nil {
		return err
	}
	c.restoreSources()
	c.take()
	steps := []func() error{c.pairSystems, c.keepPrivate, c.findReturning, c.compareSystems, c.explain}
	if c.isPlaces {
		steps = []func() error{c.pairLists, c.keepPrivate, c.findReturning, c.checkDivision, c.compareLists, c.explain}
	}
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	c.doubt()
	for _, p := range c.pairs {
		if p.offered != nil && !p.isDoubtful {
			row := p.row("")
			row.Cells, row.Fields, row.Overrides, row.Translations = p.offered, nil, false, false
			c.Offers = append(c.Offers, row)
		}
	}
	isLast := func(r Row) int { return count(r.State == Missing) }
	slices.SortStableFunc(c.Rows, func(a, b Row) int {
		return cmp.Or(isLast(a)-isLast(b), cmp.Compare(a.Sheet, b.Sheet), a.Line-b.Line)
	})
	return c.err
}

func count(b bool) int {
	if b {
		return 1
	}
	return 0
}

func (c *comparison) index() {
	c.bySubject, c.namedBy, c.nicknames = map[string]*Record{}, map[string][]*Record{}, map[string]bool{}
	c.firsts, c.lists = map[*Record]*Record{}, map[[sha256.Size]byte][]byte{}
	c.erasures, c.revisions = map[string]int{}, map[string]publication.Record{}
	c.listed = map[*declarationv1.Body]changes.Sites{}
	c.byMark = map[string]*Record{}
	c.siteKeys = map[*declarationv1.Site][]string{}
	c.log.Records = slices.Clone(c.log.Records)
	slices.SortFunc(c.log.Records, func(a, b Record) int {
		x, y := a.Statement.Subject, b.Statement.Subject
		return cmp.Or(count(b.Stands())-count(a.Stands()), cmp.Compare(x.Kind, y.Kind), cmp.Compare(x.Number, y.Number))
	})
	isOfColumn := takenBack(c.log.Cards)
	for i := range c.log.Records {
		r := &c.log.Records[i]
		c.bySubject[r.Key()], c.nicknames[r.Body.GetNickname()] = r, true
		if n := r.Body.GetNotice(); n.GetErasure() != nil && !isOfColumn[noticeMark(n)] {
			for _, name := range n.GetAbout() {
				c.erasures[name]++
			}
		}
		for _, name := range slices.Concat(declaration.DataUses(r.Body), r.Body.GetAssessment().GetCovers(), r.Body.GetDeployment().GetAssessments()) {
			c.namedBy[name] = append(c.namedBy[name], r)
		}
	}
	for i := range c.log.Records {
		if r := &c.log.Records[i]; r.Body != nil && c.isRow(r) && r.Body.GetSource() == nil { // An observer's copy follows its own source.
			c.systems = append(c.systems, r)
		}
	}
	for _, r := range slices.Backward(c.systems) { // A standing record comes first, and so it counts.
		c.byMark[markOf(r.Body)] = r
		if declaration.WithholdsSites(r.Body) {
			c.withholders = append(c.withholders, r)
		}
	}
}

func (c *comparison) addFiles(report *importer.Report) {
	for _, f := range report.Files {
		sum := sha256.Sum256(f.Content)
		c.files[string(sum[:])] = f
	}
}

// take makes a pair of each system of the file.
func (c *comparison) take() {
	c.Report, c.files = c.trace.Report, map[string]importer.File{}
	c.addFiles(c.Report)
	for _, column := range c.in.Mapping.Columns {
		if at := c.in.Table.Column(column.Head); at >= 0 && column.To.IsPublished() {
			c.used = append(c.used, newUsedColumn(column, at))
		}
	}
	for _, s := range c.trace.Systems {
		p := &pair{system: s, says: c.saidBy(s, c.in.Mapping)}
		if c.isPlaces {
			p.new = c.spotsOf(s, p)
		}
		c.pairs = append(c.pairs, p)
	}
}

// nameKey returns the fingerprint of a name, or "" if there is none.
func nameKey(text string) string {
	if text = table.Key(text); text != "" {
		return fingerprint(text)
	}
	return ""
}

// describe returns by what a row or a record is known.
func describe(b *declarationv1.Body) *said {
	s := &said{Name: nameKey(textOf(declaration.Name(b))), Organisation: nameKey(changes.Office(b))}
	id := importer.RowID(b)
	if id != "" {
		s.ID = fingerprint(id)
	}
	s.MadeUp = id == "" || pairing.IsMadeUp(id) || id == b.GetNickname()
	return s
}

// saidBy returns what a file says of a system, but for the places of a list.
func (c *comparison) saidBy(system *importer.System, m *mapping.Mapping) *said {
	s := describe(system.Drafts[0].Body)
	s.Columns, s.HasWords, s.Unread = columnsFor(system, m), true, map[mapping.Field]string{}
	for _, d := range system.Drafts {
		s.Bodies = append(s.Bodies, stored{blindBody(c.comparable(d.Body))})
	}
	for _, column := range c.used {
		if system.Cells[column.to] == importer.Unread && !s.quotes(string(column.to)) {
			s.Unread[column.to] = fingerprint(s.Unread[column.to], c.cellOf(system, column))
		}
	}
	if c.isPlaces {
		s.Group = fingerprint(system.Group[:]...)
		s.Details = detailsSaid(system, m)
		for _, column := range c.trace.Shared {
			s.Shared = append(s.Shared, column.To)
		}
	}
	return s
}

// comparable returns a body without the places that are not compared as its fields.
func (c *comparison) comparable(b *declarationv1.Body) *declarationv1.Body {
	return withoutListedSites(b, c.isPlaces)
}

func withoutListedSites(b *declarationv1.Body, isList bool) *declarationv1.Body {
	if b.GetDeployment() == nil || !isList && !hasAttachedSites(b) {
		return b
	}
	b = editable(b)
	dropSites(b)
	declaration.DropWords(b, declaration.Cell.IsDetail)
	return b
}

// revision returns one revision of a record.
func (c *comparison) revision(r *Record, n uint32) (*declaration.Statement, *declarationv1.Body, error) {
	if n == r.Statement.Revision || c.log.Revision == nil {
		return r.Statement, r.Body, nil
	}
	key := fmt.Sprint(r.Key(), " ", n)
	if read, ok := c.revisions[key]; ok {
		return read.Statement, read.Body, nil
	}
	s, body, err := c.log.Revision(r.Statement.Subject, n)
	if err != nil {
		return nil, nil, fmt.Errorf("reading revision %d of %s: %w", n, r.Key(), err)
	}
	c.revisions[key] = publication.Record{Statement: s, Body: body}
	return s, body, nil
}

// first returns a record's first revision, or the record if that can't be read.
func (c *comparison) first(r *Record) (*Record, error) {
	if c.firsts[r] == nil {
		s, body, err := c.revision(r, 1)
		if err != nil {
			return nil, err
		}
		if c.firsts[r] = (&Record{Record: publication.Record{Statement: s, Body: body}}); body == nil {
			c.firsts[r] = r
		}
	}
	return c.firsts[r], nil
}

// refusals counts the rules that would refuse a body as a record's next revision.
func (c *comparison) refusals(r *Record, body *declarationv1.Body) (n int) {
	d := &draft.Draft{Operation: declaration.Publish, Provenance: r.Statement.Provenance, Subject: r.Statement.Subject, Body: body}
	now := cmp.Or(c.opt.Now, r.Statement.DeclaredAt)
	for _, result := range publication.CheckRecord(draft.Preview(d, r.Statement.City, now), now) {
		n += count(result.Level == publication.Reject)
	}
	return n
}

// note adds a note about a pair.
func (c *comparison) note(p *pair, why Why, fields []string) {
	n := Note{Key: p.record.Key(), Why: why, Subject: p.record.Statement.Subject, Name: p.name(), Fields: fields}
	isUnsure := why == Corrected && c.IsAdoption && p.trust != remembered // The cell may have gone back to its first value.
	n.IsUnsettled = why == Unread || why == Needed || isUnsure
	if p.system != nil {
		n.Line, n.Sheet = p.system.Line, p.system.Sheet
	}
	if c.isPlaces { // A list has many rows, and its first is rarely the one that is meant.
		n.Line, n.Sheet = 0, ""
	}
	c.Notes = append(c.Notes, n)
}

// noteKept adds the notes about what merging has left undone.
func (c *comparison) noteKept(p *pair) {
	for _, why := range []Why{Omitted, Withheld, Unread, Coded, Dropped, Needed, Shared, Corrected} {
		if fields := p.kept[why]; fields != nil {
			c.note(p, why, fields)
		}
	}
}

// name is that of the record, or else of the row.
func (p *pair) name() string {
	if p.candidate != nil && p.record.Body != nil {
		return title(p.record.Body)
	}
	return title(p.system.Drafts[0].Body)
}

// row returns the pair as a difference.
func (p *pair) row(state State) Row {
	r := Row{State: state, Name: p.name(), Fields: p.changed, Overrides: p.overrides, Translations: p.translations, IsBack: p.isBack}
	if p.system != nil {
		r.Line, r.Sheet, r.Key = p.system.Line, p.system.Sheet, "new/"+p.system.Drafts[0].Nickname()
		r.Index, r.IsList = p.system.Row, p.new != nil
	}
	if p.candidate != nil {
		r.Subject, r.Key = p.record.Statement.Subject, p.record.Key()
	}
	return r
}

// isInert notes a row whose record is withdrawn or erased, and reports whether it is one.
func (c *comparison) isInert(p *pair) bool {
	switch {
	case p.stands():
		return false
	case p.system != nil && p.record.Body == nil:
		c.note(p, Erased, nil)
	case p.system != nil:
		c.note(p, Withdrawn, nil)
	}
	return true
}

// headsOf identifies the heads of a table, in any order.
func headsOf(t *table.Table) string {
	var heads []string
	for _, column := range t.Columns {
		heads = append(heads, table.Key(column.Head))
	}
	slices.Sort(heads)
	return fingerprint(heads...)
}
