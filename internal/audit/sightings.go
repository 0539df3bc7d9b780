package audit

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// sighting is a verified head of a log, and where it was shown.
type sighting struct {
	*signedHead
	from string
}

// shown is what one node shows of a log.
type shown struct {
	log   *client.LogReader
	heads []sighting
	errs  []error
	away  bool
	named bool // the node is a witness, and named a final head
}

// sightings reads the heads that all nodes show of a log, in the log or its mirror and at the node's witness. It adds the newest
// final head. logs are the copies, and named counts the witnesses that named a final head.
func (a *allianceAuditor) sightings(ctx context.Context, member, own, origin string) (logs []*client.LogReader, heads []sighting, named int) {
	nodes := a.nodes(own)
	found := make([]shown, len(nodes))
	sideBySide(len(nodes), func(i int) { found[i] = a.headsAt(ctx, nodes[i], origin) })

	// A node asks all witnesses before it names a final head, so asking every node is slow and burdens the alliance. The log's own
	// node and the witnesses come first in the list, and the rest is asked only if those don't confirm the largest head that was seen.
	few := min(len(nodes), a.follower.Root().Corrupt()+2)
	if len(a.opts.From) > 0 {
		few = len(nodes)
	}
	named = a.addFinals(ctx, nodes[:few], found[:few], origin)
	if !Confirmed(a.follower.Root(), a.opts.From, named) || !largestIsFinal(found) {
		named += a.addFinals(ctx, nodes[few:], found[few:], origin)
	}
	for i, f := range found {
		if f.log != nil {
			logs = append(logs, f.log)
		}
		heads = append(heads, f.heads...)
		for _, err := range f.errs {
			a.observe(member, nodes[i], err)
		}
	}
	return logs, heads, named
}

// largestIsFinal reports whether a node showed a final head, and none showed a larger one.
func largestIsFinal(found []shown) bool {
	var heads []sighting
	for _, f := range found {
		heads = append(heads, f.heads...)
	}
	newest := newestOf(heads)
	return newest != nil && newest.final && !slices.ContainsFunc(heads, func(h sighting) bool { return h.Size > newest.Size })
}

// headsAt reads the heads that a node has stored of a log.
func (a *allianceAuditor) headsAt(ctx context.Context, node, origin string) (out shown) {
	log, note, err := client.LogAt(ctx, a.opts.Open, node, origin)
	a.take(&out, origin, node, note, err)
	if out.away = client.IsAway(err); out.away {
		return out
	}
	out.log = log
	note, err = a.get(ctx, client.WitnessURL(node, origin), "checkpoint")
	a.take(&out, origin, client.WitnessURL(node, origin), note, err)
	return out
}

// addFinals adds each node's newest final head of a log to what it showed, and counts the witnesses that named one.
func (a *allianceAuditor) addFinals(ctx context.Context, nodes []string, found []shown, origin string) (named int) {
	sideBySide(len(nodes), func(i int) {
		f, node := &found[i], nodes[i]
		if f.away {
			return
		}
		final, err := a.final(ctx, node, origin)
		if client.IsAway(err) { // The node may be waiting for this log, so it is still asked about the others.
			err = errors.New(err.Error())
		}
		head := a.take(f, origin, node+"/"+client.FinalPath(origin), final.Checkpoint, err)
		f.named = head != nil && head.final && a.follower.Root().IsWitnessAt(node)
	})
	for _, f := range found {
		if f.named {
			named++
		}
	}
	return named
}

// take verifies a node's answer and records the head or the error. It returns nil if the answer is no head of the log.
func (a *allianceAuditor) take(f *shown, origin, from string, note []byte, err error) *signedHead {
	var head *signedHead
	if err == nil {
		head, err = readHead(a.follower.Roster(), note)
	}
	if err == nil && head.Origin != origin {
		err = fmt.Errorf("it shows the log %s", head.Origin)
	}
	if err != nil {
		if !client.IsNotFound(err) {
			f.errs = append(f.errs, fmt.Errorf("%s: %w", from, err))
		}
		return nil
	}
	f.heads = append(f.heads, sighting{head, from})
	return head
}

func (a *allianceAuditor) get(ctx context.Context, base, path string) ([]byte, error) {
	get, err := a.opts.Open(base)
	if errors.Is(err, fs.ErrNotExist) { // A folder need not have all that a node has.
		return nil, &client.NotFoundError{From: base, Path: path}
	}
	if err != nil {
		return nil, err
	}
	return get.Get(ctx, path, checkpoint.MaxNoteSize)
}

func (a *allianceAuditor) final(ctx context.Context, node, origin string) (client.Final, error) {
	if patience := a.finalPatience(); patience > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, patience)
		defer cancel()
	}
	f, err := remote.FinalAt(ctx, a.opts.Open, node, origin)
	if err != nil {
		return client.Final{}, err
	}
	return *f, nil
}

// newestOf is the head to audit: the largest final one, or the largest if none is final; nil if there is none.
func newestOf(heads []sighting) (out *signedHead) {
	for _, h := range heads {
		if h.retired {
			continue
		}
		if out == nil || h.final && !out.final || h.final == out.final && h.Size > out.Size {
			out = h.signedHead
		}
	}
	return out
}

// compare checks that every head of a log is consistent with the audited one (T-16).
func (a *allianceAuditor) compare(ctx context.Context, member string, out *Findings, logs []*client.LogReader, audited *signedHead, heads []sighting) {
	proofs, errs := make([]*evidence.Evidence, len(heads)), make([]error, len(heads))
	sideBySide(len(heads), func(i int) { proofs[i], errs[i] = compareHeads(ctx, logs, audited, heads[i].signedHead) })
	for i, h := range heads {
		if proofs[i] != nil {
			a.accuse(proofs[i])
		}
		switch {
		case h.retired:
		case proofs[i] != nil:
			out.fail(fmt.Sprintf("the log's keys signed two histories: size %d with the root %s is not part of the audited one", h.Size, h.Root))
		case errs[i] != nil:
			out.unknown(fmt.Sprintf("no source proves that the head of size %d, which the log signed, belongs to the same history", h.Size))
		}
		list(&a.report.Observed.Heads, Sighting{member, h.from, h.Size, h.Root.String(), proofs[i] == nil && errs[i] == nil})
	}
}
