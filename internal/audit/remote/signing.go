package remote

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Signing is what a reader has seen of one witness.
type Signing struct {
	Member string
	// Answers says that its node showed a head of the registry, or said that it has none.
	Answers bool
	// HasHead says that it showed one.
	HasHead bool
	// Last is the time of its own signature on that head, by its own clock. It is zero if the head
	// has no valid one.
	Last time.Time
	// Err is nil if the witness has just signed, and otherwise says what happened instead.
	Err error
}

// shownHead is the head of the registry that a witness serves as its last one.
type shownHead struct {
	witness root.Witness
	note    []byte
	size    uint64
	err     error
}

// Signers asks each witness to sign the registry's newest head, and verifies the signature. It
// returns one result for each, by member id. Its first question is a round of roll.
//
// Looking at what the witnesses serve would not do. One that has stopped still serves its last
// head. And a round ends once a quorum has signed, so a healthy witness that is slower than the
// others may have signed nothing for long.
func (n *Nodes) Signers(ctx context.Context, in *Registry, roll *RollCall) map[string]Signing {
	v := in.Newest
	var heads []shownHead
	var nodes []string
	for _, w := range v.Witnesses {
		nodes = append(nodes, w.URL)
	}
	asking, cancel := context.WithTimeout(ctx, nodeTimeout)
	defer cancel()
	for i, reply := range CallRoll(asking, roll, v, nodes, func(ctx context.Context, node string) ([]byte, error) {
		return n.HeadAt(ctx, client.WitnessURL(node, v.Terms.Registry.Origin))
	}) {
		heads = append(heads, shownBy(v.Witnesses[i], reply))
	}

	out := map[string]Signing{}
	signed := Ask(ctx, heads, Limits{Timeout: nodeTimeout}, func(ctx context.Context, own shownHead) (Signing, error) {
		s := Signing{Member: own.witness.Member, HasHead: own.err == nil, Err: own.err}
		s.Answers = s.HasHead || client.IsNotFound(own.err)
		if s.Answers {
			s.Last, _ = cosignedAt(v, own.witness, own.note)
			s.Err = n.askToSign(ctx, in, own, heads)
		}
		return s, nil
	})
	for s := range signed { //nolint:errcheck // A failure is part of the answer.
		out[s.Member] = s
	}
	return out
}

func shownBy(w root.Witness, reply Reply[[]byte]) shownHead {
	if reply.Err != nil {
		return shownHead{witness: w, err: reply.Err}
	}
	head, err := checkpoint.Unverified(reply.Value) // A proxy may answer every path with a page of its own.
	return shownHead{w, reply.Value, head.Size, err}
}

// askToSign shows a witness heads until it signs one: its own, and then those of the others, which
// carry the mirrors' signatures that it needs. A head below the final one proves nothing, because
// a witness that can't follow the registry any more still signs its old head again.
func (n *Nodes) askToSign(ctx context.Context, in *Registry, own shownHead, all []shownHead) error {
	v, w := in.Newest, own.witness
	node, err := n.Web(w.URL)
	if err != nil {
		return err
	}
	others := slices.DeleteFunc(slices.Clone(all), func(h shownHead) bool { return h.witness.Member == w.Member })
	heads := slices.DeleteFunc(append([]shownHead{own}, others...), func(h shownHead) bool { return h.size < in.Size() })
	err = errors.New("no witness shows the registry's newest head")
	// One head may be the witness's own, and Corrupt more may come from liars. One more than that
	// is enough to include the head of another witness that is honest.
	for _, h := range heads[:min(len(heads), v.Corrupt()+2)] {
		var lines []byte
		if lines, err = client.ShowRegistry(ctx, node, h.note); err != nil {
			continue
		}
		bare, _ := checkpoint.OnlyBy(h.note, v.Log[:]...) // The next line refuses a malformed note.
		if _, err = cosignedAt(v, w, slices.Concat(bare, lines)); err == nil {
			return nil
		}
	}
	return err
}

// cosignedAt verifies a witness's signature on a head of the registry, and returns its time.
func cosignedAt(v *root.Root, w root.Witness, note []byte) (time.Time, error) {
	keys, err := act.Verifiers(v.Log[0])
	if err != nil {
		return time.Time{}, err
	}
	signed, err := checkpoint.Verify(note, keys, []*checkpoint.Verifier{w.Key})
	if err != nil || len(signed.Cosignatures) == 0 {
		return time.Time{}, errors.New("its answer is no signature by the key that root.json names")
	}
	at := min(signed.Cosignatures[0].Timestamp, maxTime)
	return time.Unix(int64(at), 0).UTC(), nil
}

// maxTime is the end of the year 9999, the last time that JSON can hold.
const maxTime = 253402300799

// AheadAdvice is the way back for a witness that has signed a time in the future.
const AheadAdvice = `it signs nothing until then, or until it has new witness and mirror keys: see cityproof help runbook#a-clock-was-ahead`
