package audit

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Witnessed says how much of a lone log a quorum of its outside witnesses has signed.
type Witnessed struct {
	// Size is that of the final head. Entries from there on are not final.
	Size uint64 `json:"size"`
	// By are the witnesses that signed it, of Of in the policy.
	By []string `json:"by"`
	Of int      `json:"of"`
	// Rule is the policy's quorum in words.
	Rule string `json:"rule"`
}

// KeysOf returns a log's keys with the Ed25519 key first. A trust file may list them in any order.
func KeysOf(t *receipt.Trust) []*checkpoint.Verifier {
	return slices.SortedFunc(slices.Values(t.Log), func(x, y *checkpoint.Verifier) int { return cmp.Compare(x.Key().Type, y.Key().Type) })
}

// witnesses checks that Options.Final has the quorum of the trust file's policy, and that the audited head begins with it.
func (a *auditor) witnesses(ctx context.Context, head client.Head) {
	t, r := a.opts.Trust, a.report
	if t.Policy == nil || head.Size == 0 && a.opts.Final == nil {
		return
	}
	if a.opts.Final == nil {
		r.unknown("nothing is final: no source shows a head that the log's witnesses signed")
		return
	}
	tally, err := t.Policy.Count(a.opts.Final, t.Log)
	if err != nil {
		r.fail("the final head does not verify: " + err.Error())
		return
	}
	keys := KeysOf(t)
	audited := &signedHead{Checkpoint: checkpoint.Checkpoint{Origin: head.Origin, Size: head.Size, Root: head.Root}, note: a.note, keys: keys}
	fork, err := compareHeads(ctx, a.opts.Sources, audited, &signedHead{Checkpoint: tally.Head, note: a.opts.Final, keys: keys})
	switch {
	case fork != nil:
		r.fail(fmt.Sprintf("the log signed two histories: it does not begin with the head of size %d that %v signed", tally.Head.Size, tally))
	case err != nil:
		r.unknown(fmt.Sprintf("the log could not be compared with its final head, of size %d", tally.Head.Size))
	case !tally.Final:
		r.unknown(fmt.Sprintf("nothing is final: %v signed the head of size %d, and the trust file asks for %s", tally, tally.Head.Size, t.Policy.Rule()))
	default:
		r.Witnessed = &Witnessed{Size: min(tally.Head.Size, head.Size), By: tally.Signed, Of: tally.Of, Rule: t.Policy.Rule()}
	}
}
