package absence

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Result is what a search of a proof found.
type Result struct {
	Head *Head
	Term vocabulary.Term
	Word string // if set, there is no Term, and every record counts as a system does
	Day  string
	// Until is the end of the day, or the head's time if that is earlier.
	Until time.Time
	// Entries is the size of the proof, and Searched the number of its bodies that are in time.
	Entries, Searched int
	// IsEarly says that no statement is in time.
	IsEarly bool
	// Words are those that were sought for a Term.
	Words []string
	// Titles are those of the records that were read, by index.
	Titles map[uint64]string
	Scope

	Declared   []Entry // systems with the term; any of them refutes the absence
	Later      []Entry // systems with the term that only the city's own word dates after the day
	Overlooked []Entry // records with the word in a spelling that the proof's older rules did not find
	Doubted    []Entry // systems without the term whose words, type or other codes may mean it, or records with the word but for its last punctuation
	Covered    []Entry // systems that list a technology
	Uncovered  []Entry // other systems that list no technology at all
	Related    []Entry // other records that name or deny the term, or have a part of the word
	Mentions   []Entry // for a term, the same; for a word, records with a similar word or label
	OtherWords []Entry // records that have the word's technology under another word, or as a code
	Inside     []Entry // records that have the word anywhere inside a longer one
	Gaps       []Entry // what could not be read
	// Partial are records with attachments or withheld values. Only the rest of them was searched.
	Partial []Entry
	// Singles are the words of a Word that is a phrase.
	Singles []Single

	find     func(*declarationv1.Body) finding
	holdings holdings
}

// finding is what one body says about a term or a word.
type finding struct {
	has bool
	// overlooked says that the proof's maker could miss the word in good faith.
	overlooked         bool
	doubts, uncoded    bool
	related, resembles bool
	otherWord, inside  bool
}

// Entry is an entry of the log. Statement is nil if it can't be read.
type Entry struct {
	Index     uint64
	Statement *declaration.Statement
}

// MayBeSystem reports whether the entry could be a system of the city.
func (e Entry) MayBeSystem() bool {
	s := e.Statement
	return s == nil || s.Subject.Kind == declaration.Deployment && s.Provenance != declaration.ImportedByOthers
}

// Counts reports whether an entry could refute the absence.
func (r *Result) Counts(e Entry) bool { return r.Word != "" || e.MayBeSystem() }

// Systems counts the searched systems. One is uncoded if any of its versions lists no technology.
func (r *Result) Systems() (coded, uncoded int) {
	subjects := map[declaration.Subject]bool{}
	for _, e := range r.Uncovered {
		subjects[e.Statement.Subject] = true
	}
	uncoded = len(subjects)
	for _, e := range r.Covered {
		subjects[e.Statement.Subject] = true
	}
	return len(subjects) - uncoded, uncoded
}

// Hidden reports whether a gap or a false date could hide a system.
func (r *Result) Hidden() bool {
	return len(r.Later) > 0 || slices.ContainsFunc(r.Gaps, r.Counts)
}

// Resolve finds a technology by its name as a watch term, its code or an alias.
func Resolve(term string) (vocabulary.Term, error) {
	for _, w := range vocabulary.WatchTerms() {
		if strings.EqualFold(w.Name, term) {
			return w.Term, nil
		}
	}
	// Only terms that a system can carry: the absence of any other would be true and mean nothing.
	t, err := vocabulary.ResolveKind("capability", term)
	if err != nil {
		t, err = vocabulary.ResolveKind("tech", term)
	}
	if err != nil || t.Code == vocabulary.Other {
		return t, fmt.Errorf("%.60q is no known technology", term)
	}
	return t, nil
}

// ErrUnclosed is for a proof that may have been made in good faith, under other witnesses or a wrong clock.
var ErrUnclosed = errors.New("the entries stop at an anchor that no quorum of today's witnesses signed after the day, so later ones may be of that day too")

// Verify checks that p is all of the log that its day needs, and searches it. Any error but ErrUnclosed and ErrNewerRules means that p is no such proof.
func (h *Head) Verify(p *Proof) (*Result, error) {
	end, err := lastSecond(p.Day)
	if err != nil {
		return nil, err
	}
	anchored, late, err := h.verifyEntries(p, end)
	if err != nil {
		return nil, err
	}
	r := &Result{Head: h, Day: p.Day, Until: end, Entries: len(p.Entries), IsEarly: true, Titles: map[uint64]string{}}
	if err := r.ask(p); err != nil {
		return nil, err
	}
	if h.Time.Before(end) {
		r.Until = h.Time
	}
	bodies := map[[sha256.Size]byte][]byte{}
	for _, b := range p.Bodies {
		bodies[sha256.Sum256(b)] = b
	}
	for i := range uint64(len(p.Entries)) {
		e, err := entry.Parse(p.Entries[i])
		if err == nil && e.Signed != nil {
			r.holdings.add(e.Signed.Statement)
		}
		switch {
		case err != nil:
			r.Gaps = append(r.Gaps, Entry{Index: i})
		case e.Signed != nil && (i < anchored || !e.Signed.Statement.DeclaredAt.After(end)):
			r.IsEarly = false
			r.search(Entry{i, e.Signed.Statement}, bodies[e.Signed.Statement.BodySHA256], true)
		case e.Signed != nil && h.root != nil && i < late && r.Counts(Entry{i, e.Signed.Statement}):
			r.search(Entry{i, e.Signed.Statement}, bodies[e.Signed.Statement.BodySHA256], false) // The city can postdate an entry, and leave its anchors out.
		}
	}
	r.Scope = r.holdings.scope()
	return r, nil
}

// verifyEntries checks that the entries begin the log and reach far enough. It returns how many were anchored by end, and the
// index from which they are proven to be later.
func (h *Head) verifyEntries(p *Proof, end time.Time) (anchored, late uint64, err error) {
	var tree proof.Range
	for _, e := range p.Entries {
		tree.Append(proof.LeafHash(e))
	}
	if err := proof.VerifyConsistency(tree.Size(), h.Size, tree.Root(), h.Root, p.Consistency); err != nil {
		return 0, 0, fmt.Errorf("the entries are not those of the signed log: %w", err)
	}
	complete, late := tree.Size() == h.Size, tree.Size()
	for i := range tree.Size() {
		if h.closes(p.Entries[i], end) {
			complete, late = true, i
			break
		}
	}
	if !complete && h.root != nil && tree.Size() > 0 && seemsLater(p.Entries[tree.Size()-1], end) {
		return 0, 0, ErrUnclosed
	}
	if !complete {
		return 0, 0, errors.New("the entries stop before the end of the day")
	}
	return h.anchored(p.Entries, end), late, nil
}

// ask sets what a search looks for.
func (r *Result) ask(p *Proof) (err error) {
	if p.Word != "" && p.Term == "" {
		return r.askWord(p)
	}
	r.Term, err = Resolve(p.Term)
	if err != nil {
		return err
	}
	search := searchFor(r.Term)
	r.find, r.Words = search.find, search.names.listed
	return nil
}

// search puts a statement into the lists where it belongs. One that is not in time is in doubt.
func (r *Result) search(e Entry, raw []byte, inTime bool) {
	body, skipped, err := e.Statement.ReadBody(raw)
	if err != nil {
		r.Gaps = append(r.Gaps, e)
		return
	}
	f, counts := r.find(body), r.Counts(e)
	switch {
	case f.has && !inTime:
		r.Later = append(r.Later, e)
	case f.overlooked:
		r.Overlooked = append(r.Overlooked, e)
	case f.has && counts:
		r.Declared = append(r.Declared, e)
	case len(skipped) > 0:
		r.Gaps = append(r.Gaps, e)
		return
	case f.doubts && counts:
		r.Doubted = append(r.Doubted, e)
	case f.uncoded && counts:
		r.Uncovered = append(r.Uncovered, e)
	default:
		r.pointTo(e, f)
	}
	r.Titles[e.Index] = Title(body, "")
	r.holdings.read(body)
	if counts && !f.uncoded {
		r.Covered = append(r.Covered, e)
	}
	if IsPartial(body) {
		r.Partial = append(r.Partial, e)
	}
	if inTime {
		r.Searched++
	}
}

// pointTo lists a record that decides nothing, if a reader should look at it.
func (r *Result) pointTo(e Entry, f finding) {
	if f.related {
		r.Related = append(r.Related, e)
	}
	if f.otherWord {
		r.OtherWords = append(r.OtherWords, e)
	}
	if f.inside {
		r.Inside = append(r.Inside, e)
	}
	if f.resembles || f.otherWord || f.inside {
		r.Mentions = append(r.Mentions, e)
	}
}

// IsPartial reports whether a record has attachments or withheld values.
func IsPartial(body *declarationv1.Body) bool {
	return len(body.GetWithheld())+len(declaration.Attachments(body)) > 0
}
