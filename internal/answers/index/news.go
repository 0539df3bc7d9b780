package index

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
)

// What says what happened to a record.
type What string

// The kinds of news.
const (
	New      What = "new"      // it was reinstated, or published and is not Imported
	Changed  What = "changed"  // it was amended, and the amendment has changes
	Gone     What = "gone"     // it was withdrawn
	Imported What = "imported" // it came with the first import of a table or another register, so it may be old
	// Erasures selects the notices and amendments of erasures, each of which is also New or Changed.
	Erasures What = "erasures"
)

// NewsQuery selects the revisions that are news. An empty field selects all. A member's record of
// itself is no news, and neither are an observer's notices about its own readings, nor a check that
// a node has passed. A notice of change only repeats its records, so Kinds must ask for it.
type NewsQuery struct {
	// These are as in ChangeQuery.
	Organisations, Regions, OrganisationKinds, Statuses, Registers []string

	City  string
	Kinds []string
	What  What
	// Since and Until are the first and the last day.
	Since, Until string
	// WithFirst includes the records of a register's first reading, which are new only to its reader.
	WithFirst bool
	// Fold is as in ChangeQuery.
	Fold bool
	// FoldImports makes one piece of news of the records that a city imports on one day.
	FoldImports bool
	// FoldUpdates does the same for those of one update of a table.
	FoldUpdates bool
	// FoldErasures does the same for the entries of one erasure, if any of them fits. It is counted once, as Erasures,
	// and stands for the notices that it has erased too.
	FoldErasures bool
	// NoErasures leaves those entries out.
	NoErasures bool
	// InUpdates is as in ChangeQuery.
	InUpdates *bool
	// Update is the key of a notice. It selects the revisions of that notice's update.
	Update string
	// Limit is at most MaxLimit, which is also its default.
	Offset, Limit int
	// Cursor, if not nil, knows which rows the reader has got.
	Cursor *paging.Cursor
}

// News is a revision by which a record came, changed or went.
type News struct {
	What   What
	Record *Record
	Status string // as in the facet; that of the revision before for a withdrawal
	// FirstReading says that it is of its register's first reading.
	FirstReading bool
	// Changes has the revision's first changes, and More counts the others.
	Changes []Change
	More    int
	// Imported counts the records of the day ImportedOn for which it stands, if those are several.
	Imported   int
	ImportedOn string
	// Update is set if it stands for a whole update. Record is then the first revision of that.
	Update *Update
	// Erasure is set if it stands for a whole erasure.
	Erasure *Erasure
}

// maxTold is the most changes in one News.
const maxTold = 20

// newsSieve returns the sieve of a query. With quiet it also passes amendments that have no changes.
func (v *View) newsSieve(ctx context.Context, q NewsQuery, quiet bool) *eventSieve {
	fits := func(t *timeline, r *revisionLabel, _ *changeLabel) bool {
		if r.kind == string(declaration.Member) || t.isUpkeep(r) || r.passed || !oneOf(q.Kinds, r.kind) {
			return false
		}
		if r.announces && len(q.Kinds) == 0 || r.inErasure && q.NoErasures {
			return false
		}
		if q.FoldErasures && r.erased && r.kind == string(declaration.Notice) { // It has lost its type, so it would become news now.
			return false
		}
		if q.What == Erasures {
			return r.inErasure
		}
		return (r.what != "" || quiet) && cmp.Or(q.What, r.what) == r.what
	}
	about := scope{q.Organisations, q.Regions, q.OrganisationKinds, q.Statuses, q.Registers}
	s := &eventSieve{
		scope: about, city: q.City, since: q.Since, until: q.Until, fits: fits, skipFirst: !q.WithFirst,
		fold: q.Fold, foldCompletions: q.Fold, foldImports: q.FoldImports, foldUpdates: q.FoldUpdates, inUpdates: q.InUpdates,
		foldErasures: q.FoldErasures,
	}
	if q.Update != "" {
		s.ids = v.idsOfUpdate(ctx, q.Update)
	}
	return s
}

// isUpkeep reports whether a revision is an observer's notice about its own readings.
func (t *timeline) isUpkeep(r *revisionLabel) bool { return r.upkeepOn != 0 && len(t.readings) > 0 }

// News returns one page of the news that fit a query, newest first, and the number of all.
func (v *View) News(ctx context.Context, q NewsQuery) (page []News, total int, err error) {
	hits, total, err := v.pick(ctx, v.newsSieve(ctx, q, false), q.Cursor, q.Offset, q.Limit)
	for _, h := range hits {
		n := News{What: h.what, Record: v.load(ctx, h.id), Status: h.status, FirstReading: h.first}
		if h.importedOn != 0 && h.alike > 0 {
			n.Imported, n.ImportedOn = int(h.alike)+1, h.importedOn.String()
		}
		if h.erasure != nil {
			n.Erasure = v.loadErasure(ctx, h.log, h.erasure)
		} else if h.log != nil {
			n.Update = v.loadUpdate(ctx, h.log, h.update, news.ShownLines)
		} else if serials := v.serials(ctx, h.id); len(serials) > 0 {
			told := v.changesOf(ctx, h.id)
			told.Alike, told.Completes = int(h.alike), h.completes
			if h.completes {
				serials = serials[:1]
			}
			n.More = max(0, len(serials)-maxTold)
			for _, serial := range serials[:len(serials)-n.More] {
				n.Changes = append(n.Changes, v.change(ctx, told, serial))
			}
		}
		page = append(page, n)
	}
	return page, total, cmp.Or(err, v.err)
}

// NewsFacets counts the news that fit a query by "what", "kind", "city", "organisation", "status",
// "register" and "month".
func (v *View) NewsFacets(ctx context.Context, q NewsQuery) (map[string][]Count, error) {
	return v.sum(ctx, v.newsSieve(ctx, q, false), func(out sums, r *revisionLabel, _ *changeLabel, n int) {
		what := r.what
		if r.inErasure && (q.FoldErasures || q.What == Erasures) {
			what = Erasures
		}
		out.add("what", string(what), n)
		out.add("kind", r.kind, n)
	})
}

// Unchanged counts the amendments that would fit a query if a change had been found in them. An erased one
// is not among them, because nobody can tell what it changed.
func (v *View) Unchanged(ctx context.Context, q NewsQuery) (int, error) {
	q.What = ""
	q.FoldUpdates = false // It counts revisions, and not the updates that have some.
	s := v.newsSieve(ctx, q, true)
	fits := s.fits
	s.fits = func(t *timeline, r *revisionLabel, c *changeLabel) bool {
		return r.what == "" && !r.erased && fits(t, r, c)
	}
	_, total, err := v.pick(ctx, s, nil, 0, 1)
	return total, err
}

// LastNews returns the last day up to until that has news beside a first reading, or "".
func (v *View) LastNews(ctx context.Context, until string) (string, error) {
	hits, _, err := v.pick(ctx, v.newsSieve(ctx, NewsQuery{Until: until}, false), nil, 0, 1)
	if len(hits) == 0 {
		return "", err
	}
	return min(value[string](ctx, v.conn, "SELECT known_on FROM record_revision WHERE id = ?", hits[0].id), v.Day), v.err
}

// Register is a public register that a member copies.
type Register struct {
	City, Name string
	// FirstRead and LastRead are the first and the last reading that the member's log shows, up to
	// the view's day. They are the member's word.
	FirstRead, LastRead string
}

// Registers returns the registers that had been read by the view's day, by city and name.
func (v *View) Registers(ctx context.Context) ([]Register, error) {
	all := remember(v, "registers", func() ([]Register, int) {
		all := v.readRegisters(ctx)
		return all, 64 * len(all)
	})
	return slices.Clone(all), v.err
}

func (v *View) readRegisters(ctx context.Context) (out []Register) {
	for _, l := range v.logNumbers(ctx) {
		t := v.timeline(ctx, l)
		if len(t.readings) == 0 {
			continue
		}
		for _, name := range slices.Sorted(maps.Keys(t.readings)) {
			days := t.readings[name]
			if n, _ := slices.BinarySearch(days, numberOf(v.Day)+1); n > 0 {
				out = append(out, Register{City: l.city, Name: name, FirstRead: days[0].String(), LastRead: days[n-1].String()})
			}
		}
	}
	return out
}

// Readings returns the days from q.Since to q.Until on which the registers that q selects were read
// again, and for each such register the day of its reading before those. First readings are no
// news, so they can only be among the latter.
func (v *View) Readings(ctx context.Context, q NewsQuery) (read, before []string, err error) {
	since, until := numberOf(q.Since), numberOf(min(cmp.Or(q.Until, v.Day), v.Day))
	for _, l := range v.logNumbers(ctx) {
		if cmp.Or(q.City, l.city) != l.city {
			continue
		}
		for name, days := range v.timeline(ctx, l).readings {
			from, _ := slices.BinarySearch(days, since)
			to, _ := slices.BinarySearch(days, until+1)
			if from = max(from, 1); from >= to || !oneOf(q.Registers, name) {
				continue
			}
			before = append(before, days[from-1].String())
			for _, day := range days[from:to] {
				read = append(read, day.String())
			}
		}
	}
	return read, before, v.err
}
