package erasure

import (
	"context"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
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
	// Newest saves reading the log again, if the caller has just called office.ReadCity. It may be nil.
	Newest []publication.Published
	// Marks is nil if the duties are not wanted.
	Marks Marks
}

// Marks calls read with the register and a city's marks of today. It returns the book that gave them.
type Marks func(city string, read func(context.Context, *index.View, []rulebook.Mark) error) (*rulebook.Book, error)

// Found is what an order about a record may concern.
type Found struct {
	// Named is the revision that the query names.
	Named *Revision
	// Revisions has every revision of that record and of those that have the words today, of their data uses, of the
	// notices of change about all these, and of whatever quotes a chosen one.
	Revisions []*Revision
	// Chosen has those that the query chooses.
	Chosen []*Revision
	// Quotes has those that repeat a part of a chosen one, and are not chosen.
	Quotes []Quote
	// Book has the rules of the revisions' duties. It is nil unless they are known.
	Book     *rulebook.Book
	Warnings Warnings

	words string
	name  name
}

// search is one call of Find.
type search struct {
	*Found
	query    Query
	quotes   quotes
	subjects []string                          // that are read, or still to be read
	ordered  map[string]*declaration.Statement // by the erased leaf
	sources  map[string]string                 // see findSources
}

// Find searches a city's log. It fails only if the named revision can't be read.
func Find(ctx context.Context, node *client.Client, q Query) (*Found, error) {
	named, err := node.Link(ctx, q.Subject, q.Revision)
	if err != nil {
		return nil, err
	}
	s := &search{query: q, quotes: quotes{log: newHistories(ctx, node)}, subjects: []string{named.Statement.Subject.String()}}
	s.Found = &Found{Named: &Revision{Record: named, IsNamed: true}, words: fmt.Sprintf("%.5000s", q.Words)}
	s.readNotices(ctx, node)
	s.name = nameOf(s.words)
	if s.name.whole != nil {
		s.followWords(ctx, node)
	}
	var quoting []quote
	for i := 0; i < len(s.subjects); i++ {
		for _, r := range s.revisionsOf(ctx, s.subjects[i]) {
			quoting = append(quoting, s.add(ctx, r)...)
		}
	}
	s.addQuotes(quoting)
	s.markPossibleQuotes()
	if q.Marks != nil && s.Chosen != nil {
		s.readDuties()
	}
	return s.Found, nil
}

// newest returns the newest revision of each record of a kind, or of every kind for "". With an error it returns those before it.
func (s *search) newest(ctx context.Context, node *client.Client, kind declaration.Kind) (all []publication.Published, _ error) {
	if s.query.Newest != nil {
		isOther := func(r publication.Published) bool { return kind != "" && r.Statement.Subject.Kind != kind }
		return slices.DeleteFunc(slices.Clone(s.query.Newest), isOther), nil
	}
	err := node.List(ctx, kind, true, func(r *client.Record) error {
		all = append(all, publication.Published{Record: publication.Record{Statement: r.Statement, Body: r.Body}, Leaf: r.Hash, Index: r.Index})
		return nil
	})
	return all, err
}

func (s *search) readNotices(ctx context.Context, node *client.Client) {
	notices, err := s.newest(ctx, node, declaration.Notice)
	s.quotes.notices, s.quotes.err = notices, err
	s.ordered = map[string]*declaration.Statement{}
	for _, n := range notices {
		leaf := string(n.Body.GetNotice().GetErasure().GetLeaf())
		if last := s.ordered[leaf]; leaf != "" && (last == nil || last.Subject.Number < n.Statement.Subject.Number) {
			s.ordered[leaf] = n.Statement
		}
	}
}

// followWords adds the records whose newest revisions have the words. It reads none of their files.
func (s *search) followWords(ctx context.Context, node *client.Client) {
	all, err := s.newest(ctx, node, "")
	s.Warnings.noteFailure(RevisionsUnsearched, err)
	for _, r := range all {
		if isSearched(r.Body) && slices.ContainsFunc(textsOf(r.Body), s.name.whole.MatchString) {
			s.follow(r.Key())
		}
	}
	s.findSources(ctx, all)
}

func (s *search) follow(subjects ...string) {
	for _, subject := range subjects {
		if !slices.Contains(s.subjects, subject) {
			s.subjects = append(s.subjects, subject)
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
		if rec.Hash == s.Named.Hash {
			r = s.Named
		}
		r.IsLive = i == len(history)-1 && rec.Statement.Operation != declaration.Withdraw
		all = append(all, r)
	}
	if subject == s.subjects[0] && !slices.Contains(all, s.Named) {
		// Without the history, a query for the newest revision still tells that the record would be lost.
		s.Named.IsLive = err != nil && s.query.Revision == 0 && s.Named.Statement.Operation != declaration.Withdraw
		all = append(all, s.Named)
	}
	return all
}

// add lists a revision, follows its links, and returns what quotes it if it is chosen. A notice of change
// quotes old values, so words that must go may stand there too.
func (s *search) add(ctx context.Context, r *Revision) []quote {
	r.Ordered = s.ordered[string(r.Hash[:])]
	if r.Ordered == nil && r.ErasedBy != nil {
		r.Ordered = r.ErasedBy.Statement
	}
	if s.name.whole != nil && isSearched(r.Body) {
		r.newSource = s.sources[r.Body.GetSourceId()]
		r.lookFor(s.name, s.quotes.log.files.Attachment)
	}
	if r.IsPublic() {
		s.Warnings.noteFailure(RevisionsUnsearched, r.filesErr)
	}
	s.Revisions = append(s.Revisions, r)
	s.follow(declaration.DataUses(r.Body)...)
	s.follow(s.noticesOfChange(r)...)
	if !s.query.Chooses(r) {
		return nil
	}
	s.Chosen = append(s.Chosen, r)
	if r.Body == nil {
		return nil
	}
	r.going = s.quotes.goingWith(ctx, r.Record)
	found := s.quotes.of(ctx, r.Record, r.going)
	for _, q := range found {
		s.follow(q.statement.Subject.String())
	}
	return found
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
	for _, q := range found {
		i := slices.IndexFunc(s.Revisions, func(r *Revision) bool {
			return r.Statement.Subject == q.statement.Subject && r.Statement.Revision == q.statement.Revision
		})
		if i < 0 { // Its record could not be read, and a warning says so.
			continue
		}
		r := s.Revisions[i]
		if slices.Contains(s.Chosen, r) || s.query.OnlyWords && !r.HasWords {
			continue
		}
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
	duties := map[*Revision][]string{}
	book, err := s.query.Marks(s.Named.Statement.City, func(ctx context.Context, v *index.View, marks []rulebook.Mark) error {
		for _, r := range s.Revisions {
			rules, err := finding.Evidenced(ctx, v, marks, []*client.Record{r.Record})
			if err != nil {
				return err
			}
			duties[r] = rules
		}
		return nil
	})
	if err != nil {
		s.Warnings.noteFailure(DutiesUnknown, err)
		return
	}
	s.Book = book
	for r, rules := range duties {
		r.Duties = rules
	}
}
