package mirror

import (
	"crypto/ed25519"

	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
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
	if !claimed {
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
