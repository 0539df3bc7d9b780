package office

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// maxRaces limits how often a batch is renumbered and signed again because another publisher took its numbers.
const maxRaces = 8

// Receipts says what Send has published, also if it then failed.
type Receipts struct {
	// Files has the path of each record's receipt.
	Files []string
	// Places has the record of each of the Files.
	Places []Place
	// First and Last are the lowest and the highest index of those records.
	First, Last uint64
	// NotSent names the files that were not tried, because sending stopped at an earlier one.
	NotSent []string
}

// Place is where a record stands in the log.
type Place struct {
	Subject declaration.Subject
	Index   uint64
}

// Progress is one step of Send.
type Progress struct {
	// Done of Total records have their receipts.
	Done, Total int
	// Secrets lists the files that this step has saved. The officer must keep them.
	Secrets []Secret
	// Remarks holds what the node said about the batch that this step has published.
	Remarks []Remark
}

// Secret is the file with a value that a record withholds.
type Secret struct {
	Of   declaration.Subject
	File string
}

// Remark is the node's warning about a record that it has accepted. Its texts are untrusted.
type Remark struct{ Rule, Record, Message string }

// Send signs and publishes a plan, part by part, and saves the receipts. It calls report, which may
// be nil, after each step. It returns a *RulesError if the plan has problems, or if the node finds
// some, and client.ErrWaiting if a second officer must sign. After an error, Plan.Standing says what
// is in the log.
func (o *Office) Send(ctx context.Context, plan *Plan, report func(Progress)) (Receipts, error) {
	if plan.failed != nil {
		return Receipts{}, plan.failed
	}
	s := &sending{Office: o, plan: plan, report: report, total: plan.Count(), placed: map[declaration.Subject]proof.Hash{}}
	for _, p := range plan.ToSend() {
		if len(p.Problems) > 0 {
			return Receipts{}, &RulesError{File: p.File, Problems: plan.Problems()}
		}
		if err := p.eachFile(func([]byte) error { return nil }); err != nil {
			return Receipts{}, err
		}
	}
	for _, next := range plan.cards { // A no must count even if the signing stops.
		if err := o.saveTable(ctx, next); err != nil {
			return Receipts{}, err
		}
	}

	parts := plan.ToSend()
	for i, p := range parts {
		if err := s.send(ctx, p); err != nil {
			for _, later := range parts[i+1:] {
				s.receipts.NotSent = append(s.receipts.NotSent, later.File)
			}
			return s.receipts, err
		}
	}
	return s.receipts, nil
}

// sending is one call of Send.
type sending struct {
	*Office
	plan     *Plan
	report   func(Progress)
	total    int
	receipts Receipts
	placed   map[declaration.Subject]proof.Hash // the leaf of each record's last revision that was sent
	places   map[*draft.Draft]int               // pendingItem.Draft, for the part that is being sent
	moved    bool                               // a record has lost its planned number
}

func (s *sending) tell(step Progress) {
	if s.report != nil {
		step.Done, step.Total = len(s.receipts.Files), s.total
		s.report(step)
	}
}

// send publishes one part and writes its receipts. Each chunk is saved in NAME.pending before it is
// sent, so a later run can resume.
func (s *sending) send(ctx context.Context, p *Part) error {
	if err := s.noteOrders(ctx, p); err != nil {
		return err
	}
	if err := s.upload(ctx, p); err != nil {
		return err
	}
	if err := s.begin(p); err != nil {
		return err
	}
	signed, next := p.signed, p.batches
	for race := 0; ; {
		if signed.Done == len(signed.Records) {
			if len(next) == 0 {
				return s.end(p)
			}
			if err := s.sign(ctx, p, next[0]); err != nil {
				signed.dropOpen()
				return err
			}
		}
		err := s.sendSigned(ctx, p)
		switch {
		case err != nil:
			race++
			if race > maxRaces || !lostNumber(signed, err) {
				return savePending(p, err)
			}
			signed.dropOpen()
		case signed.of != nil: // Otherwise an earlier run signed what was sent.
			next, race, signed.of = next[1:], 0, nil
		}
	}
}

// end removes the pending file of a part that is in the log. That of an erasure stays until the act ends.
func (s *sending) end(p *Part) error {
	if p.Erases != nil {
		return p.signed.write(p.PendingFile())
	}
	if err := p.writeEntries(); err != nil {
		return err
	}
	return errors.Join(os.Remove(p.PendingFile()), s.dropMargins(p))
}

// begin sets up the pending file of a part, which sign will write.
func (s *sending) begin(p *Part) (err error) {
	if p.signed == nil {
		p.signed = &pending{Version: pendingVersion, Node: s.Node.String(), Source: sourceHash(p.Data), Total: len(p.Unsigned)}
	}
	if p.Erases != nil { // What is left of it is searched for again, and so needs no consent.
		p.signed.Version = pendingInBatches
	} else if len(p.batches) > 0 && len(p.batches[0]) < p.signed.Total {
		p.signed.Version = pendingInBatches
		if p.signed.Consent == nil {
			p.signed.Consent, err = s.consentTo(p, p.Unsigned)
		}
	}
	p.signed.LeftOut = p.leftOutKeys()
	s.places = make(map[*draft.Draft]int, len(p.Drafts))
	for i, d := range p.Drafts {
		s.places[d] = i + 1
	}
	return err
}

// lostNumber reports whether another publisher took the number of a new record. Signing again solves that. A
// conflict over an existing record needs the officer's attention.
func lostNumber(signed *pending, err error) bool {
	var stale *client.StaleError
	return errors.As(err, &stale) && stale.Submission < len(signed.of) && signed.of[stale.Submission].Operation == declaration.Publish
}

// savePending updates NAME.pending after err. It drops the records that the node refused and keeps those that may
// have reached the log.
func savePending(p *Part, err error) error {
	signed := p.signed
	var stale *client.StaleError
	var rules *client.RuleError
	var refused *client.NodeError
	// A record from an earlier run may be in the log although its key has since been retired.
	forbidden := errors.As(err, &refused) && refused.Refusal == client.Forbidden && signed.of != nil
	if errors.As(err, &rules) {
		err = fromNode(p.File, p.openDrafts(), rules)
	}
	if forbidden || errors.As(err, &stale) || rules != nil || errors.As(err, new(*recheckError)) {
		signed.dropOpen()
	}
	signed.Held = signed.Held || errors.Is(err, client.ErrWaiting)
	return errors.Join(err, signed.write(p.PendingFile()))
}

// openDrafts returns the drafts of the signed records that have no receipt.
func (p *Part) openDrafts() (drafts []*draft.Draft) {
	if p.signed.of != nil {
		return p.signed.of
	}
	for _, r := range p.signed.Records[p.signed.Done:] {
		d := &draft.Draft{File: p.File, Target: r.Name} // The source does not hold a notice.
		if r.Draft > 0 && r.Draft <= len(p.Drafts) {
			d = p.Drafts[r.Draft-1]
		}
		drafts = append(drafts, d)
	}
	return drafts
}

// sign numbers and signs drafts and adds them to the pending file.
func (s *sending) sign(ctx context.Context, p *Part, drafts []*draft.Draft) error {
	info, signed := s.Node.Known(), p.signed
	if err := s.renumber(ctx, drafts); err != nil {
		return err
	}
	log := NewHistory(ctx, s.Node)
	for _, d := range drafts {
		place := draft.Place{Log: info.Origin, City: info.City, Revision: 1}
		if d.Operation != declaration.Publish {
			newest, err := log.records().Link(ctx, d.Subject.String(), 0)
			if err != nil {
				return err
			}
			shown := cmp.Or(d.Base, p.compared[d], s.placed[d.Subject])
			if newest.Hash != shown && (hasBase(d) || !p.Copies) { // A copy was compared with nothing.
				return Refusal.With(Reread, fmt.Errorf("%s was changed meanwhile, so this change was not signed", d.Subject), "look at it again, and then publish again")
			}
			place.Revision, place.Previous = newest.Statement.Revision+1, newest.Hash
		}
		var nonce [16]byte
		if _, err := io.ReadFull(s.Rand, nonce[:]); err != nil {
			return fmt.Errorf("making a nonce: %w", err)
		}
		public, err := s.withhold(p.Folder, d, place.Revision)
		if err != nil {
			return err
		}
		sub, err := draft.Seal(public, place, nonce, s.Now(), s.Key.Signer())
		if err != nil {
			return err
		}
		signed.Records = append(signed.Records, pendingItem{Name: RecordName(d), Envelope: sub.Envelope, Body: sub.Body, Draft: s.places[d], verified: sub.Verified})
	}
	signed.of = drafts
	return signed.write(p.PendingFile())
}

// renumber numbers drafts again if another publisher has taken a number that was shown. From then
// on it does so for every batch, because those may link to the records that have moved.
func (s *sending) renumber(ctx context.Context, drafts []*draft.Draft) (err error) {
	next := map[declaration.Kind]uint32{}
	for _, d := range drafts {
		if kind := d.Subject.Kind; d.Operation == declaration.Publish && !s.moved {
			if next[kind] == 0 {
				if next[kind], err = s.Node.NextNumber(ctx, kind); err != nil {
					return err
				}
			}
			s.moved = d.Subject.Number != next[kind]
			next[kind]++
		}
	}
	if !s.moved {
		return nil
	}
	return draft.Number(drafts, &numbers{ctx: ctx, client: s.Node})
}

// withhold returns a copy of d without the values that it withholds. It saves their secrets first.
func (s *sending) withhold(in Folder, d *draft.Draft, revision uint32) (*draft.Draft, error) {
	if len(d.Body.GetWithheld()) == 0 {
		return d, nil
	}
	body, secrets, err := withholding.Hide(d.Body, d.Subject, revision, s.Rand)
	if err != nil {
		return nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(secrets)) {
		file := filepath.Join(string(in), name)
		if err := durable.WriteFile(file, secrets[name], 0o600); err != nil {
			return nil, fmt.Errorf("saving a withheld value: %w", err)
		}
		s.tell(Progress{Secrets: []Secret{{d.Subject, file}}})
	}
	public := *d
	public.Body = body
	return &public, nil
}

// sendSigned sends the signed records that have no receipt yet, and writes their receipts.
func (s *sending) sendSigned(ctx context.Context, p *Part) error {
	signed := p.signed
	subs := signed.submissions(signed.Done, len(signed.Records))
	out, err := s.publishChecked(ctx, subs, s.plan.stops, func() error { return s.recheck(ctx) })
	if out == nil {
		return err
	}
	var remarks []Remark
	for _, w := range out.Warnings {
		remark := Remark{Rule: w.Rule, Message: w.Message}
		if at := signed.Done + w.Submission; at < len(signed.Records) {
			remark.Record = signed.Records[at].Name
		}
		remarks = append(remarks, remark)
	}
	defer s.tell(Progress{Remarks: remarks})
	if err == nil {
		signed.arrived, signed.Held = true, false
	}
	if unsaved := s.receipts.saveAll(p, out.Placed); unsaved != nil {
		return errors.Join(err, fmt.Errorf("writing receipt: %w", unsaved))
	}
	// What has a receipt is never sent again. If it stayed, each chunk of a long file would write
	// all earlier ones into NAME.pending once more.
	files := s.receipts.Files[len(s.receipts.Files)-len(out.Placed):]
	for i, pl := range out.Placed {
		s.placed[pl.Statement.Subject] = pl.Hash
		r := &signed.Records[signed.Done]
		r.Envelope, r.Body, r.Entry = nil, nil, new(pl.Index)
		if p.Erases != nil {
			r.Receipt = strings.TrimPrefix(files[i], p.Name)
		}
		signed.Done++
		signed.arrived = false
	}
	if err == nil {
		p.noteSent(signed.of)
	}
	return err
}

// noteSent notes that the signed records are in the log. drafts is nil if an earlier run has signed them.
func (p *Part) noteSent(drafts []*draft.Draft) {
	if p.isSent == nil {
		p.isSent = map[*draft.Draft]bool{}
	}
	for _, d := range drafts {
		p.isSent[d] = true
	}
	p.underway = nil
}
