package mirrorstore

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
)

func (l *Log) laterKey(index uint64) []byte {
	return binary.BigEndian.AppendUint64(l.key(kindLater), index)
}

// EraseLater obeys a notice that lies beyond the end of the copy, and keeps its receipt. It does
// nothing if the notice names no text of the copy that can be erased.
func (l *Log) EraseLater(ctx context.Context, n Notice, receipt []byte, attachments func(body []byte) [][sha256.Size]byte) error {
	if ok, err := l.applies(n); !ok {
		return err
	}
	if err := l.set(l.laterKey(n.Index), receipt); err != nil { // The reason is stored before the gap.
		return err
	}
	return l.Erase(ctx, []Notice{n}, attachments)
}

// LaterErasure returns the receipt that EraseLater has kept of the notice at an index, or nil.
func (l *Log) LaterErasure(index uint64) ([]byte, error) {
	b, _, err := l.get(l.laterKey(index))
	return b, err
}

// LaterErasures returns all such receipts, the oldest first.
func (l *Log) LaterErasures(context.Context) (receipts [][]byte, _ error) {
	err := l.each(kindLater, nil, func(_, value []byte) bool {
		receipts = append(receipts, bytes.Clone(value))
		return true
	})
	return receipts, err
}
