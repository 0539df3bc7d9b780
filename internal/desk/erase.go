package desk

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/office/erasure"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// erasePage is the data of templates/erase.html.
type erasePage struct {
	erasureForm
	Versions []*version
	Missed   []*version // they are not ticked, but have the words or quote a version that is
	Partial  []*version // they keep a part of the words
	HasStops bool       // the order adds to the stop list
	// Columns leads to the orders about the record's columns, and Headers has those that have the words.
	Columns []columnOffer
	Headers []string
	// Indelible has the notices of earlier erasures that have the words.
	Indelible erasure.Warnings

	// sought are the words that she has typed, or those of the order that she has just signed.
	sought string
	// ticksAll says that the desk ticks each of the record's own versions that has the words, because she has just typed them.
	ticksAll bool
	// Offered has the boxes of the quoting notices that the desk has ticked once, parted by spaces.
	Offered string
	// proposesKeeping says that the desk has ticked "keep", and not she.
	proposesKeeping bool
}

// version is a revision whose text may be erased.
type version struct {
	// Box is the value of its checkbox, such as "dep/1@2", or empty if it has none.
	Box     string
	Title   words.Phrase
	Text    string       // every field, in English
	Ordered words.Phrase // says since when its erasure is in the log, or is nil
	Chosen  bool
	Follows bool // it goes without a tick, because its id is made of a name that goes
	Holds   bool // it has the words that the officer looks for
	Quotes  bool // it is a notice that quotes a ticked version
	Stands  bool // it is what the register says today

	// Kept has the texts in which the next version will lack the words, if the record is to stay.
	Kept []string
	// TakenOff has the files, links and addresses that it will lack.
	TakenOff []string
	// Longer has the words that stay in it, although the sought ones are a part of them.
	Longer string
	// Sentences has those that stay with the words or with a part of them, such as a surname.
	Sentences []string

	revision *erasure.Revision
}

// erase lists the versions of a record, and publishes the notices that erase some of them.
func (v *visit) erase() error {
	o, err := v.newOrder("erase")
	if err != nil {
		return err
	}
	p := &erasePage{erasureForm: newErasureForm(o, o.Subject)}
	if o.isUnfinished() {
		return p.finishErasure()
	}

	result := resultOfErasure(v.desk, o.Subject)
	hasJustSigned := !o.Posted() && !o.Returned() && !p.IsPartial && (result.isDue || o.R.URL.Query().Has("signed"))
	p.sought = p.Typed("words")
	if hasJustSigned {
		p.sought = result.words
	}
	p.propose()
	if o.R.PostForm.Has("also") { // The longer list must be shown before it is signed.
		o.R.PostForm.Del("seal")
	}
	found, err := p.find()
	if err != nil {
		return err
	}
	if p.tickQuotes(found) {
		if found, err = p.find(); err != nil {
			return err
		}
	}
	if p.proposesKeeping && !slices.ContainsFunc(found.Revisions, func(r *erasure.Revision) bool { return r.IsPublic() && r.HasWholeWords }) {
		o.R.PostForm.Del("keep")
	}
	isSearched := found.Warnings.Of(erasure.RevisionsUnsearched) == nil
	if found.Chosen == nil && o.R.PostForm.Has("seal") && isSearched { // The button was pressed twice.
		return o.GoTo(o.Address() + "?signed=1")
	}
	if err := p.showFound(found); err != nil {
		return err
	}
	if hasJustSigned && p.HasOrdered() {
		return p.showResult(found)
	}
	result.isDue = false
	p.Columns = offerColumnsOf(v, found)
	return p.showOrder(found, result)
}

// showOrder shows what the form orders, and signs it.
func (p *erasePage) showOrder(found *erasure.Found, result *erasureResult) error {
	o := p.order
	plan, err := erasure.Plan(found, p.typedOrder(found, p.Chosen("keep", "1")), p.desk.opts.Now())
	if repeat, ok := errors.AsType[*erasure.RepeatError](err); ok {
		return o.carryOut(p, append(p.open(found), p.sayRepeat(repeat)), nil)
	}
	if unkept, ok := errors.AsType[*erasure.KeepError](err); ok {
		why := "order.erase.keep.wrong"
		if errors.Is(err, erasure.ErrNoContact) {
			why = "order.erase.keep.contact"
		}
		var open []words.Phrase
		for _, r := range unkept.Revisions {
			open = append(open, words.Join(": ", p.versionOf(r).Title, p.Say(why)))
		}
		return o.carryOut(p, append(open, p.open(found)...), nil)
	}
	if err != nil {
		return err
	}
	p.showPlan(found, plan)
	if o.R.PostForm.Has("seal") && !o.R.PostForm.Has("back") {
		result.traces, result.words = plan.Traces, p.Typed("words")
	}
	return o.carryOut(p, p.open(found), plan.Drafts)
}

// propose fills in the form for words that she has just typed: the versions that have them go, and
// their records stay. Other records wait for her ticks, because one may mean a namesake.
// What she changes afterwards holds, because the form says which words it was filled in for.
func (p *erasePage) propose() {
	sought := p.Typed("words")
	if sought == "" || !p.R.PostForm.Has("searched") || sought == p.Typed("searched") {
		return
	}
	p.ticksAll = true
	p.proposesKeeping = !p.Chosen("keep", "1")
	p.R.PostForm.Set("keep", "1")
}

// tickQuotes ticks the notices that quote a ticked version, and reports whether there are any. It ticks
// each only once, so that she can go back and keep it.
func (p *erasePage) tickQuotes(found *erasure.Found) (hasTicked bool) {
	p.Offered = p.Typed("offered")
	for _, r := range found.Chosen {
		if r.Statement.Subject.Kind == declaration.Notice && !slices.Contains(strings.Fields(p.Offered), r.ID()) {
			p.Offered += " " + r.ID()
		}
	}
	if p.R.PostForm.Has("seal") || p.R.PostForm.Has("back") {
		return false
	}

	for _, q := range found.Quotes {
		if q.IsTaken && q.IsPublic() && !slices.Contains(strings.Fields(p.Offered), q.ID()) {
			p.Offered += " " + q.ID()
			p.R.PostForm.Add("version", q.ID())
			hasTicked = true
		}
	}
	return hasTicked
}

// searchPatience is how long the search of all a city's revisions may take.
const searchPatience = 5 * time.Minute

// find searches the log for what the form says.
func (p *erasePage) find() (found *erasure.Found, _ error) {
	ctx, cancel := context.WithTimeout(p.R.Context(), searchPatience)
	defer cancel()
	query := erasure.Query{Subject: p.Subject, Words: p.sought, OnlyWords: p.Chosen("keep", "1"), Chooses: p.isTicked, Marks: p.marks()}
	err := p.read(ctx, func(node *client.Client) (err error) {
		found, err = erasure.Find(ctx, node, query)
		if client.IsMissing(err) {
			return frame.ErrNotFound
		}
		return err
	})
	return found, err
}

// boxOf returns version.Box. That of a repeated order names the last notice, so that a form which is sent twice orders once.
func boxOf(r *erasure.Revision) string {
	switch {
	case r.Ordered != nil:
		return r.ID() + "," + r.Ordered.Subject.String()
	case r.Body != nil:
		return r.ID()
	}
	return ""
}

func (p *erasePage) isTicked(r *erasure.Revision) bool {
	if p.ticksAll && r.IsOwn && r.IsPublic() && r.HasWholeWords {
		return true
	}
	box := boxOf(r)
	return box != "" && (p.Chosen("version", box) || slices.Contains(strings.Fields(p.Typed("also")), box))
}

func (p *erasePage) showFound(found *erasure.Found) error {
	for _, r := range found.Revisions {
		if err := p.addVersion(r); err != nil {
			return err
		}
	}
	for _, r := range found.Chosen {
		p.versionOf(r).Chosen = true
	}
	for _, r := range found.Reissued {
		p.versionOf(r).Follows = true
	}
	p.Indelible = found.Warnings.All(erasure.InNoticeOfErasure)
	for _, q := range found.Quotes {
		p.versionOf(q.Revision).Quotes = q.IsTaken
	}
	p.showUnsearched(found)
	return nil
}

func (p *erasePage) addVersion(r *erasure.Revision) error {
	s := r.Statement
	out := &version{Box: boxOf(r), revision: r}
	out.Title = p.Say("order.version",
		"kind", words.Capital(p.Kind(string(s.Subject.Kind))), "version", int(s.Revision), "date", p.Day(s.DeclaredAt))
	if name := p.Own(declaration.Name(r.Body)); name != nil && s.Subject.String() != p.Subject {
		out.Title = words.Join(" · ", out.Title, words.Shorten(name, words.NameChars))
	}
	if r.Ordered != nil {
		out.Ordered = p.Say("order.erase.ordered", "date", p.Day(r.Ordered.DeclaredAt))
	}
	if r.IsPublic() {
		signed, err := declaration.ParseSigned(r.Envelope)
		if err != nil {
			return err
		}
		out.Text = p.desk.opts.Spell(client.Proposed{Signed: signed, Body: r.Body})
		out.Holds = r.HasWords
		out.Stands = r.IsLive && s.Subject.Kind != declaration.Notice
	}
	p.Versions = append(p.Versions, out)
	return nil
}

func (p *erasePage) versionOf(r *erasure.Revision) *version {
	return p.Versions[slices.IndexFunc(p.Versions, func(v *version) bool { return v.revision == r })]
}

func (p *erasePage) showPlan(found *erasure.Found, plan *erasure.Proposal) {
	for _, kept := range plan.Kept {
		v := p.versionOf(kept.Of)
		v.Kept = kept.Texts
		v.TakenOff = kept.TakenOff
		v.Longer = strings.Join(kept.Longer, ", ")
	}
	for _, w := range plan.Warnings.All(erasure.PartStays) {
		v := p.versionOf(w.Revision)
		v.Sentences = w.Sentences
		p.Partial = append(p.Partial, v)
	}
	for _, r := range plan.Left {
		v := p.versionOf(r)
		if r.HasWholeWords {
			v.Sentences = r.Sentences
		}
		p.Missed = append(p.Missed, v)
	}
	p.HasStops = plan.Stops != nil
	p.Headers = plan.Columns
	p.showCosts(found, plan)
}

// HasOrdered reports whether the erasure of any version is in the log.
func (p *erasePage) HasOrdered() bool {
	return slices.ContainsFunc(p.Versions, func(v *version) bool { return v.Ordered != nil })
}

// MissedBoxes returns those of the missed versions that have the words or quote a ticked one, parted by spaces.
func (p *erasePage) MissedBoxes() (boxes string) {
	for _, v := range p.Missed {
		if v.Quotes || v.revision.HasWholeWords {
			boxes += v.Box + " "
		}
	}
	return boxes
}

// Holding returns how many versions have the words that the officer looks for.
func (p *erasePage) Holding() int {
	return len(slices.DeleteFunc(slices.Clone(p.Versions), func(v *version) bool { return !v.Holds }))
}

// open returns the questions that the form leaves open.
func (p *erasePage) open(found *erasure.Found) []words.Phrase {
	if found.Chosen == nil {
		return append([]words.Phrase{p.Say("order.erase.which")}, p.unanswered()...)
	}
	return p.unanswered()
}
