package mirror

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"slices"

	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// chain puts a statement into its subject's chain. If an audit would call it void, it may erase and replace nothing.
// fresh holds the links that are not stored yet.
//
// Unlike in an audit, a void statement keeps its revision number from later ones: the city could make it count by
// adding its key, and what was erased meanwhile would have lost its reason.
func (f *follower) chain(fresh map[mirrorstore.Revision]mirrorstore.Link, index uint64, r *read) error {
	if r.statement == nil {
		return nil
	}
	st := r.statement.Statement
	find := func(number uint32) (mirrorstore.Link, bool, error) {
		at := mirrorstore.Revision{Subject: st.Subject, Number: number}
		if link, ok := fresh[at]; ok || number == 0 {
			return link, ok, nil
		}
		return f.log.Link(at)
	}
	link, claimed, err := find(st.Revision)
	if err != nil {
		return err
	}
	if !claimed || link.Index == index && link.Head == nil {
		before, _, err := find(st.Revision - 1)
		if err != nil {
			return err
		}
		link = mirrorstore.Link{Index: index}
		if st.CheckChain(before.Head) == nil && (f.placed == nil || f.placed(st, index)) && (r.signed != nil || f.byEndedKey(r.statement, index)) {
			link.Head = &declaration.Head{Revision: st.Revision, Leaf: proof.LeafHash(r.entry), Operation: st.Operation}
		}
		fresh[mirrorstore.Revision{Subject: st.Subject, Number: st.Revision}] = link
	}
	if link.Index != index || link.Head == nil {
		r.signed, r.erases = nil, nil
	}
	return nil
}

// byEndedKey reports whether a statement's keys were the city's once. It then has no effect, but stays in its chain.
func (f *follower) byEndedKey(s *declaration.Signed, index uint64) bool {
	return f.by != nil && s.Envelope.Verify(func(id declaration.KeyID) (ed25519.PublicKey, bool) {
		key, _ := f.by(id, index)
		return key, key != nil
	}) == nil
}

// rejudge goes through the copy again from the first void statement, if the city has gained a key since. A mirror may
// copy a new officer's entries before it has read the registry.
func (f *follower) rejudge(ctx context.Context) error {
	doubts, err := f.log.Doubts(f.keys)
	if err != nil || len(doubts) == 0 {
		return err
	}
	size, _ := f.log.Head()
	next := slices.MinFunc(doubts, func(a, b mirrorstore.Doubt) int { return cmp.Compare(a.Index, b.Index) }).Index
	for ; next < size; next += tile.FullWidth {
		if err := cmp.Or(ctx.Err(), f.rejudgeRange(next, min(next+tile.FullWidth, size), size)); err != nil {
			return err
		}
	}
	return f.log.Settle(doubts)
}

// rejudgeRange stores the effects of the entries from first up to end, in a copy of a size.
func (f *follower) rejudgeRange(first, end, size uint64) (err error) {
	c := &mirrorstore.Chunk{Links: map[mirrorstore.Revision]mirrorstore.Link{}, Keys: f.keys, Day: f.bounds.day()}
	var claims []claim
	for index := first; index < end; index++ {
		b, err := f.log.Entry(index)
		if err != nil {
			return err
		}
		r := f.parseEntry(index, b)
		if err := f.chain(c.Links, index, &r); err != nil {
			return err
		}
		if r.signed == nil {
			continue
		}
		if r.got, err = f.log.Body(r.files[0].Sum); err == nil { // An absent body is judged when it arrives.
			r.readBody()
		}
		claims = r.addTo(c, index, claims)
	}
	if c.Erased, err = f.erasures(claims, size, nil); err != nil {
		return err
	}
	return f.log.Found(c)
}
