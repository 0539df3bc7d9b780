package absence

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// What a Whole can be about.
const (
	Records     = "records"     // those of the receipts, and the data uses that the first one names
	Commitments = "commitments" // all of the log
)

// Whole proves that some receipts are the last entries about their records. It holds all entries
// under the head of the first receipt, without bodies. src/whole.ts in package verifier is a port.
type Whole struct {
	About   string   `json:"about"`
	Entries [][]byte `json:"entries"`
	// Admitted are the indexes of later entries that have no receipt, being erased or void.
	Admitted []uint64 `json:"admitted,omitempty"`
}

// UnmarshalJSON implements json.Unmarshaler.
func (w *Whole) UnmarshalJSON(b []byte) error {
	return readMembers(b, map[string]any{"about": &w.About, "entries": &w.Entries, "admitted": &w.Admitted})
}

// LastWords is what the entries of a Whole show. It is proven if LeftOut and Open are empty.
type LastWords struct {
	Head  *Head
	About string

	Last    []Entry // the last receipt of each record
	Erased  []Entry // those of Last that have the receipt of their erasure instead
	LeftOut []Entry // entries after these, or about other commitments; they may be void
	Open    []Entry // entries that may say more: admitted, unreadable, out of their chain, or of a data use that is not shown
}

// CollectWhole reads all entries under the head.
func (h *Head) CollectWhole(ctx context.Context, log tile.Log, about string) (*Whole, error) {
	w, size := &Whole{About: about}, 0
	for e, err := range tile.NewTree(log, h.Size, h.Root).Entries(ctx, 0) {
		if err != nil {
			return nil, err
		}
		if size += len(e.Bytes); size > MaxSize {
			return nil, ErrTooLarge
		}
		w.Entries = append(w.Entries, e.Bytes)
	}
	return w, nil
}

// VerifyWhole checks that w is the whole log, and compares it with receipts that the caller has
// verified. An error means that w is no such proof.
func (h *Head) VerifyWhole(w *Whole, receipts []*receipt.Receipt) (*LastWords, error) {
	if w.About != Records && w.About != Commitments {
		return nil, fmt.Errorf("there is no proof about %.40q", w.About)
	}
	var tree proof.Range
	for _, e := range w.Entries {
		tree.Append(proof.LeafHash(e))
	}
	if tree.Size() != h.Size || tree.Root() != h.Root {
		return nil, errors.New("the entries are not those of the signed log")
	}
	shown, err := w.shownBy(receipts)
	if err != nil {
		return nil, err
	}
	erased := w.showErased(receipts, shown)
	out, admitted := &LastWords{Head: h, About: w.About}, slices.Sorted(slices.Values(w.Admitted))
	uses, chains := usesOfLast(receipts, shown), newChains()
	for i := range h.Size {
		signed, err := statementIn(w.Entries[i])
		if err != nil {
			out.Open = append(out.Open, Entry{Index: i})
		}
		if signed == nil {
			continue
		}
		s := signed.Statement
		end, asked := shown[s.Subject.String()]
		if w.About == Commitments {
			asked = s.Subject.Kind == declaration.Commitment
		}
		if asked && i < end {
			out.Open = append(out.Open, chains.add(i, w.Entries[i], signed, i+1 == end)...)
		}
		switch _, isAdmitted := slices.BinarySearch(admitted, i); {
		case !asked && w.About == Records && uses[s.Subject.String()]:
			out.Open = append(out.Open, Entry{i, s})
		case !asked || i+1 < end:
		case i+1 == end:
			if out.Last = append(out.Last, Entry{i, s}); erased[i] {
				out.Erased = append(out.Erased, Entry{i, s})
			}
		case isAdmitted:
			out.Open = append(out.Open, Entry{i, s})
		default:
			out.LeftOut = append(out.LeftOut, Entry{i, s})
		}
	}
	return out, nil
}

// shownBy returns, for each of the Records, the index after its last receipt, or 0 if it has none.
func (w *Whole) shownBy(receipts []*receipt.Receipt) (map[string]uint64, error) {
	shown := map[string]uint64{}
	body, err := declaration.PeekBody(receipts[0].Body)
	if err != nil {
		return nil, err
	}
	for _, use := range declaration.DataUses(body) {
		shown[use] = 0
	}
	for _, r := range receipts {
		signed, err := declaration.ParseSigned(r.Statement)
		i := r.Proof.Index
		if err != nil || i >= uint64(len(w.Entries)) || !bytes.Equal(w.Entries[i], r.Statement) {
			return nil, fmt.Errorf("the receipt of entry %d is not of these entries", i)
		}
		subject := signed.Statement.Subject.String()
		shown[subject] = max(shown[subject], i+1)
	}
	return shown, nil
}

// usesOfLast returns the data uses that the last receipt of any record names (L7).
func usesOfLast(receipts []*receipt.Receipt, shown map[string]uint64) map[string]bool {
	uses := map[string]bool{}
	for _, r := range receipts {
		signed, _ := statementIn(r.Statement) // The caller has verified the statement and the body.
		body, _ := declaration.PeekBody(r.Body)
		if shown[signed.Statement.Subject.String()] != r.Proof.Index+1 {
			continue
		}
		for _, use := range declaration.DataUses(body) {
			uses[use] = true
		}
	}
	return uses
}

// showErased counts a commitment as shown if a receipt erases its text, and returns such indexes.
// The file's own word is not enough, or anybody could drop a text.
func (w *Whole) showErased(receipts []*receipt.Receipt, shown map[string]uint64) map[uint64]bool {
	leaves, erased := map[proof.Hash]bool{}, map[uint64]bool{}
	for _, r := range receipts {
		s, _ := statementIn(r.Statement)
		if body, err := declaration.PeekBody(r.Body); w.About == Commitments && err == nil && s != nil && s.Statement.Erasure(body) != nil {
			leaves[s.Statement.Erasure(body).Leaf] = true
		}
	}
	for i := uint64(0); len(leaves) > 0 && i < uint64(len(w.Entries)); i++ {
		if leaf := proof.LeafHash(w.Entries[i]); leaves[leaf] {
			delete(leaves, leaf) // A repeat must not hide the revisions before it.
			if s, _ := statementIn(w.Entries[i]); s != nil && i >= shown[s.Statement.Subject.String()] {
				shown[s.Statement.Subject.String()], erased[i] = i+1, true
			}
		}
	}
	return erased
}

// statementIn returns nil for an entry of a kind that is about no record, such as an anchor.
func statementIn(b []byte) (*declaration.Signed, error) {
	if !bytes.HasPrefix(b, []byte("{")) {
		return nil, nil
	}
	signed, err := declaration.ParseSigned(b)
	if err == nil {
		return signed, nil
	}
	other, ok := errors.AsType[*declaration.PayloadTypeError](err)
	if ok && (other.PayloadType == act.PayloadType || other.PayloadType == entry.FormerEvidenceType) {
		return nil, nil
	}
	return nil, err
}
