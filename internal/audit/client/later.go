package client

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// LaterPath is the file of a copy that has the receipts of its later erasures, as a JSON array in base64.
const LaterPath = "later-erasures"

// maxLater bounds that file, in bytes. A receipt takes about 10 KB of it.
const maxLater = 32 << 20

// LaterErasure is a notice of erasure that a town has published after it left a pilot. The pilot's
// copy of its log ends before that entry, so only its receipt stands beside the copy.
type LaterErasure struct {
	declaration.Erasure
	Notice  *receipt.Verdict
	Receipt []byte
}

// VerifyLater checks the receipt of a later erasure by the keys that the town had when it left. size is
// that of its log in the pilot. The caller checks that this log has the leaf, with that body.
func VerifyLater(file []byte, m *roster.Member, size uint64) (*LaterErasure, error) {
	if m == nil || !m.LeftPilot { // A member that an alliance has removed could otherwise erase everything.
		return nil, errors.New("only a town that has left a pilot can erase beyond the end of its log")
	}
	trust, err := receipt.TrustIn(m)
	if err != nil {
		return nil, err
	}
	r, err := receipt.Parse(file)
	if err != nil {
		return nil, err
	}
	v, err := receipt.Verify(r, trust.WithoutPolicy())
	if err != nil {
		return nil, err
	}
	e := v.Statement.Erasure(v.Body)
	if e == nil || v.Index < size {
		return nil, fmt.Errorf("entry %d is no notice of erasure beyond size %d", v.Index, size)
	}
	return &LaterErasure{Erasure: *e, Notice: v, Receipt: file}, nil
}

// ValidLater returns the erasures of those receipts that VerifyLater accepts.
func ValidLater(receipts [][]byte, m *roster.Member, size uint64) (valid []*LaterErasure) {
	for _, file := range receipts {
		if e, err := VerifyLater(file, m, size); err == nil {
			valid = append(valid, e)
		}
	}
	return valid
}

// FormatLater returns the file at LaterPath.
func FormatLater(receipts [][]byte) []byte {
	b, _ := json.Marshal(append([][]byte{}, receipts...)) // They are only bytes.
	return b
}

// LaterErasures returns the receipts at LaterPath, unverified.
func (r *LogReader) LaterErasures(ctx context.Context) (receipts [][]byte, _ error) {
	b, err := r.get.Get(ctx, LaterPath, maxLater)
	if IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(b, &receipts); err != nil {
		return nil, &DamagedError{From: r.String(), Path: LaterPath, Err: err}
	}
	return receipts, nil
}
