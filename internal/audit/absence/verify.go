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
	"github.com/cityproof/cityproof/internal/register/spelling"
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
	Scope

	Declared   []Entry // systems with the term; any of them refutes the absence
	Later      []Entry // systems with the term that only the city's own word dates after the day
	Overlooked []Entry // records with the word in a spelling that the proof's older rules did not find
	Mentions   []Entry // other records that have the term or its name, such as denials; or that have a similar word
	Gaps       []Entry // what could not be read
	// Partial are records with attachments or withheld values. Only the rest of them was searched.
	Partial []Entry
	// Singles are the words of a Word that is a phrase.
	Singles []Single

	name    *spelling.Finder
	similar *vocabulary.Finder
	rules   int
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
	r := &Result{Head: h, Day: p.Day, Until: end, Entries: len(p.Entries), Scope: p.Scope()}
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
		switch e, err := entry.Parse(p.Entries[i]); {
		case err != nil:
			r.Gaps = append(r.Gaps, Entry{Index: i})
		case e.Signed != nil && (i < anchored || !e.Signed.Statement.DeclaredAt.After(end)):
			r.search(Entry{i, e.Signed.Statement}, bodies[e.Signed.Statement.BodySHA256])
		case e.Signed != nil && h.root != nil && i < late && r.Counts(Entry{i, e.Signed.Statement}):
			doubt := &Result{Term: r.Term, Word: r.Word, name: r.name, similar: r.similar, rules: Rules} // The city can postdate an entry, and leave its anchors out.
			doubt.search(Entry{i, e.Signed.Statement}, bodies[e.Signed.Statement.BodySHA256])
			r.Later, r.Gaps = append(r.Later, doubt.Declared...), append(r.Gaps, doubt.Gaps...)
		}
	}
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
		if size, closes := h.witnessed(p.Entries[i], end); closes {
			complete, late = true, min(late, i)
		} else {
			anchored = max(anchored, size)
		}
	}
	if !complete && h.root != nil && tree.Size() > 0 && seemsLater(p.Entries[tree.Size()-1], end) {
		return 0, 0, ErrUnclosed
	}
	if !complete {
		return 0, 0, errors.New("the entries stop before the end of the day")
	}
	return anchored, late, nil
}

func (r *Result) search(e Entry, raw []byte) {
	body, skipped, err := e.Statement.ReadBody(raw)
	has, hints := r.find(body)
	switch {
	case has && r.overlooks(body):
		r.Overlooked = append(r.Overlooked, e)
	case has && r.Counts(e):
		r.Declared = append(r.Declared, e)
	case err != nil || len(skipped) > 0:
		r.Gaps = append(r.Gaps, e)
		return
	case has || hints:
		r.Mentions = append(r.Mentions, e)
	}
	if len(body.GetWithheld())+len(declaration.Attachments(body)) > 0 {
		r.Partial = append(r.Partial, e)
	}
	r.Searched++
}

// overlooks reports whether the proof's maker could miss the word in good faith.
func (r *Result) overlooks(body *declarationv1.Body) bool {
	texts, _ := textsOf(body)
	return r.Word != "" && r.rules < Rules && !r.name.Listed.In(texts...)
}

// find reports whether a body has the term or the word, and whether a reader should look at it.
func (r *Result) find(body *declarationv1.Body) (has, hints bool) {
	if body == nil {
		return false, false
	}
	texts, labels := textsOf(body)
	if r.Word != "" {
		for i, single := range r.Singles {
			if single.finder.In(texts...) {
				r.Singles[i].Texts++
			}
		}
		return r.name.In(texts...), r.name.In(labels...) || slices.ContainsFunc(texts, r.resembles)
	}
	has = slices.ContainsFunc(slices.Concat(body.GetDeployment().GetTech(), body.GetDeployment().GetCapabilities()), func(t *declarationv1.Term) bool {
		return vocabulary.Carries(schemeOf(t), t.GetCode(), r.Term.Scheme, r.Term.Code)
	})
	denial := body.GetCommitment().GetNegative().GetTerm()
	return has, r.name.In(texts...) || r.mentioned(body) || vocabulary.Carries(r.Term.Scheme, r.Term.Code, schemeOf(denial), denial.GetCode())
}

// mentioned reports whether a body has a word from the list of a watch term that implies the term.
func (r *Result) mentioned(body *declarationv1.Body) bool {
	for _, text := range declaration.Prose(body) {
		for _, m := range vocabulary.Mentions(text.GetValue()) {
			if t, err := Resolve(m.Term); err == nil && vocabulary.Carries(t.Scheme, t.Code, r.Term.Scheme, r.Term.Code) {
				return true
			}
		}
	}
	return false
}

func schemeOf(t *declarationv1.Term) vocabulary.Scheme {
	return vocabulary.Scheme(strings.TrimPrefix(t.GetScheme().String(), "SCHEME_"))
}
