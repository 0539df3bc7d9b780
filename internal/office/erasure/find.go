package erasure

import (
	"context"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/pairing"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// Query says where a search begins, and what the officer has chosen so far.
type Query struct {
	// Subject is a record's number or nickname. Revision is 0 for its newest.
	Subject  string
	Revision uint32
	// Words are what must go, and may be empty. Only the first 5,000 characters count.
	Words string
	// OnlyWords says that the rest of a text may stay public, so that a quotation without the words is none.
	OnlyWords bool
	// Chooses reports whether a revision is to be erased. It is asked once about each, as it is found.
	Chooses func(*Revision) bool
	// Marks is nil if the duties are not wanted.
	Marks Marks
}

// Marks calls read with the register and a city's marks of today. It returns the book that gave them.
type Marks func(city string, read func(context.Context, *index.View, []rulebook.Mark) error) (*rulebook.Book, error)

// Found is what an order about a record may concern.
type Found struct {
	// Named is the revision that the query names. It is nil for a column.
	Named *Revision
	// Revisions has every revision of that record and of those that have ever had the words, of their data uses, of
	// the notices of change about all these, and of whatever quotes a chosen one.
	Revisions []*Revision
	// Chosen has those that the query chooses.
	Chosen []*Revision
	// Reissued has the newest revisions whose ids may be made of a name that goes, if the query has no words.
	// Plan erases them too, and keeps their records under other ids.
	Reissued []*Revision
	// Quotes has those that repeat a part of a chosen one, and are not chosen.
	Quotes []Quote
	// Staying has the values that an order about a column leaves public.
	Staying []Staying
	// Book has the rules of the revisions' duties. It is nil unless they are known.
	Book     *rulebook.Book
	Warnings Warnings

	words  string
	name   name
	column *update.Column // nil unless the query is about one
	// columnNames has those of its values that look like a name.
	columnNames []string

	// These are only read for a query without words: the city's public revisions, and the files of the chosen ones by hash.
	city     []publication.Published
	contents map[string][]byte
}

// search is one call of Find.
type search struct {
	*Found
	cityID string
	query  Query
	log    client.Records
	quotes quotes
	files  attachedFiles

	subjects []string          // that are read, or still to be read
	next     int               // the first of them that is not read
	groups   map[string]string // Revision.Group, by subject
	others   []string          // to be read afterwards, unless they turn out to belong to a record that was
	quoting  []quote

	holders   []publication.Published           // the revisions that have the words
	ordered   map[string]*declaration.Statement // by the erased leaf
	sources   map[string]string                 // the replacement of each id that may be made of what goes
	nicknames map[string]bool                   // that are made of a name which has the words
}

// Find searches a city's log. It fails only if the named revision can't be read.
func Find(ctx context.Context, node *client.Client, q Query) (*Found, error) {
	log := recordsOf(ctx, node)
	named, err := log.Link(ctx, q.Subject, q.Revision)
	if err != nil {
		return nil, err
	}

	s := newSearch(ctx, node, log, q)
	s.Named = &Revision{Record: named, IsNamed: true}
	s.readCity(ctx)
	if s.name.whole != nil {
		s.findHolders(ctx)
	}
	subject := named.Statement.Subject.String()
	s.follow(subject, subject)
	s.readFollowed(ctx)
	if s.name.whole == nil {
		s.findGoingSources(ctx)
	}

	s.addQuotes(s.quoting)
	s.markPossibleQuotes()
	s.finish()
	return s.Found, nil
}

func newSearch(ctx context.Context, node *client.Client, log client.Records, q Query) *search {
	s := &search{cityID: node.Known().City, query: q, log: log, quotes: quotes{log: newHistories(ctx, node, log)}}
	s.Found = &Found{words: fmt.Sprintf("%.5000s", q.Words), contents: map[string][]byte{}}
	s.name = nameOf(s.words)
	s.files = attachedFiles{sought: s.name, get: s.quotes.log.attachment, read: map[string]attachedFile{}}
	s.groups = map[string]string{}
	s.sources = map[string]string{}
	s.nicknames = map[string]bool{}
	return s
}

// recordsOf reads the whole log, because any revision may have the words, or keep a name public. If that fails,
// the node is asked for each record, because what can't be read holds no order up.
func recordsOf(ctx context.Context, node *client.Client) client.Records {
	all, err := node.ReadAll(ctx, nil)
	if err != nil {
		return node
	}
	return all
}

// readCity reads the notices. Without words it also reads all that stays public, against which Plan holds the order's texts.
func (s *search) readCity(ctx context.Context) {
	s.readNotices(ctx)
	if s.name.whole == nil {
		s.city = slices.DeleteFunc(s.everyRevision(ctx), func(r publication.Published) bool { return s.ordered[string(r.Leaf[:])] != nil })
	}
}

// finish reads what depends on the chosen revisions.
func (s *search) finish() {
	if s.query.Marks != nil && s.Chosen != nil {
		s.readDuties()
	}
	if s.name.whole != nil {
		return
	}

	for _, r := range s.Chosen {
		for _, file := range declaration.Files(r.Body) {
			if sum := string(file.GetSha256()); s.contents[sum] == nil {
				s.contents[sum], _ = s.files.get.Content(r.Body, file) // What can't be read holds no order up.
			}
		}
	}
}

// newest returns the newest revision of each record of a kind, or of every kind for "". With an error it returns those before it.
func (s *search) newest(ctx context.Context, kind declaration.Kind) (all []publication.Published, _ error) {
	err := s.log.List(ctx, kind, true, func(r *client.Record) error {
		all = append(all, published(r))
		return nil
	})
	return all, err
}

func published(r *client.Record) publication.Published {
	return publication.Published{Record: publication.Record{Statement: r.Statement, Body: r.Body}, Leaf: r.Hash, Index: r.Index}
}

func (s *search) readNotices(ctx context.Context) {
	notices, err := s.newest(ctx, declaration.Notice)
	s.quotes.notices, s.quotes.err = notices, err
	s.ordered = map[string]*declaration.Statement{}
	for _, n := range notices {
		leaf := string(n.Body.GetNotice().GetErasure().GetLeaf())
		if last := s.ordered[leaf]; leaf != "" && (last == nil || last.Subject.Number < n.Statement.Subject.Number) {
			s.ordered[leaf] = n.Statement
		}
	}
}

// everyRevision returns those of all the city's records, withdrawn ones too.
func (s *search) everyRevision(ctx context.Context) (all []publication.Published) {
	newest, err := s.newest(ctx, "")
	s.Warnings.noteFailure(RevisionsUnsearched, err)

	var amended []string
	for _, r := range newest {
		if r.Statement.Revision > 1 {
			amended = append(amended, r.Key())
		}
	}
	s.quotes.log.readAhead(ctx, amended)

	for _, r := range newest {
		var history []*client.Record
		if r.Statement.Revision > 1 {
			history, err = s.quotes.log.of(ctx, r.Key())
			s.Warnings.noteFailure(RevisionsUnsearched, err)
		}
		if history == nil {
			all = append(all, r)
		}
		for _, revision := range history {
			all = append(all, published(revision))
		}
	}
	return all
}

// findHolders looks for the words in every revision and in its files, and queues the records that have them.
func (s *search) findHolders(ctx context.Context) {
	all := s.everyRevision(ctx)
	s.findSources(all)

	hasWords := s.name.standsIn(all)
	for i, r := range all {
		if r.Body == nil || s.ordered[string(r.Leaf[:])] != nil {
			continue
		}
		id := idOf(r.Statement)
		if !isSearched(r.Body) {
			if texts := textsOf(r.Body); s.hasWholeWords(texts...) {
				s.Warnings = append(s.Warnings, Warning{Kind: InNoticeOfErasure, Where: r.Key(), Sentences: s.name.sentencesIn(texts)})
			}
			continue
		}

		files, unread, err := s.files.with(r.Body)
		if err != nil {
			s.Warnings.noteFailure(RevisionsUnsearched, fmt.Errorf("%s: %w", id, err))
		}
		for _, title := range unread {
			s.Warnings = append(s.Warnings, Warning{Kind: FileUnsearched, Where: r.Key() + ": " + title})
		}
		hasID := s.sources[r.Body.GetSourceId()] != "" || s.nicknames[r.Body.GetNickname()] || s.digestsIn(r.Body) != nil
		if hasID || hasWords[i] || slices.ContainsFunc(textsIn(files), s.name.whole.MatchString) {
			s.holders = append(s.holders, r)
		}
	}

	// A system comes first and a notice last, so that each is read as a part of what it belongs to.
	rank := map[declaration.Kind]int{declaration.Deployment: -1, declaration.Notice: 1}
	slices.SortStableFunc(s.holders, func(a, b publication.Published) int {
		return rank[a.Statement.Subject.Kind] - rank[b.Statement.Subject.Kind]
	})
	for _, r := range s.holders {
		s.others = append(s.others, r.Key())
	}
}

// follow queues some records as parts of a group, unless they have one.
func (s *search) follow(group string, subjects ...string) {
	for _, subject := range subjects {
		if s.groups[subject] == "" {
			s.groups[subject] = group
			s.subjects = append(s.subjects, subject)
		}
	}
}

// readFollowed reads the queued records with all that belongs to them, and then each of the others likewise.
func (s *search) readFollowed(ctx context.Context) {
	for s.next < len(s.subjects) || len(s.others) > 0 {
		if s.next == len(s.subjects) {
			s.follow(s.others[0], s.others[0])
			s.others = s.others[1:]
			continue
		}

		s.next++
		for _, r := range s.revisionsOf(ctx, s.subjects[s.next-1]) {
			s.add(ctx, r)
		}
	}
}

// revisionsOf returns a record's revisions. The named one is among them even if the history lacks it, as
// it lacks one that a retired key has signed.
func (s *search) revisionsOf(ctx context.Context, subject string) (all []*Revision) {
	history, err := s.quotes.log.of(ctx, subject)
	s.Warnings.noteFailure(RevisionsUnsearched, err)
	for i, rec := range history {
		r := &Revision{Record: rec}
		if s.Named != nil && rec.Hash == s.Named.Hash {
			r = s.Named
		}
		r.IsLive = i == len(history)-1 && rec.Statement.Operation != declaration.Withdraw
		all = append(all, r)
	}
	if s.Named != nil && subject == s.subjects[0] && !slices.Contains(all, s.Named) {
		// Without the history, a query for the newest revision still tells that the record would be lost.
		s.Named.IsLive = err != nil && s.query.Revision == 0 && s.Named.Statement.Operation != declaration.Withdraw
		all = append(all, s.Named)
	}
	return all
}

// add lists a revision, follows its links, and notes what quotes it if it is chosen. A notice of change
// quotes old values, so words that must go may stand there too.
func (s *search) add(ctx context.Context, r *Revision) {
	r.Group = s.groups[r.Statement.Subject.String()]
	r.IsOwn = r.Group == s.subjects[0]
	s.noteOrder(r)
	if s.name.whole != nil && isSearched(r.Body) {
		r.newSource = s.sources[r.Body.GetSourceId()]
		r.hasWordsInNickname = s.nicknames[r.Body.GetNickname()] || s.hasWholeWords(r.Body.GetNickname())
		r.quotedDigests = s.digestsIn(r.Body)
		r.lookFor(&s.files)
	}
	if r.IsPublic() {
		s.Warnings.noteFailure(RevisionsUnsearched, r.filesErr)
	}
	s.Revisions = append(s.Revisions, r)

	s.follow(r.Group, declaration.DataUses(r.Body)...)
	s.follow(r.Group, s.noticesOfChange(r)...)
	sharesMadeUpID := r.newSource != "" || r.hasWordsInNickname && pairing.IsMadeUp(r.Body.GetSourceId())
	for _, holder := range s.holders {
		isOfItsRow := sharesMadeUpID && holder.Body.GetSourceId() == r.Body.GetSourceId()
		if isOfItsRow || slices.Contains(holder.Body.GetNotice().GetAbout(), r.Statement.Subject.String()) {
			s.follow(r.Group, holder.Key())
		}
	}

	if !s.query.Chooses(r) {
		return
	}
	s.Chosen = append(s.Chosen, r)
	if r.Body == nil {
		return
	}
	r.going = s.quotes.goingWith(ctx, r.Record)
	for _, q := range s.quotes.of(ctx, r.Record, r.going) {
		s.quoting = append(s.quoting, q)
		if q.isTaken {
			s.follow(r.Group, q.statement.Subject.String())
		} else {
			s.others = append(s.others, q.statement.Subject.String())
		}
	}
}

func (s *search) noteOrder(r *Revision) {
	r.Ordered = s.ordered[string(r.Hash[:])]
	if r.Ordered == nil && r.ErasedBy != nil {
		r.Ordered = r.ErasedBy.Statement
	}
}

// noticesOfChange returns the subjects of those about a revision's record.
func (s *search) noticesOfChange(r *Revision) (subjects []string) {
	about := r.Statement.Subject.String()
	for _, n := range s.quotes.notices {
		if isNoticeOfChange(n.Body) && slices.Contains(n.Body.GetNotice().GetAbout(), about) {
			subjects = append(subjects, n.Key())
		}
	}
	return subjects
}

// addQuotes lists each quoting revision once.
func (s *search) addQuotes(found []quote) {
	s.Warnings.noteFailure(QuotesUnsearched, s.quotes.err)
	type id struct {
		subject  declaration.Subject
		revision uint32
	}
	unchosen := map[id]*Revision{}
	for _, r := range s.Revisions {
		unchosen[id{r.Statement.Subject, r.Statement.Revision}] = r
	}
	for _, r := range s.Chosen {
		delete(unchosen, id{r.Statement.Subject, r.Statement.Revision})
	}

	for _, q := range found {
		r := unchosen[id{q.statement.Subject, q.statement.Revision}] // If its record could not be read, a warning says so.
		if r == nil || s.query.OnlyWords && !r.HasWords {
			continue
		}
		q.isTaken = q.isTaken && (!s.query.OnlyWords || r.HasWholeWords)
		if at := slices.IndexFunc(s.Quotes, func(listed Quote) bool { return listed.Revision == r }); at >= 0 {
			s.Quotes[at].IsTaken = s.Quotes[at].IsTaken || q.isTaken
		} else {
			s.Quotes = append(s.Quotes, Quote{Revision: r, Words: q.words, IsTaken: q.isTaken})
		}
	}
}

func (s *search) markPossibleQuotes() {
	var subjects []string
	for _, r := range s.Chosen {
		if r.Body == nil {
			subjects = append(subjects, s.noticesOfChange(r)...)
		}
	}
	for _, r := range s.Revisions {
		r.MayQuote = r.IsPublic() && slices.Contains(subjects, r.Statement.Subject.String())
	}
}

func (s *search) readDuties() {
	var records []*client.Record
	for _, r := range s.Revisions {
		records = append(records, r.Record)
	}

	var duties [][]string
	book, err := s.query.Marks(s.cityID, func(ctx context.Context, v *index.View, marks []rulebook.Mark) (err error) {
		duties, err = finding.Evidenced(ctx, v, marks, records)
		return err
	})
	if err != nil {
		s.Warnings.noteFailure(DutiesUnknown, err)
		return
	}
	s.Book = book
	for i, rules := range duties {
		s.Revisions[i].Duties = rules
	}
}
