package office

import (
	"context"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Plan is what Send will publish. It can be sent once.
type Plan struct {
	// Parts has one part for each source, in order.
	Parts []*Part
	// InForce lists the data uses that stay in force although a record that names them is
	// withdrawn. They are not withdrawn with it, because other records may share them.
	InForce []DataUse
	// Updates has an item of news for each table that the town has published before.
	Updates []*news.Update

	// Rows is the review of all saved drafts that come from tables, or nil if none was needed.
	Rows *update.Review

	cards  []*update.Card // that Send writes before it signs
	stops  *StopList      // against which it was checked
	gate   *gate          // nil unless it was checked against the cards
	begun  []*Part        // the parts to send, and the one at which Prepare failed
	failed error          // what Prepare has returned
}

// Part is the plan for one source.
type Part struct {
	*Source
	// Skipped is set if the source is in the log already. All other fields are then empty.
	Skipped *Skipped
	// Unsigned holds the numbered drafts that Send will sign, and the notices of their changes.
	Unsigned []*draft.Draft
	// Changes holds what those drafts change, as the public will read it.
	Changes []Changed
	// Problems holds the rules that they break. Send refuses a plan that has any.
	Problems []Result
	// Doubts holds what the stop list says of them without holding them up.
	Doubts []Result
	// Assumed holds the open questions of their import, if nobody could be asked.
	Assumed []assumption.Assumption
	// Notes holds what the officer should read first. Until Review is called, it has only those of review.FindSensitive.
	Notes []review.Note
	// Remarks holds the warnings that the node will make. It is empty until Review is called.
	Remarks []Result

	// LeftOut has the rows of Plan.Rows that got no tick. Unsigned lacks them.
	LeftOut []update.ReviewedRow

	review   *update.Review
	unticked []string              // see update.Run
	batches  [][]*draft.Draft      // Unsigned, as it will be sent
	underway []changes.Entry       // what an earlier run has signed, and the log lacks
	isSent   map[*draft.Draft]bool // those of Unsigned that have a receipt
	signed   *pending              // nil while nothing is signed
	// compared has the leaf of the revision that each long form was compared with, if the log had
	// it. That is no Base, because a draft with a Base gets a notice.
	compared map[*draft.Draft]proof.Hash
}

// Changed is what one draft changes.
type Changed struct {
	Draft   *draft.Draft
	Changes []changes.Change
}

// DataUse is a published data use, and a record that names it.
type DataUse struct {
	Subject  declaration.Subject
	Nickname string
	Of       declaration.Subject
}

// Resent returns how many records an earlier run has signed that have no receipt yet.
func (p *Part) Resent() int {
	if p.signed == nil {
		return 0
	}
	return len(p.signed.Records) - p.signed.Done
}

// Edited reports whether the source has changed since an earlier run signed some of it.
func (p *Part) Edited() bool { return p.signed != nil && p.signed.Source != sourceHash(p.Data) }

// ToSend returns the parts that are not skipped.
func (p *Plan) ToSend() []*Part {
	return slices.DeleteFunc(slices.Clone(p.Parts), func(part *Part) bool { return part.Skipped != nil })
}

// Count returns how many records Send will send.
func (p *Plan) Count() int {
	n := 0
	for _, part := range p.Parts {
		n += len(part.Unsigned) + part.Resent()
	}
	return n
}

// Problems returns the broken rules of all parts.
func (p *Plan) Problems() []Result {
	var all []Result
	for _, part := range p.Parts {
		all = append(all, part.Problems...)
	}
	return all
}

// Unsigned returns the drafts of all parts.
func (p *Plan) Unsigned() []*draft.Draft {
	var all []*draft.Draft
	for _, part := range p.Parts {
		all = append(all, part.Unsigned...)
	}
	return all
}

// Prepare applies the sources' amendments to the records in the log, numbers the drafts, and checks
// them with the rules that need only the record. If they take several batches, it also runs the
// rules that look at other records. It changes the drafts, and sends none. It refuses what is
// only for filings, and a copy of that with a *PrivateError. It exchanges the stop list, and what
// that stops is among the problems. So is what the town's cards have declined. It stores no card. It returns
// ErrUnreviewed if nobody has read the rows of a working file.
//
// The plan is never nil. With an error it holds the parts before the one that failed, and Send
// refuses it.
func (o *Office) Prepare(ctx context.Context, sources ...*Source) (_ *Plan, err error) {
	plan := &Plan{}
	defer func() { plan.failed = err }()
	if err := refusePrivate(sources, o.Home, o.Workspace); err != nil {
		return plan, err
	}
	node := o.Node.Known()
	if node.ReadOnly != "" {
		return plan, outage(fmt.Errorf("the node does not accept declarations: %s", node.ReadOnly),
			"nothing was sent; ask the node's operator")
	}
	if err := o.checkClocks(); err != nil {
		return plan, err
	}
	free := &numbers{ctx: ctx, client: o.Node}
	ahead := newOutlook(NewHistory(ctx, o.Node))
	plan.stops = o.stopListFor(ctx, sources)
	stops := o.newStopping(plan.stops, ahead.log)
	for _, s := range sources {
		skipped, err := o.findPublished(ctx, s, len(sources) == 1)
		part := &Part{Source: s, Skipped: skipped}
		if err == nil && skipped == nil {
			plan.begun = append(plan.begun, part)
			err = o.prepare(ctx, part, free, ahead)
		}
		if err == nil && skipped == nil {
			err = o.checkStopped(part, part.unsent(), stops)
		}
		if err != nil {
			return plan, err
		}
		plan.Parts = append(plan.Parts, part)
	}
	plan.Updates = ahead.told
	if err := o.checkCode(plan); err != nil {
		return plan, err
	}
	if err := o.passGate(ctx, plan, stops.list.List); err != nil {
		return plan, err
	}
	if len(plan.Problems()) > 0 {
		return plan, nil
	}
	if err := o.rehearse(ctx, plan, ahead.log); err != nil {
		return plan, err
	}
	drafts := plan.Unsigned()
	draft.PinLinks(drafts)
	plan.InForce, err = staysInForce(ctx, drafts, ahead.log)
	return plan, err
}

// prepare fills in the part of one source.
func (o *Office) prepare(ctx context.Context, p *Part, free *numbers, ahead *outlook) error {
	if err := o.takeAlong(ctx, p.Source); err != nil {
		return err
	}
	rest, err := o.resume(ctx, p)
	if err != nil {
		return err
	}
	if err := ahead.addSigned(p, free); err != nil {
		return err
	}
	imported, err := o.applyAmendments(ctx, rest, p.Folder, ahead.log)
	if err != nil {
		return err
	}
	rest = draft.AssessmentsLast(rest)
	if err := o.settleAssumed(p); err != nil {
		return err
	}
	if rest, err = o.tickRows(p, rest, ahead.log); err != nil { // An amendment may name a file of places.
		return err
	}
	if err := o.disguiseIDs(rest); err != nil {
		return err
	}
	if err := free.expect(rest, o.chunkSize()); err != nil {
		return err
	}
	if err := draft.Number(rest, free); err != nil {
		return free.adviseReinstating(err, rest)
	}
	if err := o.keepImported(ctx, imported, rest); err != nil {
		return err
	}
	if err := o.checkConsent(p, rest); err != nil {
		return err
	}
	if p.batches, err = o.divide(rest, free, ahead.log); err != nil {
		return err
	}
	if err := ahead.pin(p, rest); err != nil {
		return err
	}
	free.earlier.add(rest)
	notices, err := o.announce(p, ahead)
	if err != nil {
		return err
	}
	for i, batch := range p.batches { // A change and its notice enter the log together.
		if err := draft.Number(notices[i], free); err != nil {
			return err
		}
		free.earlier.add(notices[i])
		p.batches[i] = append(batch, notices[i]...)
	}
	p.Unsigned = slices.Concat(p.batches...)
	if p.signed != nil && (p.Erases == nil || !p.resend) { // An erasure remembers that more was to come.
		p.signed.Total = len(p.signed.Records) + len(p.Unsigned)
	}
	p.Problems = Problems(checkDrafts(p.Unsigned, o.Node.Known().City, o.Now()))
	o.checkSensitive(p)
	return nil
}

// staysInForce returns Plan.InForce.
func staysInForce(ctx context.Context, drafts []*draft.Draft, log *History) ([]DataUse, error) {
	withdrawn := map[string]bool{}
	for _, d := range drafts {
		if d.Operation == declaration.Withdraw {
			withdrawn[d.Subject.String()] = true
		}
	}
	var out []DataUse
	for _, d := range drafts {
		if d.Operation != declaration.Withdraw {
			continue
		}
		for _, use := range declaration.DataUses(d.Body) {
			if withdrawn[use] {
				continue
			}
			rec, err := log.records().Newest(ctx, use, "")
			if err != nil && !client.IsMissing(err) {
				return nil, err
			}
			if err == nil && rec.Statement.Operation != declaration.Withdraw {
				out = append(out, DataUse{rec.Statement.Subject, rec.Body.GetNickname(), d.Subject})
			}
		}
	}
	return out, nil
}
