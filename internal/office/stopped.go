package office

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// This file holds what is to be signed against the erased words of the stop list.

// ErasedRule stands in a Result for words that were erased. Its Value has them. No node has this rule.
const ErasedRule = "erased"

const erasedHint = "Take these words out, or write […] for them. If they mean somebody else, allow them with --allow-erased."

// ErasedError says that a record which was signed before has erased words.
type ErasedError struct{ Problems []Result }

func (e *ErasedError) Error() string {
	p := e.Problems[0]
	return fmt.Sprintf("%s has %q. %s", p.Draft.Subject, p.Value, p.Message)
}

// stopping is one check of a batch.
type stopping struct {
	list    *StopList
	scanner *stoplist.Scanner // nil if the list has no erased words
	log     *History
	// allows reports whether a person wants some words published.
	allows func(words string) bool
	now    time.Time

	hasReadNotices bool // the log's notices of erasure were held against the list
}

func (o *Office) newStopping(list *StopList, log *History) *stopping {
	allows := func(words string) bool { return o.AllowErased || slices.Contains(o.Allowed, words) }
	return &stopping{list: list, scanner: list.Scanner(), log: log, allows: allows, now: o.Now()}
}

// signedDrafts returns records that are signed already as drafts, without their files.
func signedDrafts(file string, entries ...changes.Entry) (drafts []*draft.Draft) {
	for _, e := range entries {
		drafts = append(drafts, &draft.Draft{File: file, Operation: e.Statement.Operation, Subject: e.Statement.Subject, Body: e.Body})
	}
	return drafts
}

// checkSigned is check for Resend and Approve, which have no plan. The node has their files, unless files does.
func (o *Office) checkSigned(ctx context.Context, list *StopList, files declaration.Getter, entries ...changes.Entry) error {
	log := NewHistory(ctx, o.Node)
	if files != nil {
		log.own = append(log.own, files)
	}
	problems, _, err := o.newStopping(list, log).check(signedDrafts("", entries...), log.attachment)
	if err != nil {
		return err
	}
	if problems != nil {
		return refusal(&ErasedError{problems}, "nothing was signed; if the words mean somebody else, add --allow-erased")
	}
	return nil
}

// check returns the erased words that a batch would make public again. They are doubts where somebody
// allows them, or where a withdrawal's notice of change quotes them. Words that a record has today are
// neither: somebody has allowed them, or has not erased them there. So a withdrawal or an erasure is held
// up only by what the officer has just written, such as its reason.
func (s *stopping) check(drafts []*draft.Draft, files declaration.Getter) (problems, doubts []Result, _ error) {
	isUrgent := urgentAmong(drafts)
	if s.list.Unsure != nil && canWait(drafts) {
		return nil, nil, s.list.Unsure
	}
	if s.scanner == nil {
		return nil, nil, nil
	}
	told := map[string]stoplist.Findings{} // by subject: what its notice of change may quote
	for _, d := range drafts {
		found := s.search(draft.Peek(d, "", s.now).Body, files)
		var known stoplist.Findings
		if found != nil {
			known = s.publicIn(d, told)
		}
		told[d.Subject.String()] = found
		for _, f := range found {
			if known.Has(f.Entry) {
				continue
			}
			r := publication.Result{Rule: ErasedRule, Level: publication.Reject, Field: f.Path, Value: f.Text}
			r.Message = fmt.Sprintf("These words were erased from %s on %s, and would be public again (%q).", f.Entry.Of, f.Entry.Day, f.Where())
			if s.allows(f.Text) || isUrgent(d) && aboutChange(d) != nil {
				r.Message = fmt.Sprintf("%q was erased from %s on %s, and will be public again (%q).", f.Text, f.Entry.Of, f.Entry.Day, f.Where())
				doubts = append(doubts, Result{r, d})
				continue
			}
			r.Hint = erasedHint
			problems = append(problems, Result{r, d})
		}
	}
	return problems, doubts, s.log.Err()
}

// publicIn returns the erased words that the revision before a draft has. For a notice of change it
// returns those of the record that the batch changes, before and after.
func (s *stopping) publicIn(d *draft.Draft, told map[string]stoplist.Findings) (known stoplist.Findings) {
	if d.Operation != declaration.Publish {
		return s.search(s.log.Record(d.Subject), s.log.attachment)
	}
	for _, about := range aboutChange(d) {
		now, isInBatch := told[about]
		if subject, err := declaration.ParseSubject(about); err == nil && isInBatch {
			known = slices.Concat(known, now, s.search(s.log.Record(subject), s.log.attachment))
		}
	}
	return known
}

// search looks through a body, which may be nil, and its files. Sending reports a file that can't be read.
func (s *stopping) search(body *declarationv1.Body, files declaration.Getter) stoplist.Findings {
	if body == nil {
		return nil
	}
	all := s.scanner.InBody(body)
	for _, file := range declaration.Files(body) {
		content, err := files([sha256.Size]byte(file.GetSha256())) // A draft has a long file whole, and a node in parts.
		if err != nil {
			content, _ = files.Content(body, file)
		}
		for _, f := range s.scanner.InFile(file.GetTitle(), content) {
			if !all.Has(f.Entry) {
				all = append(all, f)
			}
		}
	}
	return all
}

// aboutChange returns the records of a notice of change, and nil for any other draft.
func aboutChange(d *draft.Draft) []string {
	if n := d.Body.GetNotice(); n.GetType() == declarationv1.NoticeType_NOTICE_TYPE_CHANGE {
		return n.GetAbout()
	}
	return nil
}

// urgentAmong returns a test for the drafts that nothing may hold up: withdrawals with their notices,
// and erasures with the amendments that keep their records.
func urgentAmong(drafts []*draft.Draft) func(*draft.Draft) bool {
	isWithdrawn, isErased := map[string]bool{}, map[string]bool{}
	for _, d := range drafts {
		if d.Operation == declaration.Withdraw {
			isWithdrawn[d.Subject.String()] = true
		}
		if n := d.Body.GetNotice(); n.GetErasure() != nil && len(n.GetAbout()) > 0 {
			isErased[n.GetAbout()[0]] = true
		}
	}
	return func(d *draft.Draft) bool {
		return isWithdrawn[d.Subject.String()] || isErased[d.Subject.String()] || d.Body.GetNotice().GetErasure() != nil ||
			slices.ContainsFunc(aboutChange(d), func(about string) bool { return isWithdrawn[about] })
	}
}

// canWait reports whether some drafts have one that is not urgent.
func canWait(drafts []*draft.Draft) bool {
	isUrgent := urgentAmong(drafts)
	return slices.ContainsFunc(drafts, func(d *draft.Draft) bool { return !isUrgent(d) })
}

// isTrayShut reports whether an error of reading the node's list leaves open what that list has.
// A key that is no officer's is left to the node's door, whose refusal says what to do.
func (o *Office) isTrayShut(err error) bool {
	isOwn := func(key ed25519.PublicKey) bool { return bytes.Equal(key, o.Key.Public()) }
	return err != nil && slices.ContainsFunc(o.Node.Known().Publishers, isOwn)
}

func shutTray(err error) error {
	return Outage.With(Retry, fmt.Errorf("the stop list in the node's tray can't be read, so erased words could be published again: %w", err),
		"nothing was signed; try again, or ask the operator to let POST /api/v1/tray through. Withdrawals and erasures still go out")
}

// stopListFor exchanges the list for some sources. An observer copies what a register has published,
// so its sources need none.
func (o *Office) stopListFor(ctx context.Context, sources []*Source) *StopList {
	i := slices.IndexFunc(sources, func(s *Source) bool { return !s.Copies })
	if i < 0 || o.SkipsStopList {
		return &StopList{}
	}
	return o.exchange(ctx, cmp.Or(o.Home, sources[i].Folder), nil)
}

// checkStopped adds to a part's problems and doubts those of some of its drafts.
func (o *Office) checkStopped(p *Part, drafts []*draft.Draft, s *stopping) error {
	if p.Copies {
		return nil
	}
	files := filesOf(slices.Concat(p.Unsigned, p.Drafts), p.Folder)
	problems, doubts, err := s.check(drafts, files)
	p.Problems = append(p.Problems, problems...)
	p.Doubts = append(p.Doubts, doubts...)
	if err != nil || problems != nil || s.hasReadNotices || s.list.List == nil || !canWait(p.Unsigned) {
		return err
	}

	s.hasReadNotices = true
	return o.checkUnlisted(s.log.ctx, s.list.List)
}
